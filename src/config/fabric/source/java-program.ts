/** Checks that a Java program can run as a service. */

import { basename, extname } from "node:path";
import { unreadSettings } from "./server.js";
import { byVersion, captures, codeFile, SourceError, type SourceTree } from "./tree.js";
import type { SourceFinding } from "./types.js";

/** @param script the text of its build files @returns what keeps its server from starting @throws SourceError */
export function inspectJavaProgram(
  tree: SourceTree,
  modules: readonly string[],
  script: string,
): SourceFinding[] {
  const files = modules
    .flatMap((one) => tree.files(one, /^(?!(.*\/)?src\/test\/).*\.(java|kt)$/))
    .map(codeFile);
  const fileWith = (pattern: RegExp) => files.find(({ code }) => pattern.test(code));
  const startsRouter = script.includes("ContractRouter");
  const server = fileWith(/\bNettyChaincodeServer\b/);
  // The shim reads the package ID itself, and getChaincodeServerConfig also the address.
  if (server && (startsRouter || fileWith(/\b(get)?[cC]haincodeServerConfig\b/))) return [];
  if (server)
    return unreadSettings(
      tree,
      server,
      files.map(({ code }) => code),
      {
        address:
          "pass getChaincodeServerConfig() of the chaincode or its ContractRouter to NettyChaincodeServer, after processEnvironmentOptions()",
      },
    );
  // ContractRouter.main starts a server since 2.4.1 (fabric-chaincode-java, f9ada8f5).
  const [shim] = captures(
    script,
    /fabric-chaincode-shim(?::|<\/artifactId>\s*<version>|['"],\s*version\s*[:=]\s*['"])(\d[\d.+]*)/g,
  );
  if (shim && byVersion(shim.replace("+", "99"), "2.4.1") < 0)
    throw new SourceError({
      message: "this version of the shim does not start as a service",
      found: `fabric-chaincode-shim ${shim}`,
      allowed: "2.4.1 or later",
      remedy: "in the build file, change its version to 2.5.8, and the Java version to at least 11",
    });
  if (startsRouter || fileWith(/\bContractRouter\.main\(/)) return [];
  const router = fileWith(/\bContractRouter\([\s\S]*\.start\(/);
  if (router && script.includes(basename(router.path, extname(router.path))))
    throw new SourceError({
      message: "the chaincode calls start on its ContractRouter, which cannot run as a service",
      found: tree.show(router.path),
      allowed: "ContractRouter.main, or NettyChaincodeServer",
      remedy:
        "in main, declare `throws Exception`, and replace the router and its start with ContractRouter.main(args)",
    });
  const client = fileWith(/\bextends\s+ChaincodeBase\b/);
  if (client && !fileWith(/\bContractRouter\b/))
    throw new SourceError({
      message: "the chaincode calls ChaincodeBase.start, which cannot run as a service",
      found: tree.show(client.path),
      allowed: "NettyChaincodeServer, or the contract API",
      remedy:
        "in main, declare `throws Exception`, and replace cc.start(args) with cc.processEnvironmentOptions(); org.hyperledger.fabric.metrics.Metrics.initialize(cc.getChaincodeConfig()); org.hyperledger.fabric.traces.Traces.initialize(cc.getChaincodeConfig()); new org.hyperledger.fabric.shim.NettyChaincodeServer(cc, cc.getChaincodeServerConfig()).start()",
    });
  return [];
}

/** Checks that a Go program can be built, and can run as a service. */

import { dirname, join, relative } from "node:path";
import { exists, readText } from "../../project-files.js";
import { serverModeOf, unreadSettings } from "./server.js";
import {
  type CodeFile,
  captures,
  codeFile,
  readCode,
  SourceError,
  type SourceTree,
  withDependencies,
} from "./tree.js";
import type { SourceFinding } from "./types.js";

/** Matches the files of a module that are compiled. */
export const goSourceFile = /^(?!vendor\/).*(?<!_test)\.go$/;

/** The directories of a program. */
interface GoProgram {
  readonly main: string;
  /** The module that contains `main`. */
  readonly module: string;
  /** That module, and the local ones that it depends on. */
  readonly modules: readonly string[];
}

/** @returns the variable that selects the server, if one does, and what keeps the server from starting @throws SourceError */
export function inspectGoProgram(
  tree: SourceTree,
  program: GoProgram,
): { readonly serverMode?: string | undefined; readonly findings: SourceFinding[] } {
  const linked = linkedFiles(tree, program);
  const fileWith = (pattern: RegExp) => linked.find(({ code }) => pattern.test(code));
  refuseCgo(tree, linked);
  const legacy = fileWith(/"github\.com\/hyperledger\/fabric\/core\/chaincode\/shim"/);
  const server = legacy ? undefined : fileWith(/\.ChaincodeServer\b/);
  const client = legacy ?? fileWith(/\bshim\.Start\(/);
  if (client && !server)
    throw new SourceError({
      message: `the chaincode ${legacy ? "uses the shim of Fabric 1" : "calls shim.Start"}, which cannot run as a service`,
      found: tree.show(client.path),
      allowed: "shim.ChaincodeServer, or Start of the contract API 1.2.0 or later",
      remedy:
        (legacy
          ? "import shim from github.com/hyperledger/fabric-chaincode-go and peer from github.com/hyperledger/fabric-protos-go, run go mod tidy, "
          : "") +
        'import "os", and replace shim.Start(cc) with (&shim.ChaincodeServer{CCID: os.Getenv("CHAINCODE_ID"), Address: os.Getenv("CHAINCODE_SERVER_ADDRESS"), CC: cc, TLSProps: shim.TLSProperties{Disabled: true}}).Start()',
    });
  const oldApi = fileWith(/fabric-contract-api-go\/contractapi"/) && oldContractApi(tree, program.module);
  if (oldApi && !server) throw oldApi;
  // A current contract API starts a server too, so the program's own one need not be selected.
  if (!server || (!oldApi && linked.some(startsContract))) return { findings: [] };
  const codes = linked.map(({ code }) => code);
  refuseTls(tree, server, codes.join("\n"));
  return {
    serverMode: linked.map(serverModeOf).find(Boolean),
    findings: unreadSettings(tree, server, codes, {
      id: 'set the server\'s CCID to os.Getenv("CHAINCODE_ID")',
      address: 'set the server\'s Address to os.Getenv("CHAINCODE_SERVER_ADDRESS")',
    }),
  };
}

/** Returns the files of the main package, and of the local packages that it imports. @throws SourceError */
function linkedFiles(tree: SourceTree, { main, modules }: GoProgram): CodeFile[] {
  const files = modules.flatMap((module) =>
    tree.files(module, goSourceFile).map((path) => ({ ...codeFile(path), module })),
  );
  const packages = Map.groupBy(files, ({ path }) => dirname(path));
  const isMain = ({ code }: CodeFile) => /^package main\b/m.test(code);
  const commands = [...packages].filter(([, own]) => own.some(isMain)).map(([directory]) => directory);
  if (!commands.includes(main))
    throw new SourceError({
      message: "the directory has no main package",
      found: tree.show(main),
      allowed: "the directory of the chaincode's main package",
      remedy:
        commands.length > 0
          ? `set path to ${commands.map((one) => tree.show(one)).join(" or ")}`
          : "add a main package that starts the chaincode",
    });
  const compiled = (directory: string) =>
    (packages.get(directory) ?? []).filter((file) => directory === main || !isMain(file));
  // A replaced module is imported under any name, so only the path within it is compared.
  const endings = [...packages].map(([directory, [file]]) => ({
    directory,
    ending: join("/", relative(file?.module ?? "", directory)),
  }));
  const importedBy = (importing: string) => {
    const paths = compiled(importing).flatMap(({ code }) => captures(code, /"([\w.~/-]+)"/g));
    const imported = new Set(paths.filter((path) => path.includes("/")));
    return endings
      .filter(({ ending }) => ending === "/" || imported.values().some((path) => path.endsWith(ending)))
      .map(({ directory }) => directory);
  };
  return withDependencies(main, importedBy).toReversed().flatMap(compiled);
}

/** Without cgo, Go drops such a file, and then misses what it defines. */
function refuseCgo(tree: SourceTree, linked: readonly CodeFile[]): void {
  const constraintOf = (path: string) => captures(readText(path), /^\/\/ ?(?:go:|\+)build (.*)/gm)[0]?.trim();
  const hasFallback = (directory: string) =>
    linked.some(({ path }) => dirname(path) === directory && constraintOf(path)?.includes("!cgo"));
  const native = linked
    .filter(({ code }) => /^[ \t]*(import[ \t]*)?"C"[ \t]*$/m.test(code))
    .filter(
      ({ path }) => [undefined, "cgo", "linux"].includes(constraintOf(path)) && !hasFallback(dirname(path)),
    );
  if (native.length > 0)
    throw new SourceError({
      message: "the chaincode uses cgo, which the built-in Dockerfile does not support",
      found: native.map(({ path }) => tree.show(path)).join(", "),
      allowed: 'a program without import "C"',
      remedy:
        "name your own Dockerfile in build.dockerfile, with a C compiler and the libraries that the chaincode needs",
    });
}

/** TLS is the default of shim.TLSProperties. */
function refuseTls(tree: SourceTree, server: CodeFile, program: string): void {
  const isConfiguredElsewhere = /\bTLSProps\b/.test(program) && !/\bTLSProperties\b/.test(program);
  if (isConfiguredElsewhere || /\bDisabled\s*[:=](?!\s*false\b)/.test(program)) return;
  throw new SourceError({
    message: "the chaincode's server requires TLS, but its peer connects without it",
    found: tree.show(server.path),
    allowed: "a server without TLS",
    remedy: "in that file, set the server's TLSProps to shim.TLSProperties{Disabled: true}",
  });
}

const startsContract = ({ code }: CodeFile) =>
  captures(code, /\b(\w+), \w+ :?= contractapi\.NewChaincode\(/g).some((name) =>
    code.includes(`${name}.Start(`),
  );

/** contractapi/contract_chaincode.go reads CHAINCODE_SERVER_ADDRESS since 1.2.0. A replacement may be any version. */
function oldContractApi(tree: SourceTree, module: string): SourceError | undefined {
  const manifest = readCode(join(module, "go.mod"));
  const [api] = captures(manifest, /hyperledger\/fabric-contract-api-go\s+(v(?:0|1\.[01])\.\S+)/g);
  if (!api || /fabric-contract-api-go.*=>/.test(manifest)) return undefined;
  // Version 1.2.2 needs Go 1.19. Before 1.17, vendor/modules.txt does not record that, so the build would fail.
  // Without a go directive, Go assumes 1.16.
  const [minor = "16"] = captures(manifest, /^\s*go\s+1\.(\d+)/gm);
  const tidy = Number(minor) < 19 ? "go mod tidy -go=1.19" : "go mod tidy";
  return new SourceError({
    message: "this version of the contract API cannot run as a service",
    found: `fabric-contract-api-go ${api}`,
    allowed: "v1.2.0 or later",
    remedy: `in ${tree.show(module)}, run: go get github.com/hyperledger/fabric-contract-api-go@v1.2.2 && ${tidy}${exists(join(module, "vendor")) ? " && go mod vendor" : ""}`,
  });
}

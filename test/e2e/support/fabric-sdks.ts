/** The SDKs that read a connection profile, each with a program that submits transactions. */

import { cp, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { computeChecksum } from "../../../dev/tools/checksum.js";
import { goBuild } from "../../../dev/tools/go-tools.js";
import { fetchJars } from "../../../dev/tools/jars.js";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { run } from "../../../src/runtime/process.js";

/** Installs the SDKs. @returns the command of each, to which `discovery|static CHANNEL CHAINCODE ACCOUNT...` is added */
export async function installProfileSdks(): Promise<Readonly<Record<string, readonly string[]>>> {
  const source = checkoutPath("dev", "tools", "fabric-sdks");
  const folder = cachePath("fabric-sdks", (await computeChecksum([source])).slice(0, 12));
  await cp(source, folder, { recursive: true });
  await run(["npm", "install", "--ignore-scripts", "--no-audit", "--no-fund"], {
    cwd: folder,
    timeoutSeconds: 600,
  });
  await fetchJars(join(source, "pom.xml"), join(folder, "jars"), () => {});
  await run(["javac", "-proc:none", "-cp", "jars/*", "Submit.java"], { cwd: folder, timeoutSeconds: 120 });
  await goBuild(join(source, "go"), ["-o", join(folder, "submit-go"), "."], () => {});
  return {
    "fabric-sdk-go": [join(folder, "submit-go")],
    "fabric-network": [process.execPath, join(folder, "submit.cjs")],
    "fabric-gateway-java": [
      "java",
      "-XX:TieredStopAtLevel=1",
      "-Dotel.traces.exporter=none",
      "-cp",
      `${folder}:${folder}/jars/*`,
      "Submit",
    ],
  };
}

/**
 * Returns the prefix of a command that resolves no name but `localhost` and those in this file.
 * @param hostsFile undefined for none
 */
export async function resolvingOnly(folder: string, hostsFile?: string): Promise<[string, ...string[]]> {
  await mkdir(folder, { recursive: true });
  const added = hostsFile === undefined ? "" : await readFile(hostsFile, "utf8");
  await writeFile(join(folder, "hosts"), `127.0.0.1 localhost\n${added}`);
  await writeFile(join(folder, "resolv.conf"), "nameserver 127.0.0.9\n");
  const mounts = 'for name in hosts resolv.conf; do mount --bind "$0/$name" /etc/$name; done; exec "$@"';
  return ["unshare", "--mount", "sh", "-ec", mounts, folder];
}

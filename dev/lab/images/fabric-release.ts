import { stat } from "node:fs/promises";
import { join } from "node:path";
import { compareVersions } from "../../../src/protocols/formats/version.js";
import { tryRun } from "../../../src/runtime/process.js";
import { buildFabricImageSet } from "./build.js";
import { type FabricRelease, minorOf } from "./fabric.js";
import { ordererImage } from "./fabric-orderer/image.js";
import { peerImage } from "./fabric-peer/image.js";

/** Files of a Fabric release archive that the images require. */
const needed = [
  "bin/orderer",
  "bin/peer",
  "config/orderer.yaml",
  "config/configtx.yaml",
  "config/core.yaml",
  ...["detect", "build", "release"].map((name) => `builders/ccaas/bin/${name}`),
];

/** The first version that supports chaincode as a service, which all lab stacks use. */
const oldest = "2.4.1";

/**
 * Reads an unpacked Fabric release archive (`hyperledger-fabric-linux-amd64-3.1.5.tar.gz`), or a directory with the
 * same layout.
 * @throws Error if files are missing or the versions are unsuitable
 */
export async function readRelease(folder: string): Promise<FabricRelease> {
  const missing: string[] = [];
  for (const file of needed) if (!(await stat(join(folder, file)).catch(() => undefined))) missing.push(file);
  if (missing.length > 0)
    throw new Error(
      `${folder} has no ${missing.join(", ")}. Specify the directory of an unpacked Fabric release archive`,
    );
  const [orderer, peer] = await Promise.all([
    readBinaryVersion(folder, "orderer"),
    readBinaryVersion(folder, "peer"),
  ]);
  if (orderer !== peer)
    throw new Error(`${folder}: orderer is ${orderer}, but peer is ${peer}. Use both from the same release`);
  if (compareVersions(orderer, oldest) < 0)
    throw new Error(
      `${folder}: Fabric ${orderer} does not support chaincode as a service. Use ${oldest} or later`,
    );
  return {
    version: orderer,
    origin: "programs from a folder, by --fabric-programs",
    programs: join(folder, "bin"),
    config: async () => join(folder, "config"),
    chaincodeBuilder: join(folder, "builders", "ccaas", "bin"),
  };
}

async function readBinaryVersion(folder: string, program: string): Promise<string> {
  const path = join(folder, "bin", program);
  const { code, stdout, stderr } = await tryRun([path, "version"], { timeoutSeconds: 20 });
  const version = /^ *Version: v?(\d+\.\d+\.\d+)/m.exec(stdout)?.[1];
  if (code === 0 && version) return version;
  const output = (stderr || stdout).trim().split("\n")[0];
  throw new Error(
    `the command "${path} version" did not print a version (${output || `exit status ${code}`})`,
  );
}

/** Builds the orderer and peer images of a release. @returns their directory, see {@link buildFabricImageSet} */
export function buildReleaseImages(release: FabricRelease, onLine: (line: string) => void): Promise<string> {
  return buildFabricImageSet(
    `fabric-${minorOf(release)}`,
    [ordererImage(release), peerImage(release)],
    onLine,
  );
}

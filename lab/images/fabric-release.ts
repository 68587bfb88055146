import { stat } from "node:fs/promises";
import { join } from "node:path";
import { attempt } from "../../hosts/process.js";
import { compareVersions } from "../../topology/engine-range.js";
import { fabricImagesWith } from "./build.js";
import { type FabricRelease, minorOf } from "./fabric.js";
import { ordererImage } from "./fabric-orderer/image.js";
import { peerImage } from "./fabric-peer/image.js";

/** What an unpacked release archive of Fabric has, as far as images need it. */
const needed = [
  "bin/orderer",
  "bin/peer",
  "config/orderer.yaml",
  "config/configtx.yaml",
  "config/core.yaml",
  ...["detect", "build", "release"].map((name) => `builders/ccaas/bin/${name}`),
];

/** The oldest version whose peers have chaincode as a service: the lab's stacks use no other. */
const oldest = "2.4.1";

/**
 * Reads the folder of an unpacked release archive of Fabric (`hyperledger-fabric-linux-amd64-3.1.5.tar.gz`), or one with
 * the same layout.
 * @throws Error that says what is missing or does not fit
 */
export async function readRelease(folder: string): Promise<FabricRelease> {
  const missing: string[] = [];
  for (const file of needed) if (!(await stat(join(folder, file)).catch(() => undefined))) missing.push(file);
  if (missing.length > 0)
    throw new Error(
      `${folder} has no ${missing.join(", ")}. Give the folder of an unpacked release archive of Fabric`,
    );
  const [orderer, peer] = await Promise.all([versionOf(folder, "orderer"), versionOf(folder, "peer")]);
  if (orderer !== peer)
    throw new Error(`${folder}: its orderer is ${orderer}, its peer ${peer}. Take both of one release`);
  if (compareVersions(orderer, oldest) < 0)
    throw new Error(`${folder}: Fabric ${orderer} has no chaincode as a service. Take ${oldest} or later`);
  return {
    version: orderer,
    origin: "programs from a folder, by --fabric-programs",
    programs: join(folder, "bin"),
    config: async () => join(folder, "config"),
    chaincodeBuilder: join(folder, "builders", "ccaas", "bin"),
  };
}

async function versionOf(folder: string, program: string): Promise<string> {
  const path = join(folder, "bin", program);
  const { code, stdout, stderr } = await attempt([path, "version"], { timeoutSeconds: 20 });
  const version = /^ *Version: v?(\d+\.\d+\.\d+)/m.exec(stdout)?.[1];
  if (code === 0 && version) return version;
  const said = (stderr || stdout).trim().split("\n")[0];
  throw new Error(`${path} version does not tell a version (${said || `exit status ${code}`})`);
}

/** Makes orderer and peer images of a release. @returns their folder, see {@link fabricImagesWith} */
export function releaseImages(release: FabricRelease, onLine: (line: string) => void): Promise<string> {
  return fabricImagesWith(`fabric-${minorOf(release)}`, [ordererImage(release), peerImage(release)], onLine);
}

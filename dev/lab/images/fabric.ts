import { existsSync } from "node:fs";
import { join } from "node:path";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { run } from "../../../src/runtime/process.js";
import { fabricVersion } from "../../tools/go-tools.js";
import { baseEntries } from "./base.js";
import { debianFolder } from "./debian.js";
import { originLabels, searchPath } from "./image.js";
import { type Entry, fileEntry, folderEntries } from "./layer.js";

/** Configuration directory of Fabric images; also a volume. */
const fabricConfig = "/etc/hyperledger/fabric";

/** A Fabric release to build images from. */
export interface FabricRelease {
  /** Version that the binaries report, e.g. `2.5.0`. */
  readonly version: string;
  /** Origin of the binaries, for image labels. */
  readonly origin: string;
  /** Directory of the binaries. */
  readonly programs: string;
  /** Directory of the sample configuration. */
  readonly config: () => Promise<string>;
  /** Directory of the peer's chaincode-as-a-service builder. */
  readonly chaincodeBuilder: string;
}

/** The release that setup builds from the pinned Go module. */
export const pinnedRelease: FabricRelease = {
  version: fabricVersion,
  origin: "Go module github.com/hyperledger/fabric (release-2.5 after 2.5.0)",
  programs: cachePath("tools", "bin"),
  async config() {
    const module = await run(["go", "list", "-m", "-f", "{{.Dir}}", "github.com/hyperledger/fabric"], {
      cwd: checkoutPath("dev", "tools", "fabric"),
    });
    return join(module.trim(), "sampleconfig");
  },
  chaincodeBuilder: checkoutPath("dev", "lab", "images", "fabric-peer", "builder"),
};

/** `inputs` of every Fabric image. The pinned module determines the binaries and the sample configuration. */
export const fabricInputs: readonly string[] = [
  checkoutPath("dev", "tools", "fabric", "go.mod"),
  // Contains the patches to the module.
  checkoutPath("dev", "tools", "go-tools.ts"),
  checkoutPath("dev", "lab", "images", "base.ts"),
  checkoutPath("dev", "lab", "images", "fabric.ts"),
];

/** Returns the minor version, as in the official images' short tags: `2.5`. */
export function minorOf({ version }: Pick<FabricRelease, "version">): string {
  return version.split(".").slice(0, 2).join(".");
}

/** Returns entries for Fabric binaries in /usr/local/bin. */
export function fabricPrograms({ programs }: FabricRelease, names: readonly string[]): Promise<Entry[]> {
  return Promise.all(names.map((name) => fileEntry(`/usr/local/bin/${name}`, join(programs, name))));
}

/** Returns sample configuration files, laid out as in the official images. `.` selects all. */
export async function sampleConfig(release: FabricRelease, names: readonly string[]): Promise<Entry[]> {
  const folder = await release.config();
  const nested = await Promise.all(
    names.map(async (name): Promise<Entry[]> => {
      const from = join(folder, name);
      if (name === ".") return folderEntries(fabricConfig, from);
      // Fabric's release archives lack the sample MSP. Deployed nodes have their own MSP.
      if (name === "msp") return existsSync(from) ? folderEntries(`${fabricConfig}/msp`, from) : [];
      return [await fileEntry(`${fabricConfig}/${name}`, from)];
    }),
  );
  return nested.flat();
}

/**
 * Returns the base layer of every Fabric image, which replaces the official images' Ubuntu layer. Its shell is dash, as
 * there. BusyBox's shell accepts more syntax, and runs every program of BusyBox, even one that has no link.
 */
export async function fabricBase(): Promise<Entry[]> {
  const debian = await folderEntries("", await debianFolder(["dash", "libc6"], () => {}));
  return [
    ...(await baseEntries()).filter(({ path }) => path !== "/bin/sh" && path !== "/bin/ash"),
    ...debian.filter(({ path }) => /^\/(bin\/(da)?sh|lib.*\/(libc\.so\.6|ld-linux[^/]*))$/.test(path)),
  ];
}

/** Returns the settings common to all Fabric images. */
export function fabricSettings(name: string, { version, origin }: FabricRelease) {
  return {
    env: [searchPath, `FABRIC_CFG_PATH=${fabricConfig}`, `FABRIC_VER=${version}`],
    volumes: [fabricConfig, "/var/hyperledger"],
    labels: originLabels(name, version, origin),
  };
}

import { parseCpuType } from "../../../config/cpu-type.js";
import defaultImages from "../../../config/default-images.json" with { type: "json" };
import type { FiscoSettings } from "../../../config/fisco/schema.js";
import type { LoadedSettings } from "../../../config/load.js";
import { isAir } from "../../../protocols/fisco/release.js";
import { releaseFileName } from "../../plan/images/build.js";
import { type RequiredImage, referenced } from "../../rules/rule.js";
import { placementsOf } from "./placements.js";
import { nodeKind } from "./roles.js";

/** The files of upstream's releases, as its build_chain.sh names them. */
const assets = {
  2: { amd64: "fisco-bcos.tar.gz", arm64: "fisco-bcos-aarch64.tar.gz" },
  3: { amd64: "fisco-bcos-linux-x86_64.tar.gz", arm64: "fisco-bcos-linux-aarch64.tar.gz" },
} as const;

/** Returns the URL of upstream's archive. */
export function releaseUrl(version: string, arch: "amd64" | "arm64"): string {
  return `https://github.com/FISCO-BCOS/FISCO-BCOS/releases/download/v${version}/${assets[isAir({ version }) ? 3 : 2][arch]}`;
}

/** Changing it replaces every node. */
const dockerfile = `ARG BASE
FROM $BASE
ADD ${releaseFileName} /usr/local/bin/
`;

/**
 * Returns the nodes' image and, if the stack builds it, its base image. Upstream's own images are built from its master
 * branch instead of their tag, and many releases have none.
 */
export function nodeImages(
  fisco: FiscoSettings,
  { images, servers, imageLock }: LoadedSettings,
): RequiredImage[] {
  const { version, releaseArchive } = fisco;
  const name = nodeKind(fisco).image;
  const isArchived = images.archives !== undefined && images.mirror === undefined && !releaseArchive;
  if (isArchived || images.references[name] !== undefined) return [referenced(name)];
  const used = placementsOf(fisco).map(
    ({ settings }) => parseCpuType(servers[settings.server]?.arch ?? "amd64").arch,
  );
  const releases = [...new Set(used)].sort().map((arch) => {
    const key = `${name} ${version} ${arch}`;
    return [
      arch,
      {
        key,
        location: releaseArchive?.[arch] ?? releaseUrl(version, arch),
        sha256: imageLock?.releases?.[key],
      },
    ];
  });
  const build = {
    context: { dockerfile: { text: dockerfile }, ignore: [], include: [] },
    releases: Object.fromEntries(releases),
    bases: { BASE: "base-ubuntu" },
    args: {},
    architecture: "amd64",
  };
  return [
    { name, path: ["fisco", "releaseArchive"], build },
    referenced("base-ubuntu", { image: defaultImages["base-ubuntu"] }),
  ];
}

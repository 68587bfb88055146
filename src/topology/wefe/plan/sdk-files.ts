import { posix } from "node:path";
import type { Finding } from "../../../config/findings.js";
import type { PlannedFile } from "../../plan/model/service.js";
import type { UnionChain } from "./addresses.js";
import { settingFinding } from "./findings.js";
import { pathOfKey } from "./package/findings.js";
import { overlayProperties, readProperties } from "./package/overlay/properties.js";
import type { Overlaid } from "./package/overlay/types.js";
import type { VendorService } from "./package/types.js";
import type { GeneratedConfig } from "./types.js";

/** A service's SDK certificate and key: stored below a bind mount, or uploaded into the container. */
export interface SdkFiles {
  readonly texts: GeneratedConfig[];
  readonly uploaded: PlannedFile[];
  /** Paths of data mounts that are omitted, because they would hide the files that are uploaded into the container. */
  readonly omittedMounts: string[];
  readonly findings: Finding[];
}

/** A properties file of a service that connects to the chain. */
export interface ChainProperties {
  readonly file: string;
  readonly text: string;
}

/** Matches chain-related keys. In open-source WeFe, data-sync's group key is `contract.data-sync-group-id` instead. */
const chainKeyPattern = /chain|sdk|fisco/i;
const folderKey = /cert-?path$/i;
const portKey = /channel-?port$/i;
const groupKey = /group-?_?id$/i;

/** FISCO BCOS's default channel port, which an SDK connects to if no other port is set. */
const defaultChannelPort = 20_200;

/** Plans the SDK files in the directories that the service's properties specify. */
export function sdkFiles(
  vendor: VendorService,
  { file, text }: ChainProperties,
  chain: UnionChain,
): SdkFiles {
  const folders = [...readProperties(text)].filter(([key]) => folderKey.test(key));
  const result: SdkFiles = { texts: [], uploaded: [], omittedMounts: [], findings: [] };
  if (folders.length === 0) result.findings.push(missingCertPath(vendor, file, undefined));
  for (const [key, written] of folders) {
    const folder = absoluteDirectory(written, vendor);
    if (folder === undefined) {
      result.findings.push(missingCertPath(vendor, file, `${key}=${written}`));
      continue;
    }
    const [mount] = vendor.mounts
      .filter(({ path }) => folder === path || folder.startsWith(`${path}/`))
      .sort((a, b) => b.path.length - a.path.length);
    if (mount?.kind === "package")
      result.texts.push(...filesIn(posix.join(mount.source, posix.relative(mount.path, folder)), chain));
    else result.uploaded.push(...filesIn(folder, chain));
    // An empty package directory would become a volume, which would hide the files uploaded into the container.
    if (mount?.kind === "data" && mount.path === folder) result.omittedMounts.push(folder);
  }
  return result;
}

/** Resolves a container path. A relative one starts at the service's working directory. */
function absoluteDirectory(folder: string, { options }: VendorService): string | undefined {
  const path = folder.replace(/^file:(\/\/)?/, "").replace(/(.)\/$/, "$1");
  if (path.startsWith("/")) return posix.normalize(path);
  if (/^[a-z]+:/.test(path) || path === "" || options.workingDir === undefined) return undefined;
  return posix.join(options.workingDir, path);
}

function filesIn(folder: string, { sdk: { material } }: UnionChain): GeneratedConfig[] {
  return [
    { path: posix.join(folder, "ca.crt"), mode: "0644", source: { kind: "material", name: material.ca } },
    {
      path: posix.join(folder, "sdk.crt"),
      mode: "0644",
      source: { kind: "material", name: material.certificate },
    },
    { path: posix.join(folder, "sdk.key"), mode: "0600", source: { kind: "material", name: material.key } },
  ];
}

function missingCertPath({ name, place }: VendorService, file: string, found: string | undefined): Finding {
  return settingFinding("wefe-sdk-folder", pathOfKey({ file, line: 1 }, "certPath"), {
    message: `${name} does not specify a directory for the chain's certificates`,
    ...(found === undefined ? {} : { found }),
    allowed: "a key that ends in certPath or cert-path, with an absolute path",
    remedy: `set the certificate directory property in ${file} (its name depends on the WeFe release; see ${place.file}), or use an existing chain (wefe.union.existing.fisco)`,
  });
}

/** Sets the chain's port and group if the properties have keys for them. */
export function chainProperties({ file, text }: ChainProperties, { node, groupId }: UnionChain): Overlaid {
  const all = [...readProperties(text)];
  const ports = all.filter(([key]) => chainKeyPattern.test(key) && portKey.test(key));
  const groups = all.filter(
    ([key]) => (chainKeyPattern.test(key) || key.startsWith("contract.")) && groupKey.test(key),
  );
  const desired = Object.fromEntries([
    ...ports.map(([key]) => [key, String(node.channelPort)] as const),
    ...groups.map(([key]) => [key, String(groupId)] as const),
  ]);
  const overlaid = overlayProperties(file, text, desired);
  if (ports.length > 0 || node.channelPort === defaultChannelPort) return overlaid;
  const finding = settingFinding("wefe-chain-port", pathOfKey({ file, line: 1 }, "channelPort"), {
    message: `the file has no key for the channel port, and ${node.name} does not use the default port`,
    found: String(node.channelPort),
    allowed: String(defaultChannelPort),
    remedy: `set channelPort: ${defaultChannelPort} for ${node.name}, or set the port property in ${file} (its name depends on the WeFe release)`,
  });
  return { ...overlaid, findings: [...overlaid.findings, finding] };
}

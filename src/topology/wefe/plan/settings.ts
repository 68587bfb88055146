import { fileFinding, keyFinding } from "./package/findings.js";
import { overlayNginx } from "./package/overlay/nginx.js";
import { overlayProperties, readProperties } from "./package/overlay/properties.js";
import type { Overlaid } from "./package/overlay/types.js";
import { overlayYaml } from "./package/overlay/yaml.js";
import { readPackageText } from "./package/text.js";
import type { PackageFiles } from "./package/types.js";

/** Addresses from which values in the package's files are derived. */
export interface WefeAddresses {
  /** Server of this service. */
  readonly own: string;
  /** The address of the optional components, while they are closed to other hosts. */
  readonly closedAt?: string;
  /** The address of the chain node that the union's services connect to. Absent for members. */
  readonly chain?: string;
  /** `http://HOST:8086/union-service/`. */
  readonly unionUrl: string;
  /** Server of the union. Absent for an external union, of which only the URL is known. */
  readonly union?: string;
}

/** The values to set in one file of one service. */
export interface WefeSettingsFile {
  readonly service: string;
  /** Path in the package. */
  readonly file: string;
  /** Sets the values in the file's text. Returns undefined if they need not be set. */
  readonly overlay: (file: string, text: string, at: WefeAddresses) => Overlaid | undefined;
  /** Section of WeFe's documentation. */
  readonly source: string;
}

/** Services that call the union at startup. Their configuration files contain its address. */
export const unionClients = ["wefe-board-service", "wefe-gateway"];

const chainClients = ["wefe-union-service", "wefe-blockchain-data-sync", "wefe-manager-service"];

const chainAddressKey = "block.chain.fisco-bcos.ip";
/** The keys that WeFe 2.5 reads instead: `sdk.ip` in data-sync, and `block.chain.ip` in the other services. */
const chainAddressKeysOf2x = ["block.chain.ip", "sdk.ip"];

/** Sets the chain's address. If the file has only a key of WeFe 2.x, the warning about the missing key names it. */
function overlayChainAddress(file: string, text: string, chain: string): Overlaid {
  const overlaid = overlayProperties(file, text, { [chainAddressKey]: chain });
  const properties = readProperties(text);
  const old = chainAddressKeysOf2x.find((key) => properties.has(key));
  if (old === undefined || properties.has(chainAddressKey)) return overlaid;
  const finding = keyFinding("overlay-missing", { file, line: 1 }, chainAddressKey, {
    message: `the file has the WeFe 2.x key ${old}, which the stack does not set. WeFe 2.x ignores the appended ${chainAddressKey}`,
    found: `${old}=${properties.get(old)}`,
    allowed: `${chainAddressKey}, as in WeFe 3.8`,
    remedy: `use a WeFe 3.8 package, or set ${old}=${chain} in the package's file and update the package's checksum`,
  });
  return { ...overlaid, findings: [finding] };
}

/** The package files with address-dependent content, according to WeFe's documentation. */
export const wefeSettingsFiles: readonly WefeSettingsFile[] = [
  ...chainClients.map<WefeSettingsFile>((service) => ({
    service,
    file: `${service}/config/application.properties`,
    overlay: (file, text, { chain }) =>
      chain === undefined ? undefined : overlayChainAddress(file, text, chain),
    source: "WeFe deployment manual, 3.3, 7.2",
  })),
  ...unionClients.map<WefeSettingsFile>((service) => ({
    service,
    file: `${service}/config/application.properties`,
    overlay: (file, text, { unionUrl }) => overlayProperties(file, text, { "wefe.union.base-url": unionUrl }),
    source: "WeFe deployment manual, 4",
  })),
  {
    service: "iam-portal-web",
    file: "iam-portal-web/webapp.conf",
    // Proxies manager requests to the union's server, unless that is the local server.
    overlay(file, text, { union, own }) {
      if (union === undefined || union === own) return undefined;
      // Two passes, because one location may match both names.
      const website = overlayNginx(file, text, [{ location: "manager-website", host: union, port: "kept" }]);
      const api = overlayNginx(file, website.text, [
        { location: "manager-service", host: union, port: 8085 },
      ]);
      return {
        text: api.text,
        changes: [...website.changes, ...api.changes],
        findings: [...website.findings, ...api.findings],
      };
    },
    source: "WeFe deployment manual, 7.13",
  },
  {
    service: "wefe-visualfl-service",
    file: "wefe-visualfl-service/config/standalone.yaml",
    overlay: (file, text, { own, closedAt = own }) =>
      overlayYaml(file, text, [{ path: ["machines", "[]", "ip"], value: closedAt }]),
    source: "WeFe visual learning manual",
  },
];

/** A package file as uploaded to one server, with the original text. */
export interface OverlaidFile extends Overlaid {
  readonly file: string;
  /** The text in the package, for the diff. */
  readonly original: string;
}

/** Returns a service's settings files with the address-dependent values filled in. */
export function overlayService(
  service: string,
  files: Pick<PackageFiles, "entries" | "text">,
  addresses: WefeAddresses,
): OverlaidFile[] {
  return wefeSettingsFiles
    .filter((one) => one.service === service)
    .map(({ file, overlay, source }) => {
      const { text: original, finding: unusable } = readPackageText(files, file);
      if (original !== undefined)
        return {
          file,
          original,
          text: original,
          changes: [],
          findings: [],
          ...overlay(file, original, addresses),
        };
      const finding =
        unusable ??
        fileFinding("overlay-place", file, {
          message: `the package lacks this configuration file of ${service}`,
          remedy: `check where this release stores it (${source})`,
        });
      return { file, original: "", text: "", changes: [], findings: [finding] };
    });
}

import { fileFinding } from "./package/findings.js";
import { overlayNginx, type Upstream } from "./package/overlay/nginx.js";
import { overlayProperties } from "./package/overlay/properties.js";
import type { Overlaid } from "./package/overlay/types.js";
import { overlayYaml } from "./package/overlay/yaml.js";
import type { PackageFiles } from "./package/types.js";

/** Addresses from which values in the package's files are derived. */
export interface WefeAddresses {
  /** Server of this service. */
  readonly own: string;
  /** The address of the chain node that the union's services connect to. Absent for members. */
  readonly chain?: string;
  /** `http://HOST:8086/union-service/`. */
  readonly unionUrl: string;
  /** Server of the union. Absent for an external union, of which only the URL is known. */
  readonly union?: string;
}

/** A configuration value derived from an address. Undefined when it need not be set. */
export type WefeSetting =
  | {
      readonly kind: "property";
      readonly key: string;
      readonly value: (at: WefeAddresses) => string | undefined;
    }
  | { readonly kind: "nginx"; readonly upstream: (at: WefeAddresses) => Upstream | undefined }
  | {
      readonly kind: "yaml";
      readonly path: readonly (string | number)[];
      readonly value: (at: WefeAddresses) => string | undefined;
    };

/** The values to set in one file of one service. */
export interface WefeSettingsFile {
  readonly service: string;
  /** Path in the package. */
  readonly file: string;
  readonly settings: readonly WefeSetting[];
  /** Section of WeFe's documentation. */
  readonly source: string;
}

const chainAddress: WefeSetting = {
  kind: "property",
  key: "block.chain.fisco-bcos.ip",
  value: ({ chain }) => chain,
};
const unionUrl: WefeSetting = {
  kind: "property",
  key: "wefe.union.base-url",
  value: ({ unionUrl }) => unionUrl,
};

/** Proxies manager requests to the union's server, unless that is the local server (WeFe deployment manual, 7.13). */
function toUnion(location: string, port: Upstream["port"]): WefeSetting {
  return {
    kind: "nginx",
    upstream: ({ union, own }) =>
      union === undefined || union === own ? undefined : { location, host: union, port },
  };
}

const propertiesOf = (service: string) => `${service}/config/application.properties`;

/** The package files with address-dependent content, according to WeFe's documentation. */
export const wefeSettingsFiles: readonly WefeSettingsFile[] = [
  ...["wefe-union-service", "wefe-blockchain-data-sync", "wefe-manager-service"].map((service) => ({
    service,
    file: propertiesOf(service),
    settings: [chainAddress],
    source: "WeFe deployment manual, 3.3, 7.2",
  })),
  ...["wefe-board-service", "wefe-gateway"].map((service) => ({
    service,
    file: propertiesOf(service),
    settings: [unionUrl],
    source: "WeFe deployment manual, 4",
  })),
  {
    service: "iam-portal-web",
    file: "iam-portal-web/webapp.conf",
    settings: [toUnion("manager-website", "kept"), toUnion("manager-service", 8085)],
    source: "WeFe deployment manual, 7.13",
  },
  {
    service: "wefe-visualfl-service",
    file: "wefe-visualfl-service/config/standalone.yaml",
    settings: [{ kind: "yaml", path: ["machines", "[]", "ip"], value: ({ own }) => own }],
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
  files: Pick<PackageFiles, "text">,
  addresses: WefeAddresses,
): OverlaidFile[] {
  return wefeSettingsFiles
    .filter((one) => one.service === service)
    .map(({ file, settings, source }) => {
      const original = files.text(file);
      if (original !== undefined) return { file, original, ...overlay(file, original, settings, addresses) };
      const finding = fileFinding("overlay-place", file, {
        message: `the package lacks this configuration file of ${service}`,
        remedy: `check where this release stores it (${source})`,
      });
      return { file, original: "", text: "", changes: [], findings: [finding] };
    });
}

function overlay(
  file: string,
  original: string,
  settings: readonly WefeSetting[],
  addresses: WefeAddresses,
): Overlaid {
  return settings.reduce<Overlaid>(
    (before, setting) => {
      const { text, changes, findings } = applied(file, before.text, setting, addresses);
      return {
        text,
        changes: [...before.changes, ...changes],
        findings: [...before.findings, ...findings],
      };
    },
    { text: original, changes: [], findings: [] },
  );
}

function applied(file: string, text: string, setting: WefeSetting, addresses: WefeAddresses): Overlaid {
  const unchanged: Overlaid = { text, changes: [], findings: [] };
  if (setting.kind === "nginx") {
    const upstream = setting.upstream(addresses);
    return upstream === undefined ? unchanged : overlayNginx(file, text, [upstream]);
  }
  const value = setting.value(addresses);
  if (value === undefined) return unchanged;
  if (setting.kind === "yaml") return overlayYaml(file, text, [{ path: setting.path, value }]);
  return overlayProperties(file, text, { [setting.key]: value });
}

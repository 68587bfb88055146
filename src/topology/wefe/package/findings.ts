import type { Finding, RuleDescription } from "../../../config/findings.js";
import { isCredential, maskText } from "../credential.js";
import type { SourceLocation } from "./types.js";

/** Rules for a vendor's package, checked whenever a stack is planned. Only `preview` and `up` check image archives. */
export const packageRules = [
  {
    id: "package-missing",
    severity: "error",
    holds: "the package is a readable directory or tar",
    source: "own",
  },
  {
    id: "package-digest",
    severity: "error",
    holds: "the package matches the checksum that the stack pins",
    source: "own: only the reviewed package is deployed",
  },
  {
    id: "package-pin",
    severity: "error",
    holds:
      "the package and each image archive have exactly one checksum, in the stack file or the checksum file",
    source: "own: only the reviewed package is deployed",
  },
  {
    id: "package-file",
    severity: "error",
    holds: "every entry of the package is a file, directory or link that stays inside it",
    source: "own: it is written on servers as root",
  },
  {
    id: "compose-file-twice",
    severity: "warning",
    holds: "a directory has only one compose file",
    source:
      "own: Compose takes the first of compose.yaml, compose.yml, docker-compose.yml, docker-compose.yaml",
  },
  {
    id: "compose-yaml",
    severity: "error",
    holds: "a compose file is valid YAML without duplicate keys",
    source: "YAML 1.2, Compose specification",
  },
  {
    id: "compose-key",
    severity: "error",
    holds: "every key of a compose file is supported",
    source: "own: silently dropping a key would change the service; see docs/reference/wefe-compose-keys.md",
  },
  {
    id: "compose-value",
    severity: "error",
    holds: "every value of a compose file is valid and supported",
    source: "Compose specification, and the capabilities of Docker over SSH",
  },
  {
    id: "compose-variable",
    severity: "error",
    holds: "a variable of a compose file has a value, from `.env` or as a default",
    source: "own: Compose would substitute an empty string",
  },
  {
    id: "compose-mount",
    severity: "error",
    holds: "a service mounts only package content and data, not other host files",
    source: "own: the Docker socket and system directories grant control of the server",
  },
  {
    id: "compose-data-nested",
    severity: "warning",
    holds: "one service's data is not inside another's",
    source: "own: each path becomes a separate volume, so one service would not see the other's files",
  },
  {
    id: "compose-source-twice",
    severity: "warning",
    holds: "a mounted path exists in the service's directory or at the package root, not in both",
    source: "own: the vendor's tool would choose depending on the directory in which it runs Compose",
  },
  {
    id: "compose-service-twice",
    severity: "error",
    holds: "service names are unique in the package",
    source: "own: services find each other by name",
  },
  {
    id: "compose-dependency",
    severity: "error",
    holds: "a service depends only on services of its package, without cycles",
    source: "Compose specification",
  },
  {
    id: "package-image-missing",
    severity: "error",
    holds: "every image of the package's services is in an archive for the architecture of their servers",
    source: "own: checked before anything is uploaded",
  },
  {
    id: "package-image-architecture",
    severity: "error",
    holds: "an archive holds images for the architecture under which it is listed",
    source: "own",
  },
  {
    id: "package-image-twice",
    severity: "error",
    holds: "an image name refers to the same image in all archives of an architecture",
    source: "own: the later `docker load` would win",
  },
  {
    id: "overlay-missing",
    severity: "warning",
    holds: "a key that the stack sets already exists in the package's file",
    source: "own: a key that a release renamed would be set without effect",
  },
  {
    id: "overlay-twice",
    severity: "warning",
    holds: "a key that the stack sets occurs only once in the package's file",
    source: "java.util.Properties: the last one counts",
  },
  {
    id: "overlay-encoding",
    severity: "error",
    holds: "a file of the package in which the stack sets a value is UTF-8",
    source: "own: a file that cannot be decoded cannot be rewritten",
  },
  {
    id: "overlay-place",
    severity: "error",
    holds: "the package's file contains the setting that the stack overrides",
    source: "own",
  },
] as const satisfies readonly RuleDescription[];

/** ID of a package rule. */
export type PackageRule = (typeof packageRules)[number]["id"];

/** The content of a finding, without its path and rule. */
export interface PackageProblem {
  readonly message: string;
  readonly found?: string;
  readonly allowed?: string;
  readonly remedy: string;
}

/** Creates a finding for the whole package. */
export function packageFinding(rule: PackageRule, complaint: PackageProblem): Finding {
  return { path: "wefe.package", rule, severity: severityOf(rule), ...maskFound("", complaint) };
}

/** Creates a finding for a package file. */
export function fileFinding(rule: PackageRule, file: string, complaint: PackageProblem): Finding {
  return { ...packageFinding(rule, complaint), path: `wefe.package: ${file}` };
}

/** Creates a finding for a key in a package file: `wefe.package: FILE:LINE KEY`. */
export function keyFinding(
  rule: PackageRule,
  place: SourceLocation,
  key: string,
  complaint: PackageProblem,
): Finding {
  return { ...packageFinding(rule, maskFound(key, complaint)), path: pathOfKey(place, key) };
}

/** Masks credentials in the found value, because findings are logged. */
function maskFound(key: string, complaint: PackageProblem): PackageProblem {
  const { found } = complaint;
  if (found === undefined) return complaint;
  return {
    ...complaint,
    found: isCredential(key, found) && maskText(found) === found ? "***" : maskText(found),
  };
}

/** Formats the finding path of a key in a package file. */
export function pathOfKey({ file, line }: SourceLocation, key: string): string {
  return `wefe.package: ${file}:${line} ${key}`.trim();
}

function severityOf(rule: PackageRule): Finding["severity"] {
  return packageRules.find(({ id }) => id === rule)?.severity ?? "error";
}

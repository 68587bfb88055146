import { isCredential, maskText } from "../../../../config/credential.js";
import type { Finding, RuleDescription } from "../../../../config/findings.js";
import { formatLimit, inputLimits } from "../../../../files/limits.js";
import type { SourceLocation } from "./types.js";

/** Rules for a vendor's package, checked whenever a stack is planned. Only `preview` and `up` check image archives. */
export const packageRules = [
  {
    id: "package-missing",
    severity: "error",
    holds: "the package must be a readable directory or tar",
    source: "project rule",
  },
  {
    id: "package-digest",
    severity: "error",
    holds: "the package must match its pinned checksum",
    source: "project rule: only the reviewed package is deployed",
  },
  {
    id: "package-pin",
    severity: "error",
    holds:
      "the package and each image archive must have exactly one checksum, in the stack file or the checksum file",
    source: "project rule: only the reviewed package is deployed",
  },
  {
    id: "package-file",
    severity: "error",
    holds: "every package entry must be a file, directory or link, and must not point outside the package",
    source: "project rule: the package is extracted as root on the servers",
  },
  {
    id: "package-text",
    severity: "error",
    holds: `a Compose file, env file, contract or file that the stack modifies must be UTF-8 and at most ${formatLimit(inputLimits.packageText)}. Comments may have any encoding, unless the stack modifies the file`,
    source: "project rule: a value in another encoding would be deployed as other text",
  },
  {
    id: "package-layout",
    severity: "error",
    holds: "the package must have the layout of WeFe 3.8: SERVICE/docker-compose.yml",
    source: "WeFe deployment manual, 2.1",
  },
  {
    id: "compose-file-unread",
    severity: "warning",
    holds: "`images wefe-package` should be able to read every Compose file of the package",
    source: "project rule: only those at the top level and one level below are read and deployed",
  },
  {
    id: "compose-file-missing",
    severity: "error",
    holds: "a file that a service mounts from the package must exist",
    source: "Docker would mount an empty directory in its place",
  },
  {
    id: "compose-file-twice",
    severity: "warning",
    holds: "a directory must contain at most one Compose file",
    source:
      "project rule: Compose reads only the first of compose.yaml, compose.yml, docker-compose.yml, docker-compose.yaml",
  },
  {
    id: "compose-yaml",
    severity: "error",
    holds: "a Compose file must be valid YAML without duplicate keys",
    source: "YAML 1.2, Compose specification",
  },
  {
    id: "compose-key",
    severity: "error",
    holds: "a Compose file must use only supported keys",
    source:
      "project rule: silently dropping a key would change the service; see docs/reference/wefe-compose-keys.md",
  },
  {
    id: "compose-value",
    severity: "error",
    holds: "every value in a Compose file must be valid and supported",
    source: "Compose specification, and the capabilities of Docker over SSH",
  },
  {
    id: "compose-variable",
    severity: "error",
    holds: "every variable in a Compose file must have a default or a value in `.env`",
    source: "project rule: Compose would substitute an empty string",
  },
  {
    id: "compose-mount",
    severity: "error",
    holds: "a service may mount only package content, data volumes and time zone files",
    source: "project rule: the Docker socket and system directories grant control of the server",
  },
  {
    id: "compose-data-nested",
    severity: "warning",
    holds: "a service's data directory must not be inside the data directory of another service",
    source:
      "project rule: each path becomes a separate volume, so one service would not see the other's files",
  },
  {
    id: "compose-source-twice",
    severity: "warning",
    holds: "a mount source must not exist in both the service's directory and the package root",
    source: "project rule: with the vendor's tool, the mounted path would depend on the working directory",
  },
  {
    id: "compose-service-twice",
    severity: "error",
    holds: "service names must be unique in the package",
    source: "project rule: services find each other by name",
  },
  {
    id: "compose-dependency",
    severity: "error",
    holds:
      "a service may depend only on services in the same package, and dependencies must not form a cycle",
    source: "Compose specification",
  },
  {
    id: "package-image-missing",
    severity: "error",
    holds: "every service's image must be in an archive for the architecture of the service's server",
    source: "project rule: missing images are detected before any upload",
  },
  {
    id: "package-image-architecture",
    severity: "error",
    holds: "an image archive must match the architecture that it is listed under in `package.images`",
    source: "project rule",
  },
  {
    id: "package-image-twice",
    severity: "error",
    holds: "an image name must refer to the same image in all archives of an architecture",
    source: "project rule: the archive loaded last would overwrite the tag",
  },
  {
    id: "overlay-missing",
    severity: "warning",
    holds: "an overridden key must already exist in the package's file",
    source: "project rule: if a WeFe release renames the key, the override has no effect",
  },
  {
    id: "overlay-twice",
    severity: "warning",
    holds: "an overridden key must occur only once in the package's file",
    source: "java.util.Properties uses the last value of a duplicate key",
  },
  {
    id: "overlay-place",
    severity: "error",
    holds: "the package must contain every file and setting that the stack overrides",
    source: "project rule",
  },
] as const satisfies readonly RuleDescription[];

/** ID of a package rule. */
export type PackageRule = (typeof packageRules)[number]["id"];

/** The content of a finding, without its path and rule. */
export type PackageProblem = Pick<Finding, "message" | "found" | "allowed" | "remedy">;

/** Creates a finding for the whole package, or for one of its settings in the stack file. */
export function packageFinding(rule: PackageRule, problem: PackageProblem, path = "wefe.package"): Finding {
  const severity = packageRules.find(({ id }) => id === rule)?.severity ?? "error";
  return { path, rule, severity, ...maskFound("", problem) };
}

/** Creates a finding for a package file. */
export function fileFinding(rule: PackageRule, file: string, problem: PackageProblem): Finding {
  return packageFinding(rule, problem, `wefe.package: ${file}`);
}

/** Creates a finding for a key in a package file: `wefe.package: FILE:LINE KEY`. */
export function keyFinding(
  rule: PackageRule,
  at: SourceLocation,
  key: string,
  problem: PackageProblem,
): Finding {
  return packageFinding(rule, maskFound(key, problem), pathOfKey(at, key));
}

/** Masks credentials in the found value, because findings are logged. */
function maskFound(key: string, problem: PackageProblem): PackageProblem {
  const { found } = problem;
  if (found === undefined) return problem;
  return {
    ...problem,
    found: isCredential(key, found) && maskText(found) === found ? "***" : maskText(found),
  };
}

/** Formats the finding path of a key in a package file. */
export function pathOfKey({ file, line }: SourceLocation, key: string): string {
  return `wefe.package: ${file}:${line} ${key}`.trim();
}

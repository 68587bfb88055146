import { dirname, resolve } from "node:path";
import type { Finding } from "../../../../config/findings.js";
import type { WefeSettings } from "../../../../config/wefe/schema.js";
import { type Checksums, linesFor } from "./checksums.js";
import { packageFinding } from "./findings.js";

/** The package settings of the stack file. */
export type PackageSettings = Omit<WefeSettings["package"], "rights">;

/** The checksums that the stack pins. */
export interface Pins {
  /** Hexadecimal SHA-256 by configured path. Files without a pin, or with conflicting pins, are omitted. */
  readonly of: ReadonlyMap<string, string>;
  readonly findings: readonly Finding[];
}

interface Pinnable {
  readonly path: string;
  readonly sha256?: string | undefined;
  /** Configuration path of its checksum. */
  readonly at: string;
}

/** Collects the pins from the stack file and its checksum file, and reports missing or conflicting ones. */
export function pinsOf(settings: PackageSettings, directory: string, checksums: Checksums): Pins {
  const { checksums: file } = settings;
  const of = new Map<string, string>();
  const findings: Finding[] = [];
  if (checksums.unreadable.length > 0)
    findings.push(unusableChecksums(`${file} has invalid lines`, `line ${checksums.unreadable.join(", ")}`));
  const folder = resolve(directory, dirname(file ?? ""));
  for (const one of pinnables(settings)) {
    const lines = linesFor(checksums, folder, resolve(directory, one.path));
    const pins = [
      ...(one.sha256 === undefined ? [] : [{ sha256: one.sha256, where: one.at }]),
      ...lines.map(({ sha256, line }) => ({ sha256, where: `${file}:${line}` })),
    ];
    const [pin] = pins;
    if (pin === undefined) findings.push(unpinned(one, file));
    else if (pins.some(({ sha256 }) => sha256 !== pin.sha256)) findings.push(conflictingPins(one, pins));
    else of.set(one.path, pin.sha256);
  }
  return { of, findings };
}

/** Lists the package and its archives in stack file order. */
function pinnables({ path, sha256, images }: PackageSettings): Pinnable[] {
  const archives = (["amd64", "arm64"] as const).flatMap((arch) =>
    images[arch].map((one, at): Pinnable => ({ ...one, at: `wefe.package.images.${arch}[${at}].sha256` })),
  );
  return [{ path, sha256, at: "wefe.package.sha256" }, ...archives];
}

/** Creates the finding for an unusable checksum file. */
export function unusableChecksums(message: string, found: string): Finding {
  const problem = {
    message,
    found,
    allowed: "lines `HEX  PATH` as sha256sum writes them",
    remedy:
      "create the checksum file with sha256sum FILE… > SHA256SUMS in the files' directory, or correct wefe.package.checksums (relative to the project)",
  };
  return packageFinding("package-pin", problem, "wefe.package.checksums");
}

function unpinned({ path, at }: Pinnable, file: string | undefined): Finding {
  const inFile =
    file === undefined
      ? "set wefe.package.checksums to a checksum file"
      : `add the checksum to ${file}, with a path relative to that file`;
  const problem = {
    message: `${path} is not pinned`,
    found: file === undefined ? "no checksum" : `no checksum here, and no line for it in ${file}`,
    remedy: `${inFile}, or set ${at}; npx consortium images wefe-package PATH prints both forms for a reviewed file`,
  };
  return packageFinding("package-pin", problem, at);
}

function conflictingPins(
  { path, at }: Pinnable,
  pins: readonly { sha256: string; where: string }[],
): Finding {
  const problem = {
    message: `${path} is pinned to two checksums`,
    found: pins.map(({ sha256, where }) => `${where} has ${sha256}`).join(", "),
    remedy: "keep only the checksum of the reviewed file",
  };
  return packageFinding("package-pin", problem, at);
}

/** A package or image archive with its expected and actual checksum. */
export interface Pinned {
  /** As in the stack file. */
  readonly path: string;
  readonly kind: "tar" | "directory";
  /** The pinned checksum in hexadecimal. Undefined if there is none, which is reported elsewhere. */
  readonly expected: string | undefined;
  /** The actual checksum in hexadecimal. */
  readonly found: string;
}

/** Reports a mismatch with the pinned checksum. */
export function pinFindings({ path, kind, expected, found }: Pinned): Finding[] {
  if (expected === undefined || found === expected.toLowerCase()) return [];
  const what = kind === "tar" ? "file" : "directory listing";
  return [
    packageFinding("package-digest", {
      message: `${path} does not match the pinned checksum`,
      found: `the ${what} has sha256 ${found}`,
      allowed: expected,
      remedy: `restore the reviewed version, or review this version and pin the output of: ${digestCommand(path, kind)}`,
    }),
  ];
}

/** Returns the shell command that prints the checksum to pin. */
export function digestCommand(path: string, kind: Pinned["kind"]): string {
  const quoted = `'${path.replaceAll("'", `'\\''`)}'`;
  if (kind === "tar") return `sha256sum ${quoted}`;
  const listing = [
    "find . -type f -exec sha256sum {} +",
    "find . -type f -perm /111 -printf 'executable  %p\\n'",
    "find . -type l -printf 'link to %l  %p\\n'",
  ];
  return `cd ${quoted} && { ${listing.join("; ")}; } | LC_ALL=C sort | sha256sum`;
}

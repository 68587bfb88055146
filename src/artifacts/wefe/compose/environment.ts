import { posix } from "node:path";
import type { Finding } from "../../../config/findings.js";
import { keyFinding } from "../../../topology/wefe/plan/package/findings.js";
import { notUtf8, readPackageLines } from "../../../topology/wefe/plan/package/text.js";
import type { PackageFiles, SourceLocation } from "../../../topology/wefe/plan/package/types.js";
import type { Cursor } from "./cursor.js";
import { type EnvFormat, parseEnvFile } from "./env-file.js";
import type { Lookup } from "./interpolate.js";
import { describeVariableProblem } from "./variable.js";

/**
 * Reads a service's environment: its env files in order, then `environment`. Variables in an env file resolve from
 * `lookup`, then from `environment`, then from the preceding files.
 */
export function readEnvironment(
  environment: Cursor | undefined,
  envFile: Cursor | undefined,
  files: Pick<PackageFiles, "entries" | "text">,
  lookup: Lookup,
): Record<string, string> {
  const own = new Map<string, string | undefined>();
  for (const [name, cursor, value] of environment?.keyed() ?? []) {
    if (!/^[^=\s]+$/.test(name)) cursor.refuse("is not a variable name", "write NAME=value");
    // A variable without a value is inherited, or unset if there is nothing to inherit.
    own.set(name, value ?? lookup(name));
  }
  const env = new Map<string, string>();
  const known: Lookup = (name) => lookup(name) ?? own.get(name) ?? env.get(name);
  for (const item of envFilesOf(envFile))
    for (const [name, value] of Object.entries(readEnvFile(item, files, known))) env.set(name, value);
  for (const [name, value] of own)
    if (value === undefined) env.delete(name);
    else env.set(name, value);
  return Object.fromEntries(env);
}

interface EnvFileItem {
  readonly cursor: Cursor;
  readonly path: string;
  readonly required: boolean;
  readonly format: EnvFormat;
}

function envFilesOf(cursor: Cursor | undefined): EnvFileItem[] {
  if (cursor === undefined || cursor.empty) return [];
  const items = cursor.value.kind === "list" ? cursor.items() : [cursor];
  return items.flatMap((item): EnvFileItem[] => {
    if (item.value.kind !== "map") {
      const path = item.text();
      return path === undefined ? [] : [{ cursor: item, path, required: true, format: "compose" }];
    }
    const { path, required, format } = item.mappedKeys("services.NAME.env_file[]");
    const text = path?.text();
    if (text === undefined) return [];
    const isRequired = required?.flag() !== false;
    return [
      {
        cursor: item,
        path: text,
        required: isRequired,
        format: format?.oneOf(["raw"], "remove it") ?? "compose",
      },
    ];
  });
}

function readEnvFile(
  { cursor, path, required, format }: EnvFileItem,
  files: Pick<PackageFiles, "entries" | "text">,
  lookup: Lookup,
): Readonly<Record<string, string>> {
  const file = resolveInPackage(cursor.at, path);
  const read = file === undefined ? undefined : readVariables(files, file, lookup, format);
  if (read === undefined && required) reportMissingFile(cursor, path);
  const { values = {}, findings = [] } = read ?? {};
  cursor.findings.push(...findings);
  return values;
}

/** Reads the variables of a package's env file, with findings by line. Undefined if there is no such file. */
export function readVariables(
  files: Pick<PackageFiles, "entries" | "text">,
  file: string,
  lookup: Lookup,
  format: EnvFormat = "compose",
): { values: Readonly<Record<string, string>>; findings: Finding[] } | undefined {
  const { text, finding } = readPackageLines(files, file);
  if (text === undefined) return finding && { values: {}, findings: [finding] };
  const { values, problems } = parseEnvFile(text, lookup, format);
  const findings = problems.map((one) =>
    one.kind === "encoding"
      ? notUtf8({ file, line: one.line })
      : keyFinding(
          "compose-variable",
          { file, line: one.line },
          "",
          one.kind === "syntax"
            ? { message: `the line cannot be read: ${one.message}`, remedy: "write NAME=value" }
            : describeVariableProblem(one.problem, file, one.written),
        ),
  );
  return { values, findings };
}

/** Resolves a path relative to a package file. Returns undefined if it leaves the package. */
export function resolveInPackage({ file }: SourceLocation, path: string): string | undefined {
  if (path.startsWith("/")) return undefined;
  const resolved = posix.normalize(posix.join(posix.dirname(file), path));
  return resolved === ".." || resolved.startsWith("../") ? undefined : resolved;
}

/** Reports a reference to a file that the package does not contain. */
export function reportMissingFile(cursor: Cursor, path: string): void {
  cursor.report("compose-value", {
    message: "references a file that is not in the package",
    found: path,
    remedy: "add the file, or remove the line",
  });
}

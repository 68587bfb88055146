import { posix } from "node:path";
import type { Finding } from "../../../config/findings.js";
import type { WefeSettings } from "../../../config/wefe/schema.js";
import type { SourceText } from "../../plan/context.js";
import { byName } from "../../plan/names.js";
import { unionContracts } from "./contracts.js";
import { settingFinding } from "./findings.js";
import { entryAt } from "./package/entries.js";
import { notUtf8, readPackageText, undecodedLine } from "./package/text.js";
import type { PackageEntry, PackageFiles } from "./package/types.js";
import type { VendorPackage } from "./types.js";

/** The union's contract sources for the console, and findings about them. */
export interface ContractFiles {
  readonly contracts: readonly SourceText[];
  readonly findings: readonly Finding[];
}

const none: ContractFiles = { contracts: [], findings: [] };

/** Returns the contracts to deploy if the stack has both the union and its chain. Otherwise returns none. */
export function contractFilesOf(
  wefe: WefeSettings | undefined,
  vendorPackage: Pick<VendorPackage, "files"> | undefined,
): ContractFiles {
  if (wefe?.union.server === undefined || wefe.union.existing.fisco !== undefined || !vendorPackage)
    return none;
  return findContracts(vendorPackage.files, unionContracts);
}

/**
 * Finds `NAME.sol` anywhere in the package, with all its relative imports. All files are copied to one directory,
 * where the console resolves imports (FISCO BCOS console documentation, `deploy`).
 */
export function findContracts(files: PackageFiles, names: readonly string[]): ContractFiles {
  const found = new Map<string, SourceText & { readonly from: string }>();
  const findings: Finding[] = [];
  const add = (path: string, from: string): void => {
    const { text, finding } = readPackageText(files, from);
    if (finding) findings.push(finding);
    const known = found.get(path);
    if (text === undefined || known?.text === text) return;
    if (known) {
      findings.push(conflictingSources(path, [known.from, from]));
      return;
    }
    found.set(path, { path, text, from });
    const undecoded = undecodedLine(withoutComments(text));
    if (undecoded >= 0) findings.push(notUtf8({ file: from, line: undecoded + 1 }));
    for (const written of importsOf(text)) {
      const target = posix.join(posix.dirname(path), written);
      const source = posix.join(posix.dirname(from), written);
      if (!/^\.\.?\//.test(written) || target.startsWith(".."))
        findings.push(importOutsideDirectory(from, written));
      else if (entryAt(files, source)?.kind !== "file") findings.push(missingImport(from, written, source));
      else add(target, source);
    }
  };
  for (const name of names) {
    const path = `${name}.sol`;
    const sources = sourcesOf(files, path);
    const [first] = sources;
    if (first === undefined) findings.push(missing(path));
    else if (sources.length > 1) findings.push(conflictingSources(path, sources));
    else add(path, first);
  }
  return {
    contracts: [...found.values()]
      .map(({ path, text }) => ({ path, text }))
      .sort((a, b) => byName(a.path, b.path)),
    findings,
  };
}

/** Returns the paths of the package's files with the given name, deduplicated by content. */
function sourcesOf(files: PackageFiles, name: string): string[] {
  const first = new Map<string, string>();
  for (const { path } of files.entries.values()) {
    if (posix.basename(path) !== name) continue;
    const entry: PackageEntry | undefined = entryAt(files, path);
    if (entry?.kind === "file" && !first.has(entry.sha256)) first.set(entry.sha256, path);
  }
  return [...first.values()];
}

function missing(name: string): Finding {
  return settingFinding("wefe-contract-source", "wefe.package", {
    message: `the package has no source for the contract ${name.replace(/\.sol$/, "")}, which the union's services require`,
    found: `no file ${name}`,
    allowed: `${name}, in any directory`,
    remedy: "get the complete package, or use a chain that has the contracts (wefe.union.existing.fisco)",
  });
}

function conflictingSources(name: string, paths: readonly string[]): Finding {
  return settingFinding("wefe-contract-source", "wefe.package", {
    message: `the package has several files named ${name} with different content`,
    found: paths.join(", "),
    allowed: "one file, or identical files",
    remedy:
      "ask the vendor which file to deploy; extract the package, keep only that file, and set wefe.package.path to the directory",
  });
}

function importOutsideDirectory(file: string, written: string): Finding {
  return settingFinding("wefe-contract-source", `wefe.package: ${file}`, {
    message: "the contract imports a file outside its directory",
    found: `import "${written}"`,
    allowed: `import "./NAME.sol"`,
    remedy:
      "ask the vendor how to deploy this contract, because the console compiles only files in one directory",
  });
}

function missingImport(file: string, written: string, source: string): Finding {
  return settingFinding("wefe-contract-import", `wefe.package: ${file}`, {
    message: "the contract imports a file that is not in the package",
    found: `import "${written}"; no file ${source}`,
    remedy:
      "accept this warning if the console's release includes the file (e.g. Table.sol); otherwise compilation fails",
  });
}

/**
 * Returns the distinct paths that a Solidity source imports, in order: `import "a";`, `import "a" as x;`,
 * `import * as x from "a";` and `import {x} from "a";` (Solidity 0.4-0.6, Importing other Source Files). Comments and
 * string literals are skipped.
 */
export function importsOf(source: string): string[] {
  const found = [...source.matchAll(statements)].flatMap(({ groups }) => groups?.path ?? []);
  return [...new Set(found)];
}

const comment = String.raw`\/\/[^\n\r]*|\/\*[\s\S]*?\*\/`;
const text = String.raw`"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`;
const imported = String.raw`\bimport\b(?:[^"';/]|${comment})*?(?<quote>["'])(?<path>[^"'\n]*)\k<quote>`;

/** Removes the comments of a source, and keeps its line breaks. */
const withoutComments = (source: string) =>
  source.replace(new RegExp(`${comment}|${text}`, "g"), (one) =>
    one.startsWith("/") ? one.replace(/.+/g, "") : one,
  );

/** Matches import statements. It also matches comments and string literals, so that imports inside them are skipped. */
const statements = new RegExp(`${comment}|${imported}|${text}`, "g");

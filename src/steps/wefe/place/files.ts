import { sha256 } from "../../../topology/sha256.js";
import { entriesBelow, entryAt } from "../../../topology/wefe/package/entries.js";
import type { PackageFiles } from "../../../topology/wefe/package/types.js";
import type { WantedFile } from "./scripts.js";
import type { UploadFilesSecrets, UploadFilesSpec } from "./specs.js";

/** A file to upload, and the source of its content. */
export type UploadFile = WantedFile & {
  readonly size: number;
  readonly content:
    | { readonly kind: "package"; readonly path: string }
    | { readonly kind: "text"; readonly text: string };
};

/**
 * Returns the files to upload, sorted by path: the named parts of the package, overlaid with the generated files. A
 * symbolic link in the package is resolved to its target: a file, or a directory with all its contents.
 * @throws Error for a source without a file, or a secret that was not passed
 */
export function collectUploadFiles(
  { sources, texts }: Pick<UploadFilesSpec, "sources" | "texts">,
  files: Pick<PackageFiles, "entries">,
  secrets: UploadFilesSecrets,
): UploadFile[] {
  const placed = new Map<string, UploadFile>();
  for (const source of sources) {
    const below = entriesBelow(files, source).filter((entry) => entry.kind === "file");
    if (below.length === 0) throw new Error(`the package has no file at ${source}`);
    for (const { path, mode, sha256, size } of below)
      placed.set(path, {
        path,
        mode: `0${(mode & 0o777).toString(8).padStart(3, "0")}`,
        sha256,
        size,
        content: { kind: "package", path: entryAt(files, path)?.path ?? path },
      });
  }
  for (const { path, mode, from } of texts) {
    const text = "text" in from ? from.text : secrets.texts?.[from.secret];
    if (text === undefined) throw new Error(`${path}: its content is missing from the step's secrets`);
    const content = { kind: "text", text } as const;
    placed.set(path, { path, mode, sha256: sha256(text), size: Buffer.byteLength(text), content });
  }
  return [...placed.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
}

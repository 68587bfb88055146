import { existsSync, statSync } from "node:fs";
import { cp, mkdir, symlink, writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve, sep } from "node:path";
import { dockerfileName, readBuildContext } from "../../artifacts/images/build-context.js";
import type { Path } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { stackSchema } from "../../config/schema.js";
import { metaOf, schemaAt } from "../../config/schema-walk.js";
import { requiredImages } from "../../topology/images/sources.js";
import type { StackRef } from "../operations/stack-ref.js";
import { findProject } from "../project.js";

/** The files that `init` creates. The whole directory is not saved, because it may hold SSH keys or the passphrase. */
const scaffolded = [
  "Pulumi.yaml",
  "Pulumi.yml",
  "package.json",
  "package-lock.json",
  "index.js",
  "network.js",
];

/**
 * Copies the files that `pulumi up` reads, except SSH keys and archives, and preserves their relative positions.
 * @returns the project directory, relative to `target`
 */
export async function copyProjectFiles(
  stackRef: StackRef,
  settings: LoadedSettings,
  target: string,
): Promise<string> {
  const directory = findProject(stackRef.folder)?.programFolder ?? stackRef.folder;
  const contexts = requiredImages(settings).flatMap(({ build }) => build?.context ?? []);
  const ownFiles = contexts.flatMap(({ directory: source, dockerfile }) => [
    join(source, ".dockerignore"),
    ...("file" in dockerfile ? [resolve(directory, source, dockerfile.file)] : []),
  ]);
  const files = [
    stackRef.file,
    ...scaffolded.map((name) => join(stackRef.folder, name)),
    ...[...referencedFiles(settings), ...ownFiles, settings.imageLock?.file ?? ""].map((path) =>
      resolve(directory, path),
    ),
  ].filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  const sources = contexts.map((context) => resolve(directory, context.directory));
  let root = stackRef.folder;
  while ([...files, ...sources].some((path) => relative(root, path).split(sep)[0] === ".."))
    root = dirname(root);
  const copyOf = (path: string) => join(target, relative(root, path));

  for (const context of contexts)
    for (const { name, kind, content } of await readBuildContext(directory, context)) {
      const path = copyOf(resolve(directory, context.directory, name));
      if (name === dockerfileName || existsSync(path)) continue;
      await mkdir(dirname(path), { recursive: true });
      if (kind === "symlink") await symlink(content, path);
      else await writeFile(path, content, { mode: kind === "executable" ? 0o755 : 0o644 });
    }
  for (const path of files) await cp(path, copyOf(path), { dereference: true });
  return relative(root, stackRef.folder);
}

/** Returns the values of the settings that name a file of the project. */
function referencedFiles(settings: LoadedSettings): string[] {
  const visit = (value: unknown, path: Path): string[] => {
    if (typeof value === "object" && value !== null)
      return Object.entries(value).flatMap(([key, inner]) => visit(inner, [...path, key]));
    const field = typeof value === "string" ? schemaAt(stackSchema, path, settings) : undefined;
    return field && metaOf(field).projectFile ? [String(value)] : [];
  };
  return visit(settings, []);
}

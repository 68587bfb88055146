import { existsSync, readFileSync, statSync } from "node:fs";
import { cp, mkdir, symlink, writeFile } from "node:fs/promises";
import { dirname, extname, join, relative, resolve } from "node:path";
import { contextRoot, dockerfileName, readBuildContext } from "../../artifacts/images/build-context.js";
import type { Path } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { extensions } from "../../config/pulumi/project.js";
import { stackSchema } from "../../config/schema.js";
import { metaOf, schemaAt } from "../../config/schema-walk.js";
import { commonAncestor } from "../../config/source-files.js";
import { readYaml } from "../../config/yaml/yaml-file.js";
import { requiredImages } from "../../topology/plan/images/sources.js";
import { readPackageJson } from "../stack/package-json.js";
import { programFolderOf } from "../stack/project.js";
import type { StackRef } from "../stack/stack-ref.js";
import type { Manifest } from "./catalog.js";

const projectFiles = extensions.map((extension) => `Pulumi${extension}`);

/** The files that `init` creates, and those of a TypeScript program. The whole directory is not saved, because it may hold SSH keys or the passphrase. */
const scaffolded = [
  ...projectFiles,
  "package.json",
  "package-lock.json",
  "pnpm-lock.yaml",
  "yarn.lock",
  "index.js",
  "network.js",
  "index.ts",
  "tsconfig.json",
];

/**
 * Copies the files that `npm ci` and `pulumi up` read, except credentials and image archives, in their relative positions.
 * A missing file is reported, because the operator's working tree must not prevent a backup of the ledgers.
 * @param stackFile the file whose content is saved as the stack file
 */
export async function copyProjectFiles(
  stackRef: StackRef,
  settings: LoadedSettings,
  { target, stackFile }: Readonly<Record<"target" | "stackFile", string>>,
): Promise<Pick<Manifest, "project" | "missingFiles">> {
  const directory = programFolderOf(stackRef.folder);
  const contexts = requiredImages(settings).flatMap(({ build }) =>
    build?.context.directory === undefined ? [] : { ...build.context, directory: build.context.directory },
  );
  const ownFiles = contexts.flatMap(({ directory: source, dockerfile }) => [
    join(source, ".dockerignore"),
    ...("file" in dockerfile ? [resolve(directory, source, dockerfile.file)] : []),
  ]);
  const packages = localPackages(stackRef.folder);
  const missingFiles = packages
    .filter((path) => !existsSync(path))
    .map((path) => ({
      name: relative(stackRef.folder, path),
      reason: "the project depends on this package, which does not exist",
    }));
  const program = programModules([
    ...scaffolded.filter((name) => modulePattern.test(name)).map((name) => join(stackRef.folder, name)),
    ...entryPoints(stackRef.folder),
  ]);
  for (const { specifier, importer } of program.unresolved)
    missingFiles.push({
      name: specifier,
      reason: `${relative(stackRef.folder, importer)} imports it, and it does not exist`,
    });
  const readSource = (context: (typeof contexts)[number]) =>
    readBuildContext(directory, context).catch(({ message }: Error) => {
      missingFiles.push({ name: context.directory, reason: message });
      return [];
    });
  const files = [
    stackRef.file,
    ...scaffolded.map((name) => join(stackRef.folder, name)),
    ...packages,
    ...program.files,
    ...[...referencedFiles(settings), ...ownFiles, settings.imageLock?.file ?? ""].map((path) =>
      resolve(directory, path),
    ),
  ].filter(isFile);
  const sources = contexts.map((context) => contextRoot(directory, context));
  const root = commonAncestor(resolve(stackRef.folder), [...files, ...sources]);
  const copyOf = (path: string) => join(target, relative(root, path));

  for (const context of contexts)
    for (const { name, kind, content } of await readSource(context)) {
      const path = copyOf(join(contextRoot(directory, context), name));
      if (name === dockerfileName || existsSync(path)) continue;
      await mkdir(dirname(path), { recursive: true });
      if (kind === "symlink") await symlink(content, path);
      else await writeFile(path, content, { mode: kind === "executable" ? 0o755 : 0o644 });
    }
  for (const path of files)
    await cp(path === stackRef.file ? stackFile : path, copyOf(path), { dereference: true });
  await mkdir(copyOf(stackRef.folder), { recursive: true });
  await writeFile(copyOf(join(stackRef.folder, ".npmrc")), npmSettings(stackRef.folder));
  return { project: relative(root, stackRef.folder), missingFiles };
}

const modulePattern = /\.[cm]?[jt]s$/;
const isFile = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/** Returns the files that `main` names in Pulumi.yaml and in package.json. */
function entryPoints(folder: string): string[] {
  const projects = [...projectFiles, "package.json"].map((name) => readYaml(join(folder, name), name));
  const mains = projects.flatMap((one) => (one.ok ? (Object(one.value).main ?? []) : []));
  return mains.flatMap((main) => resolveModule(folder, String(main)) ?? []);
}

/** Resolves a relative specifier as Node and TypeScript do. */
function resolveModule(directory: string, specifier: string): string | undefined {
  const path = resolve(directory, specifier);
  const suffixes = [".js", ".ts", ".json", "/index.js", "/index.ts"];
  return [path, path.replace(/js$/, "ts"), ...suffixes.map((one) => path + one)].find(isFile);
}

/** Matches `from "./a"`, `import "./a"`, `import("./a")` and `require("./a")`. */
const relativeImport = /\b(?:from|import|require)\s*\(?\s*["'`](\.{1,2}\/[^"'`$\n]*)["'`]/g;
const commentLine = /^\s*(?:\/\/|\/?\*).*$/gm;

/** Follows the relative imports of a program. Packages come from the lock file. */
function programModules(entries: readonly string[]) {
  const files = new Set(entries.filter(isFile));
  const unresolved: { readonly specifier: string; readonly importer: string }[] = [];
  for (const importer of files) {
    if (!modulePattern.test(importer) || importer.includes("/node_modules/")) continue;
    const code = readFileSync(importer, "utf8").replace(commentLine, "");
    for (const [, specifier = ""] of code.matchAll(relativeImport)) {
      const found = resolveModule(dirname(importer), specifier);
      if (found) files.add(found);
      // The pattern also matches inside a string, such as one with another language's source.
      else if (/^(\.[cm]?[jt]s|\.json)?$/.test(extname(specifier))) unresolved.push({ specifier, importer });
    }
  }
  return { files: [...files].filter((path) => !path.includes("/node_modules/")), unresolved };
}

const readIfPresent = (path: string) => (existsSync(path) ? readFileSync(path, "utf8") : "");

/** Returns the package archives that package.json or npm's lock file pins by path. No registry has them. */
function localPackages(folder: string): string[] {
  const manifest = join(folder, "package.json");
  const { dependencies, devDependencies } = existsSync(manifest) ? readPackageJson(manifest) : {};
  const lock = readIfPresent(join(folder, "package-lock.json"));
  const sources = [
    ...Object.values<string>({ ...dependencies, ...devDependencies }),
    ...(lock.match(/(?<="resolved": *")[^"]+/g) ?? []),
  ];
  // Yarn omits the protocol.
  const local = sources.filter((source) => /^(file:|\.{0,2}\/)/.test(source));
  return [...new Set(local.map((source) => resolve(folder, source.replace(/^file:/, ""))))];
}

/** Returns `.npmrc` without credentials. Its last line keeps npx from running an unrelated package named consortium. */
function npmSettings(folder: string): string {
  const omitted = /^\s*($|[#;]|yes\s*=|\/\/|_|key\s*=)|:\/\/[^/]*@/;
  const lines = readIfPresent(join(folder, ".npmrc")).split("\n");
  return [...lines.filter((line) => !omitted.test(line)), "yes=false", ""].join("\n");
}

/** Returns the values of the settings that name a file of the project. */
function referencedFiles(settings: LoadedSettings): string[] {
  const visit = (value: unknown, path: Path): string[] => {
    if (typeof value === "object" && value !== null)
      return Object.entries(value).flatMap(([key, inner]) => visit(inner, [...path, key]));
    const field = typeof value === "string" ? schemaAt(stackSchema, path, settings) : undefined;
    const kind = field && metaOf(field).projectFile;
    const isSaved = kind === "program" ? path.at(-1) === "0" && String(value).startsWith("./") : kind;
    return isSaved ? [String(value)] : [];
  };
  return visit(settings, []);
}

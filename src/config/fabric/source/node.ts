import { dirname, isAbsolute, join, relative } from "node:path";
import dockerignore from "@balena/dockerignore";
import intersects from "semver/ranges/intersects.js";
import validRange from "semver/ranges/valid.js";
import { parseDocument } from "yaml";
import { z } from "zod";
import { FileError } from "../../../files/file-error.js";
import { parseJson } from "../../../files/json.js";
import { readText } from "../../project-files.js";
import { inspectNodeProgram } from "./node-program.js";
import {
  captures,
  enclosing,
  type Inspected,
  SourceError,
  type SourceTree,
  withDependencies,
} from "./tree.js";
import { type BuildUnit, defaultToolchain } from "./types.js";

const strings = z.record(z.string(), z.string().catch("")).catch({});
const globs = z
  .union([z.array(z.string()), z.object({ packages: z.array(z.string()) }).transform((one) => one.packages)])
  .catch([]);
const packageJson = z.object({
  name: z.string().catch(""),
  main: z.string().catch(""),
  packageManager: z.string().catch(""),
  engines: strings,
  scripts: strings,
  dependencies: strings,
  devDependencies: strings,
  workspaces: globs,
});

function packageIn(tree: SourceTree, directory: string) {
  const file = join(directory, "package.json");
  try {
    return packageJson.parse(parseJson(readText(file) || "{}", { duplicateKeys: "last" }));
  } catch (error) {
    const found = tree.show(file);
    throw new SourceError({
      message: error instanceof FileError ? error.message : "the file is invalid",
      found,
      allowed: "a JSON object",
      remedy: error instanceof FileError ? error.remedy : "correct the file",
    });
  }
}

const lockFiles = {
  npm: ["npm-shrinkwrap.json", "package-lock.json"],
  pnpm: ["pnpm-lock.yaml"],
  yarn: ["yarn.lock"],
};

const settingsFiles = [".npmrc", ".yarnrc", ".yarnrc.yml"];

/** What an installation reads, in addition to package.json and the lock file. */
const installFiles = [
  ...settingsFiles,
  "pnpm-workspace.yaml",
  ".pnpmfile.cjs",
  "patches",
  ...["releases", "plugins", "patches", "cache"].map((name) => `.yarn/${name}`),
];
const versionFiles = [".nvmrc", ".node-version"];

/** The version that reads each format of a lock file, for a package.json without `packageManager`. */
const lockFormats: readonly (readonly [RegExp, string])[] = [
  [/^lockfileVersion: ['"]?5/m, "pnpm@7.33.7"],
  [/^lockfileVersion: ['"]?6/m, "pnpm@8.15.9"],
  [/^lockfileVersion:/m, "pnpm@10.28.2"],
  [/^__metadata:\s+version: [4-6]\b/m, "yarn@3.8.7"],
  [/^__metadata:/m, "yarn@4.12.0"],
  [/^# yarn lockfile v1/m, "yarn@1.22.22"],
];

/** Reads a Node.js chaincode. @throws SourceError */
export function inspectNode(tree: SourceTree, main: string): Inspected {
  const { directory, members } = workspaceOf(tree, main);
  const linked = (module: string) =>
    localPaths(tree, module)
      .filter((path) => !isArchive(path))
      .map((path) => tree.shared(join(module, "package.json"), path, "package.json"));
  const modules = withDependencies(main, (module) => {
    const { dependencies, devDependencies } = packageIn(tree, module);
    const all = { ...packageIn(tree, directory).devDependencies, ...dependencies, ...devDependencies };
    return [...linked(module), ...members.filter((one) => Object.hasOwn(all, packageIn(tree, one).name))];
  });
  const isMember = (module: string) => module === main || members.includes(module);
  // Yarn and pnpm copy a package from outside the workspace when they install it, so it is built first.
  const units = [
    ...modules.filter((one) => !isMember(one)).map((one) => unitOf(tree, one, [one])),
    unitOf(tree, directory, modules.filter(isMember)),
  ];
  const program = inspectNodeProgram(tree, {
    ...packageIn(tree, main),
    directory: main,
    modules,
    workspace: directory,
    lock: lockOf(tree, directory),
  });
  for (const one of [directory, ...modules]) refuseTokens(tree, one);
  return {
    type: "node",
    node: nodeVersion(tree, [main, directory]),
    ...program,
    units,
  };
}

/** Matches a credential in the settings of a package manager. */
export const registryToken = /^[^#;\n]*(_auth(Token)?|_password|npmAuth(Token|Ident))["'=: \t]+[^\s"'=:$]/m;

function refuseTokens(tree: SourceTree, directory: string): void {
  const file = tree.present(directory, ...settingsFiles).find((one) => registryToken.test(readText(one)));
  if (file)
    throw new SourceError({
      message: "the file has a registry credential, which would stay on the builder and in backups",
      found: tree.show(file),
      allowed: "settings without credentials",
      remedy:
        "move the credential to the same file in your home directory. For private packages, see docs/guides/chaincode.md",
    });
}

const isArchive = (path: string) => /\.(tgz|tar\.gz)$/.test(path) && !isAbsolute(path);

function localPaths(tree: SourceTree, module: string): string[] {
  const { dependencies, devDependencies } = packageIn(tree, module);
  return Object.values({ ...dependencies, ...devDependencies }).flatMap((one) =>
    captures(one, /^(?:file:|link:|portal:|(?=\.{0,2}\/))(.+)/g),
  );
}

function workspaceOf(tree: SourceTree, main: string): { directory: string; members: string[] } {
  for (const directory of enclosing(main)) {
    const ofPnpm = globs.parse(parseDocument(readText(join(directory, "pnpm-workspace.yaml"))).toJS());
    const patterns = [...ofPnpm, ...packageIn(tree, directory).workspaces];
    const matcher = dockerignore
      .default({ ignorecase: false })
      .add(patterns.map((one) => `${one}/package.json`));
    const isMember = (file: string) => matcher.ignores(relative(directory, file));
    if (patterns.length > 0 && (directory === main || isMember(join(main, "package.json"))))
      return {
        directory,
        members: tree
          .files(directory, /\/package\.json$/)
          .filter(isMember)
          .map(dirname),
      };
  }
  return { directory: main, members: [] };
}

/** Returns the lock file that counts, and its package manager. */
function lockOf(tree: SourceTree, directory: string) {
  const [declared, name] = /^(npm|pnpm|yarn)@\d[\w.-]*/.exec(packageIn(tree, directory).packageManager) ?? [];
  const names = Object.entries(lockFiles).flatMap(([one, files]) => ((name ?? one) === one ? files : []));
  const [file] = tree.present(directory, ...names);
  const others = tree.present(
    directory,
    ...Object.values(lockFiles).flat(),
    "bun.lock",
    "bun.lockb",
    "pnpm-workspace.yaml",
  );
  if (!file && (others.length > 0 || (name ?? "npm") !== "npm"))
    throw new SourceError({
      message: "the package has no lock file that the build can use",
      found: tree.show(directory),
      allowed: `${names.join(" or ")}, not listed in .gitignore`,
      remedy: `create it with ${name ?? "npm, pnpm or yarn"} install`,
    });
  if (!file) return undefined;
  const text = readText(file);
  const inferred = lockFormats.find(([format]) => format.test(text))?.[1];
  return { file, text, packageManager: file.endsWith(".json") ? "npm" : (declared ?? inferred ?? "npm") };
}

function unitOf(tree: SourceTree, directory: string, modules: readonly string[]): BuildUnit {
  const lock = lockOf(tree, directory);
  const packages = [...new Set([directory, ...modules])];
  const archives = packages.flatMap((module) =>
    localPaths(tree, module)
      .filter(isArchive)
      .map((path) => {
        const name = relative(dirname(path), path);
        return join(tree.shared(join(module, "package.json"), dirname(path), name), name);
      }),
  );
  return {
    directory,
    packageManager: lock?.packageManager,
    manifests: [
      ...packages.flatMap((one) => tree.present(one, "package.json")),
      ...(lock ? [lock.file] : []),
      ...tree.present(directory, ...installFiles, ...versionFiles),
      // Only these other files of a workspace's root are shipped.
      ...(modules.includes(directory) ? [] : tree.files(directory, /^tsconfig[^/]*\.json$/)),
      ...archives,
    ],
    modules: modules.map((one) => ({
      directory: one,
      scripts: ["postinstall", "build"].filter((script) => packageIn(tree, one).scripts[script]),
    })),
  };
}

function nodeVersion(tree: SourceTree, directories: readonly string[]): number {
  const declared = [
    ...directories.flatMap((one) =>
      versionFiles.flatMap((file) => captures(tree.text(one, file), /^v?(\d+)/gm)),
    ),
    ...directories.map((one) => packageIn(tree, one).engines.node),
  ];
  const range = declared.find((one) => one && validRange(one)) ?? "*";
  const named = captures(range, /(?<![\d.])(\d+)/g).map(Number);
  // The default, then other LTS releases. Before version 16, npm cannot read current lock files.
  const major = [defaultToolchain.node, 24, 26, 20, 18, 16, ...named].find(
    (one) => one >= 16 && intersects(range, `${one}.x`),
  );
  if (major !== undefined) return major;
  throw new SourceError({
    message: "the chaincode declares a Node.js version that is too old",
    found: range,
    allowed: "16 or later",
    remedy: `write ${defaultToolchain.node} into .nvmrc in ${tree.show(directories[0] ?? "")}`,
  });
}

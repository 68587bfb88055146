import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { yamlText } from "../../config/yaml/yaml-writer.js";
import { UsageError } from "../../operations/errors.js";
import { readPackageJson } from "../../operations/stack/package-json.js";
import { findProject, nearest, programExport } from "../../operations/stack/project.js";
import { checkoutPath } from "../../runtime/checkout.js";

/** Contents of new files, by path relative to the working directory. */
export type NewFiles = Readonly<Record<string, string>>;

/** Returns this package's directory as a project sees it: in a workspace a parent's, and with pnpm a link that survives upgrades. */
export const packageFolder = (folder: string) =>
  nearest(folder, [join("node_modules", "consortium")]) ?? checkoutPath();

/** The installation commands of pnpm and Yarn, by lock file. pnpm fails on scripts that are neither approved nor ignored. */
const installers: Partial<Record<string, string>> = {
  "pnpm-lock.yaml": "pnpm install --ignore-scripts",
  "yarn.lock": "yarn install",
};
const lockFileOf = (folder: string) =>
  nearest(folder, ["package-lock.json", ...Object.keys(installers)]) ?? "";

/**
 * Adds this package's version of the Pulumi SDK to a pnpm or Yarn project that has none. Pulumi loads the SDK from the project,
 * where pnpm has only direct dependencies. Yarn would install a second, newer one for the providers. npm needs neither.
 * @returns the lines to print
 */
export function pinPulumiSdk(directory: string): string[] {
  const sdk = "@pulumi/pulumi";
  const file = nearest(resolve(directory), ["package.json"]);
  const lock = lockFileOf(resolve(directory));
  const install = installers[basename(lock)];
  if (file === undefined || install === undefined) return [];
  const manifest = readPackageJson(file);
  if (manifest.dependencies?.[sdk] ?? manifest.devDependencies?.[sdk]) return [];
  const version = String(readPackageJson(checkoutPath("package.json")).dependencies?.[sdk]);
  for (const key of lock === join(dirname(file), "yarn.lock")
    ? (["dependencies", "resolutions"] as const)
    : (["dependencies"] as const))
    manifest[key] = { [sdk]: version, ...manifest[key] };
  writeFileSync(file, `${JSON.stringify(manifest, undefined, 2)}\n`);
  return [`Added ${sdk} ${version} to ${relative(".", file)}. Install it now: ${install}`];
}

/** Turns text into a name that is valid for a Pulumi project and in a systemd unit's name. */
export const validName = (text: string) => text.replace(/[^\w.-]/g, "-").slice(0, 100) || "network";

/**
 * Returns the files that make a directory a Pulumi project for stack files. None if it already belongs to one.
 * @throws UsageError if the directory holds another program
 */
export function projectFiles(directory: string): NewFiles {
  const folder = resolve(directory);
  const project = findProject(folder);
  if (project?.runsStackFiles) return {};
  if (project?.folder === folder)
    throw new UsageError(
      `${folder} has a Pulumi program of its own, which would ignore a stack file. Choose an empty directory with --out, or use the Consortium component (docs/guides/import.md)`,
    );
  const manifest = nearest(folder, ["package.json"]);
  // Pulumi chooses between `import` and `require` by this field, whatever the file's extension is.
  const isModule = manifest !== undefined && readPackageJson(manifest).type === "module";
  const main = existsSync(join(folder, "index.js")) ? "network.js" : "index.js";
  const files = {
    "Pulumi.yaml": [
      yamlText({
        name: validName(basename(folder)),
        description: "A consortium network",
        main,
        runtime: { name: "nodejs", options: { typescript: false } },
        plugins: {
          providers: [{ name: "consortium", path: relative(folder, join(packageFolder(folder), "bin")) }],
        },
      }).trimEnd(),
    ],
    [main]: [
      "// Deploys the network that Pulumi.<stack>.yaml describes.",
      isModule
        ? `export { default } from "${programExport}";`
        : `module.exports = async () => (await import("${programExport}")).default;`,
    ],
    ...(existsSync(join(folder, ".gitignore")) ? {} : { ".gitignore": ["node_modules/", ".cache/"] }),
    ...(manifest === join(folder, "package.json") && !existsSync(join(folder, ".npmrc"))
      ? {
          ".npmrc": [
            "# Before npm ci, npx would download and run an unrelated package named consortium.",
            "yes=false",
          ],
        }
      : {}),
  };
  return Object.fromEntries(
    Object.entries(files).map(([name, lines]) => [
      relative(".", join(folder, name)),
      `${lines.join("\n")}\n`,
    ]),
  );
}

/**
 * Returns the GitHub Actions workflows for the project in a directory.
 * @throws UsageError if the project is not the root of its repository, where the workflows run their commands
 */
export function workflowFiles(directory: string): NewFiles {
  const folder = resolve(directory);
  const repository = dirname(nearest(folder, [".git"]) ?? join(folder, ".git"));
  if (repository !== folder)
    throw new UsageError(
      `--github: the workflows need the project in the repository's root, ${repository}. Copy ${checkoutPath("assets/templates", "github")} to .github/ and set working-directory in each job`,
    );
  const install = installers[basename(lockFileOf(folder))];
  const templates = checkoutPath("assets/templates", "github");
  return Object.fromEntries(
    readdirSync(templates, { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".yml"))
      .sort()
      .map((name) => [
        relative(".", join(folder, ".github", name)),
        readFileSync(join(templates, name), "utf8").replace(/npm ci .*/g, (npm) =>
          install ? `corepack enable && ${install} --frozen-lockfile` : npm,
        ),
      ]),
  );
}

/** @throws UsageError if one of the files exists with other contents */
export function requireNoConflict(files: NewFiles): void {
  const taken = Object.keys(files).filter(
    (path) => existsSync(path) && readFileSync(path, "utf8") !== files[path],
  );
  if (taken.length > 0)
    throw new UsageError(
      `these files already exist: ${taken.join(", ")}. Move them, or overwrite them with --force`,
    );
}

/** Writes the files and creates their directories. */
export function writeFiles(files: NewFiles): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}

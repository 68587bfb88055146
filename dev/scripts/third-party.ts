/** The licence notices and the SBOM of the package. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { checkoutPath } from "../../src/runtime/checkout.js";

/** An npm package whose code is in the bundle. */
export interface BundledPackage {
  readonly folder: string;
  /** `name@version`. */
  readonly id: string;
  /** An SPDX expression. */
  readonly license: string;
}

/** The licence texts of packages that are published without one. */
const suppliedTexts: Partial<Record<string, string>> = {
  "@bomb.sh/tab@0.0.23": "dev/scripts/licenses/bombsh-tab.txt",
  "@hyperledger/fabric-protos@0.3.7": "LICENSE",
  "@npmcli/agent@5.0.2": "dev/scripts/licenses/npmcli-agent.txt",
};

const manifestIn = (folder: string) => JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

/** @param inputs the bundle's input files, relative to `root` */
export function bundledPackages(root: string, inputs: readonly string[]): BundledPackage[] {
  const folders = new Set(
    inputs.flatMap((path) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []),
  );
  return [...folders].sort().map((path) => {
    const folder = join(root, path);
    const { name, version, license, licenses } = manifestIn(folder);
    return { folder, id: `${name}@${version}`, license: license ?? licenses?.[0]?.type ?? "see below" };
  });
}

/**
 * Returns a package's licence and NOTICE files, and how to get its source, which MPL-2.0 requires (section 3.2).
 * @throws Error if it has no licence text
 */
export function noticeOf({ folder, id, license }: BundledPackage): string {
  const read = (pattern: RegExp) =>
    readdirSync(folder)
      .filter((file) => pattern.test(file))
      .map((file) => readFileSync(join(folder, file), "utf8"));
  const supplied = suppliedTexts[id];
  const texts = supplied
    ? [readFileSync(checkoutPath(supplied), "utf8")]
    : read(/^((un)?licen[cs]e|copying)/i);
  if (texts.join("").trim() === "")
    throw new Error(
      `${id} is bundled, but has no licence text. Save its repository's text in dev/scripts/licenses/, and list it in dev/scripts/third-party.ts`,
    );
  return [`===== ${id} (${license})\nSource: npm pack ${id}`, ...texts, ...read(/^notice/i)].join("\n\n");
}

/** The parts of a CycloneDX document that {@link sbomOf} changes. npm's references are `name@version`. */
interface Sbom {
  metadata: { component: { name: string; "bom-ref": string } };
  components: { "bom-ref": string }[];
  dependencies: { ref: string; dependsOn: string[] }[];
}

/**
 * Returns a CycloneDX SBOM of the bundled packages, and of the installed dependencies in the versions of the lock file.
 * `npm sbom --omit dev` would lack most of the former, which are development dependencies.
 * @throws Error if a bundled package is not in the lock file
 */
export function sbomOf(root: string, bundled: readonly BundledPackage[]): Sbom {
  const args = ["sbom", "--sbom-format=cyclonedx", "--package-lock-only", "--include=dev"];
  const all: Sbom = JSON.parse(
    execFileSync("npm", args, { cwd: root, encoding: "utf8", maxBuffer: 2 ** 26 }),
  );
  const graph = new Map(all.dependencies.map(({ ref, dependsOn }) => [ref, dependsOn]));
  const { name, dependencies } = manifestIn(root);
  const direct = Object.entries(dependencies).map((entry) => entry.join("@"));
  const inBundle = bundled.map(({ id }) => id);
  const unlocked = [...direct, ...inBundle].find((id) => !graph.has(id));
  if (unlocked) throw new Error(`${unlocked} is not in package-lock.json. Run: npm ci`);

  const shipped = new Set(direct);
  for (const id of shipped) for (const next of graph.get(id) ?? []) shipped.add(next);
  for (const id of inBundle) shipped.add(id);
  return {
    ...all,
    // npm names the root after its directory.
    metadata: { ...all.metadata, component: { ...all.metadata.component, name } },
    components: all.components
      .filter((one) => shipped.has(one["bom-ref"]))
      .map((one) => ({
        ...one,
        ...(inBundle.includes(one["bom-ref"]) && {
          scope: "required",
          properties: [{ name: "cdx:npm:package:bundled", value: "true" }],
        }),
      })),
    dependencies: [
      { ref: all.metadata.component["bom-ref"], dependsOn: [...new Set([...direct, ...inBundle])] },
      ...[...shipped].map((ref) => ({
        ref,
        dependsOn: (graph.get(ref) ?? []).filter((id) => shipped.has(id)),
      })),
    ],
  };
}

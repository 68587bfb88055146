import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { expect, vi } from "vitest";
import { stringify } from "yaml";
import { imageLockText, type LockedImage } from "../../src/config/image-lock.js";
import { loadStack, readStackFile } from "../../src/config/load.js";
import * as material from "../../src/topology/changes/summary/material.js";
import { digestOf } from "../../src/topology/plan/images/manifest.js";
import { pulledSources, releaseArchives } from "../../src/topology/plan/images/sources.js";
import type { MaterialSources } from "../../src/topology/plan/model/material.js";
import { byName } from "../../src/topology/plan/names.js";
import { writeOciArchive } from "../support/artifacts/archives.js";
import { writeWefeFixture } from "../support/wefe-package.js";
import { pinsOf } from "./pins.js";
import { type Registration, runProgram } from "./program.js";

const project = join(import.meta.dirname, "../..");

/** Images that a stack loads from archives. The program reads only their names and digests. */
const archived = [
  "exporter",
  "fisco-bcos",
  "fisco-bcos-air",
  "fisco-console",
  "fabric-kafka",
  "fabric-orderer",
  "fabric-peer",
  "fabric-zookeeper",
  "mycc",
  "registry",
];

/** Snapshots of the resources that the program registers for a stack file. */
export interface Golden {
  /** Their parents, protection and dependencies, stored in `test/snapshots/resources/<stack>.md`. */
  readonly resources: string;
  /** The hashes of the resource inputs, stored in `test/snapshots/<stack>.yaml`. */
  readonly pins: string;
  /** The components, for `components/README.md`. */
  readonly tree: string;
}

/** Runs a stack file's program under mocks. */
export async function generateGolden(file: string): Promise<Golden> {
  const archives = mkdtempSync(join(tmpdir(), "archives-"));
  try {
    const { stack, raw, paths } = await prepareExample(file, archives);
    const described = vi.spyOn(material, "materialSources");
    const registered = await runProgram(stack, raw);
    expectDescribed(described.mock.results[0]?.value, registered);
    return {
      resources: renderResourcePage(stack, file, registered),
      pins: pinsOf(registered, paths),
      tree: treeOf(registered),
    };
  } finally {
    rmSync(archives, { recursive: true });
  }
}

/** `consortium plan` would report a key that it does not know as deleted, and miss the renewal of such a certificate. */
function expectDescribed({ keys, certificates }: MaterialSources, registered: readonly Registration[]): void {
  const named = (pattern: RegExp) =>
    new Set(registered.filter(({ type }) => pattern.test(type)).map(({ name }) => name));
  expect(new Set([...keys, ...certificates.map(({ key }) => key)])).toEqual(
    named(/:(PrivateKey|RandomBytes)$/),
  );
  expect(new Set(certificates.map(({ resource }) => resource))).toEqual(named(/SignedCert$/));
}

/** Writes the files that a stack file needs to a directory. `paths` are the names of that directory, for `pinsOf`. */
export async function prepareExample(file: string, archives: string) {
  const { stack, raw, directory } = readStackFile(join(project, file));
  const { settings } = loadStack(raw, { stack, directory });
  const pulled = (settings ? [...pulledSources(settings), ...releaseArchives(settings)] : []).map(
    ({ name }) => name,
  );
  for (const note of archived.filter((name) => !pulled.includes(name)))
    await writeOciArchive(join(archives, `${note}.tar`), { layers: [Buffer.from(note)], note });
  const vendorPackage = raw.wefe === undefined ? undefined : await writeWefeFixture(archives, project);
  const files = withFiles(`test/snapshots/inventories/${stack}.yaml`, raw, archives, vendorPackage);
  const paths = [relative(project, archives), archives];
  return { stack, raw: withLock(stack, files, join(archives, "images.lock")), paths };
}

/** Returns the stack with lab-generated files replaced by files available in every clone. */
function withFiles(
  inventory: string,
  raw: Readonly<Record<string, unknown>>,
  archives: string,
  vendorPackage: object | undefined,
) {
  const images = (raw.images ?? {}) as { readonly archives?: string };
  const wefe = raw.wefe as object | undefined;
  return {
    // The production examples leave this choice to the user.
    ...(raw.tier !== "trial" && { backup: "none" }),
    ...raw,
    ...(wefe && vendorPackage
      ? { wefe: { ...wefe, package: { ...vendorPackage, ...packagePrivileges(wefe) } } }
      : {}),
    ...(raw.inventory === undefined ? {} : { inventory }),
    ...(images.archives === undefined ? {} : { images: { ...images, archives } }),
  };
}

/** Pins the published images to test digests. The examples have no lock file, because it needs registry access. */
function withLock(stack: string, raw: Readonly<Record<string, unknown>>, lock: string) {
  const { settings } = loadStack(raw, { stack, directory: project });
  const entries = (settings ? pulledSources(settings) : []).map(
    ({ name, requested, image }) =>
      [name, { requested, image, digest: digestOf(image), architectures: ["amd64", "arm64"] }] as [
        string,
        LockedImage,
      ],
  );
  const releases = (settings ? releaseArchives(settings) : []).map(({ key }) => [
    key,
    digestOf(key).slice(7),
  ]);
  writeFileSync(lock, imageLockText(new Map(entries), Object.fromEntries(releases)));
  return { ...raw, images: { ...(raw.images as object), lock } };
}

/** Preserves the privileges that the stack file grants to the package's services. */
function packagePrivileges(wefe: object): object {
  const { rights } = (wefe as { readonly package: { readonly rights?: object } }).package;
  return rights === undefined ? {} : { rights };
}

function renderResourcePage(stack: string, file: string, registered: readonly Registration[]): string {
  const types = [...new Set(registered.map(({ type }) => type))].sort(byName);
  return [
    `# Resources of stack ${stack}\n`,
    `The ${registered.length} resources that the program registers with Pulumi for \`${file}\`. Generated by the tests under mocks; update it with \`npx vitest run --project program -u\`.\n`,
    ...types.map((type) => {
      const lines = registered
        .filter((one) => one.type === type)
        .sort((a, b) => byName(a.name, b.name))
        .map((one) => lineOf(one, registered));
      return `## ${shortType(type)}\n\n\`\`\`yaml\n${lines.join("\n")}\n\`\`\`\n`;
    }),
  ].join("\n");
}

/** Renders a resource as one line of YAML: its server, parent, protection and dependencies. */
function lineOf(one: Registration, all: readonly Registration[]): string {
  const server = one.provider?.replace(/-docker$/, "") ?? serverAt(one, all);
  const facts = [
    ...(server === undefined ? [] : [`on: ${server}`]),
    ...(one.parent === "" ? [] : [`parent: ${one.parent.split("::").at(-1)}`]),
    ...(one.protect ? ["protect: true"] : []),
    ...(one.retainOnDelete ? ["retainOnDelete: true"] : []),
    ...(one.deletedWith ? [`deletedWith: ${one.deletedWith}`] : []),
    ...(one.deleteBeforeReplace ? ["deleteBeforeReplace: true"] : []),
    ...(one.dependsOn.length > 0 ? [`dependsOn: [${one.dependsOn.map(scalar).join(", ")}]`] : []),
  ];
  return `${scalar(one.name)}: { ${facts.join(", ")} }`;
}

/** Returns the server that a preparation runs on, from its parent server component. */
function serverAt({ type, parent }: Registration, all: readonly Registration[]): string | undefined {
  if (type !== "command:local:Command") return undefined;
  const name = parent.split("::").at(-1);
  return all.find((other) => other.type === "consortium:server:Server" && other.name === name)?.name;
}

function treeOf(all: readonly Registration[]): string {
  const childrenOf = ({ type, name }: Registration) =>
    all.filter(({ parent }) => parent.endsWith(`${type}::${name}`));
  const linesOf = (siblings: readonly Registration[], indent: string): string[] =>
    siblings
      .filter((one) => childrenOf(one).length > 0)
      .toSorted((a, b) => byName(`${a.type} ${a.name}`, `${b.type} ${b.name}`))
      .flatMap((one) => {
        const count = childrenOf(one).filter((child) => childrenOf(child).length === 0).length;
        const line = `${indent}${one.type.split(":").at(-1)} ${one.name}${count > 0 ? ` (${count})` : ""}\n`;
        return [line, ...linesOf(childrenOf(one), `${indent}  `)];
      });
  const children = new Set(all.flatMap(childrenOf));
  return linesOf(
    all.filter((one) => !children.has(one)),
    "",
  ).join("");
}

function scalar(text: string): string {
  return stringify(text, { lineWidth: 0 }).trim();
}

/** Shortens `docker:index/container:Container` to `docker.Container`. */
function shortType(type: string): string {
  const [space = "", module = "", name = ""] = type.split(":");
  const folder = module.replace(/\/.*$/, "");
  return [space, ...(folder === "index" ? [] : [folder]), name].join(".");
}

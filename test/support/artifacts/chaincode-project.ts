import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { checkWithPackages } from "../../../src/artifacts/check.js";
import { readImageIds } from "../../../src/artifacts/images/ids.js";
import { loadStack } from "../../../src/config/load.js";
import { referenceStack } from "../topology/stack.js";

/** Texts by path, relative to the project directory. They may be up to two levels above it. */
export type Files = Readonly<Record<string, string>>;

/** Returns the package.json of a contract. */
export const contract = (more: object = {}, dependencies: object = {}) =>
  JSON.stringify({ main: "index.js", dependencies: { "fabric-shim": "^2.0.0", ...dependencies }, ...more });

/** The least that a source of each type needs, in `cc`. */
export const minimal = {
  go: { "cc/go.mod": "module cc", "cc/main.go": "package main" },
  node: { "cc/package.json": contract({ scripts: { build: "tsc" } }), "cc/index.js": "one" },
  maven: { "cc/pom.xml": "maven-shade-plugin" },
  gradle: { "cc/build.gradle.kts": "shadowJar" },
} satisfies Record<string, Files>;

/** Writes a project whose stack builds the chaincode `mycc` from `cc`. */
export function sourceProject(files: Files, chaincode: object = {}, images: object = {}) {
  const directory = join(mkdtempSync(join(tmpdir(), "source-")), "repository", "project");
  function write(texts: Files): void {
    for (const [path, text] of Object.entries(texts)) {
      mkdirSync(dirname(join(directory, path)), { recursive: true });
      writeFileSync(join(directory, path), text);
    }
  }
  write({ "Pulumi.yaml": "name: test\nruntime: nodejs", ...files });
  const { fabric, ...stack } = referenceStack();
  const channels = {
    mychannel: { organizations: ["Org1", "Org5"], chaincodes: { mycc: { path: "cc", ...chaincode } } },
  };
  const load = () =>
    loadStack({ ...stack, images, fabric: { ...fabric, channels } }, { stack: "test", directory });
  async function build() {
    const { builds, findings } = await readImageIds(load(), directory);
    if (!builds["mycc.mychannel"]) throw new Error(JSON.stringify(findings));
    return builds["mycc.mychannel"];
  }
  return {
    directory,
    write,
    load,
    build,
    id: async () => (await build()).id,
    check: (imageIds = {}) => checkWithPackages(load(), directory, "package", { imageIds }),
  };
}

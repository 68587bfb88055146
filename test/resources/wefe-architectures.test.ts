import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { deployTar } from "../../dev/lab/wefe-package/build.js";
import { packageTags } from "../../dev/lab/wefe-package/tags.js";
import { readImages } from "../../src/artifacts/images/archive.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { digestOf } from "../../src/topology/plan/images/manifest.js";
import { writeManyImages } from "../support/artifacts/archives.js";
import { wefeStack } from "../support/topology/wefe/stack.js";
import { type Registration, runProgram } from "./program.js";

/* A federation with its union on x86_64 and its member on ARM. Both run the package's nginx. */

const nginx = "wefe-fixture/nginx:1.22";
let folder = "";
const at = (name: string) => join(folder, name);
let all: Registration[] = [];

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "wefe-architectures-"));
  writeFileSync(at("wefe.tar"), await deployTar());
  for (const architecture of ["amd64", "arm64"])
    await writeManyImages(
      at(`${architecture}.tar`),
      Object.values(packageTags)
        .flat()
        .map((tag) => ({ tags: [tag], architecture, layers: [Buffer.from("layer")], note: tag })),
    );
  const names = ["wefe.tar", "amd64.tar", "arm64.tar"];
  const lines = names.map((name) => `${sha256(readFileSync(at(name)))}  ${name}\n`);
  writeFileSync(at("SHA256SUMS"), lines.join(""));
  const path = (name: string) => relative(process.cwd(), at(name));
  const stack = wefeStack(
    {
      package: {
        path: path("wefe.tar"),
        checksums: path("SHA256SUMS"),
        images: { amd64: [{ path: path("amd64.tar") }], arm64: [{ path: path("arm64.tar") }] },
      },
    },
    {
      accept: ["wefe-default-credentials"],
      images: {
        references: Object.fromEntries(
          ["registry", "fisco-bcos", "fisco-console"].map((name) => [
            name,
            `registry.bank.internal/${name}@${digestOf(name)}`,
          ]),
        ),
        registry: { server: "u1" },
      },
    },
  );
  const { u1, m1 } = { ...stack.servers };
  all = await runProgram("test", { ...stack, servers: { u1, m1: { ...m1, arch: "arm64-v8.2" } } });
}, 120_000);
afterAll(() => rmSync(folder, { recursive: true }));

const digestIn = async (archive: string) =>
  (await readImages(at(archive))).find(({ tags }) => tags.includes(nginx))?.manifestDigest;
const named = (type: string, name: string) => all.find((one) => one.type === type && one.name === name);

test("each server pulls the image for its own architecture, under the same name", async () => {
  for (const [server, archive] of [
    ["u1", "amd64.tar"],
    ["m1", "arm64.tar"],
  ] as const) {
    const image = all.find(({ name }) => name.startsWith("nginx-1.22-") && name.endsWith(`-on-${server}`));
    expect(image?.provider).toBe(`${server}-docker`);
    expect(image?.inputs.name).toBe(`10.0.0.1:5000/wefe-fixture/nginx-1.22@${await digestIn(archive)}`);
  }
  expect(await digestIn("amd64.tar")).not.toBe(await digestIn("arm64.tar"));
});

test("each container runs its server's image", () => {
  const container = "docker:index/container:Container";
  expect(named(container, "test-union-wefe-manager-website")?.inputs.image).toMatch(
    /^sha256:nginx-1.22-\w+-on-u1$/,
  );
  expect(named(container, "test-alpha-iam-web")?.inputs.image).toMatch(/^sha256:nginx-1.22-\w+-on-m1$/);
});

test("both archives are pushed to the registry, each image under its own digest", async () => {
  const push = named("consortium:images:Push", "images-push");
  const { images } = Object(push?.inputs.spec) as {
    readonly images: readonly { readonly name: string; readonly manifestDigest: string }[];
  };
  expect(images.filter(({ name }) => name === nginx).map(({ manifestDigest }) => manifestDigest)).toEqual([
    await digestIn("amd64.tar"),
    await digestIn("arm64.tar"),
  ]);
  expect(new Set(images.map(({ manifestDigest }) => manifestDigest)).size).toBe(images.length);
});

test("a container's volumes are checked before the container is created, and its gate records that they contain data", () => {
  const guarded = all
    .filter(({ type, parent }) => type.endsWith(":Container") && parent.includes("wefe:Federation"))
    .map(({ name, provider, inputs, beforeCreate }) => {
      const mounts = (inputs.volumes ?? []) as { readonly volumeName?: string }[];
      const volumes = mounts.flatMap(({ volumeName }) => (volumeName === undefined ? [] : [volumeName]));
      const ready = all.find((one) => one.name === `${name.replace(/^test-/, "")}-ready`);
      const server = provider?.replace(/-docker$/, "");
      return { name, server, volumes, beforeCreate, data: Object(ready?.inputs.spec).data };
    });
  expect(guarded.filter(({ volumes }) => volumes.length > 0).map(({ name }) => name)).toContain(
    "test-alpha-mysql",
  );
  for (const { name, server, volumes, beforeCreate, data } of guarded)
    expect([name, beforeCreate, data]).toEqual(
      volumes.length === 0
        ? [name, ["current-state", "summary"], undefined]
        : [
            name,
            ["current-state", `${server}-wefe-data-kept`, "summary"],
            { stack: "test", network: "0011223344556677", volumes },
          ],
    );
});

import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { deployTar } from "../../dev/lab/wefe-package/build.js";
import { packageTags } from "../../dev/lab/wefe-package/tags.js";
import { writeManyImages } from "../../test/support/artifacts/archives.js";
import { wefeStack } from "../../test/support/topology/wefe/stack.js";
import { loadStack } from "../config/load.js";
import { sha256 } from "../protocols/formats/sha256.js";
import { checkWithPackages } from "./check.js";

/*
 * Validates a stack with a vendor's package as `validate`, `pulumi preview` and the other commands do. The package
 * and the archives are real files.
 */

const directory = mkdtempSync(join(tmpdir(), "check-with-packages-"));
const tags = Object.values(packageTags).flat();

beforeAll(async () => {
  writeFileSync(join(directory, "wefe.tar"), await deployTar());
  const sample = (architecture: string) => (tag: string) => ({
    tags: [tag],
    architecture,
    layers: [Buffer.from("layer")],
    note: tag,
  });
  const mixed = tags.map((tag, nth) => sample(nth === 0 ? "arm64" : "amd64")(tag));
  await writeManyImages(join(directory, "x86.tar"), tags.map(sample("amd64")));
  await writeManyImages(join(directory, "arm.tar"), tags.map(sample("arm64")));
  await writeManyImages(join(directory, "mixed.tar"), mixed);
  writeFileSync(
    join(directory, "SHA256SUMS"),
    ["wefe.tar", "x86.tar", "arm.tar", "mixed.tar"]
      .map((name) => `${sha256(readFileSync(join(directory, name)))}  ${name}\n`)
      .join(""),
  );
}, 60_000);

/** Validates a federation (union on u1, member on m1) with the given archives for amd64 and arm64. */
async function validateFederation(amd64: readonly string[], arm64: readonly string[], memberArch = "amd64") {
  const list = (paths: readonly string[]) => paths.map((path) => ({ path }));
  const stack = wefeStack(
    {
      package: {
        path: "wefe.tar",
        checksums: "SHA256SUMS",
        images: { amd64: list(amd64), arm64: list(arm64) },
      },
    },
    {
      accept: ["wefe-default-credentials"],
      images: { archives: "images", registry: { server: "u1" } },
    },
  );
  const servers = Object.fromEntries(
    Object.entries(stack.servers ?? {})
      .filter(([name]) => name === "u1" || name === "m1")
      .map(([name, server]) => [name, name === "m1" ? { ...server, arch: memberArch } : server]),
  );
  const loaded = loadStack({ ...stack, servers }, { stack: "prod", directory });
  const { valid, findings } = await checkWithPackages(loaded, directory, "package and images");
  const errors = findings.filter(({ severity }) => severity === "error");
  return { planned: valid !== undefined, errors };
}

test.each([
  { amd64: ["x86.tar"], arm64: [], memberArch: "amd64" },
  { amd64: ["x86.tar"], arm64: ["arm.tar"], memberArch: "arm64-v8.2" },
])(
  "the amd64 archives $amd64 and arm64 archives $arm64 are valid for a member on $memberArch",
  async ({ amd64, arm64, memberArch }) => {
    expect(await validateFederation(amd64, arm64, memberArch)).toEqual({ planned: true, errors: [] });
  },
);

test("an archive listed under the wrong architecture causes one error that names the archive", async () => {
  const { planned, errors } = await validateFederation(["arm.tar"], []);
  expect(planned).toBe(false);
  expect(errors).toMatchObject([
    {
      path: "wefe.package.images.amd64",
      rule: "package-image-architecture",
      message: "the archive arm.tar holds no image for amd64",
      found: `${tags.length} images for arm64: ${tags.slice(0, 3).join(", ")} …`,
      remedy: "get the vendor's archive for amd64, or list this archive under arm64",
    },
  ]);
  expect(errors).toHaveLength(1);
});

test("a single image of the wrong architecture is rejected if a service runs it", async () => {
  const { planned, errors } = await validateFederation(["mixed.tar"], []);
  expect(planned).toBe(false);
  expect(errors).toMatchObject([
    {
      rule: "package-image-architecture",
      message: `the image ${tags[0]} is for arm64`,
      found: "mixed.tar, which is listed for amd64",
      allowed: "amd64",
    },
  ]);
});

test("an architecture without archives is reported with its missing images", async () => {
  const { planned, errors } = await validateFederation(["x86.tar"], [], "arm64-v8.2");
  expect(planned).toBe(false);
  expect(new Set(errors.map(({ rule }) => rule))).toEqual(new Set(["package-image-missing"]));
});

test.each(["package", "package and images"] as const)(
  "a federation without image archives has one error when reading the %s",
  async (depth) => {
    const stack = wefeStack(
      { package: { path: "wefe.tar", checksums: "SHA256SUMS" } },
      { images: { archives: "images" } },
    );
    const { findings } = await checkWithPackages(
      loadStack({ ...stack }, { stack: "prod", directory }),
      directory,
      depth,
    );
    expect(findings.filter(({ severity }) => severity === "error")).toMatchObject([
      { path: "wefe.package.images.amd64", rule: "package-image-missing" },
    ]);
  },
);

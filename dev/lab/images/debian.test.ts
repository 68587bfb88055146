import { expect, test } from "vitest";
import { type Package, parsePackages, resolveDependencies } from "./debian.js";

const response = `Package: redis-tools
Version: 5:7.0.15-1
Pre-Depends: libc6 (>= 2.36)
Depends: libssl3 (>= 3.0.0), adduser, debconf | debconf-2.0, libgcc-s1:any
Description: tools
 a longer text

Package: libc6
Version: 2.36-9
`;

test("package names, versions and dependencies are parsed, and the first of several alternatives is used", () => {
  expect(parsePackages(response)).toEqual([
    {
      name: "redis-tools",
      version: "5:7.0.15-1",
      depends: ["libc6", "libssl3", "adduser", "debconf", "libgcc-s1"],
    },
    { name: "libc6", version: "2.36-9", depends: [] },
  ]);
});

const offered: Record<string, readonly string[]> = { a: ["b", "adduser"], b: ["c", "a"], c: [], d: [] };
const show = async (names: readonly string[]): Promise<Package[]> =>
  names.flatMap((name) => (offered[name] ? [{ name, version: "1", depends: offered[name] }] : []));

test("dependencies are resolved, including cycles, and system packages are omitted", async () => {
  expect((await resolveDependencies(["a"], show)).map(({ name }) => name)).toEqual(["a", "b", "c"]);
});

test("the error names an unavailable package", async () => {
  await expect(resolveDependencies(["x"], show)).rejects.toThrow("apt has no package x");
});

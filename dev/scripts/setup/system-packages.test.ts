import { expect, test } from "vitest";
import { missingPackages } from "./system-packages.js";

test("a package that provides two missing programs is listed once", () => {
  expect(missingPackages(["engine"], (command) => !command.startsWith("ssh"))).toEqual(["openssh-client"]);
});

test("only the programs of the selected groups are checked", () => {
  expect(missingPackages(["engine"], () => false)).toEqual([
    "openssh-client",
    "iproute2",
    "iptables",
    "docker.io",
  ]);
  expect(missingPackages(["plugins"], () => false)).toEqual([]);
});

test("no package is missing when all programs are installed", () => {
  expect(missingPackages(["tools", "plugins", "engine", "images"], () => true)).toEqual([]);
});

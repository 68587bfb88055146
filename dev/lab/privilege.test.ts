import { expect, test } from "vitest";
import { cgroupArguments, privilegeArguments } from "./privilege.js";

test("hosts run with --privileged if this machine has every capability, also for a user other than root", () => {
  expect(privilegeArguments("CapEff:\t0000000000000000\nCapBnd:\t000001ffffffffff\n")).toEqual([
    "--privileged",
  ]);
});

test("without CAP_SYS_RESOURCE, all other capabilities are added explicitly", () => {
  const given = privilegeArguments("Name:\tnode\nCapEff:\t000001fffeffffff\nCapBnd:\t000001fffeffffff\n");
  expect(given.slice(0, 2)).toEqual(["--cap-add=ALL", "--cap-drop=SYS_RESOURCE"]);
});

test("hosts share this machine's cgroups on cgroup v1, and get a private cgroup namespace on v2", () => {
  expect(cgroupArguments(1)).toEqual(["--volume=/sys/fs/cgroup:/sys/fs/cgroup:rw"]);
  expect(cgroupArguments(2)).toEqual(["--cgroupns=private"]);
});

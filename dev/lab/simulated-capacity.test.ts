import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checkoutPath } from "../../src/runtime/checkout.js";
import {
  capacityEnvironment,
  formatCapacity,
  parseCapacityLabel,
  parseCapacityOption,
} from "./simulated-capacity.js";

test("simulated capacity is parsed, formatted canonically and passed to the host in KiB", () => {
  const promised = parseCapacityOption("disk=300GiB,cpus=8,memory=32768MiB");
  expect(promised).toEqual({ cpus: 8, memory: "32GiB", disk: "300GiB" });
  expect(formatCapacity(promised)).toBe("cpus=8,memory=32GiB,disk=300GiB");
  expect(parseCapacityLabel(formatCapacity(promised))).toEqual(promised);
  expect(capacityEnvironment(promised)).toEqual([
    "LAB_PROMISE_CPUS=8",
    "LAB_PROMISE_MEMORY_KIB=33554432",
    "LAB_PROMISE_DISK_KIB=314572800",
  ]);
});

test("omitted values are not simulated", () => {
  expect(formatCapacity(parseCapacityOption("cpus=8"))).toBe("cpus=8");
  expect(capacityEnvironment(parseCapacityLabel(""))).toEqual([]);
});

test.each(["", "cpus", "cpus=0", "cpus=8,cpus=9", "memory=32", "memory=32G", "disk=1KiB", "swap=1GiB"])(
  "--promise %j is rejected",
  (text) => {
    expect(() => parseCapacityOption(text)).toThrow("--promise");
  },
);

/** Runs promise.sh with its paths redirected to a temporary directory. */
function host(real: string) {
  const folder = mkdtempSync(join(tmpdir(), "lab-promise-"));
  mkdirSync(join(folder, "bin"));
  writeFileSync(join(folder, "real-df"), `#!/bin/sh\ncat <<'END'\n${real}END\n`, { mode: 0o755 });
  execFileSync("sh", [checkoutPath("dev", "lab", "host", "promise.sh")], {
    env: {
      ...process.env,
      LAB_PROMISE_BIN: join(folder, "bin"),
      LAB_PROMISE_DF: join(folder, "real-df"),
      LAB_PROMISE_MEMINFO: join(folder, "meminfo"),
      LAB_PROMISE_CPUS: "8",
      LAB_PROMISE_MEMORY_KIB: "33554432",
      LAB_PROMISE_DISK_KIB: "314572800",
    },
  });
  const output = (program: string, ...args: string[]) =>
    execFileSync(join(folder, "bin", program), args, { encoding: "utf8" });
  return { reported: output, meminfo: readFileSync(join(folder, "meminfo"), "utf8") };
}

const header = "Filesystem 1024-blocks Used Available Capacity Mounted on\n";

test("nproc, meminfo and df report the simulated capacity", () => {
  const { reported, meminfo } = host(`${header}/dev/vda 100000 40000 60000 40% /\n`);
  expect(reported("nproc")).toBe("8\n");
  expect(meminfo).toMatch(/^MemTotal: +33554432 kB$/m);
  expect(reported("df", "-Pk", "/var/lib/docker")).toBe(
    `${header}/dev/vda 314572800 3145728 311427072 1% /\n`,
  );
});

test("a nearly full disk reports its real usage", () => {
  const { reported } = host(`${header}/dev/vda 100000 97000 3000 97% /\n`);
  expect(reported("df", "-Pk", "/var/lib/docker")).toBe(`${header}/dev/vda 100000 97000 3000 97% /\n`);
});

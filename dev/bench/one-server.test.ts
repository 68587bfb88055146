import { expect, test } from "vitest";
import type { Inventory } from "../lab/inventory.js";
import { singleHostCapacity, singleHostInventory } from "./one-server.js";

const lab = {
  s1: {
    address: "10.0.1.11",
    hostKey: "ssh-ed25519 AAAA",
    ssh: { user: "root", port: 22 },
    arch: "amd64",
    zone: "a",
    cpus: 2,
    memory: "4GiB",
    disk: "20GiB",
  },
} as const satisfies Inventory;

test("the single server reports the capacity that the whole network needs", () => {
  expect(singleHostCapacity({ cpus: 2, memoryGiB: 24 })).toEqual({
    cpus: 5,
    memory: "6GiB",
    disk: undefined,
  });
  expect(singleHostCapacity({ cpus: 16, memoryGiB: 64 }).cpus).toBe(16);
});

test("the inventory contains only that server", () => {
  const other = { ...lab, s2: { ...lab.s1, address: "10.0.1.12" } };
  expect(singleHostInventory("s1", other)).toEqual(lab);
  expect(() => singleHostInventory("s3", other)).toThrow("lab host s3 is not in the lab's inventory");
});

test("a machine with too little memory is rejected before anything is created", () => {
  expect(() => singleHostCapacity({ cpus: 2, memoryGiB: 4 })).toThrow(
    "the single-server benchmark needs 6 GiB of memory, but this machine has 4 GiB. Skip that benchmark with --servers 4,13",
  );
});

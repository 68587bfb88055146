import { expect, test } from "vitest";
import { root } from "../../src/runtime/checkout.js";
import { determineOwner } from "./network.js";

const lab = { name: "consortium-lab" };

test.each([
  { home: root, hosts: "some", owner: "us" },
  { home: root, hosts: "none", owner: "us" },
  { home: "/elsewhere", hosts: "none", owner: "nobody" },
] as const)(
  "determineOwner returns $owner for a lab with home=$home and hosts=$hosts",
  ({ home, hosts, owner }) => {
    expect(determineOwner(lab, { home, hosts })).toBe(owner);
  },
);

test.each([
  { home: "/elsewhere", hosts: "some", message: "belongs to the checkout /elsewhere" },
  { home: undefined, hosts: "none", message: "exists and does not belong to a lab" },
  { home: undefined, hosts: "some", message: "exists and does not belong to a lab" },
] as const)("determineOwner rejects a lab with home=$home and hosts=$hosts", ({ home, hosts, message }) => {
  expect(() => determineOwner(lab, { home, hosts })).toThrow(message);
});

import { expect, test } from "vitest";
import type { ProbedLocation } from "../target-operations.js";
import type { RestoreRequest } from "./restore-checks.js";
import { restoreRefusals } from "./restore-checks.js";
import { lackingSpace } from "./restore-volumes.js";

const services = [{ name: "node0", server: "s1" }];
const replacement: ProbedLocation = {
  name: "s1",
  host: "10.0.2.1",
  machine: "new",
  planned: true,
  found: "nothing",
};
const former = { name: "s1", host: "10.0.1.1", machine: "old", planned: false };
const lost: ProbedLocation = { ...former, found: "unreachable", reason: "timed out" };
const marker = { backup: "B", machines: ["new"], phase: "download" } as const;
const safe: RestoreRequest = {
  manifest: { id: "B", gaps: [], snapshots: [{ repository: "shared", id: "1", bytes: 1, services }] },
  services,
  servers: [replacement],
  marker: undefined,

  discardData: false,
};

test.each<{ given: string; request: Partial<RestoreRequest>; refused: string[] }>([
  { given: "only new servers", request: {}, refused: [] },
  {
    given: "an unreachable former server",
    request: { servers: [lost, replacement] },
    refused: ["unreachable-servers"],
  },
  {
    given: "an empty former server, without confirmation",
    request: { servers: [{ ...former, found: "nothing" }, replacement] },
    refused: [],
  },
  {
    given: "a former server with data",
    request: { servers: [{ ...former, found: "data" }, replacement] },
    refused: ["s1 (10.0.1.1) still has containers or volumes"],
  },
  {
    given: "a former server that rejects the login",
    request: { servers: [{ ...former, found: "unknown", reason: "denied" }, replacement] },
    refused: ["cannot be inspected: denied"],
  },
  {
    given: "a lost server that is still in the stack file",
    request: { servers: [{ ...lost, planned: true }] },
    refused: ["Set its address and hostKey"],
  },
  {
    given: "a new server with data",
    request: { servers: [{ ...replacement, found: "data" }] },
    refused: ["s1 (10.0.2.1) still has containers or volumes"],
  },
  {
    given: "the data of an interrupted restore",
    request: { marker, servers: [{ ...replacement, found: "data" }] },
    refused: [],
  },
  {
    given: "an interrupted restore, and a stack file that names the former server again",
    request: { marker, servers: [{ ...former, planned: true, found: "data" }] },
    refused: ["s1 (10.0.1.1) still has containers or volumes"],
  },
  {
    given: "restored volumes, and a stack file that names yet another server",
    request: {
      marker: { ...marker, phase: "move" },
      servers: [
        { ...replacement, planned: false, found: "data" },
        { ...replacement, host: "10.0.3.1", machine: "third" },
      ],
    },
    refused: [
      "s1 (10.0.2.1) still has containers or volumes",
      "s1 (10.0.3.1) is not the server whose volumes were restored",
    ],
  },
  {
    given: "started nodes, and a server that was exchanged since",
    request: {
      marker: { ...marker, phase: "verify" },
      servers: [{ ...replacement, machine: "third", found: "data" }],
    },
    refused: ['"accept":"data-loss"'],
  },
  {
    given: "an interrupted restore of another backup",
    request: { marker: { ...marker, backup: "A" } },
    refused: ["the restore of backup A is not finished"],
  },
  {
    given: "--discard-data, and data of an interrupted restore of another backup",
    request: {
      discardData: true,
      marker: { ...marker, backup: "A", phase: "start" },
      servers: [{ ...replacement, found: "data" }],
    },
    refused: [],
  },
  {
    given: "--discard-data, and data on a server that is not in the stack file",
    request: { discardData: true, servers: [{ ...former, found: "data" }, replacement] },
    refused: ["shut its machines down"],
  },
  {
    given: "a node on a server of another name",
    request: { services: [{ name: "node0", server: "s2" }] },
    refused: ["the stack file lacks node0 on s1", "the backup lacks node0 on s2"],
  },
])("with $given, the refusals are $refused", ({ request, refused }) => {
  expect(restoreRefusals({ ...safe, ...request }).map((one) => JSON.stringify(one))).toEqual(
    refused.map((text) => expect.stringContaining(text)),
  );
});

test.each([
  { given: "two services that share a disk", second: {}, lacking: ["s1: 150 B free, but a, b need 200 B"] },
  { given: "another disk", second: { free: new Map([["sdb", 150]]) }, lacking: [] },
  { given: "another server", second: { server: "s2" }, lacking: [] },
  { given: "a partly restored volume", second: { usedBytes: 50 }, lacking: [] },
])("with $given, the disks that are too small are $lacking", ({ second, lacking }) => {
  const first = { name: "a", server: "s1", bytes: 100, usedBytes: 0, free: new Map([["sda", 150]]) };
  expect(lackingSpace([first, { ...first, name: "b", ...second }])).toEqual(lacking);
});

import { expect, test } from "vitest";
import { type Canary, canaryOf } from "./canary.js";
import type { SearchResult } from "./search.js";
import { searchProblems, tableText } from "./table.js";

const key = (name: string): Canary => canaryOf("private-key", name, [`MHcCAQEEI${name.padEnd(40, "A")}`]);
const broker = key("messaging-kafka-kafka1-key");
const caKey = key("Org1-ca-key");
const expected = { services: { k1: ["kafka1"], o1: ["orderer0.example.com"] } };

const searchResult = (location: string, machine: string, rest: Partial<SearchResult> = {}): SearchResult => ({
  location,
  machine,
  files: 2,
  bytes: 1536,
  found: [],
  marked: true,
  ...rest,
});
const at = (canary: Canary, file = "/f") => ({ canary, file });

test("the table sums the searched files across machines and counts leaks", () => {
  const all = [
    searchResult("state", "here", { files: 40, bytes: 20 * 1024 ** 2 }),
    searchResult("container logs", "k1", { found: [at(broker)] }),
    searchResult("container logs", "o1"),
    searchResult("container files", "k1", { found: [at(broker)] }),
  ];
  expect(tableText(all, expected)).toBe(`LOCATION         SEARCHED                     FOUND
state            1 machine, 40 files, 20 MiB  0
container logs   2 machines, 4 files, 3 KiB   1
container files  1 machine, 2 files, 1.5 KiB  0 (expected service keys: 1)
`);
});

test("a complete search without leaks reports no problems", () => {
  expect(
    searchProblems(
      [searchResult("state", "here"), searchResult("container files", "k1", { found: [at(broker)] })],
      expected,
    ),
  ).toEqual([]);
});

test.each([
  {
    title: "a secret in a public location",
    one: searchResult("container logs", "k1", { found: [at(broker, "/logs/dev-kafka1")] }),
    message: ["messaging-kafka-kafka1-key is in container logs on k1: /logs/dev-kafka1"],
  },
  {
    title: "a service's key on another server",
    one: searchResult("container files", "o1", { found: [at(broker)] }),
    message: [
      "messaging-kafka-kafka1-key is in container files on o1: /f",
      "container files on o1: found no key of its own services, so the search paths are wrong",
    ],
  },
  {
    title: "a CA key on a server",
    one: searchResult("container files", "k1", { found: [at(broker), at(caKey)] }),
    message: ["Org1-ca-key is in container files on k1: /f"],
  },
  {
    title: "a location without files",
    one: searchResult("audit file", "here", { files: 0, bytes: 0 }),
    message: ["audit file on here: nothing was searched"],
  },
  {
    title: "a location with only empty files",
    one: searchResult("container logs", "k1", { bytes: 0 }),
    message: ["container logs on k1: nothing was searched"],
  },
  {
    title: "a search that misses its control marker",
    one: searchResult("state", "here", { marked: false }),
    message: ["state on here: the search did not find its own marker"],
  },
])("$title is reported as a problem", ({ one, message }) =>
  expect(searchProblems([one], expected)).toEqual(message),
);

import { expect, test } from "vitest";
import { storedCommand, storedStatus } from "../../test/support/state/stored.js";
import { deliveredImages, formerServers } from "./teardown.js";

const hosts = (names: string) =>
  [...names].map((name) => ({ name, ssh: { host: name, port: 22, user: "root", hostKey: "" } }));

test.each([
  { title: "no server was removed", before: "ab", former: "", now: "ab", gives: "" },
  { title: "a server is removed", before: "ab", former: "", now: "a", gives: "b" },
  { title: "the update is repeated", before: "a", former: "b", now: "a", gives: "b" },
  { title: "a second server is removed", before: "ac", former: "b", now: "a", gives: "bc" },
  { title: "a server is added back", before: "a", former: "bc", now: "ab", gives: "c" },
])("the teardown remembers the servers '$gives' when $title", ({ before, former, now, gives }) => {
  const spec = { servers: hosts(before), formerServers: former ? hosts(former) : undefined };
  expect(formerServers(hosts(now), storedStatus([storedCommand("teardown", spec)]))).toEqual(hosts(gives));
});

test("the teardown lists each server's planned, stored and earlier images, except pulled ones", () => {
  const stored = (name: string, keepLocally: boolean) => ({
    urn: `::${name}-on-a`,
    type: "docker:index/remoteImage:RemoteImage",
    outputs: { name, keepLocally },
  });
  const previous = [
    storedCommand("teardown", { servers: [], images: { a: ["earlier"] } }),
    stored("replaced", false),
    stored("pulled", true),
  ];
  const planned = [
    { kind: "loaded", reference: "new", servers: ["a", "b"] },
    { kind: "reference", reference: "pulled", servers: ["a"] },
  ] as const;
  expect(deliveredImages(hosts("ab"), planned, storedStatus(previous))).toEqual({
    a: ["earlier", "new", "replaced"],
    b: ["new"],
  });
});

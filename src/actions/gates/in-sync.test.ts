import { expect, test } from "vitest";
import type { InSyncSpec } from "../specs.js";
import { inSync } from "./in-sync.js";

const server = { name: "k1", ssh: { host: "127.0.0.1", port: 1, user: "root", hostKey: "invalid" } };
const quorum = {
  stack: "prod",
  name: "kafka",
  kind: "kafka",
  members: [{ name: "kafka1", server, volumes: [] }],
};
const spec = { quorum, member: "kafka1", container: "c1" } as unknown as InSyncSpec;

test("a container that was already verified passes without a connection", () =>
  expect(inSync.run(spec, {}, { container: "c1" })).resolves.toEqual({ container: "c1" }));

test.each([{ container: "c0" }, undefined])("after the result %j, the gate connects", (previous) =>
  expect(inSync.run(spec, {}, previous)).rejects.toThrow("127.0.0.1"),
);

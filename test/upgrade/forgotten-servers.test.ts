import { readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import fc from "fast-check";
import { expect, test } from "vitest";
import { unreplicatedOn } from "../../src/operations/recovery/forget.js";
import { forgetServer, serversIn } from "../../src/operations/stack/forget-state.js";
import type { StateExport } from "../../src/state/export.js";
import { fixtures } from "./stack.js";

const stateOf = (name: string): StateExport =>
  JSON.parse(brotliDecompressSync(readFileSync(join(fixtures, "0.2.0", `${name}.json.br`))).toString());

test("after the recovery of an orderer's server, an organisation's only peer is still unreplicated", () => {
  expect(unreplicatedOn(forgetServer(stateOf("raft"), "s0").state, "s3")).toEqual(["peers-Org0"]);
});

test.each(["raft", "kafka", "fisco", "wefe", "monitoring"])(
  "in the %s fixture, forgetting any servers does not change what only another server has",
  (name) => {
    const state = stateOf(name);
    const servers = serversIn(state).map((server) => server.name);
    fc.assert(
      fc.property(fc.shuffledSubarray(servers, { minLength: 1 }), (lost) => {
        const edited = lost.reduce((left, server) => forgetServer(left, server).state, state);
        for (const server of servers.filter((one) => !lost.includes(one)))
          expect(unreplicatedOn(edited, server).sort()).toEqual(unreplicatedOn(state, server).sort());
      }),
      { numRuns: 15 },
    );
  },
);

/** The status of the states of 0.2.0, after `recover server` and after damage. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { byName } from "../../src/config/order.js";
import { desiredFromState } from "../../src/operations/inspect/drift-desired.js";
import { uncopiedLedgers } from "../../src/operations/inspect/unfinished.js";
import { observeLostServer, recoverServerRefusals } from "../../src/operations/recovery/recover-server.js";
import { forgetAllServers, forgetServer } from "../../src/state/edits.js";
import type { StateExport } from "../../src/state/export.js";
import { forgottenType } from "../../src/state/forgotten.js";
import type { State } from "../../src/state/resources.js";
import { resourcesOf } from "../../src/state/resources.js";
import { type Status, statusIn } from "../../src/state/status.js";
import { deployedIdentities, servingBuilds, unreplicatedOn } from "../../src/topology/changes/deployed.js";
import { ledgerMoves } from "../../src/topology/changes/ledger-moves.js";
import { channelsWithoutUpdate, desiredChannels } from "../../src/topology/fabric/health/drift/desired.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { deployedFabric } from "../../src/topology/fabric/state/status.js";
import { unsupportedChanges } from "../../src/topology/fisco/changes/refusals.js";
import { deployedChain } from "../../src/topology/fisco/state.js";
import { channelsOf } from "../../src/topology/health/availability/channels.js";
import { inDirectory } from "../../src/topology/plan/context.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import { appliedPlan } from "../../src/topology/plan/model/plan.js";
import { storedRecord, storedResource } from "../support/state/stored.js";
import { fixtures } from "./stack.js";

const stateOf = (name: string): StateExport =>
  JSON.parse(brotliDecompressSync(readFileSync(join(fixtures, "0.2.0", `${name}.json.br`))).toString());
const planOf = (state: StateExport) => appliedPlan(statusIn(state)) ?? expect.unreachable();
const forget = (state: StateExport, ...servers: string[]) =>
  servers.reduce((left, server) => forgetServer(left, server).state, state);
const withResources = (resources: State): StateExport => ({ deployment: { resources } });
const without = (state: StateExport, pattern: RegExp) =>
  withResources(resourcesOf(state).filter(({ urn }) => !pattern.test(urn)));

/** Returns a plan in which every ledger has a new directory. */
function allMoving(plan: Plan): Plan {
  const services = plan.services.map((one) => ({
    ...one,
    volumes: one.volumes.map((volume) => inDirectory(volume, "/new")),
  }));
  return { ...plan, services };
}

/** Returns what the status says about the channels, the chain and the keys, which concerns every server. */
function aboutNetwork(status: Status, plan: Plan) {
  const { completed, record, systemConfig } = deployedChain(status);
  return {
    channels: desiredChannels(status),
    configs: deployedFabric(status).configs.map(({ spec }) => spec),
    policies: channelsOf(plan, status),
    builds: servingBuilds({}, status),
    issued: issuedIn(status),
    chain: { completed, record, systemConfig },
  };
}

/** Returns the inputs of the refusals, the drift comparison and the moves that concern one server. */
function aboutServer(state: StateExport, plan: Plan, server: string) {
  const status = statusIn(state);
  const { containers, images, volumes, bridges = [], hosts } = desiredFromState("sim", state);
  const onServer = <One extends { readonly server: string }>(all: readonly One[]) =>
    all.filter((one) => one.server === server);
  const moved = { ...plan, services: onServer(allMoving(plan).services) };
  return {
    desired: [containers, images, volumes, bridges, hosts].map(onServer<{ readonly server: string }>),
    identities: deployedIdentities(status)
      .filter(({ fixed }) => fixed.server === server)
      .sort((a, b) => byName(a.id, b.id)),
    moves: ledgerMoves(moved, status),
    uncopied: uncopiedLedgers(moved, status),
  };
}

test.each(["raft", "kafka", "fisco", "wefe", "monitoring", "rotation", "component"])(
  "in the %s fixture, forgetting any servers changes no refusal, drift comparison or move of another server",
  async (name) => {
    const state = stateOf(name);
    const plan = planOf(state);
    const { servers } = statusIn(state);
    await fc.assert(
      fc.property(fc.shuffledSubarray(servers, { minLength: 1 }), (lost) => {
        const edited = forget(state, ...lost);
        expect(aboutNetwork(statusIn(edited), plan)).toEqual(aboutNetwork(statusIn(state), plan));
        for (const server of servers.filter((one) => !lost.includes(one))) {
          expect(aboutServer(edited, plan, server)).toEqual(aboutServer(state, plan, server));
          const before = unreplicatedOn(statusIn(state), server) ?? expect.unreachable();
          expect(unreplicatedOn(statusIn(edited), server)).toEqual(expect.arrayContaining(before));
        }
      }),
      { numRuns: 8 },
    );
  },
);

describe("with orderers on s0 to s2, and an organisation's only peer on s3", () => {
  const raft = stateOf("raft");

  test.each([
    { lost: [], server: "s3", unreplicated: ["peers-Org0"] },
    { lost: ["s0"], server: "s3", unreplicated: ["peers-Org0"] },
    { lost: ["s0"], server: "s2", unreplicated: [] },
    { lost: ["s0", "s1"], server: "s2", unreplicated: ["orderers"] },
  ])("after the loss of $lost, only $server has $unreplicated", ({ lost, server, unreplicated }) => {
    const edited = forget(raft, ...lost);
    expect(unreplicatedOn(statusIn(edited), server)).toEqual(unreplicated);
    const asOfRelease = without(edited, new RegExp(forgottenType));
    expect(unreplicatedOn(statusIn(asOfRelease), server)).toEqual(unreplicated);
  });

  test("a new machine with the name of a lost server is no replica until an update has completed", () => {
    const replacements = resourcesOf(raft).filter(({ urn }) => /:Server::s[01]$/.test(urn));
    const prepared = withResources([...resourcesOf(forget(raft, "s0", "s1")), ...replacements]);
    expect(unreplicatedOn(statusIn(prepared), "s2")).toEqual(["orderers"]);
  });

  test("a step that has run again replaces its forgotten run", () => {
    const gate = resourcesOf(raft).filter(({ urn }) => urn.endsWith("::orderers-ready"));
    const { quorums } = statusIn(withResources([...resourcesOf(forget(raft, "s0")), ...gate]));
    expect(quorums.find(({ name }) => name === "orderers")).toMatchObject({
      started: { length: 3 },
      applied: { length: 2 },
    });
  });

  test("what the recover server of 0.2.0 has removed is unknown", () => {
    const asOfRelease = without(forget(raft, "s0"), new RegExp(forgottenType));
    expect(channelsWithoutUpdate(statusIn(asOfRelease))).toEqual(["ch0"]);
    expect(unreplicatedOn(statusIn(without(asOfRelease, /::settings$/)), "s3")).toBeUndefined();
  });

  test("a restore remembers no step", () => {
    const status = statusIn(forgetAllServers(forget(raft, "s0")));
    expect([status.quorums, deployedFabric(status).configs]).toEqual([[], []]);
  });
});

describe("a chain whose node0 has its second key", () => {
  const stored = resourcesOf(stateOf("fisco"));
  const withMembership = (fields: object) =>
    stored.map((one) => {
      if (!one.urn.endsWith("::fisco-membership")) return one;
      return {
        ...one,
        outputs: { applied: JSON.stringify({ ...JSON.parse(String(one.outputs?.applied)), ...fields }) },
      };
    });
  const key = storedResource("random:index/randomBytes:RandomBytes", "fisco-keys-node-node0@2");
  const rotated = withResources([...withMembership({ rotatedKeys: { node0: 2 } }), key]);
  const returnToFirstKey = (state: StateExport) => {
    const plan = planOf(state);
    return unsupportedChanges(plan, plan.networks.fisco ?? expect.unreachable(), statusIn(state));
  };

  test.each([
    { when: "as deployed", state: rotated },
    { when: "after recover server", state: forget(rotated, "s3") },
    { when: "in a state of 0.2.0 without its membership", state: without(rotated, /::fisco-membership$/) },
  ])("cannot return to the first one $when", ({ state }) => {
    expect(returnToFirstKey(state)).toMatchObject([{ path: "fisco.rotatedKeys.node0", severity: "error" }]);
  });

  test("is damaged if a completed membership is missing", () => {
    const completed = storedRecord("fisco-membership-status", { completed: true });
    const state = withResources([...resourcesOf(without(rotated, /::fisco-membership$/)), completed]);
    expect(() => returnToFirstKey(state)).toThrow("the record fisco-membership in the state is missing");
  });

  test("is damaged if the membership has an unknown field", () => {
    const state = withResources(withMembership({ keyGenerations: { node0: 2 } }));
    expect(() => returnToFirstKey(state)).toThrow(
      'the record fisco-membership in the state is invalid at "keyGenerations"',
    );
  });
});

test("recover server refuses to give up the only replica, also after another server was forgotten", async () => {
  // Nothing listens on this port of the loopback addresses.
  const text = JSON.stringify(stateOf("raft"))
    .replaceAll("198.51.100.", "127.0.0.")
    .replace(/(port\\*":)22\b/g, (_, key) => `${key}9`);
  for (const state of [JSON.parse(text), forget(JSON.parse(text), "s0")])
    expect(recoverServerRefusals(await observeLostServer(state, "s3", []))).toContainEqual({
      message: expect.stringContaining("no other server has a replica of peers-Org0"),
      accept: "data-loss",
    });
});

/** How the Fabric networks of earlier releases get today's defaults. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { loadStack, readStackFile } from "../../src/config/load.js";
import type { StackInput } from "../../src/config/schema.js";
import { forgetAllServers, forgetServer } from "../../src/state/edits.js";
import type { StateExport } from "../../src/state/export.js";
import { withJournal } from "../../src/state/journal.js";
import { resourcesOf } from "../../src/state/resources.js";
import { settingsOutput, settingsType } from "../../src/state/settings.js";
import { statusIn } from "../../src/state/status.js";
import { genesisRefusals, networkHistory } from "../../src/topology/changes/deployed.js";
import { fingerprintsOf } from "../../src/topology/changes/summary/compare.js";
import { plainUpdate } from "../../src/topology/changes/update-conditions.js";
import { awaitedFile } from "../../src/topology/fabric/plan/peer-start.js";
import { containerSpecV1 } from "../../src/topology/plan/container-spec.js";
import { appliedPlan, type Plan } from "../../src/topology/plan/model/plan.js";
import { checkStack } from "../../src/topology/rules/check.js";
import { updateRefusals } from "../../src/topology/rules/updates.js";
import { journalWith } from "../support/state/stored.js";
import { fixtures } from "./stack.js";

const stateOf = (name: string): StateExport =>
  JSON.parse(brotliDecompressSync(readFileSync(join(fixtures, `${name}.json.br`))).toString());
const during = (state: StateExport, kind: string, phase: string) =>
  withJournal(state, journalWith(kind, phase), new Date());

const without = (state: StateExport, pattern: RegExp): StateExport => ({
  deployment: { resources: resourcesOf(state).filter(({ urn }) => !pattern.test(urn)) },
});

/** Plans a fixture's stack file as an update of this state does. */
function update(name: string, state: StateExport, changes: (raw: StackInput) => void = () => {}) {
  const { raw, directory } = readStackFile(join(fixtures, `${name}.yaml`));
  changes(raw as StackInput);
  const status = statusIn(state);
  const { valid, findings } = checkStack(loadStack(raw, { stack: "sim", directory }), networkHistory(status));
  return { ...(valid ?? expect.unreachable(JSON.stringify(findings))), written: raw, status };
}

/** Returns the services with these roles whose containers differ from the deployed ones. */
function restartedNodes(plan: Plan, state: StateExport, roles = ["peer", "orderer"]): string[] {
  const deployed = appliedPlan(statusIn(state))?.services.map(containerSpecV1) ?? [];
  const specs = deployed.map((spec) => JSON.stringify(spec));
  return plan.services
    .filter((one) => roles.includes(one.role) && !specs.includes(JSON.stringify(containerSpecV1(one))))
    .map(({ name }) => name);
}

describe.each(["0.2.0/raft", "0.3.0/raft"])("the new variables in %s", (name) => {
  const state = stateOf(name);

  test("an ordinary update restarts the orderers and the peer for them", () => {
    expect(restartedNodes(update(name, state).plan, state)).toEqual([
      ...[0, 1, 2].map((nth) => `orderer${nth}.example.com`),
      "peer0.org0.example.com",
    ]);
  });

  test.each([
    { repair: "recover node", edited: during(state, "recover node", "rebuild") },
    { repair: "recover quorum", edited: during(state, "recover quorum", "start") },
    { repair: "recover server", edited: forgetServer(state, "s0").state },
  ])("the update of $repair restarts no node for them", ({ edited }) => {
    expect(restartedNodes(update(name, edited).plan, state, ["peer", "orderer", "chaincode"])).toEqual([]);
  });

  test("only an ordinary update turns off the lockout of CouchDB, which restarts its peer", () => {
    const filesOf = (plan: Plan | undefined) => plan?.services.find(({ role }) => role === "couchdb")?.files;
    expect(JSON.stringify(filesOf(update(name, state).plan))).toContain(
      "[chttpd_auth_lockout]\\nmode = warn",
    );
    const repair = update(name, during(state, "recover node", "rebuild"));
    expect(filesOf(repair.plan)).toEqual(filesOf(appliedPlan(statusIn(state))));
  });

  test("a restore creates the peer as it was, except that it awaits the revocations", () => {
    const peerOf = (plan: Plan | undefined) =>
      plan?.services.find(({ role }) => role === "peer") ?? expect.unreachable();
    const planned = peerOf(update(name, during(forgetAllServers(state), "restore", "start")).plan);
    const deployed = peerOf(appliedPlan(statusIn(state)));
    expect(planned.command.join()).toContain(awaitedFile);
    expect(containerSpecV1({ ...planned, command: deployed.command })).toEqual(containerSpecV1(deployed));
  });

  test("a repair restarts no peer after an update that failed before it reached the peer", () => {
    const { plan, status: previous } = update(name, state);
    const conditions = plainUpdate(new Date(), () => false);
    const fingerprints = fingerprintsOf({
      plan,
      previous,
      settings: {},
      conditions,
      images: [],
      sources: {},
      hasLogin: false,
      exporter: undefined,
    });
    const record = settingsOutput({ settings: {}, written: {}, plan, fingerprints });
    const resources = resourcesOf(state).map((one) =>
      one.type === settingsType ? { ...one, outputs: { gzip: record } } : one,
    );
    const failed = during({ deployment: { resources } }, "recover node", "rebuild");
    expect(restartedNodes(appliedPlan(statusIn(failed)) ?? expect.unreachable(), state)).toHaveLength(4);
    expect(restartedNodes(update(name, failed).plan, state)).toEqual([]);
  });
});

describe.each(["0.2.0/kafka", "0.3.0/kafka"])("Kafka without TLS in %s", (name) => {
  const state = stateOf(name);
  const ordering = (plan: Plan | undefined) =>
    plan?.services.filter(({ role }) => ["kafka", "zookeeper"].includes(role)).map(containerSpecV1);
  const ordererSettings = (plan: Plan | undefined) =>
    plan?.services
      .filter(({ role }) => role === "orderer")
      .map(({ env: { ORDERER_GENERAL_KEEPALIVE_SERVERMININTERVAL: _, ...env }, ...rest }) =>
        containerSpecV1({ ...rest, env }),
      );

  test.each([
    { tls: undefined, refused: ["kafka-tls-unstated"] },
    { tls: false, refused: [] },
    { tls: true, refused: ["genesis-setting"] },
  ])("an update with tls=$tls is refused by $refused", ({ tls, refused }) => {
    const proposed = update(name, state, ({ fabric }) =>
      Object.assign(fabric?.ordering ?? {}, tls === undefined ? {} : { tls }),
    );
    const findings = [...updateRefusals(proposed), ...genesisRefusals(proposed.plan, proposed.status)];
    expect(findings.map(({ rule }) => rule)).toEqual(refused);
  });

  test.each([
    { when: "as deployed", edited: state },
    { when: "in a restore", edited: during(forgetAllServers(state), "restore", "start") },
    { when: "after recover server", edited: forgetServer(state, "s0").state },
    {
      when: "without its settings, as after a destroy that keeps the data",
      edited: without(state, /:Settings::/),
    },
    { when: "without a genesis block, as after a failed first update", edited: without(state, /:Genesis/) },
  ])("the unchanged stack file plans the deployed containers $when", ({ edited }) => {
    const [planned, deployed] = [update(name, edited).plan, appliedPlan(statusIn(state))];
    expect(ordering(planned)).toEqual(ordering(deployed));
    expect(ordererSettings(planned)).toEqual(ordererSettings(deployed));
  });
});

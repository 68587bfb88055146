/** A renewal by the real engine and program, on simulated hosts. */

import { existsSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { expect, test } from "vitest";
import { pidScope } from "../../src/runtime/process-id.js";
import { withJournal } from "../../src/state/journal.js";
import { statusIn } from "../../src/state/status.js";
import { withLocalAccess } from "../../src/topology/changes/deployed.js";
import { dueCertificates, undoneChanges } from "../../src/topology/changes/renewal.js";
import { summaryIn } from "../../src/topology/changes/summary/text.js";
import { plainUpdate } from "../../src/topology/changes/update-conditions.js";
import { appliedPlan } from "../../src/topology/plan/model/plan.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";
import { journalWith } from "../support/state/stored.js";

const network = generatedNetwork({ servers: 4, organizations: 1, channels: 1 });
const secretPath = "consortium:overrides.peer.env.TOKEN";

test("a renewal changes only certificates and their containers, whatever the stack file says", {
  timeout: 900_000,
}, async () => {
  const stack = await SimulatedStack.create("renewal");
  const deploy = async (fabric: object, secret: string) => {
    await stack.configure({ ...network, tier: "trial", fabric: { ...network.fabric, ...fabric } });
    await stack.pulumi("config", "set", "--secret", "--path", secretPath, secret);
  };
  const evaluate = async () => {
    const state = await stack.exportState();
    const previous = statusIn(state);
    const plan = withLocalAccess(appliedPlan(previous) ?? expect.unreachable(), undefined);
    const repetition = {
      plan,
      previous,
      exporter: undefined,
      conditions: plainUpdate(new Date(), existsSync),
    };
    return { state, previous, due: dueCertificates(repetition), undone: undoneChanges(repetition) };
  };
  // Every leaf is due a second after it was issued.
  await deploy({ certificates: { duration: "3600s", renewBefore: "3599s" } }, "deployed-secret");
  await stack.up();
  await pause(1000);
  const before = await evaluate();
  expect(before.undone).toEqual([]);
  expect(before.due).toEqual(
    expect.arrayContaining(["orderer0.example.com-tls", "peer0.org0.example.com-identity"]),
  );
  expect(JSON.stringify(before.state)).not.toContain("deployed-secret");

  await deploy({ channels: { unfinished: { edit: true } } }, "pending-secret");
  const update = { scope: "renewal", host: pidScope(), pid: process.pid } as const;
  await stack.importState(
    withJournal(before.state, journalWith("renewal", "update", { update }), new Date()),
  );
  const summary = summaryIn((await stack.up()).text) ?? "";
  expect(summary).toMatch(/^renew .*^restart +orderer0.*^restart +peer0/ms);
  expect(summary).not.toMatch(/^(setting|source|create|remove) /m);

  const after = await evaluate();
  expect(after.undone).toEqual([]);
  expect(after.previous.settings?.settings).toEqual(before.previous.settings?.settings);
  expect(after.previous.privateKeys.versions.sort()).toEqual(before.previous.privateKeys.versions.sort());
  const renewed = [...after.previous.keyResources].filter(
    ([name, { certificate }]) => certificate !== before.previous.keyResources.get(name)?.certificate,
  );
  expect(renewed.map(([name]) => name.replace(/-cert$/, "")).sort()).toEqual(before.due);
  const { resources } = JSON.parse(await stack.pulumi("stack", "export", "--show-secrets")).deployment;
  // The engine gives the stack's configuration to the default provider of that name, which ignores it.
  const decrypted = JSON.stringify(
    resources.filter(({ type }: { type: string }) => type !== "pulumi:providers:consortium"),
  );
  expect([decrypted.includes("TOKEN=deployed-secret"), decrypted.includes("pending-secret")]).toEqual([
    true,
    false,
  ]);
});

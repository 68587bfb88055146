/** A revocation survives every return to older ledgers. */

import { setTimeout as sleep } from "node:timers/promises";
import type { StatusReport } from "../../../src/topology/status/report.js";
import type { UserCredentials } from "../../support/load/gateway-peer.js";
import { changeOrdererLogLevel } from "../edits.js";
import { interruptCommand } from "../interrupt.js";
import { requireRevoked, userOf } from "../random/invariants.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { returnToSnapshot, startWithDocker, takeSnapshot } from "../snapshots.js";
import { submittingWith } from "../stolen-key.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { withBackups } from "./backup-steps.js";
import { withMonitoring } from "./monitoring-steps.js";

const eve = "Eve@org5.example.com";

async function expectReported({ testEnv: { stack }, findings }: ScenarioContext): Promise<void> {
  const report = JSON.parse((await stack.tryConsortium("status")).stdout) as StatusReport;
  findings.expectOutput(JSON.stringify(report.findings[0]), `${eve} is not in force`);
  findings.expectOutput(report.next?.[0] ?? "", "pulumi up");
}

async function expectNoCommit(
  { testEnv, findings }: ScenarioContext,
  key: UserCredentials,
  work: () => Promise<unknown>,
) {
  const { tried, committed } = await submittingWith(key, testEnv, work);
  findings.note(`the revoked key has committed ${committed} of ${tried} transactions`);
  findings.expect(tried > 0 && committed === 0, "the revoked key was not kept out");
  await requireRevoked(await testEnv.operations(), [key]);
}

export const ledgersReturned: Scenario = {
  name: "ledgers-returned",
  title:
    "all ledgers return to a snapshot from before a revocation; Docker starts the nodes, and the second time service start does",
  holds:
    "status, certs list and an alert report it, and an update repairs it; with service start, the key never commits",
  starts: "network",
  testEnv: "drills",
  run: (stage) =>
    withMonitoring(stage, "s4", async (webhook) => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      const nodes = (await testEnv.plan()).services.filter(({ role }) => ["orderer", "peer"].includes(role));
      const stolen = userOf(await testEnv.operations(), "Org5", "Eve");
      await takeSnapshot(nodes);
      await stack.consortium("certs", "revoke", eve, "--yes");
      await expectReported(stage);
      await testEnv.up();

      await returnToSnapshot(nodes);
      const repair = await webhook.provoke(() => startWithDocker(nodes), "revocation-not-in-force");
      const { committed } = await submittingWith(stolen, testEnv, () => sleep(8000));
      findings.expect(committed > 0, "the snapshot has not undone the revocation");
      await expectReported(stage);
      findings.expectOutput((await stack.tryConsortium("certs", "list")).stdout, "not-in-force");
      await repair(async () =>
        findings.expectOutput((await testEnv.up()).text, `has the revocations of ${eve}`),
      );

      await stack.consortium("service", "stop", "role:orderer", "role:peer", "--accept=outage", "--yes");
      await returnToSnapshot(nodes);
      await expectNoCommit(stage, stolen, async () => {
        await stack.consortium("service", "start", "--yes");
        await underLoad("ledgers-returned", stage, () => sleep(10_000));
      });
      await stack.consortium("status");
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    }),
};

export const restoreRevoked: Scenario = {
  name: "restore-revoked",
  title:
    "a backup is made from an outdated checkout, and another during an update; a user is revoked, and that backup is restored",
  holds:
    "the first backup is partial; the update writes nothing, and voids no backup; the revoked key never commits",
  starts: "network",
  testEnv: "drills",
  run: (stage) =>
    withBackups(stage, async (backend) => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      const stolen = userOf(await testEnv.operations(), "Org5", "Eve");
      await underLoad("restore-revoked", stage, async () => {
        await testEnv.configure(changeOrdererLogLevel);
        const outdated = await stack.tryConsortium("backup", "create", "--yes");
        findings.expect(
          outdated.code === 3,
          `the outdated checkout's backup has exit status ${outdated.code}`,
        );
        findings.expectOutput(outdated.stdout, "this checkout differs");

        await testEnv.configure();
        let refused: Promise<string> | undefined;
        const update = async () => {
          // The frozen backend keeps the backup waiting.
          backend.signal("SIGSTOP");
          await testEnv.configure(changeOrdererLogLevel);
          const output = await testEnv.pulumiError("up", "--skip-preview");
          await testEnv.configure();
          backend.signal("SIGCONT");
          return output;
        };
        const when = (line: string) => {
          if (/: saved in/.test(line)) refused ??= update();
          return false;
        };
        const backup = await interruptCommand(
          stack,
          { when, delayMs: 0, how: "kill" },
          "backup",
          "create",
          "--yes",
        );
        findings.expectOutput((await refused) ?? "", "backup create");
        findings.expect(
          !/ (updated|created) \(/.test((await refused) ?? ""),
          "the refused update has changed resources",
        );
        findings.expect(backup.code === 0, `the backup failed: ${backup.text.slice(-800)}`);
      });
      const verified = await stack.tryConsortium("backup", "verify", "latest", "--chain");
      findings.expect(verified.code === 0, verified.stderr);
      findings.expectOutput(verified.stderr, "blocks are verified");

      await stack.consortium("certs", "revoke", eve, "--yes");
      await testEnv.up();
      await expectNoCommit(stage, stolen, async () => {
        await stack.consortium("backup", "restore", "latest", "--discard-data", "--yes");
        await sleep(5000);
      });
      await testEnv.up();
      await stack.consortium("ledger", "verify", "--write", "--org=Org1");
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    }),
};

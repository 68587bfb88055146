/** A revocation survives every return to older ledgers. */

import { setTimeout as sleep } from "node:timers/promises";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import { onHost } from "../../e2e/support/hosts.js";
import type { UserCredentials } from "../../support/load/gateway-peer.js";
import { changeOrdererLogLevel } from "../edits.js";
import { interruptCommand } from "../interrupt.js";
import { addNotes, writeNote } from "../private-notes.js";
import { requireRevoked, userOf } from "../random/invariants.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { returnToSnapshot, startWithDocker, takeSnapshot } from "../snapshots.js";
import { endorseAndKeep, submittingWith } from "../stolen-key.js";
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

/** Expects that no peer endorses for a revoked key while `work` runs. */
export async function expectKeptOut(
  { testEnv, findings }: ScenarioContext,
  key: UserCredentials,
  work: () => Promise<unknown>,
) {
  const { tried, endorsed, committed } = await submittingWith(key, testEnv, work);
  findings.note(
    `of ${tried} transactions of the revoked key, ${endorsed} were endorsed and ${committed} committed`,
  );
  findings.expect(tried > 0 && endorsed === 0, "the revoked key was not kept out");
  await requireRevoked(await testEnv.operations(), [key]);
}

/** @param command starts the nodes on ledgers in which a revoked key has signed a transaction */
async function expectNoPeerStarted({ testEnv, findings }: ScenarioContext, ...command: string[]) {
  const { code, stdout, stderr } = await testEnv.stack.tryConsortium(...command, "--yes");
  findings.expect(code !== 0, `${command.join(" ")} has succeeded`);
  findings.expectOutput(stdout + stderr, `signed by ${eve}`);
  for (const { role, server, container } of (await testEnv.plan()).services)
    if (role === "peer") {
      const running = await onHost(server, `docker ps -q -f name=^${container}$`);
      findings.expect(running.trim() === "", `${container} is running`);
    }
}

export const ledgersReturned: Scenario = {
  name: "ledgers-returned",
  title:
    "all ledgers return to a snapshot from before a revocation; Docker starts the nodes, and the second time service start does",
  holds:
    "status, certs list and an alert report it, and an update repairs it; with service start, no peer endorses for the key, and it commits nothing that was endorsed before",
  starts: "network",
  testEnv: "drills",
  run: (stage) =>
    withMonitoring(stage, "s4", async (webhook) => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      const nodes = (await testEnv.plan()).services.filter(({ role }) => ["orderer", "peer"].includes(role));
      const stolen = userOf(await testEnv.operations(), "Org5", "Eve");
      const kept = await endorseAndKeep(stolen, testEnv);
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

      const stopAndReturn = async () => {
        await stack.consortium("service", "stop", "role:orderer", "role:peer", "--accept=outage", "--yes");
        await returnToSnapshot(nodes);
      };
      await stopAndReturn();
      await kept.broadcastDuring(() => expectNoPeerStarted(stage, "service", "start"));
      await expectNoPeerStarted(stage, "service", "start");
      await expectNoPeerStarted(stage, "service", "restart", "peer0.org1.example.com");
      findings.expectOutput(
        await testEnv.pulumiError("up", "--refresh", "--skip-preview"),
        `signed by ${eve}`,
      );
      const accepted = await stack.tryConsortium("service", "start", "--accept=revoked-keys", "--yes");
      findings.expectOutput(accepted.stderr, `signed by ${eve}`);
      findings.expect(
        accepted.code === 0 && (await kept.isCommitted()),
        "--accept has not committed the block",
      );
      await testEnv.up("--refresh");

      const afterDockerHasStartedOrderers = async () => {
        await stopAndReturn();
        await kept.broadcastDuring(async () => {
          await startWithDocker(nodes.filter(({ role }) => role === "orderer"));
          await sleep(20_000);
        });
      };
      await afterDockerHasStartedOrderers();
      await expectNoPeerStarted(stage, "service", "restart", "peer0.org1.example.com");
      await afterDockerHasStartedOrderers();
      findings.expectOutput(
        await testEnv.pulumiError("up", "--refresh", "--skip-preview"),
        `signed by ${eve}`,
      );
      await stopAndReturn();
      await expectKeptOut(stage, stolen, async () => {
        await stack.consortium("service", "start", "--yes");
        await underLoad("ledgers-returned", stage, () => sleep(10_000));
      });
      findings.expect(!(await kept.isCommitted()), "the transaction from before the revocation is committed");
      await stack.consortium("status");
      // The refused refresh has recorded the peers as stopped.
      await testEnv.up();
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    }),
};

export const peerReturned: Scenario = {
  name: "peer-returned",
  title:
    "one peer returns to a snapshot from before a private write and a revocation, and starts while it reaches no orderer",
  holds:
    "it endorses nothing for the revoked key, status shows why it waits, and it fetches the private data before it serves clients",
  starts: "network",
  testEnv: "drills",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    await addNotes(testEnv);
    const peer = await testEnv.service("foo27.org5.example.com");
    const stolen = userOf(await testEnv.operations(), "Org5", "Eve");
    await takeSnapshot([peer]);
    await writeNote(testEnv);
    await stack.consortium("certs", "revoke", eve, "--yes");
    await testEnv.up();

    await returnToSnapshot([peer]);
    const since = Math.floor(Date.now() / 1000);
    const orderers = (await testEnv.plan()).services.filter(({ role }) => role === "orderer");
    const ports = new Set(
      orderers.flatMap(({ ports }) => ports.find(({ name }) => name === "grpc")?.port ?? []),
    );
    const block = (flag: string) =>
      onHost(peer.server, `iptables ${flag} OUTPUT -p tcp -m multiport --dports ${[...ports]} -j REJECT`);
    await expectKeptOut(stage, stolen, async () => {
      await block("-I");
      const starting = stack.tryConsortium("service", "start", peer.name, "--yes");
      await sleep(25_000);
      const { stdout } = await stack.tryConsortium("status");
      findings.expectOutput(stdout, "serves no client until it has the revocations of mychannel");
      await block("-D");
      const { code, stderr } = await starting;
      findings.expect(code === 0, stderr);
    });
    const log = await onHost(peer.server, `docker logs --since ${since} ${peer.container} 2>&1`);
    const [, whileClosed = "", afterwards] = log.split("Starting peer:");
    findings.expect(afterwards !== undefined, "the peer has not started twice");
    findings.expectOutput(whileClosed, "1 from other peers");
    await stack.consortium("status");
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

export const restoreRevoked: Scenario = {
  name: "restore-revoked",
  title:
    "a backup is made from an outdated checkout, and another during an update; a user is revoked, and that backup is restored",
  holds:
    "the first backup is partial; the update writes nothing, and voids no backup; no peer endorses for the revoked key",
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
          outdated.code === 0,
          `the outdated checkout's backup has exit status ${outdated.code}`,
        );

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
      findings.expectOutput(verified.stderr, "is verified");

      const kept = await endorseAndKeep(stolen, testEnv);
      await stack.consortium("certs", "revoke", eve, "--yes");
      await testEnv.up();
      const restore = ["backup", "restore", "latest", "--discard-data"];
      await expectKeptOut(stage, stolen, async () => {
        await kept.broadcastDuring(() => expectNoPeerStarted(stage, ...restore));
        await stack.consortium(...restore, "--yes");
        await sleep(5000);
      });
      findings.expect(!(await kept.isCommitted()), "the transaction from before the revocation is committed");
      await testEnv.up();
      await stack.consortium("ledger", "verify", "--write", "--org=Org1");
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    }),
};

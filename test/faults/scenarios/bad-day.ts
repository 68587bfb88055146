/** Faults that arrive while another operation is unfinished, or while a server is down. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import type { Manifest } from "../../../src/operations/backup/catalog.js";
import { onHost, onHosts } from "../../e2e/support/hosts.js";
import type { BackupServer } from "../../support/backup-server.js";
import { retryUntil } from "../../support/load/load.js";
import { organizationOf } from "../edits.js";
import { interruptCommand, interruptUp } from "../interrupt.js";
import { findOrdererLeader, quorumOf } from "../orderers.js";
import { requireRevoked } from "../random/invariants.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { withBackups } from "./backup-steps.js";
import type { Credentials } from "./revoked.js";
import { expectAccess, steal } from "./revoked.js";
import { servedCertificates } from "./rotated.js";

export const diskLostInRotation: Scenario = {
  name: "rotation-disk-lost",
  title:
    "during a CA rotation, an orderer loses its disk just after another one has restarted with its new key",
  holds:
    "recover quorum restores both channels with the deployed keys; the next update continues the rotation",
  starts: "nothing",
  testEnv: "onePeer",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    await testEnv.configurePermanently((config) =>
      Object.assign(config["consortium:fabric"].channels ?? {}, { second: { organizations: ["Org1"] } }),
    );
    await testEnv.up();
    await stack.consortium("certs", "rotate-ca", "OrdererOrg", "--yes");
    await testEnv.up();
    await stack.consortium("certs", "rotate-ca", "OrdererOrg", "--yes");
    const { members } = quorumOf(await testEnv.plan(), "orderers");
    await underLoad("rotation-disk-lost", stage, async (load) => {
      // Only the leader is sure to have every committed block.
      const survivor = await findOrdererLeader(testEnv);
      let loss: Promise<unknown> | undefined;
      const when = (line: string) => {
        const first = /Container \S+-(orderer\S+) created replacement/.exec(line)?.[1];
        const lost = first && members.find(({ name }) => name !== first && name !== survivor);
        if (lost)
          loss = onHost(
            lost.server,
            `docker rm -fv ${lost.container}; docker volume rm ${lost.volumes[0]?.name}`,
          );
        return Boolean(lost);
      };
      await interruptUp(stack, { when, delayMs: 20_000, how: "kill" });
      await loss;
      await retryUntil(Date.now() + 60_000, () => stack.consortium("recover", "update", "--yes"));
      findings.expectOutput((await stack.tryConsortium("status")).stdout, "quorum-lost");
      const keyOfSurvivor = async () =>
        (await servedCertificates(testEnv, (node) => node === survivor)).get(survivor)?.publicKey;
      const before = await keyOfSurvivor();
      const hasOldKey = async () => before !== undefined && (await keyOfSurvivor())?.equals(before) === true;
      await stack.consortium("recover", "quorum", "--from", survivor, "--yes");
      await load.waitForCommits(5, 180);
      findings.expect(await hasOldKey(), "the recovery has continued the rotation");
      findings.expectOutput((await stack.tryConsortium("status")).stdout, "new TLS key");
      await testEnv.up();
      findings.expect(!(await hasOldKey()), "the update has not continued the rotation");
    });
    await stack.consortium("certs", "rotate-ca", "OrdererOrg", "--yes");
    await testEnv.up();
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

/** Makes a server's backup jobs read a directory with one file instead of an orderer's ledger. */
const dishonestDocker = `mkdir -p /tmp/junk; echo junk >/tmp/junk/file; cat >/usr/local/bin/docker <<'END'
#!/bin/sh
for word; do
  shift
  case $word in --volume=*orderer*-ledger:*:ro) word="--volume=/tmp/junk:\${word#*:}" ;; esac
  set -- "$@" "$word"
done
exec /usr/bin/docker "$@"
END
chmod +x /usr/local/bin/docker`;

const create = ["backup", "create", "--yes"];

async function killedBackup({ testEnv, findings }: ScenarioContext, backend: BackupServer): Promise<void> {
  const peer = "bar.org5.example.com";
  const when = (line: string) =>
    line.startsWith(peer) && line.endsWith("restarting") && backend.signal("SIGSTOP");
  await interruptCommand(testEnv.stack, { when, delayMs: 4000, how: "kill" }, ...create);
  const killed = Date.now();
  backend.signal("SIGCONT");
  const isRunning = async () => (await testEnv.containers())[peer]?.status === "running";
  findings.expect(!(await isRunning()), "the backup was not killed while the peer was stopped");
  findings.expectOutput((await testEnv.stack.tryConsortium("status")).stdout, "a backup has stopped");
  while (Date.now() < killed + 90_000 && !(await isRunning())) await pause(2000);
  findings.expect(await isRunning(), "the peer is still stopped 90 s after the kill");
  findings.note(`waited ${Math.round((Date.now() - killed) / 1000)} s for the peer after the kill`);
}

async function dishonestServer({ testEnv, findings }: ScenarioContext): Promise<void> {
  const { stack } = testEnv;
  const hosts = quorumOf(await testEnv.plan(), "orderers").members.map(({ server }) => server);
  const leader = (await testEnv.service(await findOrdererLeader(testEnv))).server;
  const followers = hosts.filter((host) => host !== leader);
  await onHosts(dishonestDocker, followers);
  const { code, stdout, stderr } = await stack.tryConsortium(...create);
  await onHosts("rm /usr/local/bin/docker", followers);
  if (code !== 0) throw new Error(`the honest orderer was not saved:\n${stderr}`);
  findings.expectOutput(stderr, "lacks block");
  const sizes = (JSON.parse(stdout) as { backup: Manifest }).backup.snapshots.map(({ bytes }) => bytes);
  findings.expect(Math.min(...sizes) > 1000, `the snapshots have ${sizes.join(", ")} bytes`);
  await stack.consortium("backup", "verify", "--quick");
}

async function serverDown(stage: ScenarioContext, stolen: readonly Credentials[]): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack, lab } = testEnv;
  await injectFault(lab, "stop", ["s3"], {});
  for (const identity of ["Eve@org5.example.com", "foo27.org5.example.com"])
    await stack.consortium("certs", "revoke", identity, "--yes");
  findings.expectOutput(await testEnv.pulumiError("up", "--yes", "--skip-preview"), "s3");
  const status = (await stack.tryConsortium("status")).stdout;
  findings.expectOutput(status, "local CRL");
  findings.expectOutput(status, "backup-overdue");
  const partial = await stack.tryConsortium(...create);
  findings.expect(
    partial.code === 3,
    `backup with a server down: exit status ${partial.code}\n${partial.stderr}`,
  );
  await healFaults(lab, ["s3"]);
  const operations = await testEnv.operations();
  await retryUntil(Date.now() + 120_000, () => requireRevoked(operations, stolen));
  await testEnv.up();
}

/** The servers' endpoint deletes nothing. `prune` has its own, and removes the snapshots of the first passes. */
async function appendOnly(
  { testEnv, findings }: ScenarioContext,
  { repository, directory }: BackupServer,
): Promise<void> {
  const snapshots = () => readdirSync(join(directory, "shared", "snapshots"));
  const { status } = await fetch(`${repository.slice("rest:".length)}/shared/snapshots/${snapshots()[0]}`, {
    method: "DELETE",
  });
  findings.expect(status === 403, `the append-only repository answered a deletion with ${status}`);
  await testEnv.stack.consortium("backup", "prune", "--yes");
  findings.expect(snapshots().length === 1, `prune has left ${snapshots().length} snapshots of orderers`);
}

export const badDay: Scenario = {
  name: "bad-day",
  title:
    "a backup is killed; two servers save junk; keys are revoked and a backup is created with a server down; the network is restored in place",
  holds:
    "the stopped peer starts by itself; junk is never a backup; revocations reach the channel and survive the restore, which can be rolled back",
  starts: "nothing",
  testEnv: "raft",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    await testEnv.configurePermanently((config) => {
      organizationOf(config, "Org5").users = ["User1", "Eve"];
    });
    await testEnv.up();
    const stolen = await steal(testEnv, ["Eve@org5.example.com", "foo27.org5.example.com-identity"]);
    await withBackups(
      stage,
      async (backend) => {
        await killedBackup(stage, backend);
        await dishonestServer(stage);
        await serverDown(stage, stolen);
        await appendOnly(stage, backend);
        const restore = ["backup", "restore", "latest", "--discard-data", "--yes"];
        await underLoad("bad-day", stage, async () => {
          const when = (line: string) => line.includes(": restoring ");
          const { at, text } = await interruptCommand(stack, { when, delayMs: 0, how: "kill" }, ...restore);
          if (at === undefined) throw new Error(`the restore was not killed:\n${text}`);
          await stack.consortium("backup", "restore", "latest", "--abandon", "--yes");
          await testEnv.up();
        });
        await stack.consortium(...restore);
        await expectAccess(stage, stolen, ["mychannel"], "denied");
        findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
      },
      "restic",
    );
  },
};

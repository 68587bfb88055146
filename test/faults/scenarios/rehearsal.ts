/** A rehearsal evaluates a backup, and leaves the running network alone. */

import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { RehearsedBackup } from "../../../src/operations/backup/rehearsal-results.js";
import { poll } from "../../../src/runtime/poll.js";
import { volumeDirectory } from "../../../src/runtime/volume-directory.js";
import { packageRoot } from "../../../src/topology/wefe/plan/package/root.js";
import { onHost, onHosts } from "../../e2e/support/hosts.js";
import { wefeMongo, wefeSql } from "../../e2e/support/wefe.js";
import type { BackupServer } from "../../support/backup-server.js";
import { documented } from "../../support/guides.js";
import { interruptCommand } from "../interrupt.js";
import { addNotes, writeNote } from "../private-notes.js";
import { userOf } from "../random/invariants.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { endorseAndKeep } from "../stolen-key.js";
import { underLoad } from "../under-load.js";
import { withBackups } from "./backup-steps.js";

async function expectNothingLeft({ testEnv, findings }: ScenarioContext, seconds: number): Promise<void> {
  const list = "docker ps -aq -f name=-rehearsal; docker volume ls -q -f name=-rehearsal";
  const left = await poll(
    { pauseMs: 1000 },
    async () =>
      Object.values(await onHosts(list, testEnv.hosts))
        .join("")
        .trim(),
    (found, elapsedMs) => found === "" || elapsedMs > seconds * 1000,
  );
  findings.expect(left === "", `the rehearsal has left ${left}`);
}

async function expectListed(
  { testEnv, findings }: ScenarioContext,
  result: string | undefined,
): Promise<void> {
  const { stdout } = await testEnv.stack.tryConsortium("backup", "list");
  const latest = (JSON.parse(stdout) as RehearsedBackup[]).at(-1);
  findings.expect(latest?.rehearsal?.result === result, `backup list shows ${JSON.stringify(latest)}`);
}

/** Kills the command while a peer's copy runs, and reads that copy's interfaces just before. */
async function killDuringCopy(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  const { name, server, container } = await testEnv.service("bar.org5.example.com");
  const interfaces = poll(
    { pauseMs: 200 },
    () => onHost(server, `docker exec ${container}-rehearsal ls /sys/class/net 2>/dev/null || :`),
    (found, elapsedMs) => found.trim() !== "" || elapsedMs > 240_000,
  );
  const when = (line: string) => line.startsWith("waiting") && line.includes(name);
  const options = { when, delayMs: 1000, how: "kill" } as const;
  const { at } = await interruptCommand(testEnv.stack, options, "backup", "rehearse", "--yes");
  findings.expect(at !== undefined, "the rehearsal was not killed");
  findings.expect((await interfaces).trim() === "lo", `the copy has the interfaces ${await interfaces}`);
  await expectNothingLeft(stage, 90);
}

export const backupRehearsed: Scenario = {
  name: "backup-rehearsed",
  title:
    "a backup is rehearsed under load; a rehearsal is killed; a CA is rotated; a copy cannot start; a backup is rehearsed after a transaction has committed without its private data",
  holds:
    "the first passes, and changes no container; a copy has only a loopback interface; nothing is left; the rotation leaves only the private data unchecked; the others fail with the cause",
  starts: "network",
  testEnv: "couchdb",
  run: (stage) =>
    withBackups(stage, async () => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      await addNotes(testEnv);
      await writeNote(testEnv);
      await underLoad("backup-rehearsed", stage, async () => {
        await stack.consortium("backup", "create", "--yes");
        const before = await testEnv.containers();
        const begun = Date.now();
        await stack.consortium(...documented("backup.md", /^backup rehearse/));
        findings.note(`the rehearsal took ${Math.round((Date.now() - begun) / 1000)} s`);
        await expectNothingLeft(stage, 0);
        await killDuringCopy(stage);
        findings.expect(isDeepStrictEqual(await testEnv.containers(), before), "containers have changed");
      });
      await expectListed(stage, "passed");
      for (const _ of ["trust", "reissue", "complete"]) {
        await stack.consortium("certs", "rotate-ca", "Org1", "--yes");
        await testEnv.keepRotations();
        await testEnv.up();
      }
      await stack.consortium("backup", "rehearse", "--yes");
      await expectListed(stage, "partly passed");
      findings.expectOutput((await stack.tryConsortium("audit")).stdout, "backup rehearse");

      const { services } = await testEnv.plan();
      const peers = services.filter(({ role }) => role === "peer");
      const kept = await endorseAndKeep(userOf(await testEnv.operations(), "Org5", "User1"), testEnv, "lost");
      await stack.consortium("service", "stop", ...peers.map(({ name }) => name), "--accept=outage", "--yes");
      for (const { server, volumes } of peers)
        await onHost(server, `rm -r "$(${volumeDirectory(volumes[0]?.name ?? "")})"/transientstore`);
      await stack.consortium("service", "start", "--yes");
      await kept.broadcastDuring(() => sleep(15_000));
      await stack.consortium("backup", "create", "--yes");
      const orderers = services.filter(({ role }) => role === "orderer");
      const rename = (from: string, to: string) =>
        Promise.all(
          orderers.map(({ server, container }) =>
            onHost(
              server,
              `docker exec ${container} sh -c 'cd /etc/hyperledger/orderer && mv ${from} ${to}'`,
            ),
          ),
        );
      await rename("msp", "away");
      const { code, stdout } = await stack.tryConsortium("backup", "rehearse", "--yes");
      await rename("away", "msp");
      findings.expect(code === 1, `the rehearsal has exit status ${code}`);
      findings.expectOutput(stdout, "no peer has the private data of channel mychannel");
      findings.expectOutput(stdout, "its copy has exited");
      await expectListed(stage, "failed");
      await expectNothingLeft(stage, 0);
      await stack.consortium("backup", "prune", "--yes");
    }),
};

/** Does what a nightly cleanup job does. */
async function pruneImages({ testEnv, findings }: ScenarioContext): Promise<void> {
  const printed = await onHosts("docker image prune --all --force", testEnv.hosts);
  findings.expect(/untagged: \S*restic/i.test(Object.values(printed).join()), "no restic image was pruned");
}

/** Freezes the repository at the first download, until the command reports that. */
async function rehearseWithFrozenBackend({ testEnv, findings }: ScenarioContext, backend: BackupServer) {
  let thaw: NodeJS.Timeout | undefined;
  const when = (line: string) => {
    if (/: restoring /.test(line) && !thaw && backend.signal("SIGSTOP"))
      thaw = setTimeout(() => backend.signal("SIGCONT"), 90_000);
    if (line.includes("no progress")) backend.signal("SIGCONT");
    return false;
  };
  const options = { when, delayMs: 0, how: "kill" } as const;
  const { code, text } = await interruptCommand(testEnv.stack, options, "backup", "rehearse", "--yes");
  clearTimeout(thaw);
  findings.expect(code === 0, `the rehearsal has exit status ${code}\n${text}`);
  findings.expectOutput(text, "restic has made no progress");
}

export const resticPruned: Scenario = {
  name: "restic-pruned",
  title:
    "unused images are pruned before a rehearsal and a restore in place; a copy is killed; the repository freezes during a download",
  holds:
    "both load the restic image from its archive; a killed copy gives no result, and the next rehearsal passes; the frozen download is reported",
  starts: "network",
  testEnv: "small",
  run: (stage) =>
    withBackups(stage, async (backend) => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      await stack.consortium("backup", "create", "--accept=outage", "--yes");
      await pruneImages(stage);
      const { server, container } = await testEnv.service("peer0.org1.example.com");
      const kill = `until docker kill ${container}-rehearsal 2>/dev/null; do sleep 0.1; done`;
      const [killed] = await Promise.all([
        stack.tryConsortium("backup", "rehearse", "--yes"),
        onHost(server, `timeout 180 sh -c '${kill}' || :`),
      ]);
      findings.expectOutput(killed.stderr, "has lost the restic image");
      findings.expectOutput(killed.stdout, "Run the command again");
      await expectListed(stage, undefined);
      await rehearseWithFrozenBackend(stage, backend);
      await expectListed(stage, "passed");

      await pruneImages(stage);
      const restored = await stack.tryConsortium("backup", "restore", "latest", "--discard-data", "--yes");
      findings.expect(restored.code === 0, `the restore has failed\n${restored.stderr}`);
      findings.expectOutput(restored.stderr, "has lost the restic image");
    }),
};

export const wefeRehearsed: Scenario = {
  name: "wefe-rehearsed",
  title:
    "a backup is rehearsed after unused images were pruned, first without the registry; MariaDB cannot open its saved files, and is repaired",
  holds:
    "the restic image is pulled again; the databases and the chain are checked, and no other service is started; no container changes; nothing is left; the backup fails with MariaDB's error, and passes after the repair",
  starts: "network",
  testEnv: "wefe",
  run: (stage) =>
    withBackups(stage, async () => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      const rehearse = () => stack.tryConsortium("backup", "rehearse", "--yes");
      await wefeSql(stack.name, "CREATE TABLE wefe_board.saved AS SELECT 1 AS n");
      await wefeMongo(stack.name, "db.saved.insertOne({ n: 1 })");
      await stack.consortium("backup", "create", "--yes");
      await pruneImages(stage);
      const registry = await testEnv.service("registry");
      await onHost(registry.server, `docker stop ${registry.container}`);
      findings.expectOutput((await rehearse()).stdout, "make its archive or registry available");
      await onHost(registry.server, `docker start ${registry.container}`);
      const before = await testEnv.containers();
      const begun = Date.now();
      const { code, stdout, stderr } = await rehearse();
      const { unchecked } = JSON.parse(stdout) as { readonly unchecked: readonly string[] };
      const started = [...stderr.matchAll(/(\S+) on \S+: restoring/g)].map(([, name]) => name).sort();
      findings.note(
        `the rehearsal of ${started.join(", ")} took ${Math.round((Date.now() - begun) / 1000)} s`,
      );
      findings.note(`not checked: ${unchecked.join(", ")}`);
      findings.expect(code === 0, `the rehearsal has exit status ${code}\n${stderr}`);
      findings.expect(!/mysql|mongo|redis|clickhouse|node/.test(unchecked.join()), "a database was skipped");
      findings.expect(!/wefe-|nacos/.test(started.join()), "another service was started");
      await expectListed(stage, "partly passed");

      // Only a database that has files with another page size refuses this setting.
      const file = `${packageRoot}/mysql/conf/wefe.cnf`;
      await onHost("m1", `cp ${file} /root; printf '\\n[mysqld]\\ninnodb_page_size=8k\\n' >>${file}`);
      const failed = await rehearse();
      await onHost("m1", `cat /root/wefe.cnf >${file}`);
      findings.expectOutput(failed.stdout, "alpha-mysql: its copy has exited");
      findings.expectOutput(failed.stdout, "InnoDB");
      await expectListed(stage, "failed");
      await stack.consortium("backup", "rehearse", "--yes");
      await expectListed(stage, "partly passed");
      await expectNothingLeft(stage, 0);
      findings.expect(isDeepStrictEqual(await testEnv.containers(), before), "containers have changed");
    }),
};

/** Measures `backup create` and `restore` of a 2 GiB volume against plain restic. */

import { commandLine } from "../../src/runtime/ssh/index.js";
import { volumeDirectory } from "../../src/runtime/volume-directory.js";
import { statusIn } from "../../src/state/status.js";
import { onHost } from "../../test/e2e/support/hosts.js";
import { Findings } from "../../test/faults/result.js";
import { withBackups } from "../../test/faults/scenarios/backup-steps.js";
import { TestEnvironment } from "../../test/faults/test-environment.js";
import type { BackupServer } from "../../test/support/backup-server.js";
import { timed, timedCommand } from "./measure.js";
import { tableOf } from "./report.js";
import { median } from "./statistics.js";

const peer = "bar.org5.example.com";

/** Returns the report. */
export async function benchBackup(runs: number): Promise<string> {
  const testEnv = await TestEnvironment.create("small", console.log);
  const all: Record<string, number>[] = [];
  try {
    await testEnv.up();
    await withBackups({ testEnv, findings: new Findings(console.log) }, async (backend) => {
      for (let nth = 0; nth < runs; nth++) {
        all.push(await measureRound(testEnv, backend));
        console.log(all.at(-1));
      }
    });
  } finally {
    await testEnv.remove();
  }
  const rows = Object.keys(all[0] ?? {}).map((title) => [
    title,
    median(all.map((one) => one[title] ?? 0)).toFixed(2),
  ]);
  return tableOf([`median of ${runs}`, "value"], rows);
}

async function measureRound(
  testEnv: TestEnvironment,
  backend: BackupServer,
): Promise<Record<string, number>> {
  const { server, volumes } = await testEnv.service(peer);
  const volume = volumes[0]?.name ?? "";
  const ballast = `"$(${volumeDirectory(volume)})/ballast"`;
  const stored = statusIn(await testEnv.state()).resticImages;
  const image = stored.find((one) => one.server.name === server)?.image ?? "";
  const env = {
    ...backend.env,
    RESTIC_REPOSITORY: `${backend.repository}/plain`,
    RESTIC_PASSWORD: "benchmark",
  };
  const variables = Object.entries(env).map(([key, value]) => `--env=${key}=${value}`);
  const restic = async (mounted: string, ...args: string[]) => {
    const run = ["docker", "run", "--rm", "--network=host", ...variables, `--volume=${mounted}:/data`, image];
    return (await timed(() => onHost(server, commandLine([...run, ...args])))).seconds;
  };

  await onHost(server, `rm -f ${ballast}`);
  await backend.empty();
  const small = await timedCommand(testEnv.stack.spawnConsortium("backup", "create", "--yes"));
  await testEnv.loseDisk(peer);
  const smallRestore = await timedCommand(
    testEnv.stack.spawnConsortium("backup", "restore", "latest", peer, "--yes"),
  );
  await onHost(server, `head -c 2G /dev/urandom >${ballast}; sync`);
  await backend.empty();
  const plainBackup = (await restic(volume, "init")) + (await restic(volume, "backup", "/data"));
  const plainRestore = await restic("plain", "restore", "latest:/data", "--target", "/data");
  await onHost(server, "docker volume rm plain; sync");
  await backend.empty();
  const backup = await timedCommand(testEnv.stack.spawnConsortium("backup", "create", "--yes"));
  await testEnv.loseDisk(peer);
  const restore = await timedCommand(
    testEnv.stack.spawnConsortium("backup", "restore", "latest", peer, "--yes"),
  );

  const stopped = (run: typeof backup) => run.sum(new RegExp(`^${peer}: saved in ([\\d.]+) s`));
  const backupWork = (run: typeof backup) =>
    run.seconds - run.sum(/ready after ([\d.]+) s/) + run.sum(/saved in ([\d.]+) s/);
  const restoreWork = (run: typeof restore) =>
    run.at(/creating the volumes/) + run.at(/phase start/) - run.at(/opening the repository/);
  return {
    "plain `restic init` and `backup`, s": plainBackup,
    "`backup create`, s": backup.seconds,
    "`backup create` without restarts : plain restic": backupWork(backup) / plainBackup,
    "the same backup without the 2 GiB, s": backupWork(small),
    "backup time that the 2 GiB add : plain restic": (backupWork(backup) - backupWork(small)) / plainBackup,
    "its peak memory on the operator's machine, MiB": backup.peakMiB,
    "second pass of the stopped peer, with 2 GiB : without": stopped(backup) / stopped(small),
    "plain `restic restore`, s": plainRestore,
    "`restore` of the peer, s": restore.seconds,
    "`restore` without restarts : plain restic": restoreWork(restore) / plainRestore,
    "the same restore without the 2 GiB, s": restoreWork(smallRestore),
    "restore time that the 2 GiB add : plain restic":
      (restoreWork(restore) - restoreWork(smallRestore)) / plainRestore,
    "its peak memory with `pulumi up`, MiB": restore.peakMiB,
    "its peak memory without the 2 GiB, MiB": smallRestore.peakMiB,
  };
}

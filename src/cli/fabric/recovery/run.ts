import { stagingDirectory } from "../../../actions/fabric/ledger/stored-nodes.js";
import { waitUntilQuorumHealthy } from "../../../actions/gates/bootstrap.js";
import { observe } from "../../../actions/gates/observe.js";
import { refuseMigrating } from "../../../actions/gates/ready.js";
import { requireLease } from "../../../actions/records/lease.js";
import { readStoredState, refuseHibernated } from "../../../actions/records/stored-state.js";
import { limits } from "../../../runtime/limits.js";
import { logProgress } from "../../../runtime/scope.js";
import { messageOf } from "../../../runtime/ssh/errors.js";
import { type VolumeShell, volumeExists, withVolumes } from "../../../runtime/volume.js";
import { networkOf } from "../../../state/export.js";
import { raftQuorum } from "../../../topology/fabric/ordering/quorum-size.js";
import type { RaftResponse } from "../../../topology/fabric/ordering/raft/quorum-rules.js";
import type { PlannedQuorum } from "../../../topology/model/quorum.js";
import { wavesOf } from "../../../topology/waves.js";
import { UsageError } from "../../cli-command.js";
import type { WithLease } from "../../command.js";
import { type CommandContext, quorumWithClient } from "../../operations/command-context.js";
import { readCurrentState } from "../../operations/current-state.js";
import { stopWaves } from "../../operations/power.js";
import { runPulumi, streamPulumi } from "../../operations/pulumi.js";
import type { StackRef } from "../../operations/stack-ref.js";
import { type Assessment, assess, type Recovery, recoveryMarker } from "./assess.js";

/** A recovery on a deployed stack. */
export interface RecoveryRun {
  readonly recovery: Recovery;
  readonly quorum: PlannedQuorum;
  readonly context: CommandContext;
  readonly stackRef: StackRef;
}

const up = ["up", "--yes", "--skip-preview", "--refresh"];

/** Plans the recovery. If the quorum works, the plan stops no orderer and only finishes an interrupted recovery. */
export async function planRecovery({
  recovery,
  quorum,
  context,
  stackRef,
}: RecoveryRun): Promise<Assessment> {
  const network = networkOf(await readCurrentState(stackRef, context.plan));
  if (network === undefined)
    throw new UsageError(`stack ${stackRef.stack} has no network yet; run pulumi up`);
  const gate = { ...quorumWithClient(quorum, context), stack: recovery.stack, network };
  const kept = await readStoredState(gate, context.connections);
  try {
    refuseHibernated(gate, kept);
    refuseMigrating(gate, kept);
  } catch (error) {
    throw new UsageError(messageOf(error));
  }
  const found = await withVolumes(context.connections, "read", (open) => assess(recovery, open));
  const responses = Object.values((await observe(gate, context.runtime)).members) as RaftResponse[];
  const works = Object.keys(found.heights)
    .filter((channel) => recovery.channels.includes(channel))
    .map((channel) => responses.flatMap(({ consents }) => consents?.[channel] ?? []))
    .every((views) => views.some(({ leads, size }) => leads && views.length >= raftQuorum(size)));
  if (!works || found.stale || Object.keys(found.heights).length === 0) return found;
  const refusal =
    "the orderers have a quorum. To rebuild a single orderer, run npx consortium replace ORDERER";
  return { ...found, rebuilt: [], refused: found.interrupted ? [] : [refusal] };
}

/** Runs an assessed recovery. Every step is safe to repeat. @throws Error */
export async function recover(
  run: RecoveryRun,
  { rebuilt }: Assessment,
  withLease: WithLease,
): Promise<void> {
  const { recovery, quorum, context, stackRef } = run;
  const waves = wavesOf(context.plan, quorum.members);
  if (rebuilt.length > 0) {
    await createVolumes(run);
    await withLease(waves, async () => {
      await stopWaves(waves, context);
      await copySurvivor(run);
      // Remove the containers, because `pulumi up` does not wait for a leader between the members that it creates.
      await Promise.all(
        recovery.orderers.map(async (orderer) => (await context.runtime.to(orderer)).remove(orderer.name)),
      );
    });
  }
  logProgress("starting the orderers");
  await streamPulumi(stackRef, up);
  await waitUntilQuorumHealthy(quorumWithClient(quorum, context), context.runtime);
  await withVolumes(context.connections, "inspect", async (open) => {
    for (const orderer of recovery.orderers) await (await open(orderer))?.(`rm -f ${recoveryMarker}`);
  });
}

/** Runs `pulumi up` to prepare new servers and create missing volumes. It is expected to fail on an empty volume. */
async function createVolumes({ recovery, context, stackRef }: RecoveryRun): Promise<void> {
  const allExist = async () =>
    (await Promise.all(recovery.orderers.map((one) => volumeExists(one, context.connections)))).every(
      Boolean,
    );
  if (await allExist()) return;
  logProgress("creating the missing volumes");
  const args = [...up, "--non-interactive", "--suppress-outputs"];
  const failure = await runPulumi(args, stackRef).then(() => "", messageOf);
  if (!(await allExist())) throw new Error(`the missing volumes were not created\n${failure}`);
}

async function copySurvivor({ recovery, context }: RecoveryRun): Promise<void> {
  // Compare the ledgers again, because they could still grow until all orderers were stopped.
  const { refused, rebuilt } = await withVolumes(context.connections, "read", (open) =>
    assess(recovery, open),
  );
  if (refused.length > 0) throw new Error(refused.join("\n"));
  await withVolumes(context.connections, "write", async (open) => {
    const shellOf = async (name: string): Promise<VolumeShell> => {
      const volume = recovery.orderers.find((one) => one.name === name);
      const shell = volume && (await open(volume));
      if (!shell) throw new Error(`the volume of ${name} is missing`);
      return (...args) => {
        requireLease();
        return shell(...args);
      };
    };
    const source = await shellOf(recovery.from);
    const targets = new Map(
      await Promise.all(rebuilt.map(async (name) => [name, await shellOf(name)] as const)),
    );
    await source(`touch ${recoveryMarker}`);
    for (const target of targets.values()) await target(`mkdir -p ${stagingDirectory}`);
    await cloneVolume(source, targets, logProgress);
  });
}

const chunkMiB = 32;
const slow = { timeoutSeconds: limits.transferSeconds };

/** Lists the files to copy. Top-level dot entries belong to this command and are neither copied nor replaced. */
const files = "find . -type f ! -path './.*' ! -path './lost+found/*'";
const checksum = `${files} -exec sha256sum {} + | sort | sha256sum`;

/**
 * Copies a stopped orderer's volume to other volumes and verifies the checksums. Moves their previous content to
 * `.replaced-<time>`. Safe to repeat: an identical copy is skipped, and a partial one starts over.
 * @param targets the destination volumes, by orderer name
 */
export async function cloneVolume(
  source: VolumeShell,
  targets: ReadonlyMap<string, VolumeShell>,
  logProgress: (line: string) => void,
): Promise<void> {
  const desired = await source(checksum, slow);
  const listed = String(await source(`${files} -exec stat -c '%s %u:%g %n' {} +`));
  const entries = listed.trimEnd().split("\n").map(parseEntry);
  const neededKiB = entries.reduce((sum, { bytes }) => sum + Math.ceil(bytes / 1024), 0);
  for (const [name, target] of targets) {
    if ((await target(checksum, slow)).equals(desired)) {
      await target(`rm -rf ${stagingDirectory}`);
      continue;
    }
    logProgress(`copying ${Math.ceil(neededKiB / 1024)} MiB to ${name}`);
    await target(`mkdir -p ${stagingDirectory}; rm -rf ${stagingDirectory}/*`, slow);
    const freeKiB = Number(String(await target("df -Pk . | awk 'NR == 2 { print $4 }'")));
    if (freeKiB < neededKiB)
      throw new Error(`${name}: the copy needs ${neededKiB} KiB, but only ${freeKiB} KiB are free`);
    for (const { path, bytes } of entries)
      for (let skip = 0; skip === 0 || skip * 1024 ** 2 < bytes; skip += chunkMiB) {
        const stdin = await source(`dd if=${path} bs=1048576 skip=${skip} count=${chunkMiB} | gzip -1`, slow);
        const to = `${stagingDirectory}/${path}`;
        await target(`mkdir -p "$(dirname ${to})"; head -c ${stdin.length} | gunzip >>${to}`, {
          ...slow,
          stdin,
        });
      }
    if (!(await target(`cd ${stagingDirectory}; ${checksum}`, slow)).equals(desired))
      throw new Error(`${name}: the checksum of the copy differs from the original's`);
    await target(
      `[ "$(id -u)" != 0 ] || chown -R ${entries[0]?.owner} .
old=.replaced-${Date.now()}
for entry in *; do [ ! -e "$entry" ] || { mkdir -p $old; mv "./$entry" $old; }; done
mv ${stagingDirectory}/* .; sync -f .; rmdir ${stagingDirectory}`,
      slow,
    );
  }
}

/** Accepts only plain relative paths, because the listing comes from one server and is used as root on others. */
function parseEntry(line: string) {
  const [, bytes, owner, path] = /^(\d+) (\d+:\d+) (\.(?:\/\w[\w.-]*)+)$/.exec(line) ?? [];
  if (!owner || !path) throw new Error(`unexpected file in the orderer's volume: ${JSON.stringify(line)}`);
  return { bytes: Number(bytes), owner, path };
}

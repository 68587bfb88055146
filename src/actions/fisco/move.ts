import { isDeepStrictEqual } from "node:util";
import { type ConnectionPool, isUnreachable } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { noLimit } from "../../runtime/limits.js";
import { asHost } from "../../runtime/pod.js";
import { poll } from "../../runtime/poll.js";
import { logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/quote.js";
import { stagingDirectory, volumeDirectory } from "../../runtime/volume-directory.js";
import { observer, standingOf } from "../../topology/fisco/changes/membership.js";
import { consensusOf, hasQuorum } from "../../topology/fisco/health/quorum/consensus.js";
import type { FiscoNode } from "../../topology/fisco/plan/types.js";
import type { CopiedVolume } from "../copy-volume.js";
import { checksums, copyVolume, dockerVolume } from "../copy-volume.js";
import { runContainerAction } from "../gates/container-action.js";
import { confirmationMs } from "../gates/observe-members.js";
import { acceptScript } from "../records/bootstrap-marker.js";
import type { GateMember } from "../specs.js";
import {
  applyMembership,
  type MembershipSecrets,
  type MembershipSpec,
  observeChain,
  withLeaving,
} from "./membership.js";

/** A node whose ledger moves to another server or disk. */
export interface Move {
  /** The node as last applied. */
  readonly from: GateMember;
  readonly to: GateMember;
  readonly method: FiscoNode["onMove"];
}

/**
 * Takes a node out of consensus, stops it and fills its new volume. The update then replaces its container, and the
 * membership action restores its role. The old volume is never changed. A repeated call resumes
 * the copy. Requires the lease.
 * @throws Error with the remedy. A node that was stopped is started again
 */
export async function moveNode(
  { from, to, method }: Move,
  membership: MembershipSpec,
  secrets: MembershipSecrets,
  connections: ConnectionPool,
): Promise<void> {
  const runtime = createRuntime(connections);
  const source = new Ledger(from, connections);
  const target = new Ledger(to, connections);
  const stack = `--stack ${membership.quorum.stack}`;
  const old = await source.inspect().catch((error: unknown) => {
    throw new Error(
      `${from.name} was not moved, because it may still be running on ${from.server.name}: ${messageOf(error)}\n` +
        (isUnreachable(error)
          ? `Next: restore that server or, if it is permanently lost, run npx consortium recover server ${from.server.name} ${stack}`
          : "Next: fix the problem and run pulumi up again."),
    );
  });
  const now = await target.inspect();
  // An interrupted update has already started the new container.
  if (now.mounted && !old.mounted) return;
  if (now.mounted)
    throw new Error(
      `${from.name} was not moved, because its container exists on both ${from.server.name} and ${to.server.name}.\n` +
        `Next: if these are the same machine, revert the change. Otherwise, run on ${to.server.name}: docker rm -f ${to.container}`,
    );
  if (method === "copy" && !old.hasData && !now.hasData)
    throw new Error(
      `${from.name} was not moved, because ${source} holds no ledger.\n` +
        "Next: mount its disk or, if the ledger is lost, set onMove: resync. Then run pulumi up again.",
    );
  const copies = method === "copy" && old.hasData && !now.hasData;
  if (copies && now.freeKiB + now.usedKiB < old.usedKiB * 1.1)
    throw new Error(
      `${from.name} was not moved: its ledger has ${mebibytes(old.usedKiB)}, but ${target} has only ${mebibytes(now.freeKiB)} free.\n` +
        "Next: choose a larger disk, or revert the change.",
    );
  const members = membership.quorum.members.map((one) => (one.name === from.name ? from : one));
  const replicated = await leaveConsensus(
    from.name,
    { ...membership, quorum: { ...membership.quorum, members } },
    secrets,
    connections,
  );
  if (!replicated && method === "resync" && !now.hasData)
    throw new Error(
      `${from.name} was not moved, because no quorum of other nodes is running to resynchronise from.\nNext: set onMove: copy.`,
    );
  const container = { ...from, stopSeconds: 60 };
  if (old.mounted) await runContainerAction("stop", container, runtime);
  try {
    if (copies) await copyVolume(await source.open(), await target.open(), "delete");
    // The volume holds an earlier copy. The node can catch up from there only if the other nodes have the ledger.
    else if (
      !replicated &&
      old.hasData &&
      now.hasData &&
      !isDeepStrictEqual(await source.checksums(), await target.checksums())
    )
      throw new Error(`${target} holds other data than ${source}. If it is out of date, delete its files`);
    if (method === "resync" && !now.hasData)
      await connections.runAsRoot(
        asHost(to.server),
        "accepting an empty volume",
        acceptScript(membership.quorum, to.name),
      );
  } catch (error) {
    if (old.running) await runContainerAction("start", container, runtime).catch(() => {});
    throw new Error(
      `${from.name} was not moved: ${messageOf(error)}\nNext: fix the cause, set onMove: resync or revert the change. Then run pulumi up again soon, because a sealer that left consensus rejoins only then.`,
    );
  }
  logWarning(`${from.name} no longer uses ${source}. Delete that volume after the update`);
}

/**
 * Changes a sealer into an observer, unless it is the only sealer or the chain has already halted.
 * @returns whether a quorum without the node is running
 */
async function leaveConsensus(
  name: string,
  spec: MembershipSpec,
  secrets: MembershipSecrets,
  connections: ConnectionPool,
): Promise<boolean> {
  const runtime = createRuntime(connections);
  // A node of a halted chain is stopped without a quorum check, so a single probe is not enough to decide that.
  const consensus = await poll(
    { pauseMs: 1000 },
    async () => consensusOf(withLeaving(spec), await observeChain(spec, runtime)),
    (observed, elapsedMs) => hasQuorum(observed) || elapsedMs > confirmationMs,
  );
  const node = spec.nodes.find((one) => one.name === name);
  if (!node || !hasQuorum(consensus)) return false;
  if (standingOf(consensus.chain, node.id).role !== "sealer") return true;
  if (consensus.tolerance.sealers === 1) return false;
  await applyMembership({ ...spec, nodes: [{ ...node, ...observer, settled: false }] }, secrets, runtime);
  return true;
}

/** Empties a node's volume if it holds an incomplete copy. Requires the lease. */
export async function discardIncompleteCopy(member: GateMember, connections: ConnectionPool): Promise<void> {
  const { shell } = await new Ledger(member, connections).open();
  await shell(
    `[ ! -e ${stagingDirectory} ] || { find . -mindepth 1 ! -name ${stagingDirectory} -delete; rmdir ${stagingDirectory}; }`,
    { timeoutSeconds: noLimit },
  );
}

function mebibytes(kibibytes: number): string {
  return `${Math.ceil(kibibytes / 1024)} MiB`;
}

/** A node's data volume. */
class Ledger {
  readonly #member: GateMember;
  readonly #volume: string;
  readonly #connections: ConnectionPool;

  constructor(member: GateMember, connections: ConnectionPool) {
    this.#member = member;
    this.#volume = member.volumes[0] ?? "";
    this.#connections = connections;
  }

  toString(): string {
    return `volume ${this.#volume} on ${this.#member.server.name}`;
  }

  /** `mounted` means that the node's container exists and uses this volume. */
  async inspect() {
    const list = `docker ps -q -f ${quote(`name=^${this.#member.container}$`)} -f ${quote(`volume=${this.#volume}`)}`;
    const script = [
      "set -eu",
      `mounted=$(${list} -a); running=$(${list}); echo "\${mounted:-no} \${running:-no}"`,
      `at=$(${volumeDirectory(this.#volume)}) && cd "$at" 2>/dev/null || exit 0`,
      `if [ -z "$(ls -A)" ] || [ -e ${stagingDirectory} ]; then echo no; else echo yes; fi`,
      "du -sk . 2>/dev/null | cut -f1; df -Pk . | awk 'NR == 2 { print $4 }'",
    ].join("\n");
    const printed = await this.#connections.runAsRoot(
      asHost(this.#member.server),
      `inspecting ${this}`,
      script,
      noLimit,
    );
    const [mounted, running, data, used = 0, free = 0] = printed.trim().split(/\s+/);
    return {
      mounted: mounted !== "no",
      running: running !== "no",
      hasData: data === "yes",
      usedKiB: Number(used),
      freeKiB: Number(free),
    };
  }

  open(): Promise<CopiedVolume> {
    return dockerVolume(asHost(this.#member.server), this.#volume, this.#connections);
  }

  async checksums() {
    return checksums((await this.open()).shell, ".");
  }
}

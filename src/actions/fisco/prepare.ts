import { isAir } from "../../protocols/fisco/release.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { asHost } from "../../runtime/pod.js";
import { poll } from "../../runtime/poll.js";
import { commandLine } from "../../runtime/ssh/quote.js";
import { consensusOf, hasQuorum } from "../../topology/fisco/health/quorum/consensus.js";
import { nodeBinary } from "../../topology/fisco/plan/node.js";
import type { Action } from "../action.js";
import { createDirectory } from "../data-directory.js";
import { runContainerAction } from "../gates/container-action.js";
import { confirmationMs } from "../gates/observe-members.js";
import { createUpLease, withLease } from "../records/lease.js";
import { readStoredState } from "../records/stored-state.js";
import type { GateMember } from "../specs.js";
import {
  applyMembership,
  type MembershipSecrets,
  type MembershipSpec,
  observeChain,
  withLeaving,
} from "./membership.js";
import { discardIncompleteCopy, type Move, moveNode } from "./move.js";
import { type ChainStart, isRunning, type NodeSources, prepareStart } from "./start-check.js";

/** The input of `fisco-prepare`. */
export interface PrepareSpec extends Pick<ChainStart, "chain" | "owners" | "partners"> {
  readonly membership: MembershipSpec;
  /** The directories of the ledgers that are outside Docker's data-root, by node. */
  readonly directories: Readonly<Record<string, string>>;
  readonly move?: Move;
  /** The nodes that get a new ID. */
  readonly rekeyed?: readonly string[];
  /** The version of the last completed update, if there was one. */
  readonly previousVersion?: string;
}

/** `fisco-prepare`: runs once in an update, before any node is stopped or started. */
export const fiscoPrepare: Action<PrepareSpec, MembershipSecrets & { readonly sources: NodeSources }> = {
  run: (
    { chain, membership, directories, move, rekeyed = [], previousVersion, owners = "one", partners },
    { sources, ...secrets },
    _previous,
    acceptedFor,
  ) =>
    ConnectionPool.during(async (connections) => {
      const { quorum } = membership;
      const found = await readStoredState(quorum, connections);
      const reachable = quorum.members.filter(({ server }) => !found.unreachable.has(server.name));
      const onePerServer = new Map(reachable.map((member) => [member.server.name, member]));
      if (isAir(chain))
        await Promise.all(
          [...onePerServer.values()].map((one) =>
            requireVersion(one, sources[one.name]?.image ?? "", chain.version, connections),
          ),
        );
      for (const member of reachable)
        await createDirectory(
          { ...member, server: asHost(member.server) },
          directories[member.name],
          connections,
        );
      const withUpLease = (work: () => Promise<unknown>) =>
        withLease(createUpLease(quorum), connections, "give back", work);
      // The bootstrap marker is unreliable here: servers that were rebuilt and restored have none.
      const hasData = [...found.kept.values()].some(({ volumes }) => Object.values(volumes).includes("data"));
      if (!hasData && !move && previousVersion === undefined && found.unreachable.size === 0) return;
      const empty = reachable
        .filter(({ name }) => move?.method !== "copy" || move.to.name !== name)
        .filter(({ server, volumes }) => found.kept.get(server.name)?.volumes[volumes[0] ?? ""] === "empty");
      // Without the lease, the copy might belong to an update that is still running.
      if (empty.length > 0)
        await withUpLease(() =>
          Promise.all(empty.map((member) => discardIncompleteCopy(member, connections))),
        );
      if (membership.nodes.some(({ role, settled }) => role === "free" && !settled))
        await withUpLease(() => removeInactive(membership, secrets, connections));
      if (move) await withUpLease(() => moveNode(move, membership, secrets, connections));
      if (rekeyed.length > 0) await withUpLease(() => retireIds(rekeyed, membership, secrets, connections));
      // Without any data, a single owner's chain starts again at block 0.
      if (
        (!hasData && found.unreachable.size === 0 && owners === "one") ||
        (await isRunning(quorum, connections))
      )
        return;
      if (previousVersion !== undefined && previousVersion !== chain.version)
        await refuseHaltedUpgrade(membership, previousVersion, connections);
      await withUpLease(() =>
        prepareStart({ chain, quorum, owners, partners }, acceptedFor(quorum.stack), sources),
      );
    }),
};

/** Checks the binary in an image, because an image's tag may not match it. */
async function requireVersion(
  { server }: GateMember,
  image: string,
  version: string,
  connections: ConnectionPool,
): Promise<void> {
  const run = [
    "docker",
    "run",
    "--rm",
    "--log-driver=none",
    "--network",
    "none",
    "--cap-drop",
    "ALL",
    "--entrypoint",
    nodeBinary,
    image,
    "-v",
  ];
  const printed = await connections.runAsRoot(
    asHost(server),
    "running the node's image",
    // A stopped engine must fail with its own error, not as a wrong image.
    `docker version >/dev/null && { ${commandLine(run)} 2>&1 || true; }`,
  );
  const [, found] = /^FISCO BCOS Version\s*: (\S+)/m.exec(printed) ?? [];
  if (found === version) return;
  throw new Error(
    `images: on ${server.name}, the image fisco-bcos-air ${found ? `contains FISCO BCOS ${found}` : `cannot run ${nodeBinary} -v (${printed.trim().split("\n").at(-1)})`}, but fisco.version is ${version}. No node was changed.\n` +
      `Next: use an image or a release archive of version ${version}, then run pulumi up again. After you replace an archive, first run npx consortium images pin --update fisco-bcos-air`,
  );
}

/** Removes the inactive sealers that left the stack file. They would otherwise block the rolling update. */
async function removeInactive(
  spec: MembershipSpec,
  secrets: MembershipSecrets,
  connections: ConnectionPool,
): Promise<void> {
  const runtime = createRuntime(connections);
  const consensus = consensusOf(withLeaving(spec), await observeChain(spec, runtime));
  if (!hasQuorum(consensus)) return;
  const nodes = spec.nodes.filter(
    ({ id, role }) => role === "free" && id in consensus.chain.sealers && !consensus.active.has(id),
  );
  if (nodes.length > 0) await applyMembership({ ...spec, nodes }, secrets, runtime);
}

/** Removes the old IDs of these nodes from the chain, and stops the nodes that use them, so that they are updated first. */
async function retireIds(
  names: readonly string[],
  spec: MembershipSpec,
  secrets: MembershipSecrets,
  connections: ConnectionPool,
): Promise<void> {
  const runtime = createRuntime(connections);
  const old = spec.nodes.filter(
    (node) => names.includes(node.name) && node !== spec.nodes.find(({ name }) => name === node.name),
  );
  const consensus = await poll(
    { pauseMs: 1000 },
    async () => consensusOf(withLeaving(spec), await observeChain(spec, runtime)),
    (observed, elapsedMs) => hasQuorum(observed) || elapsedMs > confirmationMs,
  );
  const { responding, chain } = consensus;
  if (hasQuorum(consensus)) await applyMembership({ ...spec, nodes: old }, secrets, runtime);
  else if (old.some(({ id }) => id in chain.sealers))
    throw new Error(
      `fisco.rotatedKeys: the old IDs of ${names.join(", ")} cannot be removed, because the chain has no quorum. No node was changed.\n` +
        `Next: run npx consortium service start --stack ${spec.quorum.stack}, or revert the entries until the chain runs. Then run pulumi up again.`,
    );
  for (const member of spec.quorum.members)
    if (
      responding.some(({ name, state }) => name === member.name && old.some(({ id }) => id === state.nodeId))
    )
      await runContainerAction("stop", { ...member, stopSeconds: 60 }, runtime);
}

/** The start check would open every stopped node's ledger with the new version, which could not be reverted. */
async function refuseHaltedUpgrade(
  spec: MembershipSpec,
  version: string,
  connections: ConnectionPool,
): Promise<void> {
  const { members } = await observeChain(spec, createRuntime(connections));
  const stopped = Object.keys(members).filter((name) => members[name]?.container.status !== "running");
  if (stopped.length <= 1) return;
  throw new Error(
    `fisco.version: the nodes are upgraded one at a time, but ${stopped.join(", ")} are not running. No node was changed.\n` +
      `Next: run npx consortium service start --stack ${spec.quorum.stack}. If containers are missing, run pulumi up --refresh with version ${version} and its image first.`,
  );
}

import { type LedgerVolumes, ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import type { StoredNodes } from "../../actions/fabric/ledger/stored-configs.js";
import { readNodes, type StoredNode } from "../../actions/fabric/ledger/stored-nodes.js";
import { openGroups, oversizedGroups } from "../../protocols/fabric/blocks/changes/partner-warnings.js";
import { configOf, settingsOf } from "../../protocols/fabric/blocks/index.js";
import { firstDisagreement, type PeerLedger } from "../../protocols/fabric/validation.js";
import { shortReason } from "../../runtime/exchange.js";
import type { Runtime } from "../../runtime/runtime.js";
import type { OpenVolume, ServiceVolume } from "../../runtime/volume.js";
import type { Status } from "../../state/status.js";
import { unrecordedRevocations } from "../../topology/fabric/health/drift/revocations.js";
import { outdatedParts } from "../../topology/fabric/plan/bundle.js";
import { foreignMembers, isShared } from "../../topology/fabric/plan/partners.js";
import type { FabricPlan, PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import type { RevocationCheck } from "../command-hooks.js";
import { findForks } from "../inspect/forks.js";

/**
 * Compares the block hashes of the selected nodes, and the peers' validation results. Reads block files, because a forked node crashes on startup.
 * @param fabric the network, for the checks of channels with other owners
 */
export async function examineLedgers(
  volumes: LedgerVolumes,
  { orderers, peers }: StoredNodes,
  runtime: Runtime,
  fabric?: FabricPlan,
): Promise<StatusFinding[]> {
  const nodes = [...orderers, ...peers];
  const channels = new Set(nodes.flatMap(({ ledgers }) => [...ledgers.keys()]));
  const forks = [...channels].map(async (channel) => {
    const forked = await findForks(
      `channel ${channel}`,
      nodes.flatMap(({ name, ledgers }) => {
        const ledger = ledgers.get(channel);
        return ledger
          ? { name, last: ledger.height - 1, hashAt: (number: number) => ledger.hashAt(number) }
          : [];
      }),
    );
    return forked.length > 0 ? forked : compareValidations(channel, peers);
  });
  const unread = [...volumes.orderers, ...volumes.peers].map((volume) => {
    const problem = nodes.find(({ name }) => name === volume.name)?.problem;
    // An unreachable node already has a finding.
    return problem ? examineUnreadableLedger(volume, problem, runtime).catch(() => []) : [];
  });
  const found = (await Promise.all([...forks, ...unread])).flat();
  const outdated = fabric
    ? [
        ...(await examinePartners(fabric, nodes)),
        ...retainedLedgers(fabric, peers),
        ...restoredLedgers(fabric, nodes),
      ]
    : [];
  // Kafka-based orderers catch up from the topic. Other orderers can only replicate from each other.
  if (found.length > 0 || volumes.brokers.length > 0) return [...found, ...outdated];
  const ahead = peers.flatMap(({ name, ledgers }) =>
    [...ledgers].flatMap(([channel, { height }]): StatusFinding[] => {
      const heights = orderers.flatMap((orderer) => orderer.ledgers.get(channel)?.height ?? []);
      const ordered = Math.max(...heights);
      if (
        heights.length === 0 ||
        fabric?.channels.some((one) => one.name === channel && one.invitation) ||
        heights.length < volumes.orderers.length ||
        height <= ordered
      )
        return [];
      const message = `channel ${channel}: this peer has blocks ${ordered} to ${height - 1}, but no orderer has them`;
      return [{ level: "bad", subject: name, message, alarm: "ledger-fork" }];
    }),
  );
  return [...ahead, ...outdated];
}

/** Reports the damage that earlier reads have met. A rebuild needs another node with that block. */
export async function damagedLedgers({ orderers, peers }: StoredNodes): Promise<StatusFinding[]> {
  const found: StatusFinding[] = [];
  for (const { name: subject, ledgers } of [...orderers, ...peers])
    for (const [channel, { damagedBlock }] of ledgers) {
      if (damagedBlock === undefined) continue;
      const copies = orderers.map((one) => one.ledgers.get(channel)?.ownBlock(damagedBlock));
      const hasCopy = (await Promise.allSettled(copies)).some(
        (one) => one.status === "fulfilled" && one.value,
      );
      const next = `npx consortium recover node ${subject} --with-data`;
      const message = `block ${damagedBlock} of channel ${channel} is damaged`;
      found.push(
        hasCopy
          ? { level: "bad", subject, message: `${message}; run ${next}`, next }
          : { level: "warn", subject, message: `${message}, and none of the inspected orderers has it` },
      );
    }
  return found;
}

/** Compares each peer with the one that has the most blocks. */
async function compareValidations(channel: string, peers: readonly StoredNode[]): Promise<StatusFinding[]> {
  const [longest, ...others] = peers
    .flatMap(({ name, ledgers }): (PeerLedger & { last: number }) | [] => {
      const ledger = ledgers.get(channel);
      if (!ledger) return [];
      const block = async (number: number) => {
        const own = await ledger.ownBlock(number);
        if (!own) throw new Error(`block ${number} is damaged at ${name}`);
        return own.bytes();
      };
      return { name, last: ledger.height - 1, block };
    })
    .sort((a, b) => b.last - a.last);
  if (!longest) return [];
  const found = others.map(async (peer): Promise<StatusFinding[]> => {
    const subject = peer.name;
    try {
      const difference = await firstDisagreement([peer, longest], peer.last);
      const message = `channel ${channel}: the states differ, because ${difference}`;
      return difference ? [{ level: "bad", subject, message, alarm: "ledger-fork" }] : [];
    } catch (error) {
      const message = `channel ${channel}: its validation results could not be compared with ${longest.name}: ${shortReason(error)}`;
      return [{ level: "unknown", subject, message }];
    }
  });
  return (await Promise.all(found)).flat();
}

/** An earlier backup brings a deleted channel back. */
function restoredLedgers(
  { deletedChannels = [] }: FabricPlan,
  nodes: readonly StoredNode[],
): StatusFinding[] {
  return deletedChannels.flatMap((channel) => {
    const next = `npx consortium channel delete ${channel}`;
    return nodes
      .filter(({ ledgers }) => ledgers.has(channel))
      .map(({ name }) => ({
        level: "bad",
        subject: name,
        message: `has the deleted channel ${channel}; run ${next}`,
        next,
      }));
  });
}

function retainedLedgers({ channels }: FabricPlan, peers: readonly StoredNode[]): StatusFinding[] {
  return channels.flatMap(({ name: channel, paused = [] }) =>
    peers
      .filter(({ name, ledgers }) => paused.includes(name) && ledgers.has(channel))
      .map(({ name, ledgers }) => ({
        level: "warn",
        subject: name,
        message: `is not listed in channel ${channel}, and retains ${ledgers.get(channel)?.height} of its blocks; to delete them, run npx consortium channel unjoin ${channel} ${name}`,
      })),
  );
}

/** Checks other owners' groups, and compares their files. One node's ledger suffices, because the result is only a warning. */
async function examinePartners(fabric: FabricPlan, nodes: readonly StoredNode[]): Promise<StatusFinding[]> {
  const found = fabric.channels.filter(isShared).map(async (channel): Promise<StatusFinding[]> => {
    const { name, invitation } = channel;
    const [ledger] = nodes
      .flatMap(({ ledgers }) => ledgers.get(name) ?? [])
      .sort((a, b) => b.height - a.height);
    if (!ledger || ledger.height < (invitation?.height ?? 0)) return [];
    const own = fabric.organizations.find((one) => channel.organizations.includes(one.name))?.mspId;
    const members = foreignMembers(fabric, channel);
    const files = invitation
      ? [
          {
            ...invitation,
            members,
            remedy: `npx consortium channel invite ${name} ${own}, which any member can run, then channel accept and pulumi up`,
          },
        ]
      : (fabric.partners ?? []).map((one) => ({
          ...one,
          members: [one],
          remedy: "ask its owner for a new bundle, then npx consortium org import and pulumi up",
        }));
    try {
      const { root } = configOf(await ledger.configAt(ledger.height - 1));
      const outdated = files.flatMap(
        ({ file: subject = name, members: known, remedy }): StatusFinding | [] => {
          const parts = outdatedParts(known, root).join(", ");
          return parts
            ? {
                level: "warn",
                subject,
                message: `is outdated: it lacks ${parts} in channel ${name}. Next: ${remedy}`,
              }
            : [];
        },
      );
      const warnings = [...oversizedGroups(name, root), ...openGroups(name, root)];
      return [
        ...outdated,
        ...warnings.map((message) => ({ level: "warn", subject: `channel ${name}`, message }) as const),
      ];
    } catch (error) {
      return [
        {
          level: "unknown",
          subject: `channel ${name}`,
          message: `its configuration could not be read: ${shortReason(error)}`,
        },
      ];
    }
  });
  return (await Promise.all(found)).flat();
}

async function examineUnreadableLedger(
  volume: ServiceVolume,
  problem: string,
  runtime: Runtime,
): Promise<StatusFinding[]> {
  const service = await runtime.to(volume);
  const { status } = await service.state();
  const subject = volume.name;
  if (status === "running")
    return [{ level: "unknown", subject, message: `the node's block hashes could not be read: ${problem}` }];
  const log = status === "restarting" ? await service.lastLines() : "";
  const [message] = /unexpected Previous block hash.{0,220}/.exec(log) ?? [];
  return message ? [{ level: "bad", subject, message, alarm: "ledger-fork" }] : [];
}

/**
 * Compares the CRLs in every ledger of every node with the plan. Reads block files, because the nodes may no longer
 * start, and may have channels that the stack file does not.
 */
export async function compareStoredCrls(
  plan: PlanWithFabric,
  status: Status,
  open: OpenVolume,
): Promise<RevocationCheck> {
  const { orderers, peers } = ledgerVolumes(plan);
  const nodes = await Promise.all([readNodes("orderer", orderers, open), readNodes("peer", peers, open)]);
  const settings: string[] = [];
  const unread: Record<string, string> = {};
  await Promise.all(
    nodes.flat().map(async ({ name, ledgers, problem }) => {
      if (problem !== undefined) unread[name] = problem;
      for (const [channel, ledger] of ledgers)
        try {
          for (const setting in settingsOf(configOf(await ledger.configAt(ledger.height - 1)).root))
            settings.push(setting);
        } catch (error) {
          unread[name] = `channel ${channel}: ${shortReason(error)}`;
        }
    }),
  );
  return { refused: unrecordedRevocations(plan.networks.fabric, issuedIn(status), settings), unread };
}

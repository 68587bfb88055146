import { isDeepStrictEqual } from "node:util";
import { fiscoCommittee } from "../../actions/fisco/committee.js";
import { rpcOf } from "../../actions/fisco/sealer.js";
import { fiscoSystemConfig } from "../../actions/fisco/system-config.js";
import { watchedQuorum } from "../../actions/gates/member.js";
import { observe } from "../../actions/gates/observe.js";
import type { ChainMembers } from "../../protocols/fisco/readings.js";
import { headerOnly } from "../../protocols/ledger.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import { type Status, statusIn } from "../../state/status.js";
import { pendingCaRotation } from "../../topology/changes/ca-rotation.js";
import { rekeyedNodes } from "../../topology/fisco/changes/history.js";
import { standingOf, standingText } from "../../topology/fisco/changes/membership.js";
import { restoreRefusal } from "../../topology/fisco/changes/partners.js";
import { consensusOf, type SealerHealth } from "../../topology/fisco/health/quorum/consensus.js";
import { sealerRules } from "../../topology/fisco/health/quorum/sealer.js";
import { compatibilityKey } from "../../topology/fisco/health/quorum/system-config.js";
import { isShared } from "../../topology/fisco/plan/partners/plan.js";
import { nodeKind } from "../../topology/fisco/plan/roles.js";
import type { FiscoPlan } from "../../topology/fisco/plan/types.js";
import { deployedChain, membershipName } from "../../topology/fisco/state.js";
import { lossOfStopping } from "../../topology/health/quorum/may-restart.js";
import type {
  Backupable,
  CommandHooks,
  Inspectable,
  NetworkDrift,
  SharedWithPartners,
} from "../command-hooks.js";
import { findForks, type Replica } from "../inspect/forks.js";
import { readChainBlock } from "./blocks.js";
import { replaceCommand, returnedCas, returnedMembers } from "./examine-trust.js";
import { fiscoRehearsal } from "./rehearsal.js";

declare module "../../topology/health/drift/types.js" {
  interface DriftKinds {
    readonly fisco: "membership" | "setting" | "permission";
  }
}

const inspection: Inspectable = {
  async examine({ plan, services, status, runtime }) {
    const members = plan.quorums
      .filter(({ kind }) => kind === sealerRules.kind)
      .flatMap((quorum) => watchedQuorum(plan, quorum).members)
      .filter((member) => services.some(({ name }) => name === member.name));
    const replicas = await Promise.allSettled(
      members.map(async (member): Promise<(Replica & ChainMembers)[]> => {
        const node = rpcOf(await runtime.to(member), member);
        const { height, genesisHash, sealers, observers } = await node.state();
        if (genesisHash === undefined) return [];
        return [{ name: member.name, last: height, hashAt: node.blockHash, sealers, observers }];
      }),
    );
    // An unreachable node already has a finding.
    const responding = replicas.flatMap((one) => (one.status === "fulfilled" ? one.value : []));
    return [
      ...returnedMembers(await status, responding, members.length),
      ...(await returnedCas(await status, members, runtime)),
      ...(await findForks(`group ${plan.networks.fisco?.groupId}`, responding)),
    ];
  },
  rotations({ networks: { fisco } }, status) {
    if (!fisco) return [];
    return [
      ...rekeyedNodes(fisco, status).map((name) => ({
        phase: "key",
        message: `${name} still needs its new key`,
        command: "pulumi up",
      })),
      ...pendingCaRotation(fisco.caRotation, deployedChain(status).completed?.caRotation),
    ];
  },
  drift: ({ networks: { fisco } }, status) => chainDrift(fisco, status),
};

const backup: Backupable = {
  blockIn: (stackRef, _ledger, number) => readChainBlock(stackRef, number, headerOnly),
  rehearsal: async (_, { plan }) => plan.networks.fisco && fiscoRehearsal(plan.networks.fisco),
  removedCas(saved, current) {
    const then = deployedChain(statusIn(saved)).completed?.caRotation;
    const now = deployedChain(statusIn(current)).completed?.caRotation;
    return now === undefined || isDeepStrictEqual(then, now) ? [] : ["the CAs of the chain"];
  },
  undoneByRestore: ({ networks: { fisco } }, current) =>
    Object.entries(deployedChain(current).appliedKeys)
      .filter(([name, generation]) => (fisco?.rotatedKeys?.[name] ?? 1) < generation)
      .map(
        ([name, generation]) =>
          `${name} would return to a key that was rotated, and that may be stolen. Set fisco.rotatedKeys.${name} to ${generation}`,
      ),
};

const partners: SharedWithPartners = {
  restoreRefusals({ networks: { fisco } }, { saved, current }, service) {
    if (!fisco || (service && service.role !== nodeKind(fisco).role)) return [];
    const refused = restoreRefusal(fisco, service ? "node" : "network", statusIn(saved), statusIn(current));
    return refused === undefined ? [] : [refused];
  },
  async outages(plan, runtime) {
    const planned = plan.quorums.find(({ kind }) => kind === sealerRules.kind);
    if (!planned || !isShared(plan.networks.fisco ?? {})) return [];
    const quorum = watchedQuorum(plan, planned);
    return lossOfStopping(
      quorum,
      await observe(quorum, runtime),
      quorum.members.map(({ name }) => name),
    );
  },
};

/** FISCO BCOS's hooks for the generic commands. */
export const fiscoCommandHooks: CommandHooks = { key: "fisco", inspection, backup, partners };

/** Compares the roles of the nodes, the system settings and the permissions with those that the last update applied. */
async function chainDrift(fisco: FiscoPlan | undefined, status: Status): Promise<NetworkDrift> {
  const { completed, waitingNodes } = deployedChain(status);
  const none = { drift: [], failedQueries: [], skippedChecks: [] };
  if (!completed)
    return { ...none, skippedChecks: fisco ? ["chain membership, because it was never applied"] : [] };
  const { quorum, nodes } = completed;
  const health = await ConnectionPool.during(
    (connections) => observe(quorum, createRuntime(connections)),
    failFast,
  );
  const { newest } = consensusOf(quorum, health as SealerHealth);
  if (!newest) return { ...none, failedQueries: [{ what: "the chain", reason: "no node responds" }] };
  const roles = nodes
    .filter(({ name }) => !waitingNodes.includes(name))
    .map((node) => ({
      server: quorum.members.find(({ name }) => name === node.name)?.server.name ?? "-",
      kind: "membership" as const,
      name: node.name,
      expected: standingText(node),
      found: standingText(standingOf(newest, node.id)),
      remedy: `set this role in the stack file${undoRemedy(status, membershipName)}`,
    }))
    .filter(({ expected, found }) => expected !== found);
  const others = [await settingsDrift(status), await committeeDrift(status)];
  return {
    ...none,
    drift: [...roles, ...others.flatMap(({ drift = [] }) => drift)],
    failedQueries: others.flatMap(({ failedQueries = [] }) => failedQueries),
  };
}

async function committeeDrift(status: Status): Promise<Partial<NetworkDrift>> {
  const { committee } = deployedChain(status);
  if (!committee) return {};
  try {
    const differing = (await fiscoCommittee.observe?.(committee.spec, {})) ?? {};
    const remedy = differing.committee?.includes("0x")
      ? "in the console, run revokeCommitteeMember ADDRESS as each committee member; npx consortium sdk AGENCY --admin exports the stack's account"
      : replaceCommand(status, committee.name);
    const drift = Object.entries(differing).map(([name, found]) => ({
      server: "-",
      kind: "permission" as const,
      name,
      expected: committee.spec.admin,
      found,
      remedy,
    }));
    return { drift };
  } catch (error) {
    return { failedQueries: [{ what: "the chain's permissions", reason: shortReason(error) }] };
  }
}

async function settingsDrift(status: Status): Promise<Partial<NetworkDrift>> {
  const { systemConfig } = deployedChain(status);
  if (!systemConfig) return {};
  try {
    const differing = (await fiscoSystemConfig.observe?.(systemConfig.spec, {})) ?? {};
    const drift = Object.entries(differing).map(([name, found]) => ({
      server: "-",
      kind: "setting" as const,
      name,
      expected: systemConfig.spec.values[name] ?? "",
      found,
      remedy: `set this value in the stack file${name === compatibilityKey ? "" : undoRemedy(status, systemConfig.name)}`,
    }));
    return { drift };
  } catch (error) {
    return { failedQueries: [{ what: "the system settings", reason: shortReason(error) }] };
  }
}

const undoRemedy = (status: Status, action: string) =>
  `, or undo the change: ${replaceCommand(status, action)}`;

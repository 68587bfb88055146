import { isDeepStrictEqual } from "node:util";
import type { MembershipSpec } from "../../actions/fisco/membership.js";
import { rpcOf } from "../../actions/fisco/sealer.js";
import { fiscoSystemConfig, type SystemConfigSpec } from "../../actions/fisco/system-config.js";
import { watchedQuorum } from "../../actions/gates/member.js";
import { observe } from "../../actions/gates/observe.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import { appliedResources } from "../../state/applied.js";
import { nameIn, resourcesOf, storedResources } from "../../state/export.js";
import { pendingCaRotation } from "../../topology/ca-rotation.js";
import { appliedKeys, appliedRotation, rekeyedNodes, waitingNodes } from "../../topology/fisco/history.js";
import { standingOf, standingText } from "../../topology/fisco/membership.js";
import { restoreRefusal } from "../../topology/fisco/partners/changes.js";
import { isShared } from "../../topology/fisco/partners/plan.js";
import { consensusOf, type SealerHealth } from "../../topology/fisco/quorum/consensus.js";
import { sealerRules } from "../../topology/fisco/quorum/sealer.js";
import { compatibilityKey } from "../../topology/fisco/quorum/system-config.js";
import { nodeKind } from "../../topology/fisco/roles.js";
import { headerOnly } from "../../topology/model/ledger.js";
import { lossOfStopping } from "../../topology/quorum/may-restart.js";
import type { CommandHooks, FailedQuery } from "../command-hooks.js";
import { findForks, type Replica } from "../inspect/forks.js";
import { readChainBlock } from "./blocks.js";

declare module "../../topology/drift/types.js" {
  interface DriftKinds {
    readonly fisco: "membership" | "setting";
  }
}

/** FISCO BCOS's hooks for the generic commands. */
export const fiscoCommandHooks: CommandHooks = {
  key: "fisco",
  blockIn: (stackRef, _ledger, number) => readChainBlock(stackRef, number, headerOnly),
  async examine(plan, services, runtime) {
    const members = plan.quorums
      .filter(({ kind }) => kind === sealerRules.kind)
      .flatMap((quorum) => watchedQuorum(plan, quorum).members)
      .filter((member) => services.some(({ name }) => name === member.name));
    const replicas = await Promise.allSettled(
      members.map(async (member): Promise<Replica[]> => {
        const node = rpcOf(await runtime.to(member), member);
        const { height, genesisHash } = await node.state();
        return genesisHash === undefined ? [] : [{ name: member.name, last: height, hashAt: node.blockHash }];
      }),
    );
    // An unreachable node already has a finding.
    return findForks(
      `group ${plan.networks.fisco?.groupId}`,
      replicas.flatMap((one) => (one.status === "fulfilled" ? one.value : [])),
    );
  },
  rotations({ networks: { fisco } }, state) {
    if (!fisco) return [];
    const resources = storedResources(state);
    return [
      ...rekeyedNodes(fisco, resources).map((name) => ({
        phase: "key",
        message: `${name} still needs its new key`,
        command: "pulumi up",
      })),
      ...pendingCaRotation(fisco.caRotation, appliedRotation(resources)),
    ];
  },
  removedCas(saved, current) {
    const [then, now] = [saved, current].map((state) => appliedRotation(resourcesOf(state)));
    return now === undefined || isDeepStrictEqual(then, now) ? [] : ["the CAs of the chain"];
  },
  undoneByRestore: ({ networks: { fisco } }, current) =>
    Object.entries(appliedKeys(resourcesOf(current)))
      .filter(([name, generation]) => (fisco?.rotatedKeys?.[name] ?? 1) < generation)
      .map(
        ([name, generation]) =>
          `${name} would return to a key that was rotated, and that may be stolen. Set fisco.rotatedKeys.${name} to ${generation}`,
      ),
  sharedRestore({ networks: { fisco } }, { saved, current }, service) {
    if (!fisco || (service && service.role !== nodeKind(fisco).role)) return [];
    const refused = restoreRefusal(
      fisco,
      service ? "node" : "network",
      resourcesOf(saved),
      resourcesOf(current),
    );
    return refused === undefined ? [] : [refused];
  },
  async sharedOutage(plan, runtime) {
    const planned = plan.quorums.find(({ kind }) => kind === sealerRules.kind);
    if (!planned || !isShared(plan.networks.fisco ?? {})) return [];
    const quorum = watchedQuorum(plan, planned);
    return lossOfStopping(
      quorum,
      await observe(quorum, runtime),
      quorum.members.map(({ name }) => name),
    );
  },
  driftSubject: ({ networks: { fisco } }) => fisco && "chain membership",
  async drift({ networks }, state) {
    const [applied] = appliedResources<MembershipSpec>(resourcesOf(state), "fisco:ConsensusMembership");
    const skippedChecks = networks.fisco ? ["chain membership, because it was never applied"] : [];
    if (!applied) return { drift: [], failedQueries: [], skippedChecks };
    const { quorum, nodes } = applied.spec;
    const health = await ConnectionPool.during(
      (connections) => observe(quorum, createRuntime(connections)),
      failFast,
    );
    const { newest } = consensusOf(quorum, health as SealerHealth);
    if (!newest)
      return {
        drift: [],
        failedQueries: [{ what: "the chain", reason: "no node responds" }],
        skippedChecks: [],
      };
    const undo = (name: string | undefined) => {
      const resource = resourcesOf(state).find((one) => nameIn(one.urn) === name);
      const unprotect = resource?.protect ? `pulumi state unprotect '${resource.urn}' && ` : "";
      return `, or undo the change: ${unprotect}pulumi up --replace '${resource?.urn}'`;
    };
    const waiting = waitingNodes(resourcesOf(state));
    const drift = nodes
      .filter(({ name }) => !waiting.includes(name))
      .map((node) => ({
        server: quorum.members.find(({ name }) => name === node.name)?.server.name ?? "-",
        kind: "membership" as const,
        name: node.name,
        expected: standingText(node),
        found: standingText(standingOf(newest, node.id)),
        remedy: `set this role in the stack file${undo(applied.name)}`,
      }));
    const [system] = appliedResources<SystemConfigSpec>(resourcesOf(state), "fisco:SystemConfig");
    const failedQueries: FailedQuery[] = [];
    const differing =
      system &&
      (await fiscoSystemConfig.observe?.(system.spec, {}).catch((error: unknown) => {
        failedQueries.push({ what: "the system settings", reason: shortReason(error) });
      }));
    const settings = Object.entries(differing ?? {}).map(([name, found]) => ({
      server: "-",
      kind: "setting" as const,
      name,
      expected: system?.spec.values[name] ?? "",
      found,
      remedy: `set this value in the stack file${name === compatibilityKey ? "" : undo(system?.name)}`,
    }));
    return {
      drift: [...drift.filter(({ expected, found }) => expected !== found), ...settings],
      failedQueries,
      skippedChecks: [],
    };
  },
};

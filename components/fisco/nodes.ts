import * as pulumi from "@pulumi/pulumi";
import type { SimulationSpec } from "../../src/actions/fisco/membership.js";
import { deadlineSeconds, gateMember } from "../../src/actions/gates/member.js";
import type { GateMember } from "../../src/actions/specs.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import {
  appliedNodes,
  appliedRotation,
  completedUpdate,
  movingNodes,
  nextRecord,
  rekeyedNodes,
} from "../../src/topology/fisco/history.js";
import { free } from "../../src/topology/fisco/membership.js";
import { sealerQuorum } from "../../src/topology/fisco/node.js";
import { isShared, partnerNodes } from "../../src/topology/fisco/partners/plan.js";
import type { FiscoPlan } from "../../src/topology/fisco/types.js";
import type { Plan } from "../../src/topology/model/plan.js";
import type { Inputs } from "../action.js";
import { ActionResource, runAction, runCheck } from "../action.js";
import type { DeploymentTarget } from "../deployment-target.js";
import { heldMembers } from "../journal.js";
import { defined } from "../outputs.js";
import { onlyAfter } from "../revision.js";
import type { Material } from "../service/material.js";
import { contentOf } from "../service/service.js";
import { reportTransactions } from "../summary.js";
import type { ChainKeys } from "./chain-keys.js";

export interface ChainNodesArgs {
  readonly plan: Plan;
  readonly fisco: FiscoPlan;
  readonly keys: ChainKeys;
  readonly material: Material;
  readonly target: DeploymentTarget;
  /** The resources in the Pulumi state before this run. */
  readonly previous: readonly StoredResource[];
}

/**
 * Creates a chain's nodes and reconciles its membership:
 *
 *   simulation → record → move or key rotation → new and broken nodes → membership → other nodes, one at a time → membership
 *   → system settings
 *
 * The move and the first membership step run in hooks, so they are not recorded in the state.
 * @returns the gate that verifies that all nodes are healthy, and the step that completes the membership
 */
export function chainNodes(
  { plan, fisco, keys, material, target, previous }: ChainNodesArgs,
  parent: pulumi.Resource,
): { readonly healthGate: pulumi.Resource; readonly membership: pulumi.Resource } {
  const quorum = plan.quorums.find(({ name }) => name === sealerQuorum);
  if (!quorum) throw new Error("the plan has a chain without nodes");
  const { version, chainId, groupId, genesis, sdkCertificate, nodes } = fisco;
  const members = quorum.members.map((one) => gateMember(one, target.server(one.server).forSteps));
  const applied = appliedNodes<GateMember>(previous);
  const leaving = [...applied.values()].filter(({ name }) => nodes.every((node) => node.name !== name));
  const [moving] = movingNodes(plan, previous);
  const rekeyed = rekeyedNodes(fisco, previous);
  const record = nextRecord(fisco, previous);
  const secrets = { admin: keys.admin?.source };
  const completed = completedUpdate(previous);
  // A name can have had several IDs. The latest change is sorted last.
  const partners = Object.entries(record.partnerNodes ?? {}).sort(
    ([a, one], [b, other]) => one.changed - other.changed || a.localeCompare(b),
  );
  const changed: Readonly<Record<string, number>> = Object.fromEntries([
    ...Object.entries(record.nodes).map(([name, node]) => [name, node.changed]),
    ...partners.map(([, node]) => [node.name, node.changed]),
  ]);
  const membershipWith = (idOf: (name: string) => pulumi.Input<string>) => ({
    chain: { version, chainId, groupId, permissionControl: genesis.permissionControl },
    quorum: {
      ...{ name: quorum.name, kind: quorum.kind, members, deadlineSeconds },
      ...{ stack: target.network.stack, network: target.network.id },
    },
    // Only the founder changes the membership.
    nodes: fisco.invitation
      ? []
      : [
          ...nodes.map(({ name, role, weight }) => ({ name, id: idOf(name), role, weight })),
          ...keys.formerIds.map(([name, id]) => ({ name, id, ...free })),
          ...partners.map(([id, { name, role, weight, agency }]) => ({
            name,
            id,
            role,
            weight,
            partner: agency,
          })),
        ],
  });
  const spec = membershipWith((name) => keys.nodeIds.apply((ids) => ids[name] ?? ""));
  const forHook = (all: typeof spec) => ({
    ...all,
    leaving,
    nodes: all.nodes.map((node) => ({
      ...node,
      settled: (changed[node.name] ?? 0) <= (completed?.revision ?? 0),
    })),
  });
  const bootstrapped =
    completed !== undefined || previous.some(({ name }) => name === `${quorum.name}-healthy`);
  const hasOtherOwners =
    isShared(fisco) || partners.some(([, node]) => node.changed > (completed?.revision ?? 0));
  // The key of a new node is unknown during preview, so its name serves as its ID.
  const known = membershipWith((name) => keys.storedIds[name] ?? name);
  // A planned server may have a new host key, so only the nodes that move or leave are probed as last applied.
  const deployed = [...applied.values()].map(
    (was) => members.find(({ name }) => name === was.name && name !== moving?.name) ?? was,
  );
  const simulated = { ...known, quorum: { ...known.quorum, members: deployed } };
  const pending =
    bootstrapped &&
    !fisco.invitation &&
    Object.values(changed).some((revision) => revision > (completed?.revision ?? 0));
  let simulation: Promise<void> | undefined;
  const simulateOnce = () =>
    (simulation ??= simulate({ ...forHook(simulated), leaving: [], moving: moving?.name, rekeyed }));
  const check = pending
    ? [new pulumi.ResourceHook("fisco-simulation", simulateOnce, { onDryRun: true })]
    : [];
  const protect = plan.data === "keep";
  const recorded = new ActionResource(
    "fisco-record",
    { action: "fisco:ChainRecord", spec: record },
    { parent, dependsOn: [target.end], protect, hooks: { beforeCreate: check, beforeUpdate: check } },
  );
  // The start check receives each node's image and files, because a node may have data but no container.
  const sources = quorum.members.map((service) => {
    const files = service.files.map((file) => [file.path, contentOf(file, material)]);
    return [service.name, { image: target.imageOf(service), files: Object.fromEntries(files) }];
  });
  const { healthGate } = target.quorum("consortium:fisco:Sealers", quorum, {
    material,
    parent,
    after: [recorded],
    movedFrom: moving ? { [moving.name]: applied.get(moving.name)?.server.name } : {},
    startCheck: {
      action: "fisco-prepare",
      spec: {
        chain: { version, chainId, groupId, sdkCertificate, nodes },
        membership: forHook(spec),
        rekeyed,
        ...(bootstrapped && hasOtherOwners
          ? { owners: "several", partners: fisco.invitation ? undefined : partnerNodes(fisco) }
          : {}),
        previousVersion: completed?.version,
        directories: Object.fromEntries(
          quorum.members.flatMap(({ name, volumes: [data] }) =>
            data?.directory ? [[name, data.directory]] : [],
          ),
        ),
        move: moving && {
          from: defined(applied.get(moving.name), moving.name),
          to: defined(
            members.find(({ name }) => name === moving.name),
            moving.name,
          ),
          method: defined(
            nodes.find(({ name }) => name === moving.name),
            moving.name,
          ).onMove,
        },
      },
      secrets: { ...secrets, sources: Object.fromEntries(sources) },
    },
    beforeStop: pending
      ? (before) => ({ action: "fisco:ConsensusMembership", spec: { ...forHook(spec), before }, secrets })
      : undefined,
  });
  // `pulumi up --replace` on the step below also reconciles the nodes that were changed only on the chain.
  const reset = async () => {
    await simulate(simulated);
    if (!pulumi.runtime.isDryRun()) await runCheck({ action: "fisco:ConsensusMembership", spec, secrets });
  };
  // Held nodes keep their files, so the phase has not reached them.
  const caRotation = heldMembers().length > 0 ? appliedRotation(previous) : fisco.caRotation;
  const membership = new ActionResource(
    "fisco-membership",
    {
      action: "fisco:ConsensusMembership",
      spec: {
        ...spec,
        revision: record.revision,
        changed,
        ...(caRotation ? { caRotation } : {}),
        rotatedKeys: fisco.rotatedKeys,
      },
      ...(keys.admin ? { secrets } : {}),
    },
    {
      parent,
      protect,
      // Without a recorded dependency, the step and its result stay in the state when a server or all workloads are removed.
      dependsOn: onlyAfter(healthGate.result),
      hooks: {
        beforeCreate: completed ? [new pulumi.ResourceHook("fisco-reset", reset, { onDryRun: true })] : check,
        beforeUpdate: check,
      },
    },
  );
  const { systemConfig: values } = fisco;
  if (values) {
    const list = async () =>
      reportTransactions(
        "fisco",
        await runAction({
          action: "fisco-system-preview",
          spec: { ...(pulumi.runtime.isDryRun() ? simulated : spec), values },
        }),
        signers,
      );
    const listing = bootstrapped
      ? [new pulumi.ResourceHook("fisco-system-preview", list, { onDryRun: true })]
      : [];
    new ActionResource(
      "fisco-system-config",
      { action: "fisco:SystemConfig", spec: { ...spec, values }, ...(keys.admin ? { secrets } : {}) },
      { parent, dependsOn: [membership], hooks: { beforeCreate: listing, beforeUpdate: listing } },
    );
  }
  return { healthGate, membership };
}

const signers = ["the chain's admin account"];

/** Lists the membership changes. @throws Error if one would break the quorum */
async function simulate(spec: Inputs<SimulationSpec>): Promise<void> {
  const { changes } = await runAction({ action: "fisco-simulate", spec });
  if (!changes) await pulumi.log.warn("fisco: no node responds, so changes of membership cannot be listed");
  reportTransactions("fisco", changes ?? [], signers);
}

import * as pulumi from "@pulumi/pulumi";
import type { SimulationSpec } from "../../src/actions/fisco/membership.js";
import { deadlineSeconds, gateMember } from "../../src/actions/gates/member.js";
import type { GateMember } from "../../src/actions/specs.js";
import type { ActionCall, Inputs } from "../../src/program/action.js";
import { ActionResource, runAction, runCheck } from "../../src/program/action.js";
import type { DeploymentTarget, QuorumOptions } from "../../src/program/deployment-target.js";
import { defined } from "../../src/program/outputs.js";
import type { Material } from "../../src/program/service/material.js";
import { reportTransactions } from "../../src/program/summary.js";
import { keptRecord, keptRecords } from "../../src/program/teardown.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { recordName } from "../../src/state/records.js";
import type { Status } from "../../src/state/status.js";
import { hasCommittee } from "../../src/topology/fisco/changes/committee.js";
import { appliedNodes } from "../../src/topology/fisco/changes/history.js";
import { free } from "../../src/topology/fisco/changes/membership.js";
import { type NodeUpdate, planNodeUpdate } from "../../src/topology/fisco/changes/node-update.js";
import { sealerQuorum } from "../../src/topology/fisco/plan/node.js";
import { partnerNodes } from "../../src/topology/fisco/plan/partners/plan.js";
import type { FiscoPlan } from "../../src/topology/fisco/plan/types.js";
import { membershipName, membershipRecord } from "../../src/topology/fisco/state.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import { contentOf } from "../docker/container.js";
import { Quorum } from "../quorum.js";
import type { ChainKeys } from "./chain-keys.js";

export interface ChainNodesArgs {
  readonly plan: Plan;
  readonly fisco: FiscoPlan;
  readonly keys: ChainKeys;
  readonly material: Material;
  readonly target: DeploymentTarget;
  /** The status before this run. */
  readonly previous: Status;
}

/**
 * Creates a chain's nodes and reconciles its membership:
 *
 *   simulation → record → move or key rotation → new and broken nodes → membership → other nodes, one at a time → membership
 *   → committee (2.9) → system settings
 *
 * The move and the first membership action run in hooks, so they are not recorded in the state.
 * @returns the gate that verifies that all nodes are healthy, and the action that completes the membership
 */
export function chainNodes(
  args: ChainNodesArgs,
  parent: pulumi.Resource,
): { readonly healthGate: pulumi.Resource; readonly membership: pulumi.Resource } {
  const { plan, fisco, target, previous } = args;
  const chain = describeChain(args, planNodeUpdate(plan, fisco, previous));
  const simulation = simulationHooks(chain);
  const recorded = new ActionResource(
    "fisco-record",
    { action: "fisco:ChainRecord", spec: chain.update.record },
    {
      parent,
      dependsOn: [target.end],
      protect: plan.data === "keep",
      hooks: { beforeCreate: simulation, beforeUpdate: simulation },
    },
  );
  const { healthGate } = new Sealers(chain, { parent, after: [recorded] });
  const membership = consensusMembership(chain, simulation, {
    parent,
    dependsOn: target.mode.onlyAfter(healthGate.result),
  });
  const kept = { parent, protect: plan.data === "keep", dependsOn: [membership] };
  keptRecord(recordName(membershipRecord, "fisco"), { completed: true }, kept);
  keptRecords.push(recorded);
  const governed = committee(chain, healthGate, { parent, dependsOn: [membership] });
  systemConfig(chain, { parent, dependsOn: [membership, ...governed] });
  return { healthGate, membership };
}

type Chain = ReturnType<typeof describeChain>;

/** Returns the chain with the inputs that its actions share. */
function describeChain(args: ChainNodesArgs, update: NodeUpdate) {
  const { plan, fisco, keys, target, previous } = args;
  const { version, crypto, chainId, groupId, genesis, nodes } = fisco;
  const quorum = defined(
    plan.quorums.find(({ name }) => name === sealerQuorum),
    "the chain's nodes",
  );
  const planned = quorum.members.map((one) => gateMember(one, target.server(one.server).forActions));
  const applied = appliedNodes(previous);
  // A planned server may have a new host key, so only the nodes that move or leave are probed as last applied.
  const deployed = [...applied.values()].map(
    (was) => planned.find(({ name }) => name === was.name && name !== update.moving?.name) ?? was,
  );
  const membershipOf = (members: readonly GateMember[], idOf: (name: string) => pulumi.Input<string>) => ({
    chain: {
      version,
      ...(crypto && { crypto }),
      chainId,
      groupId,
      permissionControl: genesis.permissionControl,
    },
    quorum: {
      name: quorum.name,
      kind: quorum.kind,
      members,
      deadlineSeconds,
      stack: target.network.stack,
      network: target.network.id,
    },
    nodes: fisco.invitation
      ? []
      : [
          ...nodes.map(({ name, role, weight }) => ({ name, id: idOf(name), role, weight })),
          ...keys.formerIds.map(([name, id]) => ({ name, id, ...free })),
          ...update.partners.map(([id, { name, role, weight, agency }]) => ({
            name,
            id,
            role,
            weight,
            partner: agency,
          })),
        ],
  });
  return {
    ...args,
    update,
    quorum,
    planned,
    applied,
    secrets: { admin: keys.admin?.source },
    /** The membership that the stack file asks for. */
    desired: membershipOf(planned, (name) => keys.nodeIds.apply((ids) => ids[name] ?? "")),
    /** The same for a preview, in which the key of a new node is unknown. Its name serves as its ID. */
    simulated: membershipOf(deployed, (name) => keys.storedIds[name] ?? name),
  };
}

/** Returns a membership for an action that runs before the update is complete. */
function inProgress(membership: Chain["desired"], { fisco, update, applied }: Chain) {
  return {
    ...membership,
    leaving: [...applied.values()].filter(({ name }) => fisco.nodes.every((node) => node.name !== name)),
    nodes: membership.nodes.map((node) => ({ ...node, settled: !update.unsettled.includes(node.name) })),
  };
}

/** Returns the hook that refuses a change of membership which would break the quorum. It simulates only once. */
function simulationHooks(chain: Chain): pulumi.ResourceHook[] {
  const { changesMembership, moving, rekeyed } = chain.update;
  if (!changesMembership) return [];
  let simulation: Promise<void> | undefined;
  const simulateOnce = () =>
    (simulation ??= simulate({
      ...inProgress(chain.simulated, chain),
      leaving: [],
      moving: moving?.name,
      rekeyed,
    }));
  return [new pulumi.ResourceHook("fisco-simulation", simulateOnce, { onDryRun: true })];
}

/** The sealers and observers. */
class Sealers extends Quorum {
  constructor(chain: Chain, options: Pick<QuorumOptions, "parent" | "after">) {
    const { quorum, target, material, update, applied, secrets } = chain;
    const { moving } = update;
    const membership = inProgress(chain.desired, chain);
    super("consortium:fisco:Sealers", quorum, target, {
      ...options,
      material,
      movedFrom: moving ? { [moving.name]: applied.get(moving.name)?.server.name } : {},
      startCheck: preparation(chain),
      beforeStop: update.changesMembership
        ? (before) => ({ action: "fisco:ConsensusMembership", spec: { ...membership, before }, secrets })
        : undefined,
    });
  }
}

/** Returns the action that moves a node, rotates keys and checks the data, before any node starts. */
function preparation(chain: Chain): ActionCall {
  const { fisco, quorum, target, material, update, planned, applied, secrets } = chain;
  const { version, crypto, chainId, groupId, sdkCertificate, nodes } = fisco;
  // It receives each node's image and files, because a node may have data but no container.
  const sources = quorum.members.map((service) => {
    const files = service.files.map((file) => [file.path, contentOf(file, material)]);
    return [service.name, { image: target.imageOf(service), files: Object.fromEntries(files) }];
  });
  const moveOf = (node: string) => ({
    from: defined(applied.get(node), node),
    to: defined(
      planned.find(({ name }) => name === node),
      node,
    ),
    method: defined(
      nodes.find(({ name }) => name === node),
      node,
    ).onMove,
  });
  return {
    action: "fisco-prepare",
    spec: {
      chain: { version, ...(crypto && { crypto }), chainId, groupId, sdkCertificate, nodes },
      membership: inProgress(chain.desired, chain),
      rekeyed: update.rekeyed,
      ...(update.hasOtherOwners
        ? { owners: "several", partners: fisco.invitation ? undefined : partnerNodes(fisco) }
        : {}),
      previousVersion: update.completed?.chain.version,
      directories: Object.fromEntries(
        quorum.members.flatMap(({ name, volumes: [data] }) =>
          data?.directory ? [[name, data.directory]] : [],
        ),
      ),
      move: update.moving && moveOf(update.moving.name),
    },
    secrets: { ...secrets, sources: Object.fromEntries(sources) },
  };
}

/**
 * Completes the membership.
 * @param opts must record no dependency, so that the action's result stays in the state when a server or all workloads are removed
 */
function consensusMembership(
  { plan, fisco, keys, target, update, desired, simulated, secrets }: Chain,
  simulation: pulumi.ResourceHook[],
  opts: pulumi.CustomResourceOptions,
): pulumi.Resource {
  // `pulumi up --replace` on this action also reconciles the nodes that were changed only on the chain.
  const reset = async () => {
    await simulate(simulated);
    if (!pulumi.runtime.isDryRun())
      await runCheck({ action: "fisco:ConsensusMembership", spec: desired, secrets });
  };
  // Held nodes keep their files, so the phase has not reached them.
  const caRotation = target.mode.held.length > 0 ? update.completed?.caRotation : fisco.caRotation;
  const spec = {
    ...desired,
    revision: update.record.revision,
    changed: update.changed,
    ...(caRotation ? { caRotation } : {}),
    rotatedKeys: fisco.rotatedKeys,
  };
  const beforeCreate = update.completed
    ? [new pulumi.ResourceHook("fisco-reset", reset, { onDryRun: true })]
    : simulation;
  return new ActionResource(
    membershipName,
    { action: "fisco:ConsensusMembership", spec, ...(keys.admin ? { secrets } : {}) },
    { ...opts, protect: plan.data === "keep", hooks: { beforeCreate, beforeUpdate: simulation } },
  );
}

/** Makes the admin account the committee of a 2.9 chain, and lists that in the summary. */
function committee(
  { fisco, keys: { admin }, previous, update, desired, simulated, secrets }: Chain,
  healthGate: Quorum["healthGate"],
  opts: pulumi.CustomResourceOptions,
): pulumi.Resource[] {
  if (!admin || !hasCommittee(fisco, previous)) return [];
  const list = async () => {
    const spec = { ...(pulumi.runtime.isDryRun() ? simulated : desired), admin: admin.address };
    reportTransactions("fisco", await runAction({ action: "fisco-committee-preview", spec }), signers);
  };
  const listing = update.isBootstrapped
    ? [new pulumi.ResourceHook("fisco-committee-preview", list, { onDryRun: true })]
    : [];
  const containers = healthGate.appliedJson.apply((gate) => sha256(gate ?? ""));
  return [
    new ActionResource(
      "fisco-committee",
      { action: "fisco:Committee", spec: { ...desired, admin: admin.address, containers }, secrets },
      { ...opts, hooks: { beforeCreate: listing } },
    ),
  ];
}

/** Applies the chain's system settings, and lists their changes in the summary. */
function systemConfig(
  { fisco: { systemConfig: values }, keys, update, desired, simulated, secrets }: Chain,
  opts: pulumi.CustomResourceOptions,
): void {
  if (!values) return;
  const list = async () => {
    const spec = { ...(pulumi.runtime.isDryRun() ? simulated : desired), values };
    reportTransactions("fisco", await runAction({ action: "fisco-system-preview", spec }), signers);
  };
  const listing = update.isBootstrapped
    ? [new pulumi.ResourceHook("fisco-system-preview", list, { onDryRun: true })]
    : [];
  new ActionResource(
    "fisco-system-config",
    { action: "fisco:SystemConfig", spec: { ...desired, values }, ...(keys.admin ? { secrets } : {}) },
    { ...opts, hooks: { beforeCreate: listing, beforeUpdate: listing } },
  );
}

const signers = ["the chain's admin account"];

/** Lists the membership changes. @throws Error if one would break the quorum */
async function simulate(spec: Inputs<SimulationSpec>): Promise<void> {
  const { changes } = await runAction({ action: "fisco-simulate", spec });
  if (!changes) await pulumi.log.warn("fisco: no node responds, so changes of membership cannot be listed");
  reportTransactions("fisco", changes ?? [], signers);
}

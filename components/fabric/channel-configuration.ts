import * as pulumi from "@pulumi/pulumi";
import { relaysOf } from "../../src/actions/fabric/relays.js";
import { gateMember } from "../../src/actions/gates/member.js";
import type { ActionArgs, Inputs } from "../../src/program/action.js";
import { ActionResource, reportWaiting, runCheck, runsOnce } from "../../src/program/action.js";
import type { DeploymentTarget } from "../../src/program/deployment-target.js";
import { channelPreview } from "../../src/program/fabric/channel-preview.js";
import { type SetUpHooks, setUpHooks } from "../../src/program/fabric/channel-set-up.js";
import { genesisOf, withoutPartners } from "../../src/program/fabric/genesis.js";
import { adminDeadlineSeconds } from "../../src/program/fabric/locations.js";
import {
  administrators,
  type OrdererInput,
  type OrderingService,
  ordererAdmins,
  ordererInputs,
} from "../../src/program/fabric/ordering.js";
import type { OwnOrganization } from "../../src/program/fabric/organization.js";
import { adminOf } from "../../src/program/fabric/organization.js";
import type { PublicBundle } from "../../src/program/fabric/public-bundle.js";
import type { Revocations } from "../../src/program/fabric/revocations.js";
import { defined, detached, resolvedValue } from "../../src/program/outputs.js";
import { failRun } from "../../src/program/run-error.js";
import { keptRecords } from "../../src/program/teardown.js";
import type { Genesis } from "../../src/protocols/fabric/blocks/channel-groups.js";
import { hasSystemChannel } from "../../src/protocols/fabric/consensus-traits.js";
import { recordedGenesisHash } from "../../src/topology/fabric/changes/history/known-channels.js";
import type { AnchorRevisions } from "../../src/topology/fabric/changes/managed.js";
import { anchorsOf, channelHistory } from "../../src/topology/fabric/changes/summary/transactions.js";
import { material } from "../../src/topology/fabric/plan/material.js";
import type { PlanWithFabric } from "../../src/topology/fabric/plan/types.js";
import type { ConfigureChannelSpec } from "../../src/topology/fabric/state/specs.js";
import { deployedFabric } from "../../src/topology/fabric/state/status.js";
import type { Organization } from "./organization.js";

export interface ChannelConfigurationArgs {
  readonly plan: PlanWithFabric;
  readonly channel: string;
  /** The system channel or an application channel. */
  readonly kind: "system" | "application";
  /** The channel's organisations. */
  readonly members: readonly PublicBundle[];
  readonly ordering: OrderingService;
  /** The organisations whose keys the stack holds. Their admins sign configuration updates. */
  readonly signers: readonly Organization[];
  readonly target: DeploymentTarget;
  readonly revocations: Revocations;
  /** On Kafka: the hash of the block 0 that the stack created. */
  readonly created?: pulumi.Output<string | undefined> | undefined;
  /** The revision of each organisation's anchor peer list, which is recorded before the anchor peers are updated. */
  readonly anchors?: AnchorRevisions;
  /** Resources that must complete first. */
  readonly after: Promise<readonly pulumi.Resource[]>;
}

/**
 * Reconciles a channel's organisations, consenters, batch settings and policies with the stack file. If the network has
 * no system channel, also creates the channel from a genesis block that is generated once and stored in the state.
 * @returns the action that verifies that the orderers serve the channel with the desired configuration, and the hash of
 * block 0
 */
export function channelConfiguration(
  args: ChannelConfigurationArgs,
  parent: pulumi.Resource,
): {
  readonly configured: ActionResource<"fabric:ChannelConfig">;
  readonly genesisHash: pulumi.Output<string>;
  readonly endSetUp: SetUpHooks["end"];
} {
  const { plan, channel, kind, members, ordering, signers, after } = args;
  const planned = plan.networks.fabric.channels.find(({ name }) => name === channel);
  const invitation = planned?.invitation;
  const orderedBy = invitation && !planned.addOrderers ? [] : ordering.organizations;
  const genesis = genesisOf(plan, channel, orderedBy, members);
  const desired = detached(genesis);
  const [owner] = invitation ? signers : orderedBy;
  if (!owner) throw new Error("no organisation runs an orderer");
  const orderers = detached(ordererInputs(plan, orderedBy));
  const { first, genesisHash } = invitation
    ? { first: undefined, genesisHash: pulumi.output(invitation.genesisHash) }
    : firstBlockOf(args, { desired: withoutPartners(genesis), orderers, owner }, parent);
  const siblings = plan.networks.fabric.channels
    .filter(
      ({ name, partners }) => name !== channel && partners?.some((one) => planned?.partners?.includes(one)),
    )
    .map(({ name }) => name);
  const history = channelHistory(ordering.previous, channel);
  const { version } = plan.networks.fabric;
  const hooks = channelPreview({
    fabric: plan.networks.fabric,
    channel,
    kind,
    desired: genesis,
    history,
    signers: signers.map(({ pki }) => pki.mspId),
    isNew: ordering.isNew,
    checkVersions: () => runCheck({ action: "versions", spec: { version, nodes: nodesOf(args) } }),
  });
  const managed = new ActionResource(
    `${channel}-managed`,
    {
      action: "fabric:ManagedSettings",
      spec: { kind, desired, anchors: args.anchors },
    },
    { parent },
  );
  const spec = {
    channel,
    genesisHash,
    kind,
    desired,
    managed: args.target.mode.resultOf(managed),
    orderers,
    ...(siblings.length > 0 && { siblings }),
    relays: invitation && relaysOf(plan, signers, planned),
    deadlineSeconds: adminDeadlineSeconds,
  };
  const secrets = detached({
    ...(first ? { firstBlock: first.block } : {}),
    ...administrators(plan, owner, signers),
    nodes: signers.flatMap(nodeIdentities),
    clients: ordererAdmins(ordering.organizations),
  });
  const setUp = setUpHooks(
    plan.networks.fabric,
    ordering.previous,
    channel,
    { genesisHash, orderers, deadlineSeconds: adminDeadlineSeconds },
    secrets,
  );
  const restored = restoreConsenters(args, { spec, secrets }, orderers);
  const dependsOn: Promise<pulumi.Resource[]> = Promise.all([after, restored]).then(([done]) => [
    ordering.healthGate,
    ...done,
  ]);
  const publish = args.revocations.afterConfiguration(channel, genesisHash);
  const published = { afterCreate: [...publish, ...setUp.begin], afterUpdate: publish };
  const configured = new ActionResource(
    `${channel}-config`,
    { action: "fabric:ChannelConfig", spec, secrets },
    // It is unknown in a preview, which would list all its entries as deleted.
    { parent, dependsOn, hooks: { ...hooks, ...published }, hideDiffs: ["spec.managed"] },
  );
  reportWaiting(`channel ${channel}`, configured.result);
  return { configured, genesisHash, endSetUp: setUp.end };
}

/** Returns the orderers that this update rebuilds to a deployed channel as soon as they run. That waits for no peer. */
async function restoreConsenters(
  { plan, channel, ordering, target: { mode } }: ChannelConfigurationArgs,
  { spec, secrets }: Omit<ActionArgs<"fabric:ChannelConfig">, "action">,
  orderers: readonly OrdererInput[],
): Promise<void> {
  const rebuilt = orderers.map(({ name }) => name).filter((name) => mode.operation?.rebuilt?.includes(name));
  const isDeployed = recordedGenesisHash(ordering.previous, channel) !== undefined;
  if (rebuilt.length === 0 || !isDeployed || hasSystemChannel(plan.networks.fabric.ordering.consensus))
    return;
  if (!mode.isLive) return;
  await resolvedValue(ordering.healthGate.urn);
  const withRebuilt = pulumi.output(spec).apply((known) => ({ ...(known as ConfigureChannelSpec), rebuilt }));
  await runCheck({ action: "restore-consenters", spec: withRebuilt, secrets }).catch(failRun);
}

/** Creates or fetches the genesis block of a channel that the stack creates, and pins its hash. */
function firstBlockOf(
  args: ChannelConfigurationArgs,
  {
    desired,
    orderers,
    owner,
  }: {
    readonly desired: Inputs<Genesis>;
    readonly orderers: OrdererInput[];
    readonly owner: OwnOrganization;
  },
  parent: pulumi.Resource,
) {
  const { plan, channel, ordering, signers, target } = args;
  const frozen = { parent, protect: plan.data === "keep", ...runsOnce };
  const block = hasSystemChannel(plan.networks.fabric.ordering.consensus)
    ? undefined
    : ordering.migrated.apply((migrated) =>
        migrated
          ? new ActionResource(
              `${channel}-genesis`,
              {
                action: "fabric:FetchedGenesisBlock",
                spec: { genesis: desired, orderers, deadlineSeconds: adminDeadlineSeconds },
                secrets: { sender: administrators(plan, owner, signers).sender },
              },
              // Not protected, or `destroy --exclude-protected` would retain the orderers. The block can be fetched again.
              { parent, dependsOn: [ordering.healthGate], ...runsOnce },
            )
          : new ActionResource(
              `${channel}-genesis`,
              { action: "fabric:GenesisBlock", spec: { genesis: desired, anchors: firstAnchors(args) } },
              // The block contains the orderers' addresses, so it is generated only after the preflight has checked them.
              { ...frozen, dependsOn: [target.end] },
            ),
      );
  if (block)
    keptRecords.push(
      pulumi
        .all([ordering.migrated, block])
        .apply(([migrated, resource]) => (migrated ? target.end : resource)),
    );
  const first = block?.apply((resource) => target.mode.resultOf(resource).apply((known) => known));
  const created = first?.hash ?? args.created;
  const pinned = new ActionResource(
    `${channel}-genesis-hash`,
    {
      action: "fabric:GenesisHash",
      spec: {
        channel,
        created,
        recorded: hashToPin(args),
        orderers,
        deadlineSeconds: adminDeadlineSeconds,
      },
      secrets: { sender: detached(adminOf(owner.pki)) },
    },
    { parent, dependsOn: [ordering.healthGate], ...runsOnce },
  );
  return { first, genesisHash: target.mode.resultOf(pinned).apply(({ hash }) => hash) };
}

/** Returns the anchor peers of a channel's own organisations, by MSP ID. In block 0, they need no update each. */
function firstAnchors({ plan, channel }: ChannelConfigurationArgs) {
  const { organizations, channels } = plan.networks.fabric;
  const planned = channels.find(({ name }) => name === channel);
  return Object.fromEntries(
    organizations.flatMap((one) =>
      planned?.organizations.includes(one.name) ? [[one.mspId, anchorsOf(plan, planned, one)]] : [],
    ),
  );
}

/**
 * Returns the hash of block 0 that an earlier run recorded. Returns undefined if the `genesis-hash` action already exists,
 * because that action then reruns only when an operator uses `--replace` to accept a different block 0.
 */
function hashToPin({ channel, kind, ordering: { previous } }: ChannelConfigurationArgs): string | undefined {
  const { genesisHashes } = deployedFabric(previous);
  if (genesisHashes.has(`${channel}-genesis-hash`)) return undefined;
  return kind === "system" ? genesisHashes.get("fabric-genesis") : recordedGenesisHash(previous, channel);
}

function nodeIdentities({ planned, pki }: Organization) {
  return [...planned.orderers, ...planned.peers].map((node) => ({
    mspId: pki.mspId,
    certificate: defined(pki.material.get(material.certificate(node)), `the certificate of ${node}`),
  }));
}

/** Returns the orderers and the peers of the channel's organisations. */
function nodesOf({ plan, members, ordering, target }: ChannelConfigurationArgs) {
  const names = [
    ...ordering.organizations.flatMap(({ planned }) => planned.orderers),
    ...plan.networks.fabric.organizations
      .filter(({ mspId }) => members.some((member) => member.mspId === mspId))
      .flatMap(({ peers }) => peers),
  ];
  return plan.services
    .filter(({ name }) => names.includes(name))
    .map((service) => gateMember(service, target.server(service.server).forActions));
}

import * as pulumi from "@pulumi/pulumi";
import { gateMember, serverOf } from "../../src/actions/gates/member.js";
import type { Genesis } from "../../src/protocols/fabric/blocks/channel-groups.js";
import { hasSystemChannel } from "../../src/protocols/fabric/consensus-traits.js";
import type { Status } from "../../src/state/status.js";
import { recordedGenesisHash } from "../../src/topology/fabric/changes/history/known-channels.js";
import type { AnchorRevisions } from "../../src/topology/fabric/changes/managed.js";
import { anchorsOf, channelHistory } from "../../src/topology/fabric/changes/summary/transactions.js";
import { material } from "../../src/topology/fabric/plan/material.js";
import type { PlanWithFabric } from "../../src/topology/fabric/plan/types.js";
import type { ChannelOrderer, ConfigureChannelSpec } from "../../src/topology/fabric/state/specs.js";
import { deployedFabric } from "../../src/topology/fabric/state/status.js";
import type { ActionArgs, Inputs } from "../action.js";
import { ActionResource, reportWaiting, requiredResult, runCheck, runsOnce } from "../action.js";
import type { DeploymentTarget } from "../deployment-target.js";
import { currentMode, skipsNodes } from "../journal.js";
import { defined, detached, resolvedValue } from "../outputs.js";
import { failRun } from "../run-error.js";
import { keptRecords } from "../teardown.js";
import { channelPreview } from "./channel-preview.js";
import { type SetUpHooks, setUpHooks } from "./channel-set-up.js";
import { genesisOf, withoutPartners } from "./genesis.js";
import { adminDeadlineSeconds, endpointOf, relaysOf } from "./locations.js";
import type { Organization } from "./organization.js";
import { adminOf } from "./pki/organization-pki.js";
import type { PublicBundle } from "./pki/public-bundle.js";

/** The ordering service of a channel. */
export interface OrderingService {
  /** The organisations that run the orderers. */
  readonly organizations: readonly Organization[];
  /** The orderers' readiness gate. */
  readonly healthGate: pulumi.Resource;
  /** Whether all orderers are created in this run. */
  readonly isNew: Promise<boolean>;
  /** Whether the network was migrated from Kafka. */
  readonly migrated: pulumi.Output<boolean>;
  /** The status before this run. */
  readonly previous: Status;
}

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
    managed: requiredResult(managed),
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
  const configured = new ActionResource(
    `${channel}-config`,
    { action: "fabric:ChannelConfig", spec, secrets },
    // It is unknown in a preview, which would list all its entries as deleted.
    { parent, dependsOn, hooks: { ...hooks, afterCreate: setUp.begin }, hideDiffs: ["spec.managed"] },
  );
  reportWaiting(`channel ${channel}`, configured.result);
  return { configured, genesisHash, endSetUp: setUp.end };
}

/** Returns the orderers that this update rebuilds to a deployed channel as soon as they run. That waits for no peer. */
async function restoreConsenters(
  { plan, channel, ordering }: ChannelConfigurationArgs,
  { spec, secrets }: Omit<ActionArgs<"fabric:ChannelConfig">, "action">,
  orderers: readonly OrdererInput[],
): Promise<void> {
  const rebuilt = orderers.map(({ name }) => name).filter((name) => currentMode()?.rebuilt?.includes(name));
  const isDeployed = recordedGenesisHash(ordering.previous, channel) !== undefined;
  if (rebuilt.length === 0 || !isDeployed || hasSystemChannel(plan.networks.fabric.ordering.consensus))
    return;
  if (skipsNodes() || !pulumi.runtime.hasEngine()) return;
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
  }: { readonly desired: Inputs<Genesis>; readonly orderers: OrdererInput[]; readonly owner: Organization },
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
  const first = block?.apply((resource) => requiredResult(resource).apply((known) => known));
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
  return { first, genesisHash: requiredResult(pinned).apply(({ hash }) => hash) };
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

/** A `ChannelOrderer` whose certificate is a Pulumi input. */
type OrdererInput = Omit<ChannelOrderer, "tlsCaCertificate"> & {
  readonly tlsCaCertificate: pulumi.Input<string>;
};

/** Returns the connection details of these organisations' orderers. */
export function ordererInputs(plan: PlanWithFabric, organizations: readonly Organization[]): OrdererInput[] {
  const hasAdminPort = !hasSystemChannel(plan.networks.fabric.ordering.consensus);
  return organizations.flatMap(({ planned, pki }) =>
    plan.services
      .filter(({ name }) => planned.orderers.includes(name))
      .map((orderer) => ({
        name: orderer.name,
        organization: planned.name,
        container: orderer.container,
        server: serverOf(plan, orderer),
        ...endpointOf(orderer, "grpc"),
        tlsCaCertificate: pki.tlsCaBundle,
        ...(hasAdminPort ? { admin: endpointOf(orderer, "admin") } : {}),
      })),
  );
}

/** Returns the TLS clients for the orderers' admin ports, by organisation. */
export function ordererAdmins(organizations: readonly Organization[]) {
  return Object.fromEntries(
    organizations.flatMap(({ planned, pki }) => (pki.ordererAdmin ? [[planned.name, pki.ordererAdmin]] : [])),
  );
}

/**
 * Returns the identities that update channels.
 * @param owner an organisation that runs orderers; its admin reads the configuration and submits updates
 * @param signers every organisation whose keys the stack holds
 */
export function administrators(plan: PlanWithFabric, owner: Organization, signers: readonly Organization[]) {
  const { trustedBlocks } = plan.networks.fabric;
  return {
    stack: plan.stack,
    sender: adminOf(owner.pki),
    admins: signers.map(({ pki }) => adminOf(pki)),
    ...(trustedBlocks && { trustedBlocks }),
  };
}

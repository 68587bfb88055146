import * as pulumi from "@pulumi/pulumi";
import { hasSystemChannel } from "../../src/topology/fabric/ordering/traits.js";
import { isShared, sharesOrdering } from "../../src/topology/fabric/partners.js";
import {
  anchorRevisions,
  anchorsOf,
  memberTransactions,
} from "../../src/topology/fabric/summary/transactions.js";
import type { PlannedChaincode, PlannedChannel, PlanWithFabric } from "../../src/topology/fabric/types.js";
import { byName } from "../../src/topology/names.js";
import { ActionResource, lastRun } from "../action.js";
import type { DeploymentTarget } from "../deployment-target.js";
import type { ChannelRollout } from "../quorum/channel-rollout.js";
import { serviceReady } from "../service/ready.js";
import { changes } from "../summary.js";
import { type ChaincodeServerGate, commitChaincode, peersOf } from "./chaincode.js";
import { channelConfiguration, type OrderingService } from "./channel-configuration.js";
import { adminOf, type ChannelOrganization, channelOperations } from "./channel-operation.js";
import { fabricNode } from "./locations.js";
import type { Organization } from "./organization.js";
import type { FabricRecords } from "./records.js";

export interface ChannelArgs {
  readonly plan: PlanWithFabric;
  readonly channel: PlannedChannel;
  /**
   * The channel's organisations, sorted by name, each with its peers in the channel. The first organisation creates the
   * channel and commits chaincodes.
   */
  readonly organizations: readonly ChannelOrganization[];
  readonly ordering: OrderingService;
  /** The organisations whose keys the stack holds. Their admins sign configuration updates. */
  readonly signers: readonly Organization[];
  readonly target: DeploymentTarget;
  readonly rollout: ChannelRollout;
  readonly records: FabricRecords;
}

/** A channel that is ready for use: created, joined by every peer, with anchor peers and chaincodes. */
export class Channel extends pulumi.ComponentResource {
  /** The smoke test, which verifies that the peers of all organisations return the same results. */
  readonly smoke: ActionResource;
  /** The hash of the channel's block 0, in hex. Channel configurations are verified against it. */
  readonly genesisHash: pulumi.Output<string>;

  constructor(name: string, args: ChannelArgs, opts: { readonly parent: pulumi.Resource }) {
    super("consortium:fabric:Channel", name, {}, opts);
    const {
      plan,
      channel,
      organizations,
      ordering: { previous },
    } = args;
    const { invitation } = channel;
    // With other owners, an organisation that is added later may have to wait for its admission.
    const admitted =
      isShared(channel) &&
      lastRun(previous, "gate:SmokeTest", `${name}-smoke`)?.spec.adminContext.organization.name;
    const firstOrganization =
      organizations.find(({ organization }) => organization.name === admitted) ?? organizations[0];
    if (!firstOrganization) throw new Error(`channel ${channel.name} has no organisation`);
    const asAdmin = channelOperations(channel.name, this);

    const { version, ordering } = plan.networks.fabric;
    const created =
      hasSystemChannel(ordering.consensus) && !invitation
        ? [
            asAdmin(
              `${name}-channel`,
              "fabric:ChannelCreation",
              firstOrganization,
              { version, mspIds: organizations.map(({ pki }) => pki.mspId) },
              [args.ordering.healthGate],
            ),
          ]
        : [];
    const join = (member: ChannelOrganization, spec: object, after: readonly pulumi.Resource[]) => ({
      ...member,
      joined: asAdmin(
        `${name}-join-${member.organization.name}`,
        "fabric:ChannelMembership",
        member,
        { ...spec, peers: member.peers.map(fabricNode), rebuiltAt: member.running.rebuiltAt },
        [...after, member.running.healthGate],
      ),
    });
    // The stack reaches another owner's channel through its own peers, so they join first.
    const { genesisHash: hash, genesisBlock, height, block } = invitation ?? {};
    const invited =
      invitation &&
      organizations.map((one) =>
        join(one, { genesisHash: hash, invitation: { genesisBlock, height, block } }, []),
      );
    const sharing = sharesOrdering(channel) ? [args.records.sharing(name)] : [];
    const revisions = anchorRevisions(plan, channel, previous);
    changes.transactions.push(...memberTransactions(plan, channel, previous));
    const { configured, genesisHash } = channelConfiguration(
      {
        ...args,
        channel: name,
        kind: "application",
        anchors: revisions,
        created: created[0]?.result.apply((result) => result?.hash),
        members: organizations.map(({ pki }) => pki),
        // Upgrade the peers before raising capabilities. If all orderers are new, there are no capabilities to raise.
        after: args.ordering.isNew.then((isNew) => [
          ...created,
          ...sharing,
          ...(invited ?? []).map(({ joined }) => joined),
          ...(isNew ? [] : organizations.map(({ running }) => running.healthGate)),
        ]),
      },
      this,
    );
    this.genesisHash = genesisHash;
    const records = [args.records.channel(name, "application", configured)];
    const members =
      invited ??
      organizations.map((one) =>
        join({ ...one, ...admissionOf(one, args, configured) }, { genesisHash }, [configured]),
      );

    // Every anchor step updates the same channel configuration, so they run one after the other.
    let last: pulumi.Resource = configured;
    for (const member of members) {
      const anchors = anchorsOf(plan, channel, member.organization);
      if (anchors.length === 0) continue;
      const named = `${name}-anchors-${member.organization.name}`;
      const revision = revisions[member.organization.name]?.revision;
      last = new ActionResource(
        named,
        {
          action: "fabric:AnchorPeers",
          spec: {
            adminContext: member.adminContext,
            channel: channel.name,
            genesisHash,
            anchors,
            revision,
            isAbsent: member.isAbsent,
          },
          secrets: adminOf(member.pki),
        },
        { parent: this, dependsOn: [...members.map(({ joined }) => joined), last] },
      );
    }

    const commits = new Map<string, pulumi.Resource>();
    const chaincodes = channel.chaincodes.map((chaincode) => {
      const served = chaincodeContainers(chaincode, args, this);
      const hasNext = channel.chaincodes.some((one) => one.name === chaincode.name && one.isNext);
      const role = chaincode.isNext ? "next" : hasNext ? "current" : "only";
      const shared = isShared(channel)
        ? ({ role, genesisHash, committer: firstOrganization } as const)
        : undefined;
      // Another owner's endorsers are found through the anchor peers, and `next` follows the current definition.
      const after = shared ? [last, commits.get(chaincode.name) ?? last] : [];
      const deployed = commitChaincode(
        chaincode,
        members,
        { served, shared, after, records: args.records },
        asAdmin,
        previous,
      );
      commits.set(chaincode.name, deployed.committed);
      if (!chaincode.isNext)
        records.push(args.records.chaincode(chaincode, deployed.committed, deployed.approvals));
      return { ...chaincode, ...deployed };
    });
    const present = members.every(({ isAbsent }) => !isAbsent)
      ? organizations.map(peersOf)
      : pulumi
          .all(members.map(({ isAbsent }) => isAbsent))
          .apply((absent) => pulumi.output(organizations.filter((_, index) => !absent[index]).map(peersOf)));

    this.smoke = asAdmin(
      `${name}-smoke`,
      "gate:SmokeTest",
      firstOrganization,
      {
        organizations: present,
        ...(isShared(channel) && { shared: true }),
        chaincodes: chaincodes.map(({ name: chaincode, sequence, packageId, check, committed }) => ({
          name: chaincode,
          sequence,
          packageId,
          ...(isShared(channel) && {
            isWaiting: committed.result.apply((result) => result?.waiting && (true as const)),
          }),
          ...(check ? { check } : {}),
        })),
        rebuiltAt: pulumi.all(organizations.map(({ running }) => running.rebuiltAt)).apply((rebuiltAt) => {
          const known = rebuiltAt.filter((one) => one !== undefined);
          return known.length === 0 ? undefined : Object.assign({}, ...known);
        }),
      },
      [...chaincodes.map(({ committed }) => committed), last, ...records],
    );
    this.registerOutputs({});
  }
}

/** Returns whether an organisation that has not joined an existing channel with partners is still absent from it. */
function admissionOf(
  { organization: { name, mspId } }: ChannelOrganization,
  { channel, ordering: { previous } }: ChannelArgs,
  configured: ActionResource<"fabric:ChannelConfig">,
): Pick<ChannelOrganization, "isAbsent"> {
  const joined = lastRun(previous, "fabric:ChannelMembership", `${channel.name}-join-${name}`);
  if (
    !isShared(channel) ||
    !lastRun(previous, "fabric:ChannelConfig", `${channel.name}-config`) ||
    (joined && !joined.result.isAbsent)
  )
    return {};
  return { isAbsent: configured.result.apply((result) => result?.absent?.includes(mspId) || undefined) };
}

/**
 * Creates a chaincode's containers and readiness gates. New containers start in parallel. Existing
 * containers are updated one at a time, in server name order, which is also the order for replacing Docker networks.
 */
function chaincodeContainers(
  chaincode: PlannedChaincode,
  { plan, target, rollout, ordering: { previous } }: ChannelArgs,
  parent: pulumi.Resource,
): ChaincodeServerGate[] {
  const deployed: ActionResource[] = [];
  return plan.services
    .filter(({ name }) => chaincode.services.includes(name))
    .sort((a, b) => byName(a.server, b.server))
    .map((service) => {
      const { name, owner, server } = service;
      const isDeployed = previous.some((one) => one.name === `${name}-ready`);
      const after = isDeployed
        ? rollout.serviceTurn(service, [...deployed], target.isReplaced?.(service, new Map()))
        : [];
      const container = target.service(service, { material: new Map(), parent, after });
      const ready = serviceReady(service, target.server(server), container, { parent });
      if (isDeployed) {
        deployed.push(ready);
        target.recordGate?.(service, ready);
      }
      return { owner, ready };
    });
}

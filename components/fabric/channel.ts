import * as pulumi from "@pulumi/pulumi";
import { chaincodeServer } from "../../src/actions/fabric/chaincode/servers.js";
import { serverOf } from "../../src/actions/gates/member.js";
import { ActionResource, type Inputs } from "../../src/program/action.js";
import {
  adminOf,
  type ChannelOrganization,
  channelOperations,
} from "../../src/program/fabric/channel-operation.js";
import type { FabricDeployment } from "../../src/program/fabric/deployment.js";
import type { LateJoins } from "../../src/program/fabric/late-joins.js";
import { fabricNode } from "../../src/program/fabric/locations.js";
import type { OrderingService } from "../../src/program/fabric/ordering.js";
import { defined, detached } from "../../src/program/outputs.js";
import type { ChannelRollout } from "../../src/program/quorum/channel-rollout.js";
import { serviceReady } from "../../src/program/service/ready.js";
import { changes } from "../../src/program/summary.js";
import { hasSystemChannel } from "../../src/protocols/fabric/consensus-traits.js";
import { emptyStatus } from "../../src/state/status.js";
import type { AnchorRevisions } from "../../src/topology/fabric/changes/managed.js";
import {
  anchorRevisions,
  anchorsOf,
  memberTransactions,
} from "../../src/topology/fabric/changes/summary/transactions.js";
import { fabricAvailability } from "../../src/topology/fabric/health/availability.js";
import { spareOrganization } from "../../src/topology/fabric/plan/chaincode/release.js";
import { isShared, sharesOrdering } from "../../src/topology/fabric/plan/partners.js";
import type { PlannedChaincode, PlannedChannel } from "../../src/topology/fabric/plan/types.js";
import type { JoinSpec } from "../../src/topology/fabric/state/specs.js";
import { actionNamed, deployedFabric } from "../../src/topology/fabric/state/status.js";
import { byName } from "../../src/topology/plan/names.js";
import { type ChaincodeServerGate, commitChaincode, peersOf } from "./chaincode.js";
import { channelConfiguration } from "./channel-configuration.js";
import type { Organization } from "./organization.js";

export interface ChannelArgs extends FabricDeployment {
  readonly channel: PlannedChannel;
  /** The network's organisations that have peers. */
  readonly members: readonly ChannelOrganization[];
  readonly ordering: OrderingService;
  /** The organisations whose keys the stack holds. Their admins sign configuration updates. */
  readonly signers: readonly Organization[];
  readonly rollout: ChannelRollout;
  readonly lateJoins: LateJoins;
}

/** An organisation with the action that joins its peers to the channel. */
type JoinedOrganization = ChannelOrganization & {
  readonly joined: ActionResource<"fabric:ChannelMembership">;
};

/**
 * A channel that is ready for use:
 *
 * (creation, on Kafka →) configuration → joins → anchor peers → chaincodes → smoke test
 *
 * The stack reaches another owner's channel through its own peers, so there the joins come first.
 */
export class Channel extends pulumi.ComponentResource {
  readonly name: string;
  /** The smoke test, which verifies that the peers of all organisations return the same results. */
  readonly smoke: ActionResource;
  /** The hash of the channel's block 0, in hex. Channel configurations are verified against it. */
  readonly genesisHash: pulumi.Output<string>;
  readonly #args: ChannelArgs;
  /** The channel's organisations, sorted by name, each with its peers in the channel. */
  readonly #organizations: readonly ChannelOrganization[];
  /** The organisation that creates the channel and commits chaincodes. */
  readonly #first: ChannelOrganization;
  readonly #asAdmin: ReturnType<typeof channelOperations>;

  constructor(name: string, args: ChannelArgs, opts: { readonly parent: pulumi.Resource }) {
    super("consortium:fabric:Channel", name, {}, opts);
    const { plan, previous, channel, records } = args;
    this.name = name;
    this.#args = args;
    this.#organizations = channel.organizations.map((one) => inChannel(one, args));
    this.#first = firstOrganization(this.#organizations, args);
    this.#asAdmin = channelOperations(name, this);
    changes.transactions.push(...memberTransactions(plan, channel, previous));

    const anchors = anchorRevisions(plan, channel, previous);
    const invited = channel.invitation && this.#joinByInvitation(channel.invitation);
    const { configured, genesisHash, endSetUp } = this.#configure(anchors, invited ?? []);
    this.genesisHash = genesisHash;
    const record = records.channel(name, "application", configured);
    const members =
      invited ??
      this.#organizations.map((one) =>
        this.#join({ ...one, ...admissionOf(one, args, configured) }, { genesisHash }, [configured]),
      );
    const anchored = this.#anchorPeers(members, anchors, configured);
    const chaincodes = this.#chaincodes(members, anchored);
    this.smoke = this.#smokeTest(members, chaincodes, [anchored, record], endSetUp);
    this.registerOutputs({ members: channel.organizations, peers: channel.peers });
  }

  /** Creates the channel through the system channel if there is one, and reconciles its configuration. */
  #configure(anchors: AnchorRevisions, invited: readonly JoinedOrganization[]) {
    const { plan, channel, ordering, records } = this.#args;
    const { version, ordering: planned } = plan.networks.fabric;
    const mspIds = this.#organizations.map(({ pki }) => pki.mspId);
    const created =
      hasSystemChannel(planned.consensus) && !channel.invitation
        ? [
            this.#asAdmin(
              `${this.name}-channel`,
              "fabric:ChannelCreation",
              this.#first,
              { version, mspIds },
              [ordering.healthGate],
            ),
          ]
        : [];
    const sharing = sharesOrdering(channel) ? [records.sharing(this.name)] : [];
    return channelConfiguration(
      {
        ...this.#args,
        channel: this.name,
        kind: "application",
        anchors,
        created: created[0]?.result.apply((result) => result?.hash),
        members: this.#organizations.map(({ pki }) => pki),
        // Upgrade the peers before raising capabilities. If all orderers are new, there are no capabilities to raise.
        after: ordering.isNew.then((isNew) => [
          ...created,
          ...sharing,
          ...invited.map(({ joined }) => joined),
          ...(isNew ? [] : this.#organizations.map(({ running }) => running.healthGate)),
        ]),
      },
      this,
    );
  }

  #joinByInvitation({
    genesisHash,
    genesisBlock,
    height,
    block,
    members,
  }: NonNullable<PlannedChannel["invitation"]>): JoinedOrganization[] {
    const ordering = members.filter(({ orderers }) => orderers.length > 0);
    const orderers = [...new Set(ordering.flatMap((one) => one.orderers))];
    const tlsCaCertificate = ordering.map(({ tlsCas }) => tlsCas).join("");
    const invitation = { genesisBlock, height, block, orderers, tlsCaCertificate };
    return this.#organizations.map((one) => this.#join(one, { genesisHash, invitation }, []));
  }

  #join(
    member: ChannelOrganization,
    pinned: Inputs<Pick<JoinSpec, "genesisHash" | "invitation">>,
    after: readonly ActionResource[],
  ): JoinedOrganization {
    const { plan, lateJoins } = this.#args;
    const { adminContext, peers, running } = member;
    const channel = this.name;
    const spec = {
      ...pinned,
      peers: peers.map(fabricNode),
      containers: peers.map((one) => ({
        name: one.name,
        container: one.container,
        server: serverOf(plan, one),
      })),
      rebuiltAt: running.rebuiltAt,
    };
    const turn = lateJoins.before({ channel, member, spec: { ...spec, adminContext, channel }, after });
    const joined = this.#asAdmin(
      `${channel}-join-${member.organization.name}`,
      "fabric:ChannelMembership",
      member,
      spec,
      turn.then(() => [...after, running.healthGate]),
    );
    return { ...member, joined };
  }

  /** These actions update the same configuration, so they run one after the other. @returns the last one */
  #anchorPeers(
    members: readonly JoinedOrganization[],
    revisions: AnchorRevisions,
    configured: pulumi.Resource,
  ): pulumi.Resource {
    const { plan, channel } = this.#args;
    let last = configured;
    for (const { organization, pki, adminContext, isAbsent } of members) {
      const anchors = anchorsOf(plan, channel, organization);
      if (anchors.length === 0) continue;
      const revision = revisions[organization.name]?.revision;
      const spec = {
        adminContext: detached(adminContext),
        channel: this.name,
        genesisHash: this.genesisHash,
        anchors,
        revision,
        isAbsent,
      };
      last = new ActionResource(
        `${this.name}-anchors-${organization.name}`,
        { action: "fabric:AnchorPeers", spec, secrets: detached(adminOf(pki)) },
        { parent: this, dependsOn: [...members.map(({ joined }) => joined), last] },
      );
    }
    return last;
  }

  /** Starts each chaincode's containers, and installs, approves and commits its definition. */
  #chaincodes(members: readonly JoinedOrganization[], anchored: pulumi.Resource): DeployedChaincode[] {
    const { plan, previous, channel, records } = this.#args;
    const policies = fabricAvailability
      .channels(plan, emptyStatus)
      .filter(({ name }) => name === channel.name);
    const commits = new Map<string, pulumi.Resource>();
    return channel.chaincodes.map((chaincode) => {
      const served = chaincodeContainers(chaincode, this.#args, this);
      this.#args.lateJoins.follow(served.map(({ ready }) => ready));
      const hasNext = channel.chaincodes.some((one) => one.name === chaincode.name && one.isNext);
      const role = chaincode.isNext ? "next" : hasNext ? "current" : "only";
      const shared = isShared(channel) ? ({ role, genesisHash: this.genesisHash } as const) : undefined;
      const spare = spareOrganization(chaincode, policies, plan.services);
      // Another owner's endorsers are found through the anchor peers, and `next` follows the current definition.
      const after = shared ? [anchored, commits.get(chaincode.name) ?? anchored] : [];
      const deployed = commitChaincode(
        chaincode,
        members,
        { served, shared, after, records, spare, committer: this.#first, parent: this },
        this.#asAdmin,
        previous,
      );
      commits.set(chaincode.name, deployed.committed);
      const record = chaincode.isNext
        ? undefined
        : records.chaincode(chaincode, deployed.committed, deployed.approvals);
      return { ...chaincode, ...deployed, record };
    });
  }

  #smokeTest(
    members: readonly JoinedOrganization[],
    chaincodes: readonly DeployedChaincode[],
    after: readonly pulumi.Resource[],
    beforeCreate: pulumi.ResourceHook[],
  ): ActionResource {
    const organizations = this.#organizations;
    const hasPartners = isShared(this.#args.channel);
    const present = members.every(({ isAbsent }) => !isAbsent)
      ? organizations.map(peersOf)
      : pulumi
          .all(members.map(({ isAbsent }) => isAbsent))
          .apply((absent) => pulumi.output(organizations.filter((_, index) => !absent[index]).map(peersOf)));
    const spec = {
      organizations: present,
      ...(hasPartners && { shared: true as const }),
      chaincodes: chaincodes.map(({ name, sequence, packageId, check, committed }) => ({
        name,
        sequence,
        packageId,
        ...(hasPartners && {
          isWaiting: committed.result.apply((result) => result?.waiting && (true as const)),
        }),
        ...(check ? { check } : {}),
      })),
      rebuiltAt: pulumi.all(organizations.map(({ running }) => running.rebuiltAt)).apply((rebuiltAt) => {
        const known = rebuiltAt.filter((one) => one !== undefined);
        return known.length === 0 ? undefined : Object.assign({}, ...known);
      }),
    };
    const dependsOn = [
      ...chaincodes.map(({ committed }) => committed),
      ...after,
      ...chaincodes.flatMap(({ record }) => record ?? []),
    ];
    return this.#asAdmin(`${this.name}-smoke`, "gate:SmokeTest", this.#first, spec, dependsOn, beforeCreate);
  }
}

type DeployedChaincode = Pick<PlannedChaincode, "name" | "packageId" | "check"> &
  ReturnType<typeof commitChaincode> & { readonly record: pulumi.Resource | undefined };

/** Returns an organisation with only its peers in the channel. They relay its requests to another owner's orderers. */
function inChannel(name: string, { channel, members }: ChannelArgs): ChannelOrganization {
  const member = defined(
    members.find(({ organization }) => organization.name === name),
    `the peers of ${name}`,
  );
  const peers = member.peers.filter((peer) => channel.peers.includes(peer.name));
  const relays = channel.invitation && { relays: { [channel.name]: peers.map(fabricNode) } };
  return { ...member, peers, adminContext: { ...member.adminContext, ...relays } };
}

/** With other owners, an organisation that is added later may have to wait for its admission, so the first one stays. */
function firstOrganization(
  organizations: readonly ChannelOrganization[],
  { channel, previous }: ChannelArgs,
): ChannelOrganization {
  const admitted =
    isShared(channel) &&
    deployedFabric(previous).smokeTests.find(({ spec }) => spec.channel === channel.name)?.spec.adminContext
      .organization.name;
  const first = organizations.find(({ organization }) => organization.name === admitted) ?? organizations[0];
  return defined(first, `an organisation in channel ${channel.name}`);
}

/** Returns whether an organisation that has not joined an existing channel with partners is still absent from it. */
function admissionOf(
  { organization: { name, mspId } }: ChannelOrganization,
  { channel, previous }: ChannelArgs,
  configured: ActionResource<"fabric:ChannelConfig">,
): Pick<ChannelOrganization, "isAbsent"> {
  const { joins, configs } = deployedFabric(previous);
  const joined = actionNamed(joins, `${channel.name}-join-${name}`);
  if (
    !isShared(channel) ||
    !actionNamed(configs, `${channel.name}-config`) ||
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
  { plan, target, rollout, previous }: ChannelArgs,
  parent: pulumi.Resource,
): ChaincodeServerGate[] {
  const deployed: ActionResource[] = [];
  return plan.services
    .filter(({ name }) => chaincode.services.includes(name))
    .sort((a, b) => byName(a.server, b.server))
    .map((service) => {
      const { name, owner, server } = service;
      const isDeployed = previous.resources.has(`${name}-ready`);
      const after = isDeployed
        ? rollout.serviceTurn(service, [...deployed], target.isReplaced?.(service, new Map()))
        : [];
      const container = target.service(service, { material: new Map(), parent, after });
      const ready = serviceReady(service, target.server(server), container, { parent });
      if (isDeployed) {
        deployed.push(ready);
        target.recordGate?.(service, ready);
      }
      return { owner, server: chaincodeServer(plan, service), ready };
    });
}

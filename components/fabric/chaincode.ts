import * as pulumi from "@pulumi/pulumi";
import type { Status } from "../../src/state/status.js";
import { initCommand } from "../../src/topology/fabric/chaincode/definition.js";
import type { SharedDefinition } from "../../src/topology/fabric/state/specs.js";
import { deployedFabric, stepNamed } from "../../src/topology/fabric/state/status.js";
import type { PlannedChaincode } from "../../src/topology/fabric/types.js";
import type { Inputs } from "../action.js";
import { type ActionResource, reportWaiting } from "../action.js";
import type { ChannelMember, ChannelOperation, ChannelOrganization } from "./channel-operation.js";
import { fabricNode } from "./locations.js";
import type { FabricRecords } from "./records.js";

/** A channel's organisation, with the step that joins its peers. */
export interface JoinedOrganization extends ChannelOrganization {
  readonly joined: pulumi.Resource;
}

/** The readiness gate and owner of one chaincode server (a chaincode-as-a-service container). */
export interface ChaincodeServerGate {
  /** The organisation of the peer that calls this chaincode. */
  readonly owner: string | undefined;
  /** The chaincode server's readiness gate. */
  readonly ready: ActionResource;
}

/** What a chaincode's approvals and commit depend on. */
interface ChaincodeDeployment {
  /** The chaincode's servers, one for each peer. */
  readonly served: readonly ChaincodeServerGate[];
  /** Other resources that must complete first. */
  readonly after: readonly pulumi.Resource[];
  readonly records: FabricRecords;
  /** Set in a channel with other owners. `committer` is the organisation that commits the definition. */
  readonly shared:
    | {
        readonly role: SharedDefinition;
        readonly genesisHash: pulumi.Output<string>;
        readonly committer: ChannelOrganization;
      }
    | undefined;
}

/**
 * Deploys a chaincode on a channel: every organisation installs and approves it, then the first organisation commits it.
 * During an upgrade, both the old and the new chaincode servers run until the end of the update.
 *
 * An organisation approves only after its chaincode servers are listening. If the definition is already committed, the
 * organisation's peers switch to the new package as soon as it approves.
 * @returns the resources that approve and commit the definition, and the definition's sequence
 */
export function commitChaincode(
  { channel, ...chaincode }: PlannedChaincode,
  organizations: readonly JoinedOrganization[],
  { served, after, shared, records }: ChaincodeDeployment,
  asAdmin: ChannelOperation,
  previous: Status,
): {
  readonly approvals: readonly ActionResource<"fabric:ChaincodeApproval">[];
  readonly committed: ActionResource<"fabric:ChaincodeDefinition">;
  readonly sequence: Inputs<number>;
} {
  const { name, version, sequence: written, policy, init, collections } = chaincode;
  const definition = {
    name,
    version,
    ...(written === undefined ? {} : { sequence: written }),
    policy,
    collections,
    ...(init ? { init } : {}),
  };
  const firstOrganization = shared?.committer ?? organizations[0];
  const id = `${channel}-${name}${chaincode.isNext ? ".next" : ""}`;
  if (!firstOrganization) throw new Error(`channel ${channel} has no organisation`);
  const approvals = organizations.map((member) => {
    const peers = member.peers.map(fabricNode);
    const [peer] = peers;
    if (!peer) throw new Error(`${member.organization.name} has no peer in channel ${channel}`);
    const installed = asAdmin(
      `${id}-install-${member.organization.name}`,
      "fabric:ChaincodePackage",
      member,
      {
        peers,
        packageId: chaincode.packageId,
        packageBase64: chaincode.packageBase64,
        rebuiltAt: member.running.rebuiltAt,
      },
      [member.running.healthGate],
    );
    const approval = `${id}-approve-${member.organization.name}`;
    return asAdmin(
      approval,
      "fabric:ChaincodeApproval",
      member,
      {
        chaincode: definition,
        packageId: chaincode.packageId,
        peer,
        port: chaincode.port,
        build: chaincode.build,
        imageIds: chaincode.imageIds,
        shared: shared?.role,
        // An interrupted approval may be in the ledger but not in the state. After a rollback, this is the only input
        // that changes, so it makes the approval run again.
        installedAt: installed.result.apply((result) => result?.at),
      },
      [
        installed,
        member.joined,
        ...after,
        ...served.filter(({ owner }) => owner === member.organization.name).map(({ ready }) => ready),
      ],
    );
  });
  // An interrupted commit may be in the ledger but not in the state. After a rollback, the approvals then derive a new
  // sequence, which makes the commit run again.
  const sequence =
    written ??
    pulumi
      .all(approvals.map(({ result }) => result.apply((one) => one?.sequence ?? 1)))
      .apply((sequences) => Math.max(...sequences));
  const before = stepNamed(deployedFabric(previous).commits, `${id}-commit`)?.spec.chaincode;
  if (before && !shared && init && !before.init)
    void pulumi.log.warn(
      `fabric.channels.${channel}.chaincodes.${name}.init is not called, because the chaincode is already committed. To call it, run: ${initCommand(channel, name, init)}`,
    );
  const committed = asAdmin(
    `${id}-commit`,
    "fabric:ChaincodeDefinition",
    firstOrganization,
    {
      chaincode: { name, version, sequence, policy, collections, ...(init ? { init } : {}) },
      organizations: (shared ? [shared.committer] : organizations).map(peersOf),
      ...(shared && { shared: shared.role, genesisHash: shared.genesisHash }),
    },
    shared ? approvals : [...approvals, records.sequence({ channel, ...chaincode }, approvals)],
  );
  if (shared) reportWaiting(`channel ${channel}`, committed.result);
  return { approvals, committed, sequence };
}

/** Returns the connection details of an organisation's peers. */
export function peersOf({ pki, peers }: ChannelMember) {
  return { mspId: pki.mspId, tlsCaCertificate: pki.tlsCaBundle, peers: peers.map(fabricNode) };
}

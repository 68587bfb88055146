import * as pulumi from "@pulumi/pulumi";
import type { ChaincodeServer } from "../../src/actions/fabric/specs.js";
import type { Inputs } from "../../src/program/action.js";
import { ActionResource, reportWaiting } from "../../src/program/action.js";
import type {
  ChannelMember,
  ChannelOperation,
  ChannelOrganization,
} from "../../src/program/fabric/channel-operation.js";
import { adminOf } from "../../src/program/fabric/channel-operation.js";
import { fabricNode } from "../../src/program/fabric/locations.js";
import type { FabricRecords } from "../../src/program/fabric/records.js";
import { defined, detached } from "../../src/program/outputs.js";
import { initCommand } from "../../src/protocols/fabric/definition.js";
import type { Status } from "../../src/state/status.js";
import type { PlannedChaincode } from "../../src/topology/fabric/plan/types.js";
import type { SharedDefinition } from "../../src/topology/fabric/state/specs.js";
import { actionNamed, deployedFabric } from "../../src/topology/fabric/state/status.js";

/** A channel's organisation, with the action that joins its peers. */
export interface JoinedOrganization extends ChannelOrganization {
  readonly joined: pulumi.Resource;
}

/** A chaincode server (a chaincode-as-a-service container), with its readiness gate. */
export interface ChaincodeServerGate {
  /** The organisation of the peer that calls this chaincode. */
  readonly owner: string | undefined;
  readonly server: ChaincodeServer;
  readonly ready: ActionResource;
}

/** What a chaincode's approvals and commit depend on. */
interface ChaincodeDeployment {
  /** The chaincode's servers, one for each peer. */
  readonly served: readonly ChaincodeServerGate[];
  /** Other resources that must complete first. */
  readonly after: readonly pulumi.Resource[];
  readonly records: FabricRecords;
  /** The organisation that tries a new build first. Default: the first one. */
  readonly spare: string | undefined;
  /** The organisation that commits the definition, and calls `check`. */
  readonly committer: ChannelOrganization;
  readonly parent: pulumi.Resource;
  /** Set in a channel with other owners. */
  readonly shared:
    | { readonly role: SharedDefinition; readonly genesisHash: pulumi.Output<string> }
    | undefined;
}

/**
 * Deploys a chaincode on a channel:
 *
 * installations → release → approvals → commit
 *
 * During an upgrade, both the old and the new chaincode servers run until the end of the update.
 * @returns the resources that approve and commit the definition, and the definition's sequence
 */
export function commitChaincode(
  planned: PlannedChaincode,
  organizations: readonly JoinedOrganization[],
  deployment: ChaincodeDeployment,
  asAdmin: ChannelOperation,
  previous: Status,
): {
  readonly approvals: readonly ActionResource<"fabric:ChaincodeApproval">[];
  readonly committed: ActionResource<"fabric:ChaincodeDefinition">;
  readonly sequence: Inputs<number>;
} {
  const { channel, name, version, sequence: written, policy, init, collections, packageId } = planned;
  const { shared, records, committer } = deployment;
  const id = actionPrefix(planned);
  const members = organizations.map((member) => {
    const { rebuiltAt, healthGate } = member.running;
    const spec = { peers: member.peers.map(fabricNode), packageId, package: planned.package, rebuiltAt };
    const action = `${id}-install-${member.organization.name}`;
    return { ...member, installed: asAdmin(action, "fabric:ChaincodePackage", member, spec, [healthGate]) };
  });
  const released = release(planned, members, deployment);
  const approvals = members.map((member) => {
    const { port, derivedPort, build, imageIds } = planned;
    const peer = fabricNode(defined(member.peers[0], `a peer of ${member.organization.name} in ${channel}`));
    const spec = {
      chaincode: writtenDefinition(planned),
      packageId,
      peer,
      port,
      ...(derivedPort !== undefined && { derivedPort }),
      build,
      imageIds,
      shared: shared?.role,
      // An interrupted approval may be in the ledger but not in the state. After a rollback, this is the only input
      // that changes, so it makes the approval run again.
      installedAt: member.installed.result.apply((result) => result?.at),
    };
    const action = `${id}-approve-${member.organization.name}`;
    return asAdmin(action, "fabric:ChaincodeApproval", member, spec, [released]);
  });
  // An interrupted commit may be in the ledger but not in the state. After a rollback, the approvals then derive a new
  // sequence, which makes the commit run again.
  const sequence =
    written ??
    pulumi
      .all(approvals.map(({ result }) => result.apply((one) => one?.sequence ?? 1)))
      .apply((sequences) => Math.max(...sequences));
  const before = actionNamed(deployedFabric(previous).commits, `${id}-commit`)?.spec.chaincode;
  if (before && !shared && init && !before.init)
    void pulumi.log.warn(
      `fabric.channels.${channel}.chaincodes.${name}.init is not called, because the chaincode is already committed. To call it, run: ${initCommand(channel, name, init)}`,
    );
  const committed = asAdmin(
    `${id}-commit`,
    "fabric:ChaincodeDefinition",
    committer,
    {
      chaincode: { name, version, sequence, policy, collections, ...(init ? { init } : {}) },
      organizations: (shared ? [committer] : organizations).map(peersOf),
      ...(shared && { shared: shared.role, genesisHash: shared.genesisHash }),
    },
    shared ? approvals : [...approvals, records.sequence(planned, approvals)],
  );
  if (shared) reportWaiting(`channel ${channel}`, committed.result);
  return { approvals, committed, sequence };
}

const actionPrefix = ({ channel, name, isNext }: PlannedChaincode) =>
  `${channel}-${name}${isNext ? ".next" : ""}`;

function writtenDefinition({ name, version, sequence, policy, collections, init }: PlannedChaincode) {
  return {
    name,
    version,
    ...(sequence !== undefined && { sequence }),
    policy,
    collections,
    ...(init && { init }),
  };
}

/** Registers the action that tries the package, once every peer has it and every chaincode server listens. */
function release(
  planned: PlannedChaincode,
  members: readonly (JoinedOrganization & {
    readonly installed: ActionResource<"fabric:ChaincodePackage">;
  })[],
  { served, after, spare, committer, parent }: ChaincodeDeployment,
): pulumi.Resource {
  const { channel, packageId, check } = planned;
  const isSpare = ({ organization }: ChannelOrganization) => Number(organization.name === spare);
  const organizations = members
    .toSorted((a, b) => isSpare(b) - isSpare(a))
    .map(({ organization, adminContext, peers, installed, isAbsent }) => ({
      adminContext: detached(adminContext),
      peers: peers.map(fabricNode),
      servers: served.filter(({ owner }) => owner === organization.name).map(({ server }) => server),
      installedAt: installed.result.apply((result) => result?.at),
      isAbsent,
    }));
  const chaincode = writtenDefinition(planned);
  const spec = { channel, chaincode, packageId, check, caller: committer.organization.name, organizations };
  const secrets = Object.fromEntries(members.map(({ pki }) => [pki.mspId, detached(adminOf(pki))]));
  const dependsOn = [
    ...members.flatMap(({ installed, joined }) => [installed, joined]),
    ...served.map(({ ready }) => ready),
    ...after,
  ];
  return new ActionResource(
    `${actionPrefix(planned)}-release`,
    { action: "fabric:ChaincodeRelease", spec, secrets },
    { parent, dependsOn },
  );
}

/** Returns the connection details of an organisation's peers. */
export function peersOf({ pki, peers }: ChannelMember) {
  return { mspId: pki.mspId, tlsCaCertificate: detached(pki.tlsCaBundle), peers: peers.map(fabricNode) };
}

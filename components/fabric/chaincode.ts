import type * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import type { CommitSpec } from "../../src/steps/fabric/specs.js";
import {
  cannotFollow,
  type DefinedChaincode,
  definitionChanges,
  desiredDefinition,
} from "../../src/topology/fabric/definition.js";
import type { PlannedChaincode } from "../../src/topology/fabric/types.js";
import type { ChannelMember, ChannelOperation, ChannelOrganization } from "./channel-operation.js";
import { fabricNode } from "./locations.js";

/** A channel's organisation, with the step that joins its peers. */
export interface JoinedOrganization extends ChannelOrganization {
  readonly joined: pulumi.Resource;
}

/** One of a chaincode's servers. */
export interface ChaincodeServerGate {
  /** The organisation of the peer that calls this chaincode. */
  readonly owner: string | undefined;
  /** Its readiness gate. */
  readonly ready: pulumi.Resource;
}

/**
 * Deploys a chaincode on a channel: every organisation installs and approves it, then the first one commits it. During
 * an upgrade, the old and new chaincode servers both run, because Pulumi deletes the old ones at the end of the update.
 *
 * An organisation approves only after its chaincode servers are listening: if the definition is already committed, its
 * peers use the new package immediately.
 * @param served the chaincode's servers, one for each peer
 * @returns the step that commits the definition
 */
export function commitChaincode(
  { channel, ...chaincode }: PlannedChaincode,
  organizations: readonly JoinedOrganization[],
  served: readonly ChaincodeServerGate[],
  act: ChannelOperation,
): command.local.Command {
  const { name, version, sequence, policy, init, collections } = chaincode;
  const definition = { name, version, sequence, policy, collections, ...(init ? { init } : {}) };
  const [founder] = organizations;
  if (!founder) throw new Error(`channel ${channel} has no organisation`);
  const approved = organizations.map((member) => {
    const peers = member.peers.map(fabricNode);
    const installed = act(
      `${channel}-${name}-install-${member.organization.name}`,
      "install-chaincode",
      member,
      {
        peers,
        packageId: chaincode.packageId,
        packageBase64: chaincode.packageBase64,
        refilled: member.running.refilled,
      },
      [member.running.formed],
    );
    return act(
      `${channel}-${name}-approve-${member.organization.name}`,
      "approve-chaincode",
      member,
      {
        chaincode: definition,
        packageId: chaincode.packageId,
        peer: peers[0],
        port: chaincode.port,
        build: chaincode.build,
        imageIds: chaincode.imageIds,
        // An interrupted approval may be in the ledger but not in the state. After a rollback, this is the only input
        // that changes, so it makes the approval run again.
        installedAt: installed.stdout.apply((result) => (JSON.parse(result || "{}") as { at?: string }).at),
      },
      [
        installed,
        member.joined,
        ...served.filter(({ owner }) => owner === member.organization.name).map(({ ready }) => ready),
      ],
    );
  });
  return act(
    `${channel}-${name}-commit`,
    "commit-chaincode",
    founder,
    { chaincode: definition, organizations: organizations.map(peersOf) },
    approved,
    { beforeUpdate: [definitionPreview(channel, definition)] },
  );
}

/** Returns the connection details of an organisation's peers. */
export function peersOf({ pki, peers }: ChannelMember) {
  return { mspId: pki.mspId, tlsCaCertificate: pki.tlsCaPem, peers: peers.map(fabricNode) };
}

/**
 * Returns a hook that previews changes to a chaincode definition. The hook fails if the new definition is not a valid
 * successor of the committed one in the state. Otherwise, the approvals would fail in the middle of an update.
 */
function definitionPreview(channel: string, now: DefinedChaincode): pulumi.ResourceHook {
  return new pulumi.ResourceHook(
    `${channel}-${now.name}-definition`,
    async ({ oldInputs }) => {
      const { CONSORTIUM_STEP: spec } = (oldInputs?.environment ?? {}) as {
        readonly CONSORTIUM_STEP?: string;
      };
      if (spec === undefined) return;
      const { chaincode: before } = JSON.parse(spec) as CommitSpec;
      const refused = cannotFollow(desiredDefinition(now), desiredDefinition(before));
      if (refused !== undefined)
        throw new Error(
          `fabric.channels.${channel}.chaincodes.${now.name}: ${refused}. ` +
            "This check uses the last completed update. If the channel has a newer definition, run pulumi up with that definition first",
        );
      for (const line of definitionChanges(before, now))
        await pulumi.log.info(`channel ${channel}: chaincode ${now.name}: ${line}`);
    },
    { onDryRun: true },
  );
}

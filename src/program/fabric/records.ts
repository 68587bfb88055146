import type * as pulumi from "@pulumi/pulumi";
import { desiredDefinition, withSequence } from "../../protocols/fabric/definition.js";
import { channelFacts } from "../../topology/fabric/changes/history/channel-changes.js";
import { participantsAfter } from "../../topology/fabric/changes/history/known-channels.js";
import {
  chaincodeRecord,
  chaincodeSubject,
  channelRecord,
  sequenceRecord,
  sharingRecord,
  versionRecord,
} from "../../topology/fabric/changes/history/records.js";
import { plannedFacts } from "../../topology/fabric/changes/history/refusals.js";
import type { FabricPlan, PlannedChaincode } from "../../topology/fabric/plan/types.js";
import type { ConfigureChannelSpec } from "../../topology/fabric/state/specs.js";
import type { DeployedFabric } from "../../topology/fabric/state/status.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import type { ActionResource } from "../action.js";
import type { DeploymentTarget, QuorumOptions } from "../deployment-target.js";
import { withoutDependency } from "../outputs.js";
import { StatusRecords, specOf } from "../status.js";
import type { StateDatabases } from "./state-databases.js";

/** Writes the status of a Fabric network. */
export class FabricRecords {
  readonly #fabric: FabricPlan;
  readonly #databases: StateDatabases;
  readonly #channels;
  readonly #chaincodes;
  readonly #sequences;
  readonly #sharing;
  readonly #versions;

  constructor(
    fabric: FabricPlan,
    previous: DeployedFabric,
    databases: StateDatabases,
    opts: pulumi.CustomResourceOptions,
  ) {
    this.#fabric = fabric;
    this.#databases = databases;
    this.#channels = new StatusRecords(channelRecord, previous.channels, opts);
    this.#chaincodes = new StatusRecords(chaincodeRecord, previous.chaincodes, opts);
    this.#sequences = new StatusRecords(sequenceRecord, previous.sequences, opts);
    this.#sharing = new StatusRecords(sharingRecord, previous.sharing, opts);
    this.#versions = new StatusRecords(versionRecord, previous.versions, opts);
  }

  /** Records a quorum's version after its ready gate, so that an update that stops earlier can be reverted. */
  version({ name, members }: PlannedQuorum, target: DeploymentTarget): QuorumOptions["record"] {
    return (ready) =>
      this.#versions.write(name, [ready], async ({ started } = {}) => {
        const ids = await Promise.all(members.map((one) => withoutDependency(target.imageOf(one))));
        const images = [...new Set(ids.map((id) => id ?? "unknown"))].sort();
        // Raising `version` without its images starts no newer node.
        const isSame = images.every((id) => started?.images.includes(id));
        return { started: isSame ? started : { version: this.#fabric.version, images } };
      });
  }

  /** Records that a channel is about to get other owners. Its update must depend on the record. */
  sharing(channel: string): pulumi.Resource {
    return this.#sharing.write(channel, [], async () => ({ started: true }));
  }

  /** Records a channel after the action that configures it. */
  channel(
    name: string,
    kind: ConfigureChannelSpec["kind"],
    configured: ActionResource<"fabric:ChannelConfig">,
  ): pulumi.Resource {
    const { organizations, ordering } = this.#fabric;
    return this.#channels.write(name, [configured], async ({ applied } = {}) => {
      const spec = await specOf(configured);
      const facts = spec ? channelFacts(spec.desired) : plannedFacts(this.#fabric, name);
      const domains = [
        ...Object.entries(applied?.members ?? {}),
        ...[...organizations, ...ordering.organizations].map(({ mspId, domain }) => [mspId, domain] as const),
      ];
      const members = Object.fromEntries(
        domains.filter(([mspId]) => [...facts.organizations, ...facts.ordering].includes(mspId)),
      );
      const result = await withoutDependency(configured.result);
      const participants = spec && result ? participantsAfter(spec, result) : applied?.participants;
      const { peers = [], paused } = this.#fabric.channels.find((one) => one.name === name) ?? {};
      return {
        applied: {
          ...facts,
          kind,
          peers: [...new Set([...(applied?.peers ?? []), ...peers])],
          paused,
          ...(kind === "application" && { databases: this.#databases.recorded(peers) }),
          members,
          participants,
          genesisHash: (spec ?? applied)?.genesisHash,
        },
      };
    });
  }

  /** Records the sequence that these approvals allow an update to commit. */
  sequence(
    { channel, name, sequence }: PlannedChaincode,
    approvals: readonly ActionResource<"fabric:ChaincodeApproval">[],
  ): pulumi.Resource {
    return this.#sequences.write(chaincodeSubject(channel, name), approvals, async ({ started = 0 } = {}) => {
      const results = await Promise.all(approvals.map(({ result }) => withoutDependency(result)));
      return { started: Math.max(started, ...results.map((one) => sequence ?? one?.sequence ?? 0)) };
    });
  }

  /** Records a chaincode after the action that commits it. */
  chaincode(
    planned: PlannedChaincode,
    committed: ActionResource<"fabric:ChaincodeDefinition">,
    [approval]: readonly ActionResource<"fabric:ChaincodeApproval">[],
  ): pulumi.Resource {
    const subject = chaincodeSubject(planned.channel, planned.name);
    return this.#chaincodes.write(subject, [committed], async ({ applied, approved } = {}) => {
      if ((await withoutDependency(committed.result))?.waiting) return { applied, approved };
      const sent = approval && (await specOf(approval));
      const { port, build, packageId } = { ...planned, ...sent };
      const { derivedPort } = sent ?? planned;
      const spec = await specOf(committed);
      return {
        applied: desiredDefinition(spec?.chaincode ?? withSequence(planned, applied)),
        approved: { port, ...(derivedPort !== undefined && { derivedPort }), build, packageId },
      };
    });
  }

  /** Keeps the records of everything that the stack file no longer has. Call it last. */
  keepOthers(after: readonly ActionResource[]): void {
    for (const records of [this.#channels, this.#chaincodes, this.#sequences, this.#sharing, this.#versions])
      records.keepOthers(after);
  }
}

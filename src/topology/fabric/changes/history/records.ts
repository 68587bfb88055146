/** The status records of a Fabric network. */

import { z } from "zod";

const names = z.array(z.string()).readonly();
const version = z.string().regex(/^\d+\.\d+/);
/** Set once an update without the subject has completed. The ledgers still have it. */
const removed = z.literal(true).optional();

const channelFacts = z.object({
  /** MSP IDs of the stack's organisations in the channel. */
  organizations: names,
  /** MSP IDs of those that run its orderers. */
  ordering: names,
  /** `name:port` of its brokers, sorted by ID. Empty unless the channel uses Kafka. */
  brokers: names,
  version,
  /** The consensus type. */
  consensus: z.string(),
  /** Set if the stack file replaces the default `Admins` policy. */
  customAdmins: z.literal(true).optional(),
  /** Set if another owner created it. */
  invited: z.literal(true).optional(),
});

/** The properties that determine whether a channel's configuration can change. */
export type ChannelFacts = Readonly<z.infer<typeof channelFacts>>;

const participants = z.object({
  /** MSP IDs of the partners that are members, including those whose removal still needs signatures. */
  partners: names,
  /** The stack's orderers, with the host under which the channel lists each. Kafka lists no consenters. */
  orderers: z.array(z.object({ name: z.string(), address: z.string(), listed: z.string().optional() })),
});

/** The orderers and the other owners of a channel. */
export type Participants = Readonly<z.infer<typeof participants>>;

/** A channel as of its last successful update, by channel name. */
export const channelRecord = {
  name: "channel",
  schema: z.strictObject({
    applied: channelFacts
      .extend({
        kind: z.enum(["system", "application"]),
        /** Hash of block 0. */
        genesisHash: z.string().optional(),
        /** Domains of its organisations, by MSP ID. */
        members: z.record(z.string(), z.string()),
        /** Absent only in a preview. */
        participants: participants.optional(),
        /** Every peer that it has ever listed. */
        peers: names.optional(),
        /** Those of them that were taken off it. */
        paused: names.optional(),
        /** The state database of each of its current peers, whose ledgers were checked if it changed. */
        databases: z.record(z.string(), z.enum(["goleveldb", "couchdb"])).optional(),
      })
      .optional(),
    removed,
    /** Set by `channel delete`. The name stays reserved, because earlier backups have a ledger of that name. */
    deleted: z.literal(true).optional(),
  }),
};

/**
 * Exists for each channel whose blocks the stack's orderers may have delivered to other owners, by channel name. It is
 * stored before the channel update that admits the first of them.
 */
export const sharingRecord = {
  name: "sharing",
  schema: z.strictObject({ started: z.literal(true), removed }),
};

/** A chaincode's last committed `Definition`, by {@link chaincodeSubject}. */
export const chaincodeRecord = {
  name: "chaincode",
  schema: z.strictObject({
    applied: z.object({ sequence: z.int(), content: z.string() }).optional(),
    /** The build that the stack's organisations approved with it. */
    approved: z
      .object({ port: z.int(), derivedPort: z.int().optional(), build: z.string(), packageId: z.string() })
      .optional(),
    removed,
  }),
};

/** The highest sequence that an update may have committed, by {@link chaincodeSubject}. It is stored before the commit. */
export const sequenceRecord = {
  name: "sequence",
  schema: z.strictObject({ started: z.int().optional(), removed }),
};

export const chaincodeSubject = (channel: string, chaincode: string) => `${channel}/${chaincode}`;

/**
 * The highest Fabric version that the volumes of a quorum may have run, with its image IDs, by quorum name. It is stored
 * before the first member starts with these images.
 */
export const versionRecord = {
  name: "version",
  schema: z.strictObject({ started: z.object({ version, images: names }).optional(), removed }),
};

/** Returns what was applied for the subjects that are not removed. */
export function deployedIn<Value>(
  records: ReadonlyMap<string, { readonly applied?: Value | undefined; readonly removed?: true | undefined }>,
): Map<string, Value> {
  return new Map(
    [...records].flatMap(([subject, one]) => (one.applied && !one.removed ? [[subject, one.applied]] : [])),
  );
}

/** The peers in a channel's record. */
export type ChannelPeers = Partial<Readonly<Record<"peers" | "paused", readonly string[] | undefined>>>;

/** Name of the resource that holds the channels that were removed from the stack file. */
export const formerChannelsName = "fabric-former-channels";

/** A channel as of its last successful update. */
export interface KnownChannel {
  /** Hash of block 0. */
  readonly genesisHash?: string;
  /** Domains of its organisations, by MSP id. */
  readonly members: Readonly<Record<string, string>>;
  /** Set if another owner created it. */
  readonly invited?: true;
}

/** Name of the resource that stores the `EndpointRecord`. */
export const endpointRecordName = "fabric-orderer-endpoints";

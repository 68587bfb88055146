import { type common, orderer } from "@hyperledger/fabric-protos";
import { configOf } from "./block.js";
import { bytesOf, capabilitiesIn, children } from "./group.js";
import { consensusTypeIn, membershipIn } from "./membership.js";
import { mspIdOf } from "./msp.js";
import { decode } from "./wire.js";

/** The address of an anchor peer. */
export interface Anchor {
  readonly host: string;
  readonly port: number;
}

/** An organisation in a channel. */
export interface ChannelOrganization {
  /** Name of its group. */
  readonly name: string;
  readonly mspId: string;
  readonly anchors: readonly Anchor[];
}

/** The parts of a channel configuration that this project evaluates. */
export interface ChannelConfig {
  readonly channel: string;
  /** Number of the configuration block. */
  readonly block: number;
  /** Configuration sequence number, starting at 0. */
  readonly sequence: number;
  /** Application organisations, sorted by group name. Empty in the system channel. */
  readonly organizations: readonly ChannelOrganization[];
  readonly ordering: {
    /** `kafka`, `etcdraft` or `BFT`. */
    readonly type: string;
    readonly kafkaBrokers: readonly string[];
    /** `host:port` of the consenters. Empty on Kafka. */
    readonly consenters: readonly string[];
    /** `host:port` of the orderers of all ordering organisations. */
    readonly endpoints: readonly string[];
    readonly batch: {
      /** As written, e.g. `2s`. */
      readonly timeout: string;
      readonly maxMessageCount: number;
      readonly absoluteMaxBytes: number;
      readonly preferredMaxBytes: number;
    };
  };
  readonly capabilities: {
    readonly channel: readonly string[];
    readonly orderer: readonly string[];
    readonly application: readonly string[];
  };
}

/** Reads a configuration block (`peer channel fetch config`, or a genesis block). @throws Error */
export function readChannelConfig(configBlock: Uint8Array): ChannelConfig {
  const { channel, number, config, root } = configOf(configBlock);
  const application = root.getGroupsMap().get("Application");
  const ordering = root.getGroupsMap().get("Orderer");
  const size = orderer.BatchSize.deserializeBinary(bytesOf(ordering, "BatchSize"));
  return {
    channel,
    block: number,
    sequence: config.getSequence(),
    organizations: children(application).map(([name, group]) => ({
      name,
      mspId: mspIdOf(bytesOf(group, "MSP")),
      anchors: anchorsOf(group),
    })),
    ordering: {
      type: consensusTypeIn(root).getType(),
      kafkaBrokers: orderer.KafkaBrokers.deserializeBinary(
        bytesOf(ordering, "KafkaBrokers"),
      ).getBrokersList(),
      consenters: membershipIn(root)?.of(root) ?? [],
      endpoints: children(ordering).flatMap(([, group]) =>
        decode.addresses(bytesOf(group, "Endpoints")).getAddressesList(),
      ),
      batch: {
        timeout: orderer.BatchTimeout.deserializeBinary(bytesOf(ordering, "BatchTimeout")).getTimeout(),
        maxMessageCount: size.getMaxMessageCount(),
        absoluteMaxBytes: size.getAbsoluteMaxBytes(),
        preferredMaxBytes: size.getPreferredMaxBytes(),
      },
    },
    capabilities: {
      channel: capabilitiesIn(root),
      orderer: capabilitiesIn(ordering),
      application: capabilitiesIn(application),
    },
  };
}

/** Returns the anchor peers in an organisation's group. */
export function anchorsOf(group: common.ConfigGroup, onUnknown?: () => void): Anchor[] {
  return decode
    .anchors(bytesOf(group, "AnchorPeers"), onUnknown)
    .getAnchorPeersList()
    .map((anchor) => ({ host: anchor.getHost(), port: anchor.getPort() }));
}

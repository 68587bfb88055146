import { createHash } from "node:crypto";
import { common } from "@hyperledger/fabric-protos";
import { hasSystemChannel } from "../ordering/traits.js";
import {
  applicationChannelGroup,
  type FabricVersion,
  type Ordering,
  type PolicyOverrides,
  systemChannelGroup,
} from "./channel-groups.js";
import { configEnvelope, type Origin } from "./envelope.js";
import { create, encode } from "./message.js";
import type { PublicOrganization } from "./msp.js";

/** The genesis settings of a channel. All of them are public. */
export interface Genesis {
  readonly version: FabricVersion;
  /** The channel's name. On Kafka, this is the system channel, in which the orderers record all other channels. */
  readonly channel: string;
  readonly ordering: Ordering;
  /** The channel's organisations. In a system channel: those that may create channels. */
  readonly organizations: readonly PublicOrganization[];
  /** Policy and ACL overrides. Default: Fabric's sample configuration. */
  readonly agreement?: PolicyOverrides;
}

/** The timestamp and nonce that distinguish two networks whose genesis blocks have the same content. */
export interface GenesisOrigin extends Origin {
  /** 24 random bytes. */
  readonly nonce: Uint8Array;
}

/** Number of metadata entries of a block (Fabric's BlockMetadataIndex). */
const metadataEntries = 5;

/**
 * Builds a channel's genesis block as a protobuf `common.Block`. The result is deterministic. It is generated once and
 * then stored, because it is immutable.
 */
export function genesisBlock(genesis: Genesis, origin: GenesisOrigin): Uint8Array {
  const config = create(common.Config, { channelGroup: channelRoot(genesis) });
  const content = create(common.ConfigEnvelope, { config });
  const envelope = configEnvelope("CONFIG", genesis.channel, origin, content).serializeBinary();
  const dataHash = createHash("sha256").update(envelope).digest();
  return encode(common.Block, {
    header: create(common.BlockHeader, { number: 0, dataHash }),
    data: create(common.BlockData, { dataList: [envelope] }),
    metadata: genesisMetadata(),
  });
}

/**
 * Builds the configuration of a channel's genesis block, with all elements at version 0.
 * @param kind the channel type. The default is `system` on Kafka and `application` otherwise
 */
export function channelRoot(
  { version, ordering, organizations, agreement }: Genesis,
  kind: "system" | "application" = hasSystemChannel(ordering.consensus) ? "system" : "application",
): common.ConfigGroup {
  return kind === "system"
    ? systemChannelGroup(version, ordering, organizations)
    : applicationChannelGroup(version, ordering, organizations, agreement);
}

/** Marks the block as the last configuration block, in both metadata entries that Fabric reads. */
function genesisMetadata(): common.BlockMetadata {
  const lastConfig = new common.LastConfig();
  const orderers = encode(common.OrdererBlockMetadata, { lastConfig });
  const entries: Uint8Array[] = Array.from({ length: metadataEntries }, () => new Uint8Array());
  entries[common.BlockMetadataIndex.SIGNATURES] = encode(common.Metadata, { value: orderers });
  entries[common.BlockMetadataIndex.LAST_CONFIG] = encode(common.Metadata, {
    value: lastConfig.serializeBinary(),
  });
  return create(common.BlockMetadata, { metadataList: entries });
}

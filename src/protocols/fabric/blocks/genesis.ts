import { createHash } from "node:crypto";
import { common } from "@hyperledger/fabric-protos";
import { withAnchors } from "./anchors.js";
import { channelRoot, type Genesis } from "./channel-groups.js";
import { configEnvelope, type Origin } from "./envelope.js";
import { create, encode } from "./message.js";
import type { Anchor } from "./read.js";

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
 * @param anchors the anchor peers by MSP ID
 */
export function genesisBlock(
  genesis: Genesis,
  origin: GenesisOrigin,
  anchors: Readonly<Record<string, readonly Anchor[]>> = {},
): Uint8Array {
  const channelGroup = Object.entries(anchors).reduce(
    (root, [mspId, own]) => withAnchors(root, mspId, () => own) ?? root,
    channelRoot(genesis),
  );
  const config = create(common.Config, { channelGroup });
  const content = create(common.ConfigEnvelope, { config });
  const envelope = configEnvelope("CONFIG", genesis.channel, origin, content).serializeBinary();
  const dataHash = createHash("sha256").update(envelope).digest();
  return encode(common.Block, {
    header: create(common.BlockHeader, { number: 0, dataHash }),
    data: create(common.BlockData, { dataList: [envelope] }),
    metadata: genesisMetadata(),
  });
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

import { execFileSync } from "node:child_process";
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { common } from "@hyperledger/fabric-protos";
import { issue } from "../../../../dev/lab/stubs/testing/certificates.js";
import { headerBytes } from "../../../../src/protocols/fabric/blocks/block.js";
import { type Genesis, genesisBlock } from "../../../../src/protocols/fabric/blocks/index.js";
import { create, encode } from "../../../../src/protocols/fabric/blocks/message.js";
import {
  headerOf,
  ordererEnvelope,
  signContent,
} from "../../../../src/protocols/fabric/blocks/policy/signature.js";
import { sha256 } from "../../../../src/protocols/formats/sha256.js";
import type { OpenVolume, ServiceVolume } from "../../../../src/runtime/volume.js";
import { bftChannel, genesis, origin, raftChannel } from "../../protocols/blocks/network.js";
import { signLocally } from "../../protocols/blocks/signed.js";

const newKey = () => generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;
const ca = issue({ commonName: "ca", unit: "ca", kind: "ec", ca: true, key: newKey() });

function identity(unit: string) {
  const key = newKey();
  const { pem } = issue({ commonName: unit, unit, kind: "ec", ca: false, key, issuer: ca });
  return {
    mspId: "OrdererMSP",
    certificate: pem,
    privateKey: String(key.export({ format: "pem", type: "pkcs8" })),
  };
}

/** The identities of OrdererMSP. The peer signs every transaction. */
export const signers = { orderer: identity("orderer"), peer: identity("peer") };
const templates = { etcdraft: raftChannel, BFT: bftChannel, kafka: genesis };

/** Returns a chain with only block 0 of `mychannel`. */
export function newChain(type: keyof typeof templates): common.Block[] {
  const { ordering, ...rest } = templates[type];
  const organizations = ordering.organizations.map((one) =>
    one.mspId === signers.orderer.mspId ? { ...one, caCertificate: ca.pem } : one,
  );
  const content: Genesis = { ...rest, channel: "mychannel", ordering: { ...ordering, organizations } };
  return [common.Block.deserializeBinary(genesisBlock(content, origin))];
}

interface BlockOptions {
  readonly signer?: keyof typeof signers;
  readonly bytes?: number;
  /** The number that the blocks report for the latest configuration block. Default: 0. */
  readonly lastConfig?: number;
}

/** Appends blocks with one random transaction each. */
export function extended(
  chain: readonly common.Block[],
  count: number,
  { signer = "orderer", bytes = 100, lastConfig = 0 }: BlockOptions = {},
): common.Block[] {
  if (count === 0) return [...chain];
  const content = { serializeBinary: () => randomBytes(bytes) };
  const transaction = signLocally(
    signers.peer,
    ordererEnvelope("CONFIG_UPDATE", "mychannel", origin, signers.peer, content),
  );
  const block = new common.Block();
  const header = new common.BlockHeader();
  const data = new common.BlockData();
  header.setNumber(chain.length);
  header.setDataHash(Buffer.from(sha256(transaction), "hex"));
  header.setPreviousHash(Buffer.from(sha256(headerBytes(chain.at(-1)?.getHeader() ?? header)), "hex"));
  data.addData(transaction);
  const metadata = new common.BlockMetadata();
  const entry = new common.Metadata();
  const signature = new common.MetadataSignature();
  const signerHeader = headerOf(signers[signer], origin.nonce).serializeBinary();
  signature.setSignatureHeader(signerHeader);
  const value = encode(
    common.OrdererBlockMetadata,
    lastConfig > 0 ? { lastConfig: create(common.LastConfig, { index: lastConfig }) } : {},
  );
  entry.setValue(value);
  signature.setSignature(
    signContent(Buffer.concat([value, signerHeader, headerBytes(header)]), signers[signer]),
  );
  entry.addSignatures(signature);
  metadata.addMetadata(entry.serializeBinary());
  block.setHeader(header);
  block.setData(data);
  block.setMetadata(metadata);
  return extended([...chain, block], count - 1, { signer, bytes, lastConfig });
}

const varint = (n: number): Buffer => Buffer.from(n < 128 ? [n] : [(n & 127) | 128, ...varint(n >> 7)]);
const field = (bytes: Uint8Array = Buffer.alloc(0)) => Buffer.concat([varint(bytes.length), bytes]);
const fields = (all: Uint8Array[] = []) =>
  Buffer.concat([varint(all.length), ...all.map((one) => field(one))]);

/** Encodes blocks in the format of Fabric's block files. */
export function blockFile(blocks: readonly common.Block[]): Buffer {
  const records = blocks.map((block) => [
    varint(block.getHeader()?.getNumber() ?? 0),
    field(block.getHeader()?.getDataHash_asU8()),
    field(block.getHeader()?.getPreviousHash_asU8()),
    fields(block.getData()?.getDataList_asU8()),
    fields(block.getMetadata()?.getMetadataList_asU8()),
  ]);
  return Buffer.concat(records.map((parts) => field(Buffer.concat(parts))));
}

/** Returns a block file in which 8 bytes of each of these blocks' transactions are overwritten. */
export function damagedFile(blocks: readonly common.Block[], ...numbers: number[]): Buffer {
  const file = blockFile(blocks);
  for (const block of blocks.filter((one) => numbers.includes(one.getHeader()?.getNumber() ?? 0)))
    file.write("damaged!", file.indexOf(block.getData()?.getDataList_asU8()[0] ?? "") + 50);
  return file;
}

/** A node's blocks, or `lost` if the node has no volume, or `unreachable` if its server is down. */
export type Stored = readonly common.Block[] | "lost" | "unreachable";

/** Creates volumes as local directories: orderers `o0`…, peers `p0`…, and brokers `k0`…. */
export function storedNetwork(
  orderers: readonly Stored[],
  peers: readonly Stored[],
  brokers: readonly Stored[] = [],
) {
  const root = mkdtempSync(join(tmpdir(), "volumes-"));
  const write = (path: string, content: Uint8Array | string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  };
  const volumes = (prefix: string, nodes: readonly Stored[], chains: string) =>
    nodes.map((blocks, index) => {
      const name = `${prefix}${index}`;
      if (typeof blocks !== "string") {
        write(`${name}/${chains}/mychannel/blockfile_000000`, blockFile(blocks));
        write(`${name}/etcdraft/wal/mychannel/0.wal`, blockFile(blocks));
      }
      return { name, path: blocks === "unreachable" ? "" : join(root, name) } as ServiceVolume;
    });
  const shellOf =
    (name: string) =>
    async (script: string, { stdin = "" }: { stdin?: unknown } = {}) =>
      execFileSync("sh", ["-euc", `export LC_ALL=C; ${script}`], {
        cwd: join(root, name),
        input: stdin as string,
        stdio: "pipe",
        maxBuffer: 2 ** 27,
      });
  const open: OpenVolume = async ({ name, path }) => {
    if (path === "") throw new Error("no route to host");
    return existsSync(path) ? shellOf(name) : undefined;
  };
  const spec = {
    stack: "prod",
    orderers: volumes("o", orderers, "chains"),
    peers: volumes("p", peers, "ledgersData/chains/chains"),
    brokers: volumes("k", brokers, ""),
    endpoints: { o0: "10.0.1.31:7050", o1: "10.0.1.32:7050", o2: "10.0.1.41:7050", o3: "10.0.1.33:7050" },
  };
  return { spec, open, write, shellOf };
}

import { crc32 } from "node:zlib";
import type { IndexSettings } from "../../../../config/fabric/schema.js";
import { sha256 } from "../../../../protocols/formats/sha256.js";
import { blockBytes, fileHeader } from "../../../../protocols/formats/tar-header.js";
import { sortedEntries } from "../../../plan/names.js";

/** Placeholder for each peer's `chaincodeHost`. */
export const chaincodeHostPlaceholder = "{{.chaincodeHost}}";

/** A chaincode that runs as a service beside its peer. */
export interface ServicePackage {
  /** `<name>_<version>`. */
  readonly label: string;
  /** The chaincode server host, as a template with {@link chaincodeHostPlaceholder}. Default: the placeholder. */
  readonly host?: string;
  /** Port of that server. */
  readonly port: number;
  /** Indexes for the peers' CouchDB, by name. */
  readonly indexes?: Readonly<Record<string, IndexSettings>>;
  /** Index files from the chaincode's source. */
  readonly files?: readonly { readonly name: string; readonly base64: string }[];
}

/** A chaincode package, ready to install. */
export interface ChaincodePackage {
  /** The package ID, `label:sha256(bytes)`. It is computed offline. The chaincode server uses it as its CCID. */
  readonly id: string;
  /** The package (tgz). */
  readonly bytes: Uint8Array;
}

const json = (value: unknown) => Buffer.from(`${JSON.stringify(value)}\n`);

/**
 * Packages the address of a chaincode server (Fabric's `ccaas` builder). The same input gives the same bytes on every
 * machine, so every organisation installs the same package and gets the same id. Each peer fills in the host from its
 * `CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG={"chaincodeHost": …}`, so one package serves the peers on all servers.
 * @throws Error if the label is not valid in Fabric
 */
export function chaincodePackage({
  label,
  host = chaincodeHostPlaceholder,
  port,
  indexes = {},
  files = [],
}: ServicePackage): ChaincodePackage {
  // Fabric's rule for labels: core/chaincode/persistence.
  if (!/^[A-Za-z0-9]([A-Za-z0-9_.+-])*$/.test(label))
    throw new Error(
      `chaincode label ${JSON.stringify(label)} must start with a letter or digit and contain only letters, digits and _ . + -`,
    );
  const connection = json({
    address: `${host}:${port}`,
    dial_timeout: "10s",
    tls_required: false,
  });
  const supplied = files.map(({ name, base64 }) => ({ name, content: Buffer.from(base64, "base64") }));
  const code = gzipStored(
    tar([{ name: "connection.json", content: connection }, ...supplied, ...indexFiles(indexes)]),
  );
  const bytes = gzipStored(
    tar([
      { name: "metadata.json", content: json({ type: "ccaas", label }) },
      { name: "code.tar.gz", content: code },
    ]),
  );
  return { id: `${label}:${sha256(bytes)}`, bytes };
}

/**
 * Returns the index files at the paths that Fabric's builder expects. The peer creates the indexes once the chaincode
 * is committed and installed. Source: Fabric docs, couchdb_tutorial.rst.
 */
function indexFiles(indexes: Readonly<Record<string, IndexSettings>>): ArchiveFile[] {
  return sortedEntries(indexes).map(([name, { fields, ddoc = name, collection }]) => {
    const folder = collection === undefined ? "" : `collections/${collection}/`;
    return {
      name: `META-INF/statedb/couchdb/${folder}indexes/${name}.json`,
      content: json({ index: { fields }, ddoc, name, type: "json" }),
    };
  });
}

/** A named file in an archive. */
interface ArchiveFile {
  readonly name: string;
  readonly content: Uint8Array;
}

/**
 * Creates a reproducible tar archive (ustar) in the given order, with mode 0644, owner 0 and mtime 0.
 * @throws Error if a name is too long for a header
 */
function tar(files: readonly ArchiveFile[]): Uint8Array {
  const parts = files.flatMap(({ name, content }) => [
    fileHeader(name, content.length),
    content,
    new Uint8Array((blockBytes - (content.length % blockBytes)) % blockBytes),
  ]);
  // Two empty blocks end an archive.
  return Buffer.concat([...parts, new Uint8Array(2 * blockBytes)]);
}

/**
 * Creates a gzip file with uncompressed content (RFC 1952, RFC 1951 3.2.4) and no name or time. A compressor's version
 * could change the bytes, which must be identical on every machine. Size is irrelevant: a package is about 1 KB.
 */
export function gzipStored(content: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff])];
  const largest = 0xffff;
  for (let at = 0; at === 0 || at < content.length; at += largest) {
    const piece = content.subarray(at, at + largest);
    const last = at + largest >= content.length;
    const head = Buffer.alloc(5);
    head.writeUInt8(last ? 1 : 0, 0);
    head.writeUInt16LE(piece.length, 1);
    head.writeUInt16LE(~piece.length & 0xffff, 3);
    parts.push(head, piece);
  }
  const tail = Buffer.alloc(8);
  tail.writeUInt32LE(crc32(content), 0);
  tail.writeUInt32LE(content.length >>> 0, 4);
  parts.push(tail);
  return Buffer.concat(parts);
}

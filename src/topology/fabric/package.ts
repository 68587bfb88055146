import type { IndexSettings } from "../../config/fabric/index-schema.js";
import { sortedEntries } from "../names.js";
import { sha256 } from "../sha256.js";
import { type ArchiveFile, gzipStored, tar } from "./archive.js";

/** Placeholder for each peer's `chaincodeHost`. */
export const chaincodeHostPlaceholder = "{{.chaincodeHost}}";

/** A chaincode that runs as a service beside its peer. */
export interface ServicePackage {
  /** `<name>_<version>`. */
  readonly label: string;
  /** Host of the chaincode server, as a template with {@link chaincodeHostPlaceholder}. Default: the placeholder alone. */
  readonly host?: string;
  /** Port of that server. */
  readonly port: number;
  /** Indexes for the peers' CouchDB, by name. */
  readonly indexes?: Readonly<Record<string, IndexSettings>>;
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
}: ServicePackage): ChaincodePackage {
  // Fabric's rule for labels: core/chaincode/persistence.
  if (!/^[A-Za-z0-9]([A-Za-z0-9_.+-])*$/.test(label))
    throw new Error(
      `chaincode label ${JSON.stringify(label)}: letters, digits, _ . + -, starting with a letter or digit`,
    );
  const connection = json({
    address: `${host}:${port}`,
    dial_timeout: "10s",
    tls_required: false,
  });
  const code = gzipStored(tar([{ name: "connection.json", content: connection }, ...indexFiles(indexes)]));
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

import { issueAll, type KeySources } from "./certificates/issue.js";
import { certificateId } from "./certificates/planned.js";
import { iniText, nodeKeys } from "./ini.js";
import { chainKey, nodeId } from "./keys.js";
import type { FiscoPlan } from "./types.js";

/** Names by which planned files refer to content that exists only in the Pulumi state. */
export const fiscoMaterial = {
  /** A certificate with its CAs, as a node or an SDK reads it. Takes the certificate ID. */
  certificate: (id: string) => `fisco/${id}/certificate`,
  key: (id: string) => `fisco/${id}/key`,
  nodeId: (node: string) => `fisco/${node}/id`,
  genesis: "fisco/genesis",
} as const;

/** Returns the certificate ID in a material name, or undefined if it is not a FISCO BCOS certificate. */
export function certificateIdIn(material: string): string | undefined {
  return /^fisco\/(.+)\/certificate$/.exec(material)?.[1];
}

/** Returns a certificate's name for stack outputs and expiry reports. */
export function certificateName(id: string): string {
  return `fisco ${id}`;
}

/** The inputs for generating keys and certificates. They stay in the encrypted state, and CA keys never leave it. */
export interface FiscoSources {
  readonly keys: KeySources;
  /** Start of every certificate's validity. */
  readonly notBefore: Date;
  /** Genesis block timestamp, in milliseconds since 1970. */
  readonly timestampMs: number;
}

/** Returns the node IDs by name. @throws Error on a duplicate, which the genesis block would count as one sealer */
export function nodeIds(
  { nodes }: Pick<FiscoPlan, "nodes">,
  { random }: Pick<KeySources, "random">,
): Readonly<Record<string, string>> {
  const owner = new Map<string, string>();
  for (const { name } of nodes) {
    const source = random[certificateId.node(name)];
    if (source === undefined) throw new Error(`node ${name}: missing key material`);
    const id = nodeId(chainKey(Buffer.from(source, "hex")));
    const other = owner.get(id);
    if (other !== undefined)
      throw new Error(
        `nodes ${other} and ${name} have the same key in the state; restore the state from a backup taken before it was edited`,
      );
    owner.set(id, name);
  }
  return Object.fromEntries([...owner].map(([id, name]) => [name, id]));
}

/** Lists the names that {@link generateFiscoMaterial} returns, and whether each is secret. Requires no keys. */
export function materialNames(plan: Pick<FiscoPlan, "certificates" | "nodes">): {
  readonly name: string;
  readonly secret: boolean;
}[] {
  const held = plan.certificates.filter(({ use }) => use !== "authority");
  return [
    ...plan.certificates.map(({ id }) => ({ name: fiscoMaterial.certificate(id), secret: false })),
    ...held.map(({ id }) => ({ name: fiscoMaterial.key(id), secret: true })),
    ...plan.nodes.map(({ name }) => ({ name: fiscoMaterial.nodeId(name), secret: false })),
    { name: fiscoMaterial.genesis, secret: false },
  ];
}

/**
 * Generates the content of all material, by name. Includes private keys, except those of CAs, which no file contains.
 * Pure: the same plan and sources produce the same text.
 */
export function generateFiscoMaterial(plan: FiscoPlan, sources: FiscoSources): ReadonlyMap<string, string> {
  const { notBefore, timestampMs } = sources;
  const issued = issueAll(plan.certificates, sources.keys, { notBefore, validityDays: plan.validityDays });
  const ids = nodeIds(plan, sources.keys);
  const cas = new Set(plan.certificates.filter(({ use }) => use === "authority").map(({ id }) => id));
  return new Map([
    ...[...issued].flatMap(([id, { bundle, key }]): [string, string][] => [
      [fiscoMaterial.certificate(id), bundle],
      ...(cas.has(id) ? [] : ([[fiscoMaterial.key(id), key]] satisfies [string, string][])),
    ]),
    ...Object.entries(ids).map(([node, id]): [string, string] => [fiscoMaterial.nodeId(node), id]),
    [fiscoMaterial.genesis, genesisFile(plan, Object.values(ids), timestampMs)],
  ]);
}

/**
 * Renders `group.N.genesis`. It is identical on every node, and immutable once a node has started with it.
 * @param ids node IDs of the sealers, in any order
 * @param timestampMs milliseconds since 1970, stored in the state; part of the genesis block's header
 */
function genesisFile(
  { groupId, genesis }: Pick<FiscoPlan, "groupId" | "genesis">,
  ids: readonly string[],
  timestampMs: number,
): string {
  // Before 2.9, the order of the IDs was part of the genesis data that nodes verify.
  const sealers = ids.toSorted();
  return iniText({
    consensus: {
      consensus_type: "pbft",
      max_trans_num: genesis.maxTransactions,
      consensus_timeout: genesis.timeoutMs / 1000,
      epoch_sealer_num: sealers.length,
      epoch_block_num: 1000,
      ...nodeKeys(sealers),
    },
    state: { type: "storage" },
    tx: { gas_limit: genesis.gasLimit },
    group: {
      id: groupId,
      timestamp: timestampMs,
    },
    evm: { enable_free_storage: false },
  });
}

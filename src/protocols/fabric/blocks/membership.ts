import { common, orderer } from "@hyperledger/fabric-protos";
import { hasRaftLog } from "../consensus-traits.js";
import { signedByQuorum } from "./bft.js";
import { configOf } from "./block.js";
import { mergeFields, type Scope } from "./changes/merge.js";
import { bytesOf } from "./group.js";
import { type Identity, keyFingerprint } from "./policy/identity.js";

/** Reads and changes the consenter set of a channel configuration. */
export interface Membership {
  /** Returns the consenters' addresses, `host:port`. */
  of(root: common.ConfigGroup): string[];
  /** Returns key fingerprints by address. Orderers identify each other by key, so a renewal changes nothing. */
  keys(root: common.ConfigGroup): (readonly [address: string, keys: string])[];
  /** Sets the consenters to these addresses. Existing ones are unchanged; new ones are taken from `desired`. */
  set(root: common.ConfigGroup, desired: common.ConfigGroup, addresses: readonly string[]): void;
  /** Changes the hosts of consenters, given as current `host:port` → new host. Their keys and IDs are unchanged. */
  rename(root: common.ConfigGroup, hosts: ReadonlyMap<string, string>): void;
  /** Returns the consensus options by field. */
  options(root: common.ConfigGroup): object;
  /** Returns the consensus metadata, with the options in scope taken from `desired`. */
  mergeOptions(root: common.ConfigGroup, desired: common.ConfigGroup, inScope: Scope): Uint8Array;
}

/** Implementations by Fabric consensus type. Kafka has no consenter set. */
const memberships: Readonly<Record<string, Membership>> = {
  etcdraft: {
    of: (root) => raftIn(root).getConsentersList().map(addressOf),
    keys: (root) =>
      raftIn(root)
        .getConsentersList()
        .map((one) => [addressOf(one), tlsKeys(one)]),
    options: (root) => raftOptions(root).toObject(),
    set(root, desired, addresses) {
      const raft = raftIn(root);
      raft.setConsentersList(
        selectConsenters(addresses, [...raft.getConsentersList(), ...raftIn(desired).getConsentersList()]),
      );
      setConsensusMetadata(root, raft.serializeBinary());
    },
    rename(root, hosts) {
      const raft = raftIn(root);
      for (const one of raft.getConsentersList()) one.setHost(hosts.get(addressOf(one)) ?? one.getHost());
      setConsensusMetadata(root, raft.serializeBinary());
    },
    mergeOptions(root, desired, inScope) {
      const raft = raftIn(root);
      raft.setOptions(mergeFields(raftOptions(root), raftOptions(desired), inScope));
      return raft.serializeBinary();
    },
  },
  BFT: {
    of: (root) => mappingIn(root).getConsenterMappingList().map(addressOf),
    keys: (root) =>
      mappingIn(root)
        .getConsenterMappingList()
        .map((one) => [
          addressOf(one),
          `${tlsKeys(one)}, signing key ${keyFingerprint(one.getIdentity_asU8())}`,
        ]),
    options: (root) => bftOptions(root).toObject(),
    set(root, desired, addresses) {
      const mapping = mappingIn(root);
      const present = mapping.getConsenterMappingList();
      const known = present.map(addressOf);
      const added = mappingIn(desired)
        .getConsenterMappingList()
        .filter((one) => !known.includes(addressOf(one)));
      // Renumber the added consenters, because IDs must be unique and the plan always numbers from 1.
      const last = Math.max(0, ...present.map((one) => one.getId()));
      for (const [index, one] of added.entries()) one.setId(last + 1 + index);
      const consenters = selectConsenters(addresses, [...present, ...added]);
      mapping.setConsenterMappingList(consenters);
      const group = root.getGroupsMap().get("Orderer");
      group?.getValuesMap().get("Orderers")?.setValue(mapping.serializeBinary());
      // Orderers reject a mapping change without the matching policy change.
      group?.getPoliciesMap().get("BlockValidation")?.setPolicy(signedByQuorum(consenters));
    },
    rename(root, hosts) {
      const mapping = mappingIn(root);
      for (const one of mapping.getConsenterMappingList())
        one.setHost(hosts.get(addressOf(one)) ?? one.getHost());
      root.getGroupsMap().get("Orderer")?.getValuesMap().get("Orderers")?.setValue(mapping.serializeBinary());
    },
    mergeOptions: (root, desired, inScope) =>
      mergeFields(bftOptions(root), bftOptions(desired), inScope).serializeBinary(),
  },
};

/** Returns the accessor for a channel's consenter set, or undefined on Kafka. */
export function membershipIn(root: common.ConfigGroup): Membership | undefined {
  return memberships[consensusTypeIn(root).getType()];
}

/** Removes the consenter at `host:port`. */
export function removeFromConsenterSet(root: common.ConfigGroup, address: string): void {
  const membership = membershipIn(root);
  const left = membership?.of(root).filter((one) => one !== address) ?? [];
  membership?.set(root, root, left);
}

/**
 * Returns a copy of a configuration in which a Raft consenter has another TLS certificate. Fabric then keeps its Raft ID
 * and log. Returns undefined if there is no such consenter, or if it has the certificate's key already.
 * @param isConsenter selects the consenter by `host:port`
 */
export function withConsenterCertificate(
  root: common.ConfigGroup,
  isConsenter: (address: string) => boolean,
  certificate: Uint8Array,
): { readonly to: common.ConfigGroup; readonly consenter: string } | undefined {
  const raft = raftIn(root);
  const found = raft.getConsentersList().find((one) => isConsenter(addressOf(one)));
  if (!found || keyFingerprint(found.getClientTlsCert_asU8()) === keyFingerprint(certificate))
    return undefined;
  found.setClientTlsCert(certificate);
  found.setServerTlsCert(certificate);
  const to = root.cloneMessage();
  setConsensusMetadata(to, raft.serializeBinary());
  return { to, consenter: addressOf(found) };
}

/** Returns the addresses of a configuration block's consenters, except those with different keys in `desired`. */
export function consentersOf(configBlock: Uint8Array, desired: common.ConfigGroup): string[] {
  const { root } = configOf(configBlock);
  const membership = membershipIn(root);
  if (!membership) return [];
  const others = rekeyed(root, desired);
  return membership.of(root).filter((address) => !others.includes(address));
}

/** Returns a channel's `ConsensusType` value: the type, its state and type-specific metadata. */
export function consensusTypeIn(root: common.ConfigGroup): orderer.ConsensusType {
  return orderer.ConsensusType.deserializeBinary(valueIn(root, "ConsensusType"));
}

/** Sets a channel's `ConsensusType` value. */
export function setConsensusType(root: common.ConfigGroup, type: orderer.ConsensusType): void {
  root.getGroupsMap().get("Orderer")?.getValuesMap().get("ConsensusType")?.setValue(type.serializeBinary());
}

/** Changes the metadata of a channel's consensus. */
export function setConsensusMetadata(root: common.ConfigGroup, metadata: Uint8Array): void {
  const type = consensusTypeIn(root);
  type.setMetadata(metadata);
  setConsensusType(root, type);
}

/** A Raft or BFT consenter. */
interface Addressed {
  getHost(): string;
  getPort(): number;
  getServerTlsCert_asU8(): Uint8Array;
  getClientTlsCert_asU8(): Uint8Array;
}

function addressOf(consenter: Addressed): string {
  return `${consenter.getHost()}:${consenter.getPort()}`;
}

function tlsKeys(consenter: Addressed): string {
  const keys = [consenter.getServerTlsCert_asU8(), consenter.getClientTlsCert_asU8()].map(keyFingerprint);
  return `TLS key ${[...new Set(keys)].join(" and ")}`;
}

/** Returns the addresses of the consenters that have different keys in `desired`. Fabric treats them as new nodes. */
export function rekeyed(root: common.ConfigGroup, desired: common.ConfigGroup): string[] {
  const membership = membershipIn(root);
  const now = new Map(membership === membershipIn(desired) ? membership?.keys(desired) : []);
  return (membership?.keys(root) ?? []).flatMap(([at, keys]) => ((now.get(at) ?? keys) === keys ? [] : [at]));
}

/** Returns each consenter's `host:port` and TLS certificate. */
export function consenterCertificates(root: common.ConfigGroup): (readonly [string, Uint8Array])[] {
  const all = hasRaftLog({ type: consensusTypeIn(root).getType() })
    ? raftIn(root).getConsentersList()
    : mappingIn(root).getConsenterMappingList();
  return all.map((one) => [addressOf(one), one.getServerTlsCert_asU8()]);
}

/** Returns the identities that sign blocks on BFT. Other consensus types list none. */
export function consenterIdentities(root: common.ConfigGroup): Identity[] {
  return mappingIn(root)
    .getConsenterMappingList()
    .map((one) => ({ mspId: one.getMspId(), certificate: Buffer.from(one.getIdentity_asU8()).toString() }));
}

/** Returns the first known consenter at each address. @throws Error if an address has none */
function selectConsenters<C extends Addressed>(addresses: readonly string[], known: readonly C[]): C[] {
  return addresses.map((address) => {
    const found = known.find((one) => addressOf(one) === address);
    if (!found) throw new Error(`no consenter at ${address}`);
    return found;
  });
}

function raftIn(root: common.ConfigGroup): orderer.etcdraft.ConfigMetadata {
  return orderer.etcdraft.ConfigMetadata.deserializeBinary(consensusTypeIn(root).getMetadata_asU8());
}

function raftOptions(root: common.ConfigGroup): orderer.etcdraft.Options {
  return raftIn(root).getOptions() ?? new orderer.etcdraft.Options();
}

function bftOptions(root: common.ConfigGroup): orderer.smartbft.Options {
  return orderer.smartbft.Options.deserializeBinary(consensusTypeIn(root).getMetadata_asU8());
}

function mappingIn(root: common.ConfigGroup): common.Orderers {
  return common.Orderers.deserializeBinary(valueIn(root, "Orderers"));
}

function valueIn(root: common.ConfigGroup, name: string): Uint8Array {
  return bytesOf(root.getGroupsMap().get("Orderer"), name);
}

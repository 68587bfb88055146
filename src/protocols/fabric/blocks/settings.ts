import { common, orderer, peer } from "@hyperledger/fabric-protos";
import { sha256 } from "../../formats/sha256.js";
import { mergeFields, mergeList, type Scope } from "./changes/merge.js";
import { admins, type ConfigElement } from "./group.js";
import { consensusTypeIn, membershipIn } from "./membership.js";
import { encode } from "./message.js";
import { mergeMsp, mspSettings } from "./msp.js";
import { keyedByMspId } from "./partners.js";
import { policyText } from "./policy/policies.js";
import { decode } from "./wire.js";

/**
 * A channel configuration as readable values by name, e.g. `Orderer/BatchTimeout/timeout`: `2s`. Previews, update
 * scopes and `drift` all compare these values, so they are consistent.
 */
export type Settings = Readonly<Record<string, string>>;

type Entries = (readonly [string, string])[];

/** Name of the setting for the consenter at `host:port`. */
export const consenterSetting = (address: string) => `Orderer/Consenters/${address}`;

/** Name of the setting for a field of the consensus options. */
export const optionSetting = (field: string) => `Orderer/Options/${field}`;

/** Name of the setting for a policy of the group at a path. */
export const policySetting = (path: readonly string[], name: string) => [...path, "Policies", name].join("/");

/** Returns the settings of a configuration. A `mod_policy` is listed only if it is not `Admins`. */
export function settingsOf(root: common.ConfigGroup): Settings {
  const membership = membershipIn(root);
  const consensus = consensusTypeIn(root);
  // Fabric distinguishes consenters by certificate, so two can share an address.
  const consenters = membership?.keys(root) ?? [];
  const keysAt = (address: string) =>
    consenters.flatMap(([at, keys]) => (at === address ? [keys] : [])).join("; ");
  return Object.fromEntries([
    ...groupSettings(root, []),
    [
      "Orderer/ConsensusType",
      `${consensus.getType()}${consensus.getState() === 0 ? "" : ", in maintenance"}`,
    ],
    ...consenters.map(([address]) => [consenterSetting(address), keysAt(address)]),
    ...Object.entries(membership?.options(root) ?? {}).map(([field, is]) => [
      optionSetting(field),
      String(is),
    ]),
  ]);
}

/** Returns the sorted names of the settings that differ. */
export function changedSettings(one: Settings, other: Settings): string[] {
  return Object.keys({ ...one, ...other })
    .filter((name) => one[name] !== other[name])
    .sort();
}

/** Omits the settings of an organisation that joins or leaves, because that change already implies them. */
export function withoutImplied(names: readonly string[], settings: Settings): string[] {
  const prefixes = names
    .filter((name) => settings[name] === "member")
    .flatMap((name) => {
      const id = name.split("/").at(-1);
      const stays = (other: string) =>
        settings[other] === "member" && other.endsWith(`/${id}`) && !names.includes(other);
      return Object.keys(settings).some(stays) ? [`${name}/`] : [`${name}/`, `MSP/${id}/`];
    });
  return names.filter((name) => !prefixes.some((prefix) => name.startsWith(prefix)));
}

/** Merges the desired settings in scope into a serialised value. Returns `present` itself if none changes. */
export function mergeValue(
  path: readonly string[],
  present: Uint8Array | undefined,
  desired: Uint8Array,
  inScope: Scope,
): Uint8Array | undefined {
  const name = path.join("/");
  const { settings, merge } = valueType(path.at(-1) ?? "");
  if (!present) return settings(desired, name).some(([one]) => inScope(one)) ? desired : undefined;
  return merge(present, desired, name, inScope);
}

function groupSettings(group: common.ConfigGroup, path: readonly string[]): Entries {
  const modPolicy = (name: string, element: ConfigElement): Entries =>
    element.getModPolicy() === admins ? [] : [[`${name}/mod_policy`, element.getModPolicy()]];
  return [
    ...(group.getValuesMap().has("MSP") ? [[path.join("/"), "member"] as const] : []),
    ...modPolicy(path.join("/") || "Channel", group),
    ...[...group.getValuesMap().entries()].flatMap(([key, value]) => {
      const name = [...path, key].join("/");
      return [...valueType(key).settings(value.getValue_asU8(), name), ...modPolicy(name, value)];
    }),
    ...[...group.getPoliciesMap().entries()].flatMap(([key, entry]): Entries => {
      const name = policySetting(path, key);
      return [[name, policyText(entry.getPolicy())], ...modPolicy(name, entry)];
    }),
    ...keyedByMspId(group).flatMap(({ key, child }) => groupSettings(child, [...path, key])),
  ];
}

/** The mapping between a serialised configuration value and its settings. */
interface ValueType {
  settings(bytes: Uint8Array, name: string): Entries;
  merge(present: Uint8Array, desired: Uint8Array, name: string, inScope: Scope): Uint8Array;
}

function whole(text: (bytes: Uint8Array) => string): ValueType {
  return {
    settings: (bytes, name) => [[name, text(bytes)]],
    merge: (present, desired, name, inScope) => (inScope(name) ? desired : present),
  };
}

function byField(
  read: (bytes: Uint8Array) => { toObject(): object; serializeBinary(): Uint8Array },
): ValueType {
  return {
    settings: (bytes, name) =>
      Object.entries(read(bytes).toObject()).map(([field, value]) => [`${name}/${field}`, String(value)]),
    merge: (present, desired, name, inScope) =>
      mergeFields(read(present), read(desired), (field) => inScope(`${name}/${field}`)).serializeBinary(),
  };
}

const addressesIn = (bytes: Uint8Array) => decode.addresses(bytes).getAddressesList();

/** Orderer endpoints and Kafka brokers, which have the same encoding. */
const addresses: ValueType = {
  settings: (bytes, name) => addressesIn(bytes).map((address) => [`${name}/${address}`, "listed"]),
  merge(present, desired, name, inScope) {
    // A rebuilt orderer's endpoint is removed and restored together with its consenter entry.
    const may = (address: string) => inScope(`${name}/${address}`) || inScope(consenterSetting(address));
    const addressesList = mergeList(addressesIn(present), addressesIn(desired), String, may);
    return encode(common.OrdererAddresses, { addressesList });
  },
};

const aclsIn = (bytes: Uint8Array) => [...peer.ACLs.deserializeBinary(bytes).getAclsMap().entries()];

const acls: ValueType = {
  settings: (bytes, name) => [
    [name, "only those listed"],
    ...aclsIn(bytes).map(([resource, acl]) => [`${name}/${resource}`, acl.getPolicyRef()] as const),
  ],
  merge(present, desired, name, inScope) {
    const may = ([resource]: readonly [string, unknown]) => inScope(name) || inScope(`${name}/${resource}`);
    const merged = new peer.ACLs();
    for (const [resource, acl] of [
      ...aclsIn(present).filter((one) => !may(one)),
      ...aclsIn(desired).filter(may),
    ])
      merged.getAclsMap().set(resource, acl);
    // Other tools write maps in any order.
    const normalized = peer.ACLs.deserializeBinary(present).serializeBinary();
    return Buffer.from(normalized).equals(merged.serializeBinary()) ? present : merged.serializeBinary();
  },
};

/** The consensus values have no settings here, because `Membership` reads and changes them. */
const consensus: ValueType = { settings: () => [], merge: (present) => present };

const valueTypes = new Map<string, ValueType>(
  Object.entries({
    MSP: {
      settings: mspSettings,
      merge: (present, desired, _name, inScope) => mergeMsp(present, desired, inScope),
    },
    ACLs: acls,
    Endpoints: addresses,
    OrdererAddresses: addresses,
    KafkaBrokers: addresses,
    BatchSize: byField(orderer.BatchSize.deserializeBinary),
    BatchTimeout: byField(orderer.BatchTimeout.deserializeBinary),
    ChannelRestrictions: byField(orderer.ChannelRestrictions.deserializeBinary),
    ChannelCreationPolicy: whole((bytes) => policyText(common.Policy.deserializeBinary(bytes))),
    Capabilities: whole((bytes) =>
      [...common.Capabilities.deserializeBinary(bytes).getCapabilitiesMap().keys()].sort().join(", "),
    ),
    ConsensusType: consensus,
    Orderers: consensus,
  } satisfies Record<string, ValueType>),
);

const valueType = (key: string) =>
  valueTypes.get(key) ?? whole((bytes) => `sha256:${sha256(bytes).slice(0, 32)}`);

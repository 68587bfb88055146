/**
 * The complete difference between two channel configurations. Unlike `settingsOf`, which lists what a stack manages, it
 * omits nothing: whatever cannot be decoded is shown as bytes.
 */
import { common, msp, orderer, peer } from "@hyperledger/fabric-protos";
import protobuf from "google-protobuf";
import { sha256 } from "../../../formats/sha256.js";
import { bytesOf, children, memberOf, group as newGroup } from "../group.js";
import { create, type Message } from "../message.js";
import { mspIdOf, wrapMsp } from "../msp.js";
import { commonName, isValidCrl, revokedSerials } from "../policy/identity.js";
import { policyText } from "../policy/policies.js";
import { isPlainPem, parseCertificate } from "../policy/x509.js";

type Entries = (readonly [path: string, value: string])[];

interface MessageType {
  deserializeBinary(bytes: Uint8Array): Message & { toObject(): object };
}

const valueTypes = new Map<string, MessageType>(
  Object.entries({
    ACLs: peer.ACLs,
    AnchorPeers: peer.AnchorPeers,
    BatchSize: orderer.BatchSize,
    BatchTimeout: orderer.BatchTimeout,
    BlockDataHashingStructure: common.BlockDataHashingStructure,
    Capabilities: common.Capabilities,
    ChannelRestrictions: orderer.ChannelRestrictions,
    ConsensusType: orderer.ConsensusType,
    Consortium: common.Consortium,
    Endpoints: common.OrdererAddresses,
    HashingAlgorithm: common.HashingAlgorithm,
    KafkaBrokers: orderer.KafkaBrokers,
    MSP: msp.MSPConfig,
    OrdererAddresses: common.OrdererAddresses,
    Orderers: common.Orderers,
  }),
);

/** The fields of a message, by number, whose own fields include maps. */
export interface NestedMaps {
  readonly [field: number]: NestedMaps;
}

/** Checks that decoding lost no field. Encoders order map entries differently, so the order of fields is ignored. */
export function isFullyDecoded(bytes: Uint8Array, decoded: Message, nested: NestedMaps = {}): boolean {
  try {
    return digestOfFields(bytes, nested) === digestOfFields(decoded.serializeBinary(), nested);
  } catch {
    return false;
  }
}

function digestOfFields(bytes: Uint8Array, nested: NestedMaps): string {
  const reader = new protobuf.BinaryReader(bytes);
  const fields: string[] = [];
  for (let start = 0; reader.nextField(); start = reader.getCursor()) {
    const number = reader.getFieldNumber();
    const inner = nested[reader.getFieldNumber()];
    if (!inner) reader.skipField();
    fields.push(
      `${number} ${inner ? digestOfFields(reader.readBytes(), inner) : sha256(bytes.subarray(start, reader.getCursor()))}`,
    );
  }
  return sha256(fields.sort().join());
}

/** Returns one line per change: `+ PATH: VALUE`, `- PATH: VALUE` or `~ PATH: OLD → NEW`. */
export function configDiff(from: common.ConfigGroup, to: common.ConfigGroup): string[] {
  const left = from.cloneMessage();
  const right = to.cloneMessage();
  prune(left, right);
  const before = new Map(groupEntries(left, "Channel"));
  const after = new Map(groupEntries(right, "Channel"));
  const paths = [...new Set([...before.keys(), ...after.keys()])].sort();
  const changed = paths.filter((path) => before.get(path) !== after.get(path));
  // An element's checksum is shown only if nothing else explains its change. A plain name has no dot.
  const explained = new Set(changed.map((path) => /^(?:[^."]|"(?:[^"\\]|\\.)*")*/.exec(path)?.[0]));
  return changed
    .filter((path) => !(path.endsWith(" checksum") && explained.has(path.slice(0, -" checksum".length))))
    .map((path) => {
      const was = before.get(path);
      const is = after.get(path);
      if (was === undefined || is === undefined)
        return `${was === undefined ? "+" : "-"} ${path}: ${was ?? is}`;
      return `~ ${path}: ${was} → ${is}`;
    });
}

/** Drops unchanged groups, and reduces a removed organisation to its MSP ID. Its owner controls the size of the rest. */
function prune(from: common.ConfigGroup, to: common.ConfigGroup): void {
  for (const [name, was] of children(from)) {
    const is = memberOf(to.getGroupsMap(), name);
    if (is && Buffer.from(is.serializeBinary()).equals(was.serializeBinary()))
      for (const parent of [from, to]) parent.getGroupsMap().del(name);
    else if (is) prune(was, is);
    else if (was.getValuesMap().has("MSP")) {
      const MSP = wrapMsp(create(msp.FabricMSPConfig, { name: mspIdOf(bytesOf(was, "MSP")) }));
      from.getGroupsMap().set(name, newGroup({ values: { MSP } }));
    }
  }
}

/** Quotes a name or value that could imitate other lines or paths. */
export const shown = (text: string, plain = /^[\w@:/.,=() -]+$/) =>
  plain.test(text)
    ? text
    : JSON.stringify(text).replace(
        /[^ -~]/g,
        (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`,
      );

function groupEntries(group: common.ConfigGroup, path: string): Entries {
  const at = (kind: string, name: string) => `${path}/${kind}${shown(name, /^[\w-]+$/)}`;
  const element = (name: string, modPolicy: string, bytes: Uint8Array): Entries => [
    [`${name} checksum`, sha256(bytes)],
    ...(modPolicy === "Admins" ? [] : [[`${name} mod_policy`, shown(modPolicy)] as const]),
  ];
  return [
    [`${path}/`, `group, mod_policy ${shown(group.getModPolicy())}`],
    ...[...group.getValuesMap().entries()].flatMap(([key, value]) => [
      ...element(at("", key), value.getModPolicy(), value.getValue_asU8()),
      ...messageEntries(at("", key), valueTypes.get(key), value.getValue_asU8()),
    ]),
    ...[...group.getPoliciesMap().entries()].flatMap(([key, value]): Entries => {
      const policy = value.getPolicy() ?? new common.Policy();
      return [
        ...element(at("policy ", key), value.getModPolicy(), policy.serializeBinary()),
        [at("policy ", key), policyEntry(policy)],
      ];
    }),
    ...[...group.getGroupsMap().entries()].flatMap(([key, child]) => groupEntries(child, at("", key))),
  ];
}

const rawText = (bytes: Uint8Array) => `CANNOT BE DECODED, base64 ${Buffer.from(bytes).toString("base64")}`;

function decode(type: MessageType | undefined, bytes: Uint8Array) {
  try {
    const decoded = type?.deserializeBinary(bytes);
    return decoded && isFullyDecoded(bytes, decoded) ? decoded : undefined;
  } catch {
    return undefined;
  }
}

/** Formats a policy, or returns its bytes if its text could mislead. */
export function policyEntry(policy: common.Policy): string {
  const isSignature = policy.getType() === common.Policy.PolicyType.SIGNATURE;
  const decoded = decode(
    isSignature ? common.SignaturePolicyEnvelope : common.ImplicitMetaPolicy,
    policy.getValue_asU8(),
  );
  const principals = decoded instanceof common.SignaturePolicyEnvelope ? decoded.getIdentitiesList() : [];
  // An MSP ID with parentheses or commas could imitate another policy.
  const isPlain = (one: msp.MSPPrincipal) => {
    const type = [msp.MSPRole, undefined, msp.SerializedIdentity][one.getPrincipalClassification()];
    const { mspIdentifier, mspid = mspIdentifier } = Object(
      decode(type, one.getPrincipal_asU8())?.toObject(),
    );
    return /^[A-Za-z0-9.-]+$/.test(mspid ?? "");
  };
  try {
    const text = decoded && principals.every(isPlain) ? policyText(policy) : "invalid";
    if (text !== "invalid") return shown(text);
  } catch {}
  return rawText(policy.serializeBinary());
}

function messageEntries(path: string, type: MessageType | undefined, bytes: Uint8Array): Entries {
  const decoded = decode(type, bytes);
  if (!decoded) return [[path, rawText(bytes)]];
  if (decoded instanceof msp.MSPConfig && decoded.getType() === 0)
    return messageEntries(path, msp.FabricMSPConfig, decoded.getConfig_asU8());
  if (decoded instanceof orderer.ConsensusType) {
    const types = new Map<string, MessageType>([
      ["etcdraft", orderer.etcdraft.ConfigMetadata],
      ["BFT", orderer.smartbft.Options],
    ]);
    const metadata = decoded.getMetadata_asU8();
    return [
      ...fieldEntries(path, { type: decoded.getType(), state: decoded.getState() }),
      ...(metadata.length > 0
        ? messageEntries(`${path}.metadata`, types.get(decoded.getType()), metadata)
        : []),
    ];
  }
  const revoked = decoded instanceof msp.FabricMSPConfig ? revokedSerials(decoded) : [];
  return [
    ...fieldEntries(path, decoded.toObject()),
    ...revoked.map((serial) => [`${path}.revoked[${serial}]`, "revoked"] as const),
  ];
}

/** Lists the fields of a decoded message. The items of a list are named by content, so that a removal shows as one. */
function fieldEntries(path: string, value: unknown): Entries {
  if (value === undefined || value === "") return [];
  if (typeof value !== "object" || value === null) return [[path, scalarText(String(value))]];
  if (!Array.isArray(value))
    return Object.entries(value).flatMap(([key, one]) =>
      fieldEntries(`${path}.${key.replace(/(List|Map)$/, "")}`, one),
    );
  const seen = new Map<string, number>();
  return value.flatMap((item): Entries => {
    const [key, content] = Array.isArray(item)
      ? item
      : [itemName(item), item.host === undefined ? item : { ...item, host: "", port: "" }];
    const count = seen.get(key) ?? 0;
    seen.set(key, count + 1);
    const name = `${path}[${shown(key)}]${count > 0 ? `#${count + 1}` : ""}`;
    const entries = fieldEntries(name, content);
    return entries.length > 0 ? entries : [[name, "set"]];
  });
}

function itemName(item: { readonly host?: string; readonly port?: number }): string {
  return item.host === undefined ? sha256(JSON.stringify(item)).slice(0, 16) : `${item.host}:${item.port}`;
}

/** Describes a certificate or a CRL, which a decoded message has as base64. */
function scalarText(text: string): string {
  const pem = text.startsWith("LS0tLS1CRUdJTi") ? Buffer.from(text, "base64") : undefined;
  if (!pem) return shown(text);
  const certificate = parseCertificate(pem);
  if (!certificate && isPlainPem(pem, "X509 CRL") && isValidCrl(pem)) return `CRL, SHA-256 ${sha256(pem)}`;
  if (!certificate || !isPlainPem(pem, "CERTIFICATE")) return rawText(pem);
  return `${shown(commonName(pem))}, until ${new Date(certificate.validTo).toJSON()?.slice(0, 10)}, SHA-256 ${sha256(certificate.raw)}`;
}

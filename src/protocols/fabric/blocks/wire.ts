/**
 * Decodes what another owner has encoded, as Fabric does. Go skips a field of the wrong wire type, merges repeated
 * occurrences of a message, and truncates numbers. The JavaScript decoder throws or reads other values, so it gets the
 * message in the encoding that Go would write.
 */
import { isUtf8 } from "node:buffer";
import { common, msp, peer } from "@hyperledger/fabric-protos";

/**
 * A message's fields by number. A list is a repeated message, or the entries of a map. A string that Fabric validates
 * before it accepts a configuration may be given as bytes.
 */
export interface Schema {
  readonly [field: number]: "int32" | "uint64" | "bool" | "bytes" | "string" | Schema | readonly [Schema];
}

export const bytesAt = (...fields: number[]): Schema =>
  Object.fromEntries(fields.map((one) => [one, "bytes"]));
const mapOf = (value: Schema) => [{ 1: "bytes", 2: value }] as const;
export const pair = bytesAt(1, 2);
const typed: Schema = { 1: "int32", 2: "bytes" };
const named: Schema = { 1: "string", 2: "int32" };
const group: Schema = {
  1: "uint64",
  get 2() {
    return mapOf(group);
  },
  3: mapOf({ 1: "uint64", 2: "bytes", 3: "bytes" }),
  4: mapOf({ 1: "uint64", 2: typed, 3: "bytes" }),
  5: "bytes",
};
/** Its two fields are a `oneof`. */
const rule: Schema = {
  1: "int32",
  get 2() {
    return { 1: "int32", 2: [rule] } as const;
  },
};

/** Far above any policy in use, and far below the size of the call stack. */
const maxDepth = 100;

/** Returns a decoder for these fields of a message. Its `onField` may throw to limit the work. */
export function decoder<M>(type: { deserializeBinary(bytes: Uint8Array): M }, schema: Schema) {
  /** @param onUnknown is called for each field that Fabric ignores. @throws Error if malformed or nested too deeply */
  return (bytes: Uint8Array, onUnknown: () => unknown = () => {}, onField?: () => void): M =>
    type.deserializeBinary(normalized(bytes, schema, onUnknown, 0, onField));
}

/** A decoder for each message that one organisation's admin can encode alone. Source: fabric-protos. */
export const decode = {
  configEnvelope: decoder(common.ConfigEnvelope, { 1: { 1: "uint64", 2: group }, 2: pair }),
  envelope: decoder(common.Envelope, pair),
  /** Only the type and the channel. */
  channelHeader: decoder(common.ChannelHeader, { 1: "int32", 4: "bytes" }),
  payload: decoder(common.Payload, { 1: pair, 2: "bytes" }),
  updateEnvelope: decoder(common.ConfigUpdateEnvelope, { 1: "bytes", 2: [pair] }),
  update: decoder(common.ConfigUpdate, { 1: "bytes", 2: group, 3: group }),
  signatureHeader: decoder(common.SignatureHeader, pair),
  identity: decoder(msp.SerializedIdentity, { 1: "string", 2: "bytes" }),
  role: decoder(msp.MSPRole, named),
  signaturePolicy: decoder(common.SignaturePolicyEnvelope, { 1: "int32", 2: rule, 3: [typed] }),
  implicitPolicy: decoder(common.ImplicitMetaPolicy, named),
  anchors: decoder(peer.AnchorPeers, { 1: [named] }),
  addresses: decoder(common.OrdererAddresses, bytesAt(1)),
  wrappedMsp: decoder(msp.MSPConfig, typed),
  /** The name is field 1 in every type of MSP. */
  mspName: decoder(msp.FabricMSPConfig, bytesAt(1)),
  msp: decoder(msp.FabricMSPConfig, {
    ...bytesAt(1, 2, 3, 4, 5, 9, 10),
    6: { 1: "bytes", 2: pair },
    7: [pair],
    8: pair,
    11: { 1: "bool", 2: pair, 3: pair, 4: pair, 5: pair },
  }),
};

/** Returns each occurrence of a length-delimited field in these messages. @throws Error if one is malformed */
export function valuesAt(field: number, messages: readonly Uint8Array[]): Uint8Array[] {
  return messages
    .flatMap((message) => [...fieldsOf(message)])
    .flatMap(([number, value]) => (number === field && typeof value === "object" ? [value] : []));
}

/** Returns the organisations' groups of a `ConfigEnvelope` that have unknown fields outside the content of their values. */
export function groupsWithUnknownFields(envelope: Uint8Array): { section: string; name: string }[] {
  const subgroups = (parent: readonly Uint8Array[]) =>
    valuesAt(2, parent).map((entry) => ({
      name: Buffer.from(valuesAt(1, [entry]).at(-1) ?? []).toString(),
      parts: valuesAt(2, [entry]),
    }));
  return subgroups(valuesAt(2, valuesAt(1, [envelope]))).flatMap((section) =>
    subgroups(section.parts).flatMap(({ name, parts }) => {
      let unknown = 0;
      normalized(Buffer.concat(parts), group, () => unknown++, 0);
      return unknown > 0 ? { section: section.name, name } : [];
    }),
  );
}

function normalized(
  bytes: Uint8Array,
  schema: Schema,
  onUnknown: () => unknown,
  depth: number,
  onField?: () => void,
): Uint8Array {
  if (depth > maxDepth) throw new Error("the message is nested too deeply");
  const written: Uint8Array[] = [];
  const merged = new Map<number, { readonly type: Schema; readonly parts: Uint8Array[] }>();
  const write = (field: number, value: Uint8Array) =>
    written.push(varint(field * 8 + 2), varint(value.length), value);
  for (const [field, value] of fieldsOf(bytes)) {
    onField?.();
    const type: Schema[number] | undefined = schema[field];
    if (type === "int32" || type === "uint64" || type === "bool") {
      if (typeof value !== "bigint") onUnknown();
      else {
        const read =
          type === "int32" ? BigInt.asIntN(32, value) : type === "bool" ? Number(value !== 0n) : value;
        written.push(varint(field * 8), varint(read));
        if (schema === rule) merged.clear();
      }
    } else if (type === undefined || typeof value !== "object") onUnknown();
    else if (type === "string" && !isUtf8(value)) throw new Error("a string is not UTF-8");
    else if (type === "bytes" || type === "string") write(field, value);
    else if (Array.isArray(type)) write(field, normalized(value, type[0], onUnknown, depth + 1, onField));
    else if (merged.has(field)) merged.get(field)?.parts.push(value);
    else merged.set(field, { type, parts: [value] });
  }
  for (const [field, { type, parts }] of merged)
    write(field, normalized(Buffer.concat(parts), type, onUnknown, depth + 1, onField));
  return new Uint8Array(Buffer.concat(written));
}

/** Yields each field's number and value. Fixed-size values and groups, which Fabric's messages lack, are undefined. */
function* fieldsOf(bytes: Uint8Array): Generator<[number, bigint | Uint8Array | undefined]> {
  let at = 0;
  let openGroups = 0;
  const malformed = () => new Error("the message is malformed");
  const next = () => {
    for (let [value, shift] = [0n, 0n]; shift < 70n && at < bytes.length; shift += 7n) {
      const byte = bytes[at++] ?? 0;
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) return value;
    }
    throw malformed();
  };
  while (at < bytes.length) {
    const tag = Number(next());
    const wireType = tag % 8;
    const value = wireType === 0 || wireType === 2 ? next() : undefined;
    const size = [0, 8, Number(value), 0, 0, 4][wireType];
    openGroups += Number(wireType === 3) - Number(wireType === 4);
    if (size === undefined || at + size > bytes.length || tag < 8 || openGroups < 0) throw malformed();
    at += size;
    if (openGroups === 0) yield [Math.floor(tag / 8), wireType === 2 ? bytes.subarray(at - size, at) : value];
  }
  if (openGroups > 0) throw malformed();
}

function varint(value: number | bigint): Uint8Array {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return Uint8Array.of(...bytes, Number(rest));
}

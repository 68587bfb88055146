/** A serialisable protobuf message. Maps are written in key order, so the output is deterministic. */
export interface Message {
  serializeBinary(): Uint8Array;
}

/** The fields of a generated message class, derived from its setters: `setChannelId` gives `channelId`. */
type Fields<M> = {
  readonly [Key in keyof M as Key extends `set${infer Field}`
    ? Uncapitalize<Field>
    : never]?: M[Key] extends (value: infer Value) => unknown ? Value | undefined : never;
};

/** Creates a protobuf message with these fields. An undefined field keeps its default. */
export function create<M extends Message>(Type: new () => M, fields: NoInfer<Fields<M>>): M {
  const message = new Type();
  for (const [field, value] of Object.entries(fields))
    if (value !== undefined) setField(message, field, value);
  return message;
}

/** Creates and serialises a protobuf message. */
export function encode<M extends Message>(Type: new () => M, fields: NoInfer<Fields<M>>): Uint8Array {
  return create(Type, fields).serializeBinary();
}

/** Calls the setter of a message's field. */
export function setField(message: object, field: string, value: unknown): void {
  Reflect.get(message, `set${field.charAt(0).toUpperCase()}${field.slice(1)}`).call(message, value);
}

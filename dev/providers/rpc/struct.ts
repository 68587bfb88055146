import struct from "google-protobuf/google/protobuf/struct_pb.js";
import type { Props } from "./values.js";

/** Converts a protobuf struct to properties. Returns an empty object if the struct is missing. */
export function fromStruct(message: struct.Struct | undefined): Props {
  return (message?.toJavaScript() ?? {}) as Props;
}

/** Converts properties to a protobuf struct. */
export function toStruct(props: Props): struct.Struct {
  return struct.Struct.fromJavaScript(props as Parameters<typeof struct.Struct.fromJavaScript>[0]);
}

/**
 * Reads what a peer's channels trust, for the exporter. It has no key: it repeats discovery requests that the stack has
 * signed, which carry no timestamp. It also has no protobuf library, and needs only the PEM blocks of a response.
 */

import { X509Certificate } from "node:crypto";
import { connect } from "node:http2";
import type { Duplex } from "node:stream";
import { connect as connectTls } from "node:tls";
import { fingerprintOf } from "../../../protocols/formats/certificate-summary.js";
import { Cursor } from "../../../protocols/formats/cursor.js";
import { limits } from "../../../runtime/limits.js";
import type { ObservedTrust } from "../../../topology/plan/monitoring/trust.js";
import { trustId } from "../../../topology/plan/monitoring/trust.js";

/** Sends a signed request for a channel's configuration. @throws Error if the peer does not return it */
export async function queryTrust(socket: Duplex, request: Uint8Array): Promise<ObservedTrust> {
  const response = await unaryCall(socket, "/discovery.Discovery/Discover", request);
  // Response.results, QueryResult.config_result, ConfigResult.msps
  const msps = fieldsOf(response, 1).flatMap((result) =>
    fieldsOf(result, 2).flatMap((one) => fieldsOf(one, 1)),
  );
  if (msps.length === 0) throw new Error("the peer returned no configuration");
  const blocks = [
    ...response.toString("latin1").matchAll(/-----BEGIN (CERTIFICATE|X509 CRL)-----([^-]+)-----END/g),
  ];
  const derOf = (kind: string) =>
    blocks.flatMap((one) => (one[1] === kind ? [Buffer.from(one[2] ?? "", "base64")] : []));
  const revocations: Record<string, number> = {};
  for (const { issuer, entries } of derOf("X509 CRL").map(readCrl))
    revocations[issuer] = Math.max(revocations[issuer] ?? 0, entries);
  const cas = derOf("CERTIFICATE").map((der) => fingerprintOf(new X509Certificate(der).publicKey));
  const members = msps.map((entry) => String(fieldsOf(entry, 1)[0]));
  return { revocations, trusted: [...new Set([...cas, ...members].map(trustId))] };
}

/** Returns the length-delimited fields with this number. The messages that are read have no other kind. */
function fieldsOf(message: Buffer, number: number): Buffer[] {
  const found: Buffer[] = [];
  const cursor = new Cursor(message, 0);
  while (cursor.offset < message.length) {
    const tag = cursor.varint();
    const field = cursor.field();
    if (tag === number * 8 + 2) found.push(field);
  }
  return found;
}

/** Splits DER content into its elements. */
function elementsOf(der: Buffer): { readonly tag: number; readonly content: Buffer }[] {
  const elements = [];
  for (let offset = 0; offset + 1 < der.length;) {
    const first = der.readUInt8(offset + 1);
    const size = first < 128 ? 0 : first - 128;
    const start = offset + 2 + size;
    const end = start + (size === 0 ? first : der.readUIntBE(offset + 2, size));
    elements.push({ tag: der.readUInt8(offset), content: der.subarray(start, end) });
    offset = end;
  }
  return elements;
}

const sequenceTag = 0x30;
const commonNameOid = Buffer.from([0x06, 0x03, 0x55, 0x04, 0x03]);

/** Returns the common name of a CRL's issuer, and the number of its entries (RFC 5280, section 5.1). */
function readCrl(der: Buffer): { readonly issuer: string; readonly entries: number } {
  const firstIn = (bytes: Buffer) => elementsOf(bytes)[0]?.content ?? Buffer.alloc(0);
  const [, name, entries] = elementsOf(firstIn(firstIn(der))).filter(({ tag }) => tag === sequenceTag);
  const issuer = name?.content.subarray(name.content.indexOf(commonNameOid) + commonNameOid.length);
  return {
    issuer: String(issuer && firstIn(issuer)),
    entries: entries ? elementsOf(entries.content).length : 0,
  };
}

/** The response is public, and comes from the exporter's own server or cluster, so any certificate is accepted. */
async function unaryCall(socket: Duplex, path: string, message: Uint8Array): Promise<Buffer> {
  const session = connect("https://peer", {
    createConnection: () => connectTls({ socket, rejectUnauthorized: false, ALPNProtocols: ["h2"] }),
  }).on("error", () => {});
  try {
    const headers = { ":method": "POST", ":path": path, "content-type": "application/grpc", te: "trailers" };
    const stream = session.request(headers, { signal: AbortSignal.timeout(limits.answerSeconds * 1000) });
    const prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(message.length, 1);
    stream.end(Buffer.concat([prefix, message]));
    const chunks: Buffer[] = [];
    let bytes = 0;
    for await (const chunk of stream) {
      bytes += chunk.length;
      if (bytes > limits.outputBytes) throw new Error("the response is too large");
      chunks.push(chunk);
    }
    return Buffer.concat(chunks).subarray(prefix.length);
  } finally {
    session.destroy();
    socket.destroy();
  }
}

/**
 * A client for the RPC port of an SM node: GB/T 38636 with the cipher suite ECC-SM4-SM3 and a client certificate. Neither
 * Node.js nor a library has this protocol. It supports no other suite, no resumption and no renegotiation.
 */
import { randomBytes, timingSafeEqual, X509Certificate } from "node:crypto";
import { Duplex } from "node:stream";
import {
  derSignature,
  hmacSm3,
  isSignedWith,
  sm2Encrypt,
  sm2ScalarIn,
  sm2Sign,
  sm2Verify,
  sm3,
} from "../../protocols/fisco/sm.js";
import { certificatesIn } from "../../protocols/formats/certificate-summary.js";
import { ByteQueue } from "../../runtime/bytes.js";
import { limits } from "../../runtime/limits.js";
import { withTimeout } from "../../runtime/timeout.js";
import type { TlsClient } from "../tls-over.js";
import { contentType, protocolVersion, RecordCipher, Records, withLength } from "./sm-records.js";

const cipherSuite = Buffer.of(0xe0, 0x13);

const message = {
  clientHello: 1,
  serverHello: 2,
  certificate: 11,
  serverKeyExchange: 12,
  certificateRequest: 13,
  serverHelloDone: 14,
  certificateVerify: 15,
  clientKeyExchange: 16,
  finished: 20,
} as const;

/** A node sends four certificates of about 500 bytes. Each may cost the verification of a signature. */
const maxCertificates = 8;
const maxMessageBytes = 16 * 1024;

/**
 * Like `tlsOver`, for SM TLS. The CAs in `ca` are pinned: one of them must have signed the server's certificate or its CA.
 * @param name the common name that the server's certificate must have
 * @throws Error when the handshake fails or times out; the stream is then destroyed
 */
export async function smTlsOver(socket: Duplex, name: string, client: TlsClient): Promise<Duplex> {
  const seconds = limits.handshakeSeconds;
  const records = new Records(socket.on("error", () => {}));
  const timedOut = () => new Error(`no TLS handshake within ${seconds} s`);
  try {
    await withTimeout(seconds, handshake(records, name, client), timedOut);
  } catch (error) {
    socket.destroy();
    throw error;
  }
  return new Duplex({
    allowHalfOpen: false,
    read() {
      nextData(records).then(
        (data) => this.push(data),
        (error: Error) => this.destroy(error),
      );
    },
    write(data: Buffer, _encoding, done) {
      records.send(contentType.data, data);
      done();
    },
    destroy(error, done) {
      socket.destroy();
      done(error);
    },
  });
}

/** Against CBC attacks, OpenSSL may send one empty record before each record with data. */
async function nextData(records: Records): Promise<Buffer | null> {
  for (let attempt = 0; attempt < 2; attempt++) {
    const data = await records.receive(contentType.data);
    if (data?.length !== 0) return data ?? null;
  }
  throw new Error("TLS: the server sends empty records");
}

async function handshake(records: Records, name: string, client: TlsClient): Promise<void> {
  const scalar = sm2ScalarIn(client.key ?? "");
  if (!scalar) throw new Error("SM TLS needs a client key on SM2");
  const messages = new Messages(records);
  const clientRandom = randomBytes(32);
  const noSession = withLength(1);
  const noCompression = withLength(1, Buffer.of(0));
  messages.send(
    message.clientHello,
    protocolVersion,
    clientRandom,
    noSession,
    withLength(2, cipherSuite),
    noCompression,
  );

  const serverRandom = randomIn(await messages.receive(message.serverHello));
  const presented = certificateList(await messages.receive(message.certificate));
  const signing = requireTrusted(presented, name, client.ca);
  const signature = (await messages.receive(message.serverKeyExchange)).subarray(2);
  // The standard sends the encryption certificate second, and TASSL last.
  const encryption = presented.findLast(({ raw }) =>
    sm2Verify(pointOf(signing), Buffer.concat([clientRandom, serverRandom, withLength(3, raw)]), signature),
  );
  if (!encryption) throw new Error("TLS: the server has not signed its encryption certificate");
  await messages.receive(message.certificateRequest);
  await messages.receive(message.serverHelloDone);

  const own = certificatesIn(client.certificate ?? "").map((pem) =>
    withLength(3, new X509Certificate(pem).raw),
  );
  const premaster = Buffer.concat([protocolVersion, randomBytes(46)]);
  messages.send(message.certificate, withLength(3, ...own));
  messages.send(message.clientKeyExchange, withLength(2, sm2Encrypt(pointOf(encryption), premaster)));
  messages.send(message.certificateVerify, withLength(2, derSignature(sm2Sign(scalar, messages.digest()))));

  const master = prf(premaster, "master secret", Buffer.concat([clientRandom, serverRandom]), 48);
  const keys = prf(master, "key expansion", Buffer.concat([serverRandom, clientRandom]), 96);
  records.send(contentType.changeCipherSpec, Buffer.of(1));
  records.outgoing = new RecordCipher(keys.subarray(0, 32), keys.subarray(64, 80));
  messages.send(message.finished, prf(master, "client finished", messages.digest(), 12));

  const expected = prf(master, "server finished", messages.digest(), 12);
  await messages.receiveCipherChange();
  records.incoming = new RecordCipher(keys.subarray(32, 64), keys.subarray(80, 96));
  const finished = await messages.receive(message.finished);
  if (finished.length !== expected.length || !timingSafeEqual(finished, expected))
    throw new Error("TLS: the handshake was altered");
}

/** The messages of a handshake, which may span records or share one. */
class Messages {
  readonly #records: Records;
  readonly #received = new ByteQueue();
  readonly #transcript: Buffer[] = [];

  constructor(records: Records) {
    this.#records = records;
  }

  send(type: number, ...parts: readonly Uint8Array[]): void {
    const bytes = Buffer.concat([Buffer.of(type), withLength(3, ...parts)]);
    this.#transcript.push(bytes);
    this.#records.send(contentType.handshake, bytes);
  }

  async receive(type: number): Promise<Buffer> {
    const header = await this.#take(4);
    const length = header.readUIntBE(1, 3);
    if (header[0] !== type) throw new Error(`TLS: unexpected handshake message of type ${header[0]}`);
    if (length > maxMessageBytes) throw new Error("TLS: a handshake message is too large");
    const body = await this.#take(length);
    this.#transcript.push(header, body);
    return body;
  }

  /** Plain text that is still buffered must not pass for the encrypted `Finished`. */
  async receiveCipherChange(): Promise<void> {
    const content = await this.#next(contentType.changeCipherSpec);
    if (this.#received.length > 0 || !content.equals(Buffer.of(1)))
      throw new Error("TLS: the handshake was altered");
  }

  /** Returns the hash of all messages so far. */
  digest(): Buffer {
    return sm3(Buffer.concat(this.#transcript));
  }

  async #take(count: number): Promise<Buffer> {
    for (;;) {
      const taken = this.#received.take(count);
      if (taken) return taken;
      this.#received.push(await this.#next(contentType.handshake));
    }
  }

  async #next(type: number): Promise<Buffer> {
    const content = await this.#records.receive(type);
    if (!content) throw new Error("the connection was closed during the TLS handshake");
    return content;
  }
}

function randomIn(hello: Buffer): Buffer {
  const suiteAt = 35 + (hello[34] ?? 0);
  if (
    !hello.subarray(0, 2).equals(protocolVersion) ||
    !hello.subarray(suiteAt, suiteAt + 2).equals(cipherSuite)
  )
    throw new Error("TLS: the server has chosen another version or cipher suite");
  return hello.subarray(2, 34);
}

function certificateList(body: Buffer): X509Certificate[] {
  const certificates: X509Certificate[] = [];
  try {
    for (let at = 3; at < body.length && certificates.length < maxCertificates;) {
      const end = at + 3 + body.readUIntBE(at, 3);
      const certificate = new X509Certificate(body.subarray(at + 3, end));
      pointOf(certificate);
      certificates.push(certificate);
      at = end;
    }
  } catch (cause) {
    throw new Error("TLS: the server has sent a malformed certificate", { cause });
  }
  return certificates;
}

/** Returns the server's signing certificate. @throws Error unless it is valid, has this name and comes from a pinned CA */
function requireTrusted(
  [leaf, ...others]: readonly X509Certificate[],
  name: string,
  ca: string,
): X509Certificate {
  const pinned = certificatesIn(ca).map((pem) => new X509Certificate(pem));
  const isPinned = (one: X509Certificate) => pinned.some((issuer) => hasSigned(issuer, one));
  if (leaf && !isCurrent(leaf))
    throw new Error("TLS: the server's certificate has expired, or is not yet valid");
  if (!leaf || !(isPinned(leaf) || others.some((issuer) => hasSigned(issuer, leaf) && isPinned(issuer))))
    throw new Error("TLS: no trusted CA has signed the server's certificate");
  if (!leaf.subject.split("\n").includes(`CN=${name}`))
    throw new Error(`TLS: the server's certificate is not that of ${name}`);
  return leaf;
}

const isCurrent = ({ validFrom, validTo }: X509Certificate) =>
  Date.parse(validFrom) <= Date.now() && Date.now() <= Date.parse(validTo);

/** `X509Certificate.verify` does not pass SM2's user ID, and rejects valid signatures. */
function hasSigned(issuer: X509Certificate, certificate: X509Certificate): boolean {
  if (!issuer.ca || issuer.subject !== certificate.issuer || !isCurrent(issuer)) return false;
  return isSignedWith(pointOf(issuer), certificate.raw);
}

const pointOf = ({ publicKey }: X509Certificate) =>
  publicKey.export({ type: "spki", format: "der" }).subarray(-65);

/** The pseudorandom function of RFC 5246, 5, with SM3. */
function prf(secret: Buffer, label: string, seed: Buffer, length: number): Buffer {
  const input = Buffer.concat([Buffer.from(label), seed]);
  let chained: Buffer = input;
  let output: Buffer = Buffer.alloc(0);
  while (output.length < length) {
    chained = hmacSm3(secret, chained);
    output = Buffer.concat([output, hmacSm3(secret, chained, input)]);
  }
  return output.subarray(0, length);
}

import { X509Certificate } from "node:crypto";
import type { Duplex } from "node:stream";
import { connect, type TLSSocket } from "node:tls";
import { limits } from "../runtime/limits.js";

/** A client certificate and the trusted CA, in PEM. */
export interface TlsClient {
  /** The only trusted CA. */
  readonly ca: string;
  /** The client certificate, presented if the server requires one. Its private key is in `key`. */
  readonly certificate?: string;
  readonly key?: string;
}

/**
 * Runs TLS inside a stream that the caller opened, e.g. a TCP connection forwarded by a server.
 * @param host name or address that the server's certificate must name
 * @param protocol the ALPN protocol, e.g. `h2`
 * @throws Error when the handshake fails or times out; the stream is then destroyed
 */
export function tlsOver(
  socket: Duplex,
  host: string,
  { ca, certificate, key }: TlsClient,
  protocol?: string,
): Promise<TLSSocket> {
  const secure = connect({
    socket,
    host,
    ca,
    minVersion: "TLSv1.2",
    ...(protocol === undefined ? {} : { ALPNProtocols: [protocol] }),
    ...(certificate === undefined ? {} : { cert: certificate }),
    ...(key === undefined ? {} : { key }),
  });
  return waitForHandshake(socket, secure, limits.handshakeSeconds);
}

/**
 * Checks that a server completes a TLS handshake, and closes the connection. Any certificate is accepted, because no
 * application data is exchanged.
 * @throws Error when the handshake fails or times out
 */
export async function probeTls(socket: Duplex, protocol: string): Promise<void> {
  const secure = connect({ socket, rejectUnauthorized: false, ALPNProtocols: [protocol] });
  await waitForHandshake(socket, secure, limits.answerSeconds);
  // Without the client's last handshake message, the server logs an error.
  secure.on("error", () => {}).end(() => secure.destroy());
}

/**
 * Returns the certificate that a server presents, without verifying it, and closes the connection.
 * @param client for a server that requires a client certificate
 * @throws Error when the handshake fails or times out
 */
export async function presentedCertificate(
  socket: Duplex,
  client: TlsClient | undefined,
): Promise<X509Certificate> {
  const secure = connect({
    socket,
    rejectUnauthorized: false,
    ...(client ? { cert: client.certificate, key: client.key } : { ALPNProtocols: ["h2"] }),
  });
  const certificate = (await waitForHandshake(socket, secure, limits.answerSeconds)).getPeerCertificate();
  secure.on("error", () => {}).destroy();
  return new X509Certificate(certificate.raw);
}

/** Waits for the handshake on `socket` to complete. Destroys the stream on failure. */
function waitForHandshake(socket: Duplex, secure: TLSSocket, seconds: number): Promise<TLSSocket> {
  return new Promise((resolve, reject) => {
    const failed = (error: Error) => {
      clearTimeout(timer);
      // Ignore any TLS alert that arrives after the connection was abandoned.
      secure.on("error", () => {});
      socket.destroy();
      reject(error);
    };
    const timer = setTimeout(() => failed(new Error(`no TLS handshake within ${seconds} s`)), seconds * 1000);
    const closed = () => failed(new Error("the connection was closed during the TLS handshake"));
    secure.once("error", failed);
    secure.once("close", closed);
    secure.once("close", () => socket.destroy());
    secure.once("secureConnect", () => {
      clearTimeout(timer);
      secure.off("error", failed);
      secure.off("close", closed);
      resolve(secure);
    });
  });
}

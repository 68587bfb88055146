import { createServer, type Server, type TLSSocket } from "node:tls";
import { type Credentials, commonName, expectingEcKeyError, hasBasicConstraints } from "./certificates.js";
import { encodeFrame, type Frame, frameReader, kinds } from "./frames.js";
import type { Log } from "./log.js";
import { simulatedVersion } from "./node-config.js";
import { listening, peerTls } from "./p2p.js";

/** Options of the SDK channel server. */
export interface ChannelOptions {
  readonly listen: { readonly ip: string; readonly port: number };
  readonly credentials: Credentials;
  /** Required issuer of SDK certificates. If undefined, any certificate that chains to the CA is accepted. */
  readonly issuer: string | undefined;
  readonly log: Log;
  /** Handles one JSON-RPC request. */
  answer(request: string): string;
}

/** Opens the SDK port, which serves JSON-RPC in channel frames over mutual TLS. */
export async function openChannel(options: ChannelOptions): Promise<Server> {
  const { credentials, log } = options;
  const server = createServer(
    {
      ...peerTls(credentials),
      requestCert: true,
      rejectUnauthorized: true,
    },
    (socket) => serve(options, socket),
  );
  server.on("tlsClientError", (error, socket) =>
    log.write(
      "error",
      `[CHANNEL][ChannelServer] handshake failed,endpoint=${socket.remoteAddress}:${socket.remotePort},what=${error.message}`,
    ),
  );
  await listening(server, options.listen, "rpc.channel_listen_port");
  return server;
}

function serve({ issuer, log, answer }: ChannelOptions, socket: TLSSocket): void {
  const endpoint = `${socket.remoteAddress}:${socket.remotePort}`;
  socket.on("error", () => undefined);
  const certificate = socket.getPeerX509Certificate();
  if (!certificate) return void socket.destroy();
  if (issuer !== undefined && certificate.issuer !== issuer) {
    log.write(
      "error",
      `[CHANNEL][ChannelServer] the SDK certificate was issued by another agency,endpoint=${endpoint},` +
        `issuer=${commonName(certificate.issuer)},wanted=${commonName(issuer)}. check_cert_issuer=true`,
    );
    return void socket.destroy();
  }
  if (certificate.publicKey.asymmetricKeyType === "rsa" && hasBasicConstraints(certificate)) {
    log.write(
      "error",
      `[CHANNEL][ChannelServer] handshake failed,endpoint=${endpoint},what=${expectingEcKeyError}`,
    );
    return void socket.destroy();
  }
  const read = frameReader();
  socket.on("data", (piece: Buffer) => {
    try {
      for (const frame of read(piece)) socket.write(encodeFrame(reply(frame, answer)));
    } catch (error) {
      socket.destroy(error instanceof Error ? error : undefined);
    }
  });
}

function reply(frame: Frame, response: (request: string) => string): Frame {
  const same = { kind: frame.kind, sequence: frame.sequence, result: 0 };
  if (frame.kind === kinds.handshake)
    return { ...same, content: JSON.stringify({ protocol: 3, nodeVersion: simulatedVersion }) };
  if (frame.kind === kinds.heartbeat) return { ...same, content: JSON.stringify({ heartBeat: 1 }) };
  if (frame.kind === kinds.rpc) return { ...same, content: response(frame.content) };
  return { ...same, result: 100, content: "" };
}

import { Agent, type ClientRequestArgs } from "node:http";
import type { Duplex } from "node:stream";
import { tlsOver } from "../tls-over.js";

export interface TunnelAgentOptions {
  /** Opens a byte stream to the registry, e.g. a TCP connection from its server. */
  readonly open: () => Promise<Duplex>;
  /** Address that the certificate must name. */
  readonly address: string;
  /** The only trusted CA, PEM. */
  readonly caCertificate: string;
  /** Maximum number of concurrent connections. */
  readonly connections: number;
}

/** An HTTP agent whose connections run TLS inside streams that the caller opens. */
export class TunnelAgent extends Agent {
  readonly #options: TunnelAgentOptions;

  constructor(options: TunnelAgentOptions) {
    super({ keepAlive: true, maxSockets: options.connections });
    this.#options = options;
  }

  override createConnection(
    _: ClientRequestArgs,
    callback?: (error: Error | null, stream: Duplex) => void,
  ): undefined {
    this.#secure().then(
      (stream) => callback?.(null, stream),
      // On error, Node's own agent passes no stream either. The cast is needed because the type requires one.
      (error: Error) => callback?.(error, undefined as unknown as Duplex),
    );
    return undefined;
  }

  async #secure(): Promise<Duplex> {
    const { open, address, caCertificate } = this.#options;
    const socket = await open();
    const secure = await tlsOver(socket, address, { ca: caCertificate });
    // The TLS layer does not detect the end of its stream while writes are pending. Destroy it explicitly, or the agent
    // would count the dead connection towards its limit, or reuse it.
    const ended = () => setImmediate(() => secure.destroy());
    socket.once("end", ended);
    socket.once("close", ended);
    return secure;
  }
}

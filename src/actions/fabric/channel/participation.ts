import type { Duplex } from "node:stream";
import { z } from "zod";
import { type HttpResponse, http, httpGet, httpPost } from "../../../runtime/exchange.js";
import type { Runtime } from "../../../runtime/runtime.js";
import type { ChannelOrderer, DialledOrderer } from "../../../topology/fabric/state/specs.js";
import { type TlsClient, tlsOver } from "../../tls-over.js";
import type { ConfigureChannelSecrets } from "../specs.js";

/** A channel as reported by an orderer (Fabric's `types.ChannelInfo`). */
const channelInfo = z.object({
  name: z.string(),
  /** `consenter`: takes part in ordering. `follower`: only replicates blocks. */
  consensusRelation: z.enum(["consenter", "follower", "config-tracker", "other"]),
  /** `onboarding`: replicating missing blocks. */
  status: z.enum(["active", "onboarding", "inactive", "failed"]),
  height: z.number(),
});

/** A channel as reported by an orderer. */
export type ChannelAtOrderer = z.infer<typeof channelInfo>;

/** The channels of an orderer (Fabric's `types.ChannelList`). */
const channelList = z.object({
  systemChannel: z.object({ name: z.string() }).nullish(),
  channels: z.array(z.object({ name: z.string() })).nullish(),
});

/**
 * Returns a client for an orderer's admin port.
 * @param clients TLS client credentials by organisation
 * @throws Error when the orderer has no admin port, or there are no credentials for it
 */
export function adminPortOf(
  orderer: ChannelOrderer,
  clients: ConfigureChannelSecrets["clients"],
  runtime: Runtime,
): Participation {
  const client = clients[orderer.organization];
  if (!client || !orderer.admin) throw new Error(`${orderer.name} has no admin port`);
  return new Participation({ ...orderer, ...orderer.admin }, client, runtime);
}

const base = "/participation/v1/channels";

/**
 * A client for an orderer's channel participation API. The admin port is reachable only from the orderer's own server
 * and requires mutual TLS.
 */
export class Participation {
  readonly #orderer: Omit<DialledOrderer, "tlsCaCertificate">;
  readonly #client: TlsClient;
  readonly #runtime: Runtime;

  /** @param orderer the orderer, with `host` and `port` set to its admin endpoint */
  constructor(orderer: Omit<DialledOrderer, "tlsCaCertificate">, client: TlsClient, runtime: Runtime) {
    this.#orderer = orderer;
    this.#client = client;
    this.#runtime = runtime;
  }

  /** Lists the orderer's channels. Only a network that was created on Kafka has a system channel. */
  async channels(): Promise<{ readonly system: string | undefined; readonly others: readonly string[] }> {
    const response = await this.#query((socket) => httpGet(socket, this.#orderer.name, base));
    const found = channelList.parse(
      JSON.parse(this.#expectStatus(response, [200], "list its channels").body),
    );
    return { system: found.systemChannel?.name, others: (found.channels ?? []).map(({ name }) => name) };
  }

  /** Returns the channel's state on the orderer, or undefined when it has not joined. */
  async channel(name: string): Promise<ChannelAtOrderer | undefined> {
    const response = await this.#query((socket) => httpGet(socket, this.#orderer.name, `${base}/${name}`));
    if (response.status === 404) return undefined;
    return channelInfo.parse(
      JSON.parse(this.#expectStatus(response, [200], `describe channel ${name}`).body),
    );
  }

  /**
   * Joins the channel of this configuration block. With the genesis block, a consenter takes part immediately; with a
   * later block, it first replicates the preceding blocks.
   */
  async join(block: Uint8Array): Promise<void> {
    const boundary = "consortium-config-block";
    const body = Buffer.concat([
      Buffer.from(
        `--${boundary}\r\nContent-Disposition: form-data; name="config-block"; filename="config.block"\r\n` +
          "Content-Type: application/octet-stream\r\n\r\n",
      ),
      block,
      Buffer.from(`\r\n--${boundary}--\r\n`),
    ]);
    const response = await this.#query((socket) =>
      httpPost(socket, this.#orderer.name, base, body, `multipart/form-data; boundary=${boundary}`),
    );
    // 405: already joined.
    this.#expectStatus(response, [201, 405], "join the channel");
  }

  /** Leaves a channel. The orderer deletes its ledger for that channel. */
  async leave(name: string): Promise<void> {
    const request = { method: "DELETE", path: `${base}/${name}`, headers: { Host: this.#orderer.name } };
    const response = await this.#query((socket) => http(socket, request));
    this.#expectStatus(response, [204, 404], `leave channel ${name}`);
  }

  async #query(request: (socket: Duplex) => Promise<HttpResponse>): Promise<HttpResponse> {
    const { name, host, port } = this.#orderer;
    const service = await this.#runtime.to(this.#orderer);
    return request(await tlsOver(await service.dial(host, port), name, this.#client));
  }

  #expectStatus(response: HttpResponse, expected: readonly number[], what: string): HttpResponse {
    if (expected.includes(response.status)) return response;
    throw new Error(`${this.#orderer.name} failed to ${what}: ${response.status} ${response.body.trim()}`);
  }
}

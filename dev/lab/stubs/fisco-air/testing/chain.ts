import { type ChildProcess, spawn } from "node:child_process";
import { createECDH, createPrivateKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { build } from "esbuild";
import { z } from "zod";
import { root } from "../../../../../src/runtime/checkout.js";
import { freePorts } from "../../../../../test/support/runtime/ports.js";
import { nodeBundle } from "../../../../tools/bundle.js";
import { bytesOf, keccak } from "../../fisco/abi.js";
import { accountOf } from "../../fisco/signature.js";
import { issue } from "../../testing/certificates.js";
import { encodeTransaction, hashOf, type TransactionFields } from "../tars-transaction.js";

/** A program with its leading arguments. */
export type Command = readonly [string, ...string[]];

/** Returns a fixed private key, so that node ids, accounts and transaction hashes are the same in every run. */
const keyOf = (name: string): Buffer => bytesOf(keccak(Buffer.from(name)));

const response = z.looseObject({ result: z.unknown().optional(), error: z.unknown().optional() });
export type Response = z.infer<typeof response>;

/** Bundles the stub into a temporary directory, and returns the command that runs it. */
export async function stubCommand(): Promise<Command> {
  const outfile = join(mkdtempSync(join(tmpdir(), "air-stub-")), "node.mjs");
  await build({
    ...nodeBundle,
    absWorkingDir: root,
    entryPoints: ["dev/lab/stubs/fisco-air/main.ts"],
    outfile,
  });
  return [process.execPath, outfile];
}

/** Polls until a condition holds. A rejection counts as false. @throws Error after a minute */
export async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 60_000;
  while (!(await holds().catch(() => false))) {
    if (Date.now() > deadline) throw new Error(`timed out after 60 s: ${what}`);
    await sleep(200);
  }
}

interface ChainOptions {
  readonly nodes: number;
  /** The genesis file lists this many of the first nodes, each with weight 1. */
  readonly sealers: number;
  /** `is_auth_check`. The governor is the account of `keyOf("admin")`. */
  readonly permissions: "on" | "off";
}

/** A 3.x chain on loopback, whose nodes are processes of the stub or of the real binary. */
export class AirChain {
  /** Node ids in ascending order, so that a node's number is also its index as a sealer. */
  readonly ids: readonly string[];
  /** Directory with config.toml and conf/ for the Java SDK, which connects to node 0. */
  readonly sdk: string;
  readonly #root = mkdtempSync(join(tmpdir(), "air-chain-"));
  readonly #command: Command;
  readonly #ports: readonly number[];
  readonly #running = new Map<number, ChildProcess>();
  #nonce = 0;

  /** Writes the node directories. No node is started. */
  static async create(command: Command, options: ChainOptions): Promise<AirChain> {
    return new AirChain(command, options, await freePorts(options.nodes * 2));
  }

  private constructor(command: Command, options: ChainOptions, ports: readonly number[]) {
    this.#command = command;
    this.#ports = ports;
    this.sdk = join(this.#root, "sdk");
    const keys = Array.from({ length: options.nodes }, (_, node) => nodeKey(keyOf(`node${node}`)));
    this.ids = keys.sort((one, other) => (one.id < other.id ? -1 : 1)).map(({ id }) => id);
    const ca = issue({ commonName: "chain", unit: "chain", kind: "rsa", ca: true });
    const agency = issue({
      commonName: "agency",
      unit: "agency",
      kind: "rsa",
      ca: true,
      issuer: ca,
      key: rsaKey(),
    });
    const tls = (commonName: string, name: string) => {
      const leaf = issue({
        commonName,
        unit: "node",
        kind: "rsa",
        ca: false,
        basicConstraints: true,
        issuer: agency,
        key: rsaKey(),
      });
      return {
        "conf/ca.crt": ca.pem,
        [`conf/${name}.crt`]: leaf.pem + agency.pem,
        [`conf/${name}.key`]: leaf.keyPem,
      };
    };
    const nodes = keys.map((_, node) => `127.0.0.1:${ports[node * 2]}`);
    for (const [node, { pem }] of keys.entries())
      write(this.folder(node), {
        ...tls(`node${node}`, "ssl"),
        "conf/node.pem": pem,
        "config.ini": configIni(ports.slice(node * 2)),
        "config.genesis": genesis(this.ids.slice(0, options.sealers), options.permissions),
        "nodes.json": JSON.stringify({ nodes }),
      });
    write(this.sdk, {
      ...tls("sdk", "sdk"),
      "config.toml": `[cryptoMaterial]\ncertPath = "conf"\nuseSMCrypto = "false"\n[network]\nmessageTimeout = "30000"\ndefaultGroup = "group0"\npeers = ["127.0.0.1:${ports[1]}"]\n`,
    });
  }

  folder(node: number): string {
    return join(this.#root, `node${node}`);
  }

  /** Starts nodes one after the other, each until it answers. */
  async start(...nodes: readonly number[]): Promise<void> {
    for (const node of nodes) {
      const child = this.spawn(node);
      child.stdout?.resume();
      this.#running.set(node, child);
      await until(`node ${node} answers`, async () => "result" in (await this.rpc(node, "getBlockNumber")));
    }
  }

  /** Starts a node's program. The caller must end it. */
  spawn(node: number): ChildProcess {
    const [program, ...args] = this.#command;
    return spawn(program, [...args, "-c", "config.ini", "-g", "config.genesis"], {
      cwd: this.folder(node),
      stdio: ["ignore", "pipe", "inherit"],
    });
  }

  /** Ends nodes with SIGKILL. */
  async kill(...nodes: readonly number[]): Promise<void> {
    const children = nodes.flatMap((node) => this.#running.get(node) ?? []);
    await Promise.all(children.filter((child) => child.kill("SIGKILL")).map((child) => once(child, "exit")));
  }

  async remove(): Promise<void> {
    await this.kill(...this.#running.keys());
    rmSync(this.#root, { recursive: true, force: true });
  }

  /** Posts a request body with the SDK's certificate. Rejects after 30 s. */
  async post(node: number, body: string): Promise<Response> {
    const [ca, cert, key] = ["ca.crt", "sdk.crt", "sdk.key"].map((name) =>
      readFileSync(join(this.sdk, "conf", name)),
    );
    const outgoing = request(`https://127.0.0.1:${this.#ports[node * 2 + 1]}`, {
      ca,
      cert,
      key,
      checkServerIdentity: () => undefined,
      method: "POST",
      agent: false,
      signal: AbortSignal.timeout(30_000),
    });
    const [incoming] = await once(outgoing.end(body), "response");
    return response.parse(JSON.parse(await text(incoming)));
  }

  /** Calls a method of group0. */
  rpc(node: number, method: string, ...params: readonly unknown[]): Promise<Response> {
    return this.post(
      node,
      JSON.stringify({ jsonrpc: "2.0", id: 1, method, params: ["group0", "", ...params] }),
    );
  }

  /** Signs a transaction with a new nonce. */
  sign(
    content: Partial<TransactionFields>,
    account = "admin",
  ): { readonly hash: string; readonly raw: string } {
    const nonce = String(++this.#nonce);
    const defaults = {
      version: 0,
      chainId: "chain0",
      groupId: "group0",
      blockLimit: 900,
      to: "",
      data: "0x",
      abi: "",
    };
    const fields = { ...defaults, nonce, ...content };
    return { hash: hashOf(fields), raw: encodeTransaction(fields, keyOf(account)) };
  }

  /** Sends a transaction and waits for the answer. */
  send(node: number, content: Partial<TransactionFields>, account?: string): Promise<Response> {
    return this.rpc(node, "sendTransaction", this.sign(content, account).raw, false);
  }
}

function nodeKey(secret: Buffer): { readonly id: string; readonly pem: string } {
  const pair = createECDH("secp256k1");
  pair.setPrivateKey(secret);
  const point = pair.getPublicKey().subarray(1);
  const [d = "", x = "", y = ""] = [secret, point.subarray(0, 32), point.subarray(32)].map((part) =>
    part.toString("base64url"),
  );
  const key = createPrivateKey({ format: "jwk", key: { kty: "EC", crv: "secp256k1", d, x, y } });
  return { id: point.toString("hex"), pem: key.export({ type: "pkcs8", format: "pem" }).toString() };
}

/** Each node needs its own key, because the modulus is its P2P id. */
function rsaKey(): KeyObject {
  const { privateKey } = generateKeyPairSync("rsa", {
    modulusLength: 2048,
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
    publicKeyEncoding: { type: "spki", format: "pem" },
  });
  return createPrivateKey(privateKey);
}

function write(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

function configIni([p2p, rpc]: readonly number[]): string {
  return `[p2p]
listen_ip=127.0.0.1
listen_port=${p2p}
[rpc]
listen_ip=127.0.0.1
listen_port=${rpc}
[cert]
ca_path=./conf
[security]
private_key_path=conf/node.pem
[consensus]
min_seal_time=100
[storage]
data_path=data
[log]
log_path=./log
level=info
`;
}

function genesis(sealers: readonly string[], permissions: ChainOptions["permissions"]): string {
  return `[chain]
sm_crypto=false
group_id=group0
chain_id=chain0
[consensus]
consensus_type=pbft
block_tx_count_limit=1000
consensus_timeout=3000
leader_period=1
${sealers.map((id, index) => `node.${index}=${id}: 1`).join("\n")}
[version]
compatibility_version=3.16.4
[tx]
gas_limit=3000000000
[executor]
is_wasm=false
is_auth_check=${permissions === "on"}
auth_admin_account=${accountOf(keyOf("admin"))}
is_serial_execute=true
`;
}

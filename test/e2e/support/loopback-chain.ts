import { type ChildProcess, spawn } from "node:child_process";
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { build } from "esbuild";
import { z } from "zod";
import { ChannelClient } from "../../../dev/lab/stubs/fisco/channel-client.js";
import { type CnsEntry, cnsAddress, encodeInsert } from "../../../dev/lab/stubs/fisco/cns.js";
import { nodeBundle } from "../../../dev/tools/bundle.js";
import { root } from "../../../src/runtime/checkout.js";
import { fiscoMaterial } from "../../../src/topology/fisco/plan/material.js";
import type { FiscoSdk } from "../../../src/topology/fisco/plan/types.js";
import type { PlannedService } from "../../../src/topology/plan/model/service.js";
import { freePorts } from "../../support/runtime/ports.js";
import {
  generateFiscoMaterial,
  planOf,
  serversOf,
  settingsOf,
  sourcesOf,
} from "../../support/topology/fisco/chain.js";

const loopback = "127.0.0.1";

/** SDK files, by their file name in the console. */
export type SdkFiles = Readonly<Record<"ca.crt" | "sdk.crt" | "sdk.key", string>>;

/**
 * A chain on loopback with two `union` nodes and two `bank` nodes. The planner generates all files, and the lab's stub
 * runs the nodes as plain processes.
 */
export class LoopbackChain {
  readonly #folder = mkdtempSync(join(tmpdir(), "loopback-chain-"));
  readonly #plan: ReturnType<typeof planOf>;
  readonly #material: ReadonlyMap<string, string>;
  readonly #processes: ChildProcess[] = [];
  #otherChain: ReadonlyMap<string, string> | undefined;
  #consoles = 0;

  private constructor(plan: ReturnType<typeof planOf>) {
    this.#plan = plan;
    this.#material = generateChainMaterial(plan);
  }

  /** Plans a chain, writes the node files and starts the nodes in sequence. Each node connects to the earlier ones. */
  static async start(sdkCertificate: "rsa" | "ec"): Promise<LoopbackChain> {
    const chain = new LoopbackChain(await planChain(sdkCertificate));
    try {
      await chain.#run();
    } catch (error) {
      // The caller receives no chain and so cannot stop it.
      await chain.stop();
      throw error;
    }
    return chain;
  }

  async #run(): Promise<void> {
    await build({
      ...nodeBundle,
      absWorkingDir: root,
      entryPoints: { node: "dev/lab/stubs/fisco/main.ts" },
      outdir: this.#folder,
      outExtension: { ".js": ".mjs" },
    });
    for (const service of this.#plan.services.filter(({ role }) => role === "fisco-node")) {
      const folder = join(this.#folder, service.name);
      this.#write(service, "/data", folder);
      const node = spawn(process.execPath, [join(this.#folder, "node.mjs"), "-c", "config.ini"], {
        cwd: folder,
        stdio: ["ignore", "ignore", "inherit"],
      });
      this.#processes.push(node);
      await this.#until(service.name, "getBlockNumber", z.literal("0x0"));
    }
  }

  /** Ids of the nodes, sorted. */
  get nodeIds(): readonly string[] {
    return this.#plan.fisco.nodes
      .map(({ name }) => this.#material.get(fiscoMaterial.nodeId(name)) ?? "")
      .sort();
  }

  /** The `address:port` endpoints that SDKs use to connect to the nodes of the `union` agency. */
  get peers(): readonly string[] {
    return this.#sdk("union").peers;
  }

  /** Returns an agency's SDK files. */
  sdkFiles(agency: string): SdkFiles {
    return sdkFilesOf(this.#sdk(agency), this.#material);
  }

  /** Returns the agency's SDK files for another chain with the same plan: the same names, different keys. */
  otherChainSdkFiles(agency: string): SdkFiles {
    this.#otherChain ??= generateChainMaterial(this.#plan);
    return sdkFilesOf(this.#sdk(agency), this.#otherChain);
  }

  /** Writes the console files of the `union` agency, with optional overrides. Returns the console's directory. */
  console(observed: Partial<SdkFiles> = {}): string {
    const folder = join(this.#folder, `console-${this.#consoles++}`);
    const service = this.#plan.services.find(({ role }) => role === "fisco-console");
    if (!service) throw new Error("the plan has no console");
    this.#write(service, "/console", folder);
    for (const [name, text] of Object.entries(observed)) write(join(folder, "conf", name), text);
    return folder;
  }

  /** Waits until all nodes are connected, registers a contract in CNS, and waits until every node has that block. */
  async register(entry: CnsEntry): Promise<void> {
    const others = this.nodeIds.length - 1;
    await this.#untilAll("getPeers", z.array(z.unknown()).length(others));
    const files = this.sdkFiles("union");
    const credentials = { key: files["sdk.key"], certificate: files["sdk.crt"], authority: files["ca.crt"] };
    const client = await ChannelClient.open(this.peers[0] ?? "", credentials, 1);
    await client.send({ to: cnsAddress, data: encodeInsert(entry) }, 60);
    client.close();
    await this.#untilAll("getBlockNumber", z.literal("0x1"));
  }

  /** Returns the nodes' log lines about SDK connections. */
  channelLog(): string[] {
    return this.#plan.fisco.nodes
      .map(({ name }) => join(this.#folder, name, "log"))
      .flatMap((folder) => readdirSync(folder).map((file) => readFileSync(join(folder, file), "utf8")))
      .flatMap((text) => text.split("\n"))
      .filter((line) => line.includes("[CHANNEL]"));
  }

  async stop(): Promise<void> {
    await Promise.all(
      this.#processes.map(async (node) => {
        if (node.exitCode !== null || node.signalCode !== null) return;
        const ended = once(node, "exit");
        node.kill("SIGTERM");
        await ended;
      }),
    );
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #untilAll(method: string, desired: z.ZodType): Promise<void> {
    await Promise.all(this.#plan.fisco.nodes.map(({ name }) => this.#until(name, method, desired)));
  }

  /** Polls a node over JSON-RPC until the response matches. @throws Error after a minute */
  async #until(name: string, method: string, desired: z.ZodType): Promise<void> {
    const node = this.#plan.fisco.nodes.find((one) => one.name === name);
    const body = JSON.stringify({ jsonrpc: "2.0", method, params: [1], id: 1 });
    const accepted = z.object({ result: desired });
    const query = async (): Promise<unknown> =>
      (await fetch(`http://${loopback}:${node?.rpcPort}`, { method: "POST", body })).json();
    const deadline = Date.now() + 60_000;
    while (!accepted.safeParse(await query().catch(() => undefined)).success) {
      if (Date.now() > deadline)
        throw new Error(`${name}: no matching response to ${method} within a minute`);
      await sleep(100);
    }
  }

  #sdk(agency: string): FiscoSdk {
    const found = this.#plan.fisco.sdks.find((sdk) => sdk.agency === agency);
    if (!found) throw new Error(`no agency ${agency}`);
    return found;
  }

  #write(service: PlannedService, mounted: string, folder: string): void {
    for (const { path, mode, source } of service.files) {
      const text = source.kind === "text" ? source.text : this.#material.get(source.name);
      if (text === undefined) throw new Error(`${service.name}: no content for ${path}`);
      write(join(folder, relative(mounted, path)), text, Number.parseInt(mode, 8));
    }
  }
}

async function planChain(sdkCertificate: "rsa" | "ec"): Promise<ReturnType<typeof planOf>> {
  const ports = await freePorts(12);
  const node = (index: number) => {
    const [p2pPort = 0, channelPort = 0, rpcPort = 0] = ports.slice(index * 3);
    return { server: "u1", p2pPort, channelPort, rpcPort };
  };
  const { u1 } = serversOf({ u1: undefined }) ?? {};
  if (!u1) throw new Error("no server u1");
  return planOf(
    settingsOf(
      {
        version: "2.9.1",
        agencies: {
          union: { nodes: { node0: node(0), node1: node(1) } },
          bank: { nodes: { node2: node(2), node3: node(3) } },
        },
        console: { server: "u1", agency: "union" },
        acceptNoFaultTolerance: true,
        sdkCertificate,
      },
      { servers: { u1: { ...u1, address: loopback } } },
    ),
  );
}

/** Generates a plan's key material with new keys, valid from now. */
function generateChainMaterial({ fisco }: ReturnType<typeof planOf>): ReadonlyMap<string, string> {
  const { keys, timestampMs } = sourcesOf(fisco);
  const newKeys = (named: object, make: () => string) =>
    Object.fromEntries(Object.keys(named).map((id) => [id, make()]));
  return generateFiscoMaterial(fisco, {
    keys: {
      random: newKeys(keys.random, () => randomBytes(32).toString("hex")),
      rsa: newKeys(keys.rsa, rsaKey),
    },
    notBefore: new Date(Date.now() - 60_000),
    timestampMs,
  });
}

function rsaKey(): string {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return privateKey.export({ type: "pkcs1", format: "pem" }).toString();
}

function sdkFilesOf({ material }: FiscoSdk, created: ReadonlyMap<string, string>): SdkFiles {
  const text = (name: string) => created.get(name) ?? "";
  return {
    "ca.crt": text(material.ca),
    "sdk.crt": text(material.certificate),
    "sdk.key": text(material.key),
  };
}

function write(path: string, text: string, mode?: number): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
}

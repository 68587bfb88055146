/** The situations in which the real node's answers are recorded, and in which the stub must give the same. */
import { once } from "node:events";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import { encodeCall, precompiled, type Value } from "../../fisco/abi.js";
import { AirChain, type Command, type Response, until } from "./chain.js";

/** Answers by a description of the question. Node ids are replaced by `node0`, `node1`, … */
export type Answers = Record<string, unknown>;

const method =
  (address: number, signature: string) =>
  (...values: Value[]) => ({ to: precompiled(address), data: encodeCall(signature, ...values) });
const addSealer = method(0x1003, "addSealer(string,uint256)");
const addObserver = method(0x1003, "addObserver(string)");
const setWeight = method(0x1003, "setWeight(string,uint256)");
const remove = method(0x1003, "remove(string)");
const proposeWeight = method(0x10001, "createSetConsensusWeightProposal(string,uint32,bool,uint256)");
const proposeRemoval = method(0x10001, "createRmNodeProposal(string,uint256)");
const setValue = method(0x1000, "setValueByKey(string,string)");
const proposeValue = method(0x10001, "createSetSysConfigProposal(string,string,uint256)");
const harmless = method(0x100a, "keccak256Hash(bytes)")(Buffer.from("consortium"));
/** Deploys a contract that returns 42. */
const deployment = { data: "0x600a600c600039600a6000f3602a60005260206000f3" };

const consensusStatus = z.object({
  timeout: z.boolean(),
  changeCycle: z.number(),
  connectedNodeList: z.number(),
});

class Recorder {
  readonly answers: Answers = {};
  readonly chain: AirChain;

  constructor(chain: AirChain) {
    this.chain = chain;
  }

  async note(label: string, answer: Promise<unknown>): Promise<void> {
    const named = this.chain.ids.reduce(
      (text, id, node) => text.replaceAll(id, `node${node}`),
      // An exception's message starts with a path of the machine that compiled the node.
      JSON.stringify(await answer).replace(/(?<="message":").*what: /, ""),
    );
    this.answers[label] = JSON.parse(named);
  }

  /** Records nodes' answers, once their heights and peers no longer change. */
  async status(situation: string, ...nodes: readonly number[]): Promise<void> {
    const sample = async () =>
      JSON.stringify(await Promise.all(nodes.map((node) => this.chain.rpc(node, "getSyncStatus"))));
    await until(situation, async () => (await sample()) === (await sleep(1500).then(sample)));
    for (const node of nodes)
      for (const name of ["getConsensusStatus", "getSyncStatus", "getObserverList", "getPendingTxSize"])
        await this.note(`${situation}: ${name} of node${node}`, this.chain.rpc(node, name));
  }

  untilConsensus(nodes: readonly number[], holds: (status: z.infer<typeof consensusStatus>) => boolean) {
    return this.#untilAll(nodes, "getConsensusStatus", ({ result }) =>
      holds(consensusStatus.parse(JSON.parse(String(result)))),
    );
  }

  /** Waits until nodes have the height of node 0. */
  async untilInSync(...nodes: readonly number[]): Promise<void> {
    const { result: height } = await this.chain.rpc(0, "getBlockNumber");
    await this.#untilAll(nodes, "getBlockNumber", ({ result }) => result === height);
  }

  async #untilAll(nodes: readonly number[], name: string, holds: (answer: Response) => boolean) {
    for (const node of nodes)
      await until(`${name} of node${node}`, async () => holds(await this.chain.rpc(node, name)));
  }

  /** Replaces text in a node's file, and returns a function that restores the file. */
  edit(node: number, file: string, from: string | RegExp, to: string): () => void {
    const path = join(this.chain.folder(node), file);
    const before = readFileSync(path, "utf8");
    writeFileSync(path, before.replace(from, to));
    return () => writeFileSync(path, before);
  }

  /** Starts a node, and returns its exit status and error, or that it runs. */
  async launch(node: number): Promise<unknown> {
    const child = this.chain.spawn(node);
    let output = "";
    child.stdout?.on("data", (piece) => {
      output += piece;
      if (output.includes("is running...")) child.kill("SIGKILL");
    });
    const [exit] = await once(child, "close");
    if (output.includes("is running...")) return "runs";
    const phrases =
      /The Genesis Data is inconsistent with the initial Genesis Data|high than support maxVersion|open rocksDB failed|config\.genesis' not found!/;
    return { exit, message: phrases.exec(output)?.[0] };
  }
}

async function transactions(recorder: Recorder): Promise<void> {
  const { chain } = recorder;
  const first = chain.sign(harmless);
  const raw = (hex: string) => chain.rpc(0, "sendTransaction", hex, false);
  const steps: Readonly<Record<string, () => Promise<unknown>>> = {
    getGroupInfoList: () => chain.rpc(0, "getGroupInfoList"),
    getGroupList: () => chain.rpc(0, "getGroupList"),
    getSealerList: () => chain.rpc(0, "getSealerList"),
    "unknown method": () => chain.rpc(0, "getNothing"),
    "invalid JSON": () => chain.post(0, "{"),
    "no params": () => chain.post(0, '{"jsonrpc":"2.0","id":7,"method":"getGroupInfoList"}'),
    "unknown group": () =>
      chain.post(0, '{"jsonrpc":"2.0","id":7,"method":"getBlockNumber","params":["group9",""]}'),
    "hash of block 0": () => chain.rpc(0, "getBlockHashByNumber", 0),
    "hash of a missing block": () => chain.rpc(0, "getBlockHashByNumber", 99),
    "block number as text": () => chain.rpc(0, "getBlockHashByNumber", "0"),
    "missing receipt": () => chain.rpc(0, "getTransactionReceipt", first.hash, false),
    transaction: () => raw(first.raw),
    "receipt on another node": () =>
      recorder.untilInSync(3).then(() => chain.rpc(3, "getTransactionReceipt", first.hash, false)),
    "repeated transaction": () => raw(first.raw),
    "expired transaction": () => chain.send(0, { ...harmless, blockLimit: 1 }),
    "distant block limit": () => chain.send(0, { ...harmless, blockLimit: 1002 }),
    "another chain id": () => chain.send(0, { ...harmless, chainId: "chain9" }),
    "another group id": () => chain.send(0, { ...harmless, groupId: "group9" }),
    "hexadecimal nonce": () => chain.send(0, { ...harmless, nonce: "abcdef" }),
    "invalid signature": () => raw(`${chain.sign(harmless).raw.slice(0, -130)}${"0".repeat(130)}`),
    "changed field": () => raw(chain.sign(harmless).raw.replace("636861696e30", "636861696e31")),
    "address without 0x": () => chain.send(0, { ...harmless, to: harmless.to.slice(2) }),
    "address without a contract": () => chain.send(0, { ...harmless, to: `0x${"ab".repeat(20)}` }),
    "unknown method of a precompiled contract": () => chain.send(0, { ...harmless, to: precompiled(0x1003) }),
    call: () => chain.rpc(0, "call", harmless.to, harmless.data),
    "call of an address without a contract": () =>
      chain.rpc(0, "call", `0x${"ab".repeat(20)}`, harmless.data),
    deployment: () => chain.send(0, deployment),
    "system setting": () => chain.send(0, setValue("tx_count_limit", "2000")),
    getSystemConfigByKey: async () =>
      Object((await chain.rpc(0, "getSystemConfigByKey", "tx_count_limit")).result).value,
    getBlockNumber: () => chain.rpc(0, "getBlockNumber"),
  };
  for (const [label, step] of Object.entries(steps)) await recorder.note(label, step());
}

async function membership(recorder: Recorder): Promise<void> {
  const { chain } = recorder;
  const [, , , , id = ""] = chain.ids;
  const send = (label: string, content: typeof harmless) =>
    recorder.note(label, chain.send(0, content, "anyone"));
  await chain.start(4);
  await recorder.untilConsensus([0, 1, 2, 3, 4], ({ connectedNodeList }) => connectedNodeList === 5);
  await recorder.status("unregistered", 0, 4);
  await recorder.note("unregistered: getGroupPeers", chain.rpc(0, "getGroupPeers"));
  await send("addSealer of an unregistered node", addSealer(id, 1));
  await send("setWeight of an unregistered node", setWeight(id, 1));
  await send("remove of an unregistered node", remove(id));
  await send("addObserver of an invalid id", addObserver("abc"));
  await send("addObserver", addObserver(id));
  await recorder.untilInSync(4);
  await recorder.status("observer", 0, 4);
  await recorder.note("transaction through an observer", chain.send(4, harmless));
  await send("setWeight of an observer", setWeight(id, 2));
  await send("addSealer with weight 0", addSealer(id, 0));
  await recorder.untilInSync(1, 2, 3, 4);
  await sleep(1500);
  await send("remove of an observer", remove(id));
  await chain.send(0, harmless);
  await recorder.status("removed observer", 0, 4);
  await chain.send(0, addObserver(id));
  await recorder.untilInSync(4);
  await send("addSealer", addSealer(id, 1));
  await recorder.untilInSync(4);
  await recorder.status("new sealer", 0, 4);
  for (let block = 0; block < 6; block++) await chain.send(0, harmless);
  await send("setWeight", setWeight(id, 3));
  await recorder.status("weight 3", 0, 4);
  await recorder.untilInSync(1, 2, 3, 4);
  await send("remove of a sealer", remove(id));
  await chain.send(0, harmless);
  await recorder.status("removed sealer", 0, 4);
  await chain.kill(4);
}

async function failures(recorder: Recorder): Promise<void> {
  const { chain } = recorder;
  await chain.kill(3);
  await recorder.untilConsensus([0], ({ connectedNodeList }) => connectedNodeList === 3);
  await recorder.status("one down", 0);
  for (let block = 0; block < 4; block++) await chain.send(0, harmless);
  await recorder.status("one down, after four blocks", 0);
  await chain.kill(2);
  await sleep(4000);
  await recorder.status("two down", 0);
  const pending = chain.sign(harmless);
  const answer = chain.rpc(0, "sendTransaction", pending.raw, false);
  await recorder.untilConsensus([0, 1], ({ changeCycle }) => changeCycle > 0);
  await recorder.status("two down, pending transaction", 0, 1);
  await recorder.note(
    "transaction that is already pending",
    chain.rpc(0, "sendTransaction", pending.raw, false),
  );
  await chain.start(2);
  await recorder.note("pending transaction after recovery", answer);
  rmSync(join(chain.folder(3), "data"), { recursive: true });
  const restore = recorder.edit(3, "config.genesis", "gas_limit=3", "gas_limit=4");
  await chain.start(3);
  await recorder.untilConsensus(
    [0, 1, 2],
    ({ timeout, connectedNodeList }) => !timeout && connectedNodeList === 4,
  );
  await sleep(8000);
  await recorder.status("another genesis", 0, 3);
  await chain.kill(3);
  restore();
  rmSync(join(chain.folder(3), "data"), { recursive: true });
  await chain.start(3);
  await recorder.untilInSync(3);
  await recorder.untilConsensus([3], ({ timeout, connectedNodeList }) => !timeout && connectedNodeList === 4);
  await recorder.status("resynchronised", 3);
}

async function permissions(recorder: Recorder): Promise<void> {
  const { chain } = recorder;
  const [sealer = "", id = ""] = chain.ids;
  await chain.start(0);
  await recorder.untilConsensus([0], ({ timeout }) => !timeout);
  await recorder.note(
    "proposal of another account",
    chain.send(0, proposeWeight(id, 0, true, 100), "anyone"),
  );
  for (const [label, content] of Object.entries({
    "addObserver without a proposal": addObserver(id),
    "transaction with permission control": harmless,
    "deployment with permission control": deployment,
    "system setting without a proposal": setValue("tx_count_limit", "2000"),
    "proposal of an unknown setting": proposeValue("nothing", "1", 100),

    "proposal to remove the last sealer": proposeRemoval(sealer, 100),
    "proposal to demote the last sealer": proposeWeight(sealer, 0, true, 100),
    "proposal of an unregistered sealer": proposeWeight(id, 1, true, 100),
    "proposal of an empty id": proposeRemoval("", 100),
    "proposal of an observer": proposeWeight(id, 0, true, 100),
    "repeated proposal of an observer, with one sealer": proposeWeight(id, 0, true, 100),
    "proposal of an observer's weight": proposeWeight(id, 2, false, 100),
    "proposal of weight 0": proposeWeight(sealer, 0, false, 100),
    "proposal of a weight": proposeWeight(sealer, 5, false, 100),
    "proposal of a sealer": proposeWeight(id, 1, true, 100),
    "proposal to remove a sealer that is down": proposeRemoval(id, 100),
    "proposal of the lowest gas limit": proposeValue("tx_gas_limit", "100000", 100),
    "proposal to raise that limit again": proposeValue("tx_gas_limit", "3000000000", 100),
  }))
    await recorder.note(label, chain.send(0, content));
  await recorder.note("getSealerList after the proposals", chain.rpc(0, "getSealerList"));
}

async function startUp(recorder: Recorder): Promise<void> {
  const attempt = async (label: string, ...change: Parameters<Recorder["edit"]>) => {
    const restore = recorder.edit(...change);
    await recorder.note(`start with ${label}`, recorder.launch(change[0]));
    restore();
  };
  await attempt("data in use", 1, "config.ini", "data_path=data", "data_path=../node0/data");
  await recorder.chain.kill(0);
  await attempt("a changed genesis", 0, "config.genesis", "gas_limit=3", "gas_limit=4");
  await attempt("a changed consensus_timeout", 0, "config.genesis", "timeout=3000", "timeout=4000");
  await attempt("a newer compatibility_version", 1, "config.genesis", "=3.16.4", "=3.17.0");
  await attempt("no gas_limit", 0, "config.genesis", /gas_limit.*/, "");
  await attempt("a host name in nodes.json", 0, "nodes.json", "127.0.0.1", "localhost");
  await attempt("an empty list in nodes.json", 0, "nodes.json", /\[.*\]/, "[]");
  await attempt("an unknown key", 0, "config.ini", "[rpc]", "[rpc]\nunknown=1");
  await attempt("P2P port 1024", 0, "config.ini", /listen_port=\d+/, "listen_port=1024");
  await attempt("min_seal_time 0", 0, "config.ini", "min_seal_time=100", "min_seal_time=0");
  await attempt("an empty node.pem", 0, "conf/node.pem", /.*/s, "");
  rmSync(join(recorder.chain.folder(0), "config.genesis"));
  await recorder.note("start without a genesis file", recorder.launch(0));
}

async function withoutPermissions(recorder: Recorder): Promise<void> {
  await recorder.chain.start(0);
  await recorder.untilConsensus([0], ({ changeCycle }) => changeCycle > 0);
  await recorder.status("alone", 0);
  await recorder.chain.start(1, 2, 3);
  await recorder.untilConsensus(
    [0, 1, 2, 3],
    ({ timeout, connectedNodeList }) => !timeout && connectedNodeList === 4,
  );
  await recorder.status("idle", 0);
  for (const part of [transactions, membership, failures]) await part(recorder);
}

/** Runs two chains with a node program, and returns its answers. Takes about two minutes. */
export async function collectAnswers(command: Command): Promise<Answers> {
  const answers: Answers = {};
  for (const [options, parts] of [
    [{ nodes: 5, sealers: 4, permissions: "off" }, [withoutPermissions]],
    [{ nodes: 2, sealers: 1, permissions: "on" }, [permissions, startUp]],
  ] as const) {
    const recorder = new Recorder(await AirChain.create(command, options));
    try {
      for (const part of parts) await part(recorder);
    } catch (error) {
      throw new Error(`failed after "${Object.keys(recorder.answers).at(-1)}"`, { cause: error });
    } finally {
      await recorder.chain.remove();
    }
    Object.assign(answers, recorder.answers);
  }
  return answers;
}

import { dispatch, encodeCall, encodeValues, keccak, type Methods, precompiled } from "../fisco/abi.js";
import type { State, Transaction } from "../fisco/ledger.js";
import { sealersOf } from "../fisco/quorum.js";
import type { Genesis } from "./config.js";
import { Evm } from "./evm.js";
import { type Outcome, statuses } from "./outcome.js";

/** Result codes of the consensus contract (bcos-executor/src/precompiled/common/Common.h). */
const codes = {
  success: 0,
  notAuthorized: -50000,
  invalidNodeId: -51100,
  lastSealer: -51101,
  invalidWeight: -51102,
  noSuchNode: -51103,
  notObserver: -51104,
} as const;

/** A result code, or the message of an exception. */
type Result = number | string;

const consensus = precompiled(0x1003);
const crypto = precompiled(0x100a);
const committee = precompiled(0x10001);
const execResult = keccak(Buffer.from("execResult(int256)"));
const cryptoMethods: Methods<string> = { "keccak256Hash(bytes)": (values) => keccak(values.bytes(0)) };

const reverted = (reason: string): Outcome => ({
  status: statuses.revert,
  output: encodeCall("Error(string)", reason),
});
const failed = (message: string): Outcome => ({ ...reverted(message), status: statuses.precompiledError });

/**
 * The consensus, crypto and committee contracts, and an EVM for all other addresses. The committee has one governor,
 * whose proposals are executed at once. Only the EVM is asynchronous, and its contracts cannot call the other three.
 */
export class Contracts implements State<Promise<Outcome>> {
  readonly members: Map<string, number>;
  /** The system settings. Only the gas limit has an effect, and only on proposals. */
  readonly settings: Map<string, string>;
  readonly #governor: string | undefined;
  readonly #evm: Evm;
  #proposals = 0;

  constructor({ sealers, authCheck, admin, gasLimit, maxTransactions, leaderPeriod, version }: Genesis) {
    this.settings = new Map([
      ["tx_count_limit", `${maxTransactions}`],
      ["tx_gas_limit", `${gasLimit}`],
      ["consensus_leader_period", `${leaderPeriod}`],
      ["compatibility_version", version],
    ]);
    this.members = new Map(sealers.map(({ nodeID, weight }) => [nodeID, weight]));
    this.#governor = authCheck ? normalised(admin) : undefined;
    this.#evm = new Evm(gasLimit);
  }

  async execute({ from, to, data }: Transaction): Promise<Outcome> {
    if (to === "") return this.#evm.run("transaction", from, undefined, data);
    const address = normalised(to);
    if (address === consensus || address === precompiled(0x1000)) return this.#direct(data);
    if (address === committee && this.#governor !== undefined) return this.#committee(from, data);
    return address === crypto ? this.call(to, data) : this.#evm.run("transaction", from, address, data);
  }

  /** Runs a method without changing the state. */
  async call(to: string, data: string): Promise<Outcome> {
    if (normalised(to) !== crypto) return this.#evm.run("call", precompiled(0), normalised(to), data);
    const output = dispatch(data, cryptoMethods);
    return output === undefined
      ? failed("CryptoPrecompiled call undefined function!")
      : { status: 0, output };
  }

  #direct(data: string): Outcome {
    if (this.#governor !== undefined) return { status: 0, output: encodeValues(codes.notAuthorized) };
    const result =
      dispatch<Result>(data, {
        "addSealer(string,uint256)": (values) => this.#change("addSealer", values.text(0), values.number(1)),
        "setWeight(string,uint256)": (values) => this.#change("setWeight", values.text(0), values.number(1)),
        "setValueByKey(string,string)": (values) => this.#set(values.text(0), values.text(1)),
        "addObserver(string)": (values) => this.#change("addObserver", values.text(0), 0),
        "remove(string)": (values) => this.#change("remove", values.text(0), 0),
      }) ?? "ConsensusPrecompiled call undefined function!";
    return typeof result === "string" ? failed(result) : { status: 0, output: encodeValues(result) };
  }

  #committee(from: string, data: string): Outcome {
    if (from !== this.#governor) return reverted("you must be governor");
    if (Number(this.settings.get("tx_gas_limit")) < 300_000)
      return { ...reverted("Execution out of gas."), status: statuses.outOfGas };
    const propose = (method: Method, id: string, weight: number): Outcome =>
      id.length <= 1 ? reverted("invalid node.") : executed(this.#change(method, id, weight));
    const executed = (result: Result): Outcome => {
      if (typeof result === "string") return reverted(result);
      const log = { address: committee.slice(2), topics: [execResult], data: encodeValues(result) };
      return { status: 0, output: encodeValues(++this.#proposals), logs: [log] };
    };
    const outcome = dispatch(data, {
      "createSetConsensusWeightProposal(string,uint32,bool,uint256)": (values) => {
        const weight = values.number(1);
        const add = values.number(2) !== 0;
        return propose(
          add ? (weight === 0 ? "addObserver" : "addSealer") : "setWeight",
          values.text(0),
          weight,
        );
      },
      "createSetSysConfigProposal(string,string,uint256)": (values) =>
        executed(this.#set(values.text(0), values.text(1))),
      "createRmNodeProposal(string,uint256)": (values) => propose("remove", values.text(0), 0),
    });
    return outcome ?? { status: statuses.revert, output: "0x" };
  }

  #set(key: string, value: string): Result {
    if (!this.settings.has(key)) return `unsupported key ${key}`;
    this.settings.set(key, value);
    return codes.success;
  }

  #change(method: Method, given: string, weight: number): Result {
    const id = given.toLowerCase();
    if (!/^[\da-f]{128}$/.test(id)) return codes.invalidNodeId;
    const current = this.members.get(id);
    const sealers = sealersOf(this.members);
    if (method === "remove") {
      if (sealers.every((sealer) => sealer === id)) return codes.lastSealer;
      return this.members.delete(id) ? codes.success : codes.noSuchNode;
    }
    if (method === "addObserver") {
      // Upstream does not check that the registered node is that sealer.
      if (current !== undefined && sealers.length === 1) return codes.lastSealer;
    } else if (weight === 0) return codes.invalidWeight;
    else if (current === undefined) return method === "addSealer" ? codes.notObserver : codes.noSuchNode;
    else if (current === 0 && method === "setWeight") return "Cannot set weight to observer.";
    this.members.set(id, weight);
    return codes.success;
  }
}

type Method = "addSealer" | "addObserver" | "setWeight" | "remove";

function normalised(address: string): string {
  return `0x${address.toLowerCase().replace(/^0x/, "")}`;
}

import type { EVM } from "@ethereumjs/evm";
import { bytesOf, encodeCall, hexOf } from "../fisco/abi.js";
import { type Outcome, statuses } from "./outcome.js";

/** Runs contracts in the order of the requests. The library is loaded on first use, since most chains need none. */
export class Evm {
  readonly #gasLimit: bigint;
  #evm: EVM | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(gasLimit: number) {
    this.#gasLimit = BigInt(gasLimit);
  }

  /**
   * @param kind the changes of a `call` are discarded
   * @param to undefined to deploy `data`
   */
  run(kind: "transaction" | "call", from: string, to: string | undefined, data: string): Promise<Outcome> {
    const outcome = this.#queue.then(() => this.#run(kind, from, to, data));
    this.#queue = outcome;
    return outcome;
  }

  async #run(...[kind, from, to, data]: Parameters<Evm["run"]>): Promise<Outcome> {
    const { createAddressFromString: address, isValidAddress } = await import("@ethereumjs/util");
    this.#evm ??= await (await import("@ethereumjs/evm")).createEVM({ allowUnlimitedContractSize: true });
    const { stateManager } = this.#evm;
    if (to !== undefined && !(isValidAddress(to) && (await stateManager.getCode(address(to))).length > 0))
      return { status: statuses.noSuchContract, output: encodeCall("Error(string)", "Call address error.") };
    await stateManager.checkpoint();
    const { createdAddress, execResult } = await this.#evm.runCall({
      caller: address(from),
      ...(to === undefined ? {} : { to: address(to) }),
      data: bytesOf(data),
      gasLimit: this.#gasLimit,
    });
    await (kind === "call" ? stateManager.revert() : stateManager.commit());
    const { exceptionError, returnValue, logs = [] } = execResult;
    if (exceptionError)
      return {
        status: exceptionError.error === "revert" ? statuses.revert : statuses.unknown,
        output: hexOf(returnValue),
      };
    return {
      status: 0,
      output: createdAddress ? "0x" : hexOf(returnValue),
      contractAddress: createdAddress?.toString() ?? "",
      logs: logs.map(([origin, topics, content]) => ({
        address: hexOf(origin).slice(2),
        topics: topics.map(hexOf),
        data: hexOf(content),
      })),
    };
  }
}

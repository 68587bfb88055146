import { sha256 } from "../../../../src/protocols/formats/sha256.js";
import { dispatch, encodeValues, keccak, type Methods, precompiled, type Values } from "./abi.js";
import { type CnsEntry, cnsAddress, cnsMethods, nameTaken } from "./cns.js";
import type { State, Transaction } from "./ledger.js";
import { notAuthorized, Permissions, tables } from "./permissions.js";
import { sealersOf } from "./quorum.js";

/** Receipt statuses by upstream's names (libethcore/TransactionException.h). */
export const statuses = {
  None: "0x0",
  PrecompiledError: "0x15",
  PermissionDenied: "0x19",
  CallAddressError: "0x1a",
} as const;

/** The result of a 2.x transaction. */
export interface Outcome {
  readonly status: keyof typeof statuses;
  readonly output: string;
  /** Address of the deployed contract. */
  readonly contractAddress?: string;
}

/** Result codes of the consensus contract (libprecompiled/Common.h). Success is the number of changed rows. */
const invalidNodeId = -51100;
const lastSealer = -51101;

/** The precompiled contracts of 2.9 that the stub supports. There is no EVM: a contract is only an address. */
export class Contracts implements State<Outcome> {
  readonly members: Map<string, number>;
  readonly #names: CnsEntry[] = [];
  readonly #deployed = new Set<string>();
  readonly #permissions = new Permissions();

  readonly #readers: Readonly<Record<string, Methods<string>>> = {
    ...this.#permissions.readers,
    [cnsAddress]: {
      [cnsMethods.byName]: (values) => encodeValues(JSON.stringify(this.#select(values.text(0)))),
      [cnsMethods.byNameAndVersion]: (values) =>
        encodeValues(JSON.stringify(this.#select(values.text(0), values.text(1)))),
    },
    [precompiled(0x5006)]: { "keccak256Hash(bytes)": (values) => keccak(values.bytes(0)) },
  };

  constructor(sealers: readonly string[]) {
    this.members = new Map(sealers.map((id) => [id, 1]));
  }

  execute({ from, to, data, hash }: Transaction): Outcome {
    if (to === "") {
      if (!this.#permissions.allows(tables.contracts, from))
        return { status: "PermissionDenied", output: "0x" };
      const contractAddress = `0x${sha256(hash).slice(0, 40)}`;
      this.#deployed.add(contractAddress);
      return { contractAddress, status: "None", output: "0x" };
    }
    const code = dispatch(data, this.#writers(from)[to] ?? {});
    return code === undefined ? this.call(to, data) : { status: "None", output: encodeValues(code) };
  }

  /** Runs a method that does not change the state. */
  call(to: string, data: string): Outcome {
    if (this.#deployed.has(to)) return { status: "None", output: "0x" };
    if (!this.#readers[to] && !this.#writers("")[to]) return { status: "CallAddressError", output: "0x" };
    const output = dispatch(data, this.#readers[to] ?? {});
    return output === undefined ? { status: "PrecompiledError", output: "0x" } : { status: "None", output };
  }

  #writers(from: string): Readonly<Record<string, Methods<number>>> {
    const guarded = (table: string, write: (values: Values) => number) => (values: Values) =>
      this.#permissions.allows(table, from) ? write(values) : notAuthorized;
    const register = (weight: number | undefined) =>
      guarded(tables.consensus, (values) => this.#register(values, weight));
    return {
      ...this.#permissions.writers(from),
      [cnsAddress]: { [cnsMethods.insert]: guarded(tables.names, (values) => this.#insert(values)) },
      // Only the permission is simulated.
      [precompiled(0x1000)]: { "setValueByKey(string,string)": guarded(tables.config, () => 1) },
      [precompiled(0x1003)]: {
        "addSealer(string)": register(1),
        "addObserver(string)": register(0),
        "remove(string)": register(undefined),
      },
    };
  }

  #select(name: string, version?: string): CnsEntry[] {
    return this.#names.filter((entry) => entry.name === name && entry.version === (version ?? entry.version));
  }

  #insert(values: Values): number {
    const name = values.text(0);
    const version = values.text(1);
    if (this.#select(name, version).length > 0) return nameTaken;
    this.#names.push({ name, version, address: values.text(2), abi: values.text(3) });
    return 1;
  }

  /** Sets a node's weight, or removes the node if the weight is undefined. */
  #register(values: Values, weight: number | undefined): number {
    const id = values.text(0).toLowerCase();
    if (id.length !== 128) return invalidNodeId;
    if (weight !== 1 && sealersOf(this.members).every((sealer) => sealer === id)) return lastSealer;
    if (weight === undefined) return Number(this.members.delete(id));
    this.members.set(id, weight);
    return 1;
  }
}

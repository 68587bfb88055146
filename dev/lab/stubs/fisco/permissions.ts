import { encodeValues, type Methods, precompiled } from "./abi.js";

/** System tables (libstorage/Common.h). The accounts of `access` are the committee. */
export const tables = {
  access: "_sys_table_access_",
  consensus: "_sys_consensus_",
  config: "_sys_config_",
  contracts: "_sys_tables_",
  names: "_sys_cns_",
} as const;

/** Result codes (libprecompiled/Common.h, libstorage/Common.h). Success is the number of changed rows. */
export const notAuthorized = -50000;
const permissionExists = -51000;
const noSuchPermission = -51001;
const committeeOnly = -51004;
const memberExists = -52000;
const noSuchMember = -52001;
const notAMember = -52002;
const isOperator = -52004;

const memberTables = [tables.access, tables.config, tables.consensus];

/**
 * The permission tables and the committee from `supported_version` 2.6 on (PermissionPrecompiled.cpp,
 * ChainGovernancePrecompiled.cpp). A grant applies at once; upstream applies it from the next block.
 */
export class Permissions {
  readonly #accounts = new Map<string, Set<string>>();
  /** The members that have voted, by proposal. All have the same weight, and more than half must agree. */
  readonly #votes = new Map<string, Set<string>>();

  /** Any account may write a table that has none. */
  allows(table: string, account: string): boolean {
    return this.#of(table).size === 0 || this.#of(table).has(account);
  }

  readonly readers: Readonly<Record<string, Methods<string>>> = {
    [precompiled(0x1005)]: {
      "queryByName(string)": (values) => {
        const table_name = values.text(0);
        const rows = [...this.#of(table_name)].map((address) => ({ address, enable_num: "0", table_name }));
        return encodeValues(`${JSON.stringify(rows)}\n`);
      },
    },
  };

  /** Returns the methods that change permissions, for a transaction of this account. */
  writers(from: string): Readonly<Record<string, Methods<number>>> {
    return {
      [precompiled(0x1005)]: {
        "insert(string,string)": (values) => this.#grant(from, values.text(0), values.text(1).toLowerCase()),
        "remove(string,string)": (values) => this.#revoke(from, values.text(0), values.text(1).toLowerCase()),
      },
      [precompiled(0x1008)]: {
        "grantCommitteeMember(address)": (values) => this.#addMember(from, values.address(0)),
        "revokeCommitteeMember(address)": (values) => this.#removeMember(from, values.address(0)),
      },
    };
  }

  #grant(from: string, table: string, account: string): number {
    if (table === tables.access) return committeeOnly;
    if (this.#of(table).has(account)) return permissionExists;
    if (!this.allows(tables.access, from)) return notAuthorized;
    this.#of(table).add(account);
    return 1;
  }

  #revoke(from: string, table: string, account: string): number {
    if (table === tables.access) return committeeOnly;
    if (this.#of(tables.access).has(account)) return notAuthorized;
    if (!this.#of(table).has(account)) return noSuchPermission;
    return this.allows(tables.access, from) ? Number(this.#of(table).delete(account)) : notAuthorized;
  }

  #addMember(from: string, account: string): number {
    const committee = this.#of(tables.access);
    if (this.#of(tables.contracts).has(account) || this.#of(tables.names).has(account)) return isOperator;
    if (committee.has(account)) return memberExists;
    if (!this.allows(tables.access, from)) return notAMember;
    if (committee.size > 0 && !this.#passes(`grant ${account}`, from)) return 0;
    for (const table of memberTables) this.#of(table).add(account);
    return 1;
  }

  #removeMember(from: string, account: string): number {
    if (!this.#of(tables.access).has(account)) return noSuchMember;
    if (!this.#of(tables.access).has(from)) return notAMember;
    if (!this.#passes(`revoke ${account}`, from)) return 0;
    for (const table of memberTables) this.#of(table).delete(account);
    return 1;
  }

  #passes(proposal: string, voter: string): boolean {
    const committee = this.#of(tables.access);
    const votes = new Set([...(this.#votes.get(proposal) ?? []), voter].filter((one) => committee.has(one)));
    this.#votes.set(proposal, votes);
    return 2 * votes.size > committee.size && this.#votes.delete(proposal);
  }

  #of(table: string): Set<string> {
    const accounts = this.#accounts.get(table) ?? new Set();
    this.#accounts.set(table, accounts);
    return accounts;
  }
}

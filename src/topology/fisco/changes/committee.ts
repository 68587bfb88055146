/** The permission control of a 2.9 chain, which has no genesis setting for it. */

import { isAir } from "../../../protocols/fisco/release.js";
import { type GovernedTable, governedTables } from "../../../protocols/fisco/transactions.js";
import type { Status } from "../../../state/status.js";
import type { FiscoPlan } from "../plan/types.js";
import { deployedChain } from "../state.js";

/**
 * Checks whether an update makes the admin account the committee of a 2.9 chain. Unless the stack file says so, it does
 * not on a chain that was created without that account.
 */
export function hasCommittee(fisco: FiscoPlan, status: Status): boolean {
  if (isAir(fisco)) return false;
  const { committee, genesis } = deployedChain(status);
  return committee !== undefined || (fisco.committee ?? (!genesis || genesis.admin !== undefined));
}

/** The accounts that may write each system table. Any account may write a table that has none. */
export type Permissions = Readonly<Record<GovernedTable, readonly string[]>>;

/** One transaction: it makes the account the first committee member, or revokes its permission for `table`. */
export interface PermissionChange {
  readonly text: string;
  readonly account: string;
  readonly table?: GovernedTable;
}

/**
 * Returns the transactions after which only committee members govern the chain, with `admin` among them.
 * @throws Error if other accounts are the committee
 */
export function permissionChanges(found: Permissions, admin: string): PermissionChange[] {
  const { committee } = found;
  if (committee.length > 0 && !committee.includes(admin))
    throw new Error(
      `fisco.genesis.permissionControl: the chain's committee is ${committee.join(", ")}, so the stack cannot govern it. No permission was changed.\n` +
        "Next: start the console with each member's account, run revokeCommitteeMember ADDRESS for every member, then run pulumi up again. To leave the permissions as they are, set fisco.genesis.permissionControl to false.",
    );
  const revocations = (["membership", "settings"] as const).flatMap((table) =>
    found[table]
      .filter((account) => account !== admin && !committee.includes(account))
      .map((account) => ({
        text: `${account} loses its permission for ${governedTables[table]}`,
        account,
        table,
      })),
  );
  const text = "committee: none → the admin account; other accounts can no longer change members or settings";
  return [...(committee.length === 0 ? [{ text, account: admin }] : []), ...revocations];
}

/** Returns who may write each table, for those that `admin` does not have alone. */
export function permissionDrift(found: Permissions, admin: string): Record<string, string> {
  return Object.fromEntries(
    Object.entries(found)
      .filter(([, accounts]) => accounts.join() !== admin)
      .map(([table, accounts]) => [table, accounts.join(", ") || "any account"]),
  );
}

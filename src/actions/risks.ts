/** The checks that an operator can override, with `--accept ID` or with {@link acceptVariable}. */

/** What each ID accepts. */
export const risks = {
  outage: "a quorum or a channel becomes unavailable",
  "data-loss": "protected volumes, and data without a replica, are lost",
  "empty-start": "a quorum or an owner's services start without their lost data. Write empty-start:NAME",
  "unread-ledger": "a ledger is not checked, and what only it has may be lost. Write unread-ledger:SERVICE",
  "lower-heights": "ledgers are below their heights at hibernation, or their nodes cannot start",
  "revoked-keys":
    "revoked keys can commit until pulumi up publishes them again, and read from peers that are catching up",
  "dropped-revocations": "published revocations that the stack file has lost are forgotten",
  "stale-state": "the Pulumi state is out of date; keys and containers that it lacks are lost",
  "pending-changes": "the recovery also applies the changes in the stack file and in sources",
  "pulumi-cloud-keys":
    "the keys in a backup are lost with the stack in Pulumi Cloud, which alone can decrypt them",
  "damaged-repository": "restic check finds damage, which may affect only other backups",
  "partial-backup": "the nodes that the backup lacks start empty, without their private data",
  "private-data-loss": "restored transactions lack private data, which only the previous volumes may have",
  "unverified-history": "no running node confirms that the backup is of the same chain",
  "unreachable-servers": "machines that ran this network cannot be inspected, and must never start again",
  "partner-outage": "other owners lose their quorum, or keys that they need",
  "partner-version": "the nodes of other owners stop following the chain unless they have been upgraded",
  "partner-fork": "the chain forks if another owner has later blocks",
  "client-ca-roles":
    "the organisation's client CAs can issue admins and nodes until the rotation is complete",
  "unfinished-operation": "a migration is unfinished, or the journal cannot be read",
} as const;

export type Risk = keyof typeof risks;

/**
 * Its value is `STACK:ID,ID`. It names the stack, so it affects no other. It is no setting, because `pulumi destroy` does
 * not read the stack file.
 */
export const acceptVariable = "CONSORTIUM_ACCEPT";

/** Returns the assignment that accepts a risk. */
export const acceptance = (stack: string, risk: Risk) => `${acceptVariable}=${stack}:${risk}`;

/**
 * Returns the IDs that a value of the variable accepts for a stack.
 * @param value default: the operator's. Only the entry point of a process omits it
 */
export function acceptedIn(stack: string, value = process.env[acceptVariable] ?? ""): string[] {
  const ids = value.startsWith(`${stack}:`) ? value.slice(stack.length + 1) : "";
  return ids.split(",").filter(Boolean);
}

/** Returns the services that `unread-ledger:SERVICE` names. */
export const unreadLedgers = (accepted: readonly string[]) =>
  accepted.flatMap((id) => /^unread-ledger:?(.*)/.exec(id)?.[1] ?? []);

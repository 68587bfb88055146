import { type Conflict, ConflictSearch } from "../../../protocols/fabric/state-database.js";
import { logProgress, logWarning } from "../../../runtime/scope.js";
import { messageOf } from "../../../runtime/ssh/errors.js";
import type { LedgerCheck } from "../../../topology/fabric/changes/state-database.js";
import type { AdminContext, FabricNode } from "../../../topology/fabric/state/specs.js";
import type { Action } from "../../action.js";
import { acceptance } from "../../risks.js";
import { OrganizationClient } from "../organization-client.js";
import { queryPeerHeight, systemCall } from "../peers.js";
import type { Secrets } from "../specs.js";
import type { Target } from "../targets.js";

/** The height up to which each channel was read. */
export type Heights = Readonly<Record<string, number>>;

export interface StateDatabaseCheckSpec extends LedgerCheck {
  readonly adminContext: AdminContext;
  readonly node: FabricNode;
  /** The path of the subject's `stateDatabase`. */
  readonly setting: string;
  /** The result of the previous stage. */
  readonly checked: Heights;
  /** Before the update changes anything, before the peer stops, or when it is in sync with its new database. */
  readonly stage: "update" | "stop" | "sync";
}

/** Number of blocks between two lines of progress. */
const progressBlocks = 10_000;

/**
 * Reads the blocks that no earlier stage has read, and fails at a write that the new database would not keep. The secrets are
 * the peer's own identity, which may read every collection that the peer is a member of.
 */
export const stateDatabaseCheck: Action<StateDatabaseCheckSpec, Secrets, Heights> = {
  run: (spec, secrets, _previous, acceptedFor) =>
    OrganizationClient.use(spec.adminContext, secrets, async (client) => {
      const { organization, stack } = spec.adminContext;
      const target = { ...organization, node: spec.node };
      // The last stage reads what a peer that is down has not delivered.
      const mayBeDown = spec.stage === "stop" || (spec.stage === "update" && spec.isResumed);
      const heights = new Map(Object.entries(spec.checked));
      for (const channel of spec.channels) {
        if (mayBeDown && (await isDown(client, target))) break;
        const { height, conflict } = await search(client, target, channel, spec).catch((error: unknown) => {
          throw new Error(unreadText(spec, channel, error));
        });
        heights.set(channel, height);
        if (!conflict) continue;
        const text = conflictText(spec, channel, conflict);
        if (!keepsState(spec) || !acceptedFor(stack).includes("data-loss")) throw new Error(text);
        logWarning(`${spec.peer} keeps an invalid transaction in ${channel}. Next: ${rebuildCommand(spec)}`);
      }
      return Object.fromEntries(heights);
    }),
};

async function isDown(client: OrganizationClient, target: Target): Promise<boolean> {
  const response = await client.query(target, systemCall("cscc", "GetChannels", []));
  return "failure" in response && response.failure === "unreachable";
}

async function search(
  client: OrganizationClient,
  target: Target,
  channel: string,
  { peer, database, replay, checked }: StateDatabaseCheckSpec,
): Promise<{ readonly height: number; readonly conflict: Conflict | undefined }> {
  const first = Object.hasOwn(checked, channel) ? (checked[channel] ?? 0) : 0;
  client.deadline.renew();
  const height = (await queryPeerHeight(client, target, channel)) ?? 0;
  const writes = new ConflictSearch(database, replay);
  let rejected: Conflict | undefined;
  if (first < height)
    await client.deliverWithPrivateData(target, channel, { first, last: height - 1 }, (number, delivered) => {
      if (number % progressBlocks === 0)
        logProgress(`checking ${channel} on ${peer} for ${database}: block ${number} of ${height}`);
      rejected = writes.add(delivered);
      return rejected ? "stop" : "continue";
    });
  return { height, conflict: rejected ?? writes.altered };
}

/** A replay skips what the peer has marked invalid. Only a new ledger validates those transactions again. */
const keepsState = ({ database, replay }: LedgerCheck) => database === "goleveldb" && replay === "rebuild";

const rebuildCommand = ({ peer }: LedgerCheck) => `npx consortium recover node ${peer} --with-data`;

const otherDatabase = ({ database }: LedgerCheck) => (database === "couchdb" ? "goleveldb" : "couchdb");

function revertText(spec: StateDatabaseCheckSpec): string {
  return spec.replay === "join"
    ? `Leave ${spec.subject} out of the channel`
    : `Set stateDatabase back to ${otherDatabase(spec)} for the organisations that you changed`;
}

function conflictText(spec: StateDatabaseCheckSpec, channel: string, conflict: Conflict): string {
  const { setting, subject, peer, database, stage, adminContext } = spec;
  const { chaincode, collection, key, block, reason } = conflict;
  const outcome =
    database === "couchdb"
      ? `${subject} would not keep a committed write with couchdb`
      : `${peer} has marked a transaction invalid that a new peer with goleveldb accepts`;
  const alternative = keepsState(spec)
    ? `To keep that transaction instead, run ${acceptance(adminContext.stack, "data-loss")} pulumi up, and then: ${rebuildCommand(spec)}`
    : conflict.isRejected
      ? `A later write does not help, so ${database} needs a new channel`
      : "Or store that value in another form, such as a string, and run pulumi up again";
  return [
    `${setting}: ${outcome}`,
    `  channel ${channel}, block ${block}, chaincode ${chaincode}, ${collection ? `collection ${collection}, ` : ""}key ${key}: ${reason}`,
    ...(stage === "sync" ? [`  It was committed while ${peer} changed its database.`] : []),
    `  ${revertText(spec)}, and run pulumi up. ${alternative}`,
  ].join("\n");
}

function unreadText(spec: StateDatabaseCheckSpec, channel: string, error: unknown): string {
  return [
    `${spec.setting}: the writes in channel ${channel} cannot be checked for ${spec.database}, because ${spec.peer} does not deliver its blocks`,
    `  ${messageOf(error)}`,
    `  The peer must be running, and the ACLs event/Block and qscc/GetChainInfo must admit its own identity. ${revertText(spec)}, repair that, and try again`,
  ].join("\n");
}

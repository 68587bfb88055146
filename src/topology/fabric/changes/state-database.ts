/** Decides which ledgers an update must read because a state database changes. */

import type { Replay, StateDatabase } from "../../../protocols/fabric/state-database.js";
import type { Status } from "../../../state/status.js";
import { appliedPlan, type Plan } from "../../plan/model/plan.js";
import { allNamed } from "../../plan/services-on.js";
import type { UpdateRule } from "../../rules/rule.js";
import type { PlannedChannel } from "../plan/types.js";
import { deployedFabric } from "../state/status.js";

/** Returns the state database that a plan gives a peer. Undefined for any other name. */
export function plannedDatabase(plan: Plan | undefined, peer: string): StateDatabase | undefined {
  const service = plan && allNamed(plan.services, peer)[0];
  return service?.volumes[0]?.frozen.stateDatabase as StateDatabase | undefined;
}

/**
 * Returns the databases with which a peer has completed an update. Its channels' records differ after a failed update, and
 * those of earlier releases have none.
 */
function completedDatabases(status: Status, peer: string): StateDatabase[] {
  const recorded = [...deployedFabric(status).channels.values()].flatMap(({ applied, removed }) =>
    removed ? [] : (applied?.databases?.[peer] ?? []),
  );
  if (recorded.length > 0) return recorded;
  if (status.resources.has(`couchdb-${peer}-ready`)) return ["couchdb"];
  return status.resources.has(`${peer}-in-sync`) ? ["goleveldb"] : [];
}

/** Returns the database that a peer has until its change is complete. Without a change, that is the planned one. */
export function deployedDatabase(plan: Plan, status: Status, peer: string): StateDatabase | undefined {
  const planned = plannedDatabase(plan, peer);
  return completedDatabases(status, peer).find((one) => one !== planned) ?? planned;
}

/** Returns the plan's peers that receive a channel's blocks, as of its last update. */
function servingPeers(plan: Plan, status: Status, channel: string): string[] {
  const { applied, deleted } = deployedFabric(status).channels.get(channel) ?? {};
  if (applied?.kind !== "application" || deleted) return [];
  const { organizations, databases, peers, paused = [] } = applied;
  const listed = databases ? Object.keys(databases) : peers;
  return (plan.networks.fabric?.organizations ?? [])
    .flatMap((one) => (organizations.includes(one.mspId) ? one.peers : []))
    .filter((peer) => listed?.includes(peer) ?? completedDatabases(status, peer).length > 0)
    .filter((peer) => !paused.includes(peer));
}

/** Ledgers that must give the same state with another database. */
export interface LedgerCheck {
  /** The peer whose ledgers are read. */
  readonly peer: string;
  readonly channels: readonly string[];
  readonly database: StateDatabase;
  readonly replay: Replay;
  /** The peer that gets this database. For a rebuild, it is `peer`. */
  readonly subject: string;
  /** Set if an earlier update or a teardown may have stopped `peer`. */
  readonly isResumed: boolean;
}

/** Returns a check for each peer whose database changes, until that update is complete. */
export function databaseChanges(plan: Plan, status: Status): LedgerCheck[] {
  const names = [...deployedFabric(status).channels.keys()].sort();
  return (plan.networks.fabric?.organizations ?? []).flatMap(({ peers }) =>
    peers.flatMap((peer): LedgerCheck[] => {
      const database = plannedDatabase(plan, peer);
      const completed = completedDatabases(status, peer);
      const known = [...completed, plannedDatabase(appliedPlan(status), peer) ?? []].flat();
      // The teardown of an earlier release leaves no record of the database, so it may have been LevelDB.
      const mayChange =
        completed.length === 0 ? database === "couchdb" : known.some((one) => one !== database);
      if (!database || !mayChange) return [];
      // A peer also replays the channels that were removed from the stack file.
      const channels = names.filter((channel) => servingPeers(plan, status, channel).includes(peer));
      if (channels.length === 0) return [];
      const isResumed = completed.length === 0 || known.includes(database);
      return [{ peer, channels, database, replay: "rebuild", subject: peer, isResumed }];
    }),
  );
}

/** Returns a check for each channel that a peer joins although another database has validated its history. */
export function databaseJoins(plan: Plan, status: Status): LedgerCheck[] {
  return (plan.networks.fabric?.channels ?? []).flatMap(({ name, peers }) => {
    const serving = servingPeers(plan, status, name);
    const joining = peers.filter((peer) => !serving.includes(peer));
    return (["goleveldb", "couchdb"] as const).flatMap((database): LedgerCheck[] => {
      const subject = joining.find((peer) => plannedDatabase(plan, peer) === database);
      // A peer that changes to this database has its own check.
      const peer = subject && serving.find((one) => plannedDatabase(plan, one) !== database);
      return peer ? [{ peer, channels: [name], database, replay: "join", subject, isResumed: false }] : [];
    });
  });
}

/** Describes the changes for the summary's row `data`. */
export function rebuiltStates(plan: Plan, status: Status): string[] {
  return (["goleveldb", "couchdb"] as const).flatMap((database) => {
    const changes = databaseChanges(plan, status).filter((one) => one.database === database);
    const owners = changes.flatMap(({ peer }) => allNamed(plan.services, peer)[0]?.owner ?? []);
    return owners.length > 0
      ? `the state of ${[...new Set(owners)].join(", ")} is rebuilt in ${database}; pulumi up first reads the ledgers, and refuses if a record would differ`
      : [];
  });
}

/** A channel that is deployed with both gets the warning `state-database-mixed` instead. */
export const stateDatabaseUniform: UpdateRule = {
  id: "state-database-uniform",
  severity: "error",
  sparesDeployed: true,
  holds: "a channel must not get peers with both types of state database, unless it is deployed with both",
  source: "Fabric docs, couchdb_as_state_database.rst; only CouchDB rejects some keys and values",
  check({ settings, plan, status }, at) {
    const isMixed = (databases: readonly unknown[]) => new Set(databases).size > 1;
    const wasMixed = ({ name }: PlannedChannel) =>
      isMixed(servingPeers(plan, status, name).map((peer) => deployedDatabase(plan, status, peer)));
    return (plan.networks.fabric?.channels ?? []).flatMap((channel) => {
      if (!isMixed(channel.peers.map((peer) => plannedDatabase(plan, peer))) || wasMixed(channel)) return [];
      return at(["fabric", "channels", channel.name, "organizations"], {
        message: "a transaction can be valid on the peers of one state database, and invalid on the others",
        found: channel.organizations
          .map((name) => `${name} ${settings.fabric?.organizations[name]?.stateDatabase}`)
          .join(", "),
        allowed: "goleveldb for all, or couchdb for all",
        remedy: `give ${channel.organizations.join(", ")} the same stateDatabase, in one update`,
      });
    });
  },
};

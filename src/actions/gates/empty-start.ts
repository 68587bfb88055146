/** The markers that show a loss of data are lost with a server. These checks know from the state that there was data. */

import { ConnectionPool } from "../../runtime/connection-pool.js";
import type { Action } from "../action.js";
import type { StoredStateByServer } from "../records/record-store.js";
import { bootstrapMarkersIn, readStoredState } from "../records/stored-state.js";
import { acceptVariable } from "../risks.js";
import type { GateQuorum } from "../specs.js";

/** Returns the ID that lets a quorum, or the services of an owner, start without their data. */
export const emptyStartId = (name: string) => `empty-start:${name}` as const;

/** Returns the remedies. The acceptance includes the earlier ones, because one update may need several. */
export function emptyStartRemedies(
  stack: string,
  names: readonly string[],
  accepted: readonly string[],
): string[] {
  const ids = new Set([...accepted, ...names.map(emptyStartId)]);
  return [
    'To restore the data, see "Restore one service" in docs/guides/disaster-recovery.md.',
    `To start without it, run the command again with ${acceptVariable}=${stack}:${[...ids].join(",")}`,
  ];
}

/** Runs before a member of a quorum starts, if that quorum has run before. */
export const emptyStartCheck: Action<{ readonly quorum: GateQuorum }> = {
  run: ({ quorum }, _secrets, _previous, acceptedFor) =>
    ConnectionPool.during(async (connections) =>
      refuseEmptyStart(quorum, await readStoredState(quorum, connections), acceptedFor(quorum.stack)),
    ),
};

/**
 * Fails if no member has data. The ready gate decides instead if a marker lists a member, or a server is unreachable.
 * @throws Error with the remedies
 */
export function refuseEmptyStart(
  { stack, name, members }: GateQuorum,
  found: StoredStateByServer,
  accepted: readonly string[],
): void {
  const isKnown = members.some(
    (member) =>
      bootstrapMarkersIn(found).some((marker) => Object.hasOwn(marker.members, member.name)) ||
      member.volumes.every((volume) => found.kept.get(member.server.name)?.volumes[volume] === "data"),
  );
  if (isKnown || found.unreachable.size > 0 || accepted.includes(emptyStartId(name))) return;
  throw new Error(
    [
      `${name} has lost its data, and has no other member that could supply it. Not started: ${members.map((one) => `${one.name} on ${one.server.name}`).join(", ")}`,
      ...emptyStartRemedies(stack, [name], accepted),
    ].join("\n"),
  );
}

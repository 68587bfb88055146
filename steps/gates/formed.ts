import { Links } from "../../hosts/links.js";
import type { Reach } from "../../hosts/reach.js";
import { reachOver } from "../../hosts/reach-over.js";
import { notFormed } from "../../topology/quorum/in-sync.js";
import type { Health } from "../../topology/quorum/rules.js";
import type { FormedSpec, WatchedQuorum, WholeSpec } from "../specs.js";
import type { Step } from "../step.js";
import { type GateSecrets, withClient } from "./client-port.js";
import { isBeingBorn, readKept, stampsIn, writeStamp } from "./kept.js";
import { leaseOfUp, withLease } from "./lease.js";
import { refilledIn, stampOf } from "./stamp.js";
import type { QuorumWait } from "./wait-for-health.js";
import { waitForQuorum } from "./wait-for-quorum.js";

/** Waits until the quorum is healthy, then writes the bootstrap marker on its servers. See {@link FormedSpec}. */
export const formed: Step<FormedSpec, GateSecrets> = {
  run: (spec, secrets) =>
    Links.during(async (links) => {
      const quorum = withClient(spec.quorum, secrets);
      const found = await readKept(quorum, links);
      const whole = () => waitUntilFormed(quorum, reachOver(links));
      // A quorum that is still bootstrapping needs no lease: no other operator acts on it.
      await (isBeingBorn(found) ? whole() : withLease(leaseOfUp(quorum), links, "give back", whole));
      const accepted = [...found.kept.values()].flatMap((kept) => kept.accepted);
      const stamp = stampOf(quorum, stampsIn(found), new Date(), accepted);
      await writeStamp(quorum, stamp, links);
      const refilled = refilledIn(stamp);
      return {
        quorum: quorum.name,
        members: quorum.members.map(({ name }) => name),
        ...(refilled ? { refilled } : {}),
      };
    }),
};

/** Waits until the quorum is healthy and writes nothing. For restarted members. See {@link WholeSpec}. */
export const whole: Step<WholeSpec, GateSecrets> = {
  run: (spec, secrets) =>
    Links.during((links) => waitUntilFormed(withClient(spec.quorum, secrets), reachOver(links))),
};

/** Waits until every member is up and, if it replicates, in sync. @throws Error with the unmet conditions */
export function waitUntilFormed(
  quorum: WatchedQuorum,
  reach: Reach,
  options: Pick<QuorumWait, "again"> = {},
): Promise<void> {
  const judge = (health: Health) => notFormed(quorum, health);
  return waitForQuorum(
    { title: `${quorum.name} is not healthy`, goal: `${quorum.name} is healthy`, quorum, judge, ...options },
    reach,
  );
}

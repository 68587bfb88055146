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

/** Checks that the whole quorum is good, then writes its stamp on every member's server. See {@link FormedSpec}. */
export const formed: Step<FormedSpec, GateSecrets> = {
  run: (spec, secrets) =>
    Links.during(async (links) => {
      const quorum = withClient(spec.quorum, secrets);
      const found = await readKept(quorum, links);
      const whole = () => waitUntilFormed(quorum, reachOver(links));
      // Nobody else acts on a quorum that is being born.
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

/** Checks the same and writes nothing: for members that were only started again. See {@link WholeSpec}. */
export const whole: Step<WholeSpec, GateSecrets> = {
  run: (spec, secrets) =>
    Links.during((links) => waitUntilFormed(withClient(spec.quorum, secrets), reachOver(links))),
};

/** Waits until every member of a quorum is up and, where they replicate, in sync. @throws Error with what is missing */
export function waitUntilFormed(
  quorum: WatchedQuorum,
  reach: Reach,
  options: Pick<QuorumWait, "again"> = {},
): Promise<void> {
  const judge = (health: Health) => notFormed(quorum, health);
  return waitForQuorum(
    { title: `${quorum.name} is not whole`, goal: `${quorum.name} is whole`, quorum, judge, ...options },
    reach,
  );
}

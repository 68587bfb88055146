import { type Records, recordIn } from "../../hosts/kubernetes/records.js";
import type { Holder, Taken } from "../gates/lease-scripts.js";

interface Held {
  /** When it ends, in ms since 1970 by its holder's clock. */
  readonly until: number;
  readonly holder: Holder;
}

/** Events that are kept: about 150 KB of the 1 MiB that a ConfigMap holds. */
const mostEvents = 1000;

const keyOf = (quorum: string) => `lease.${quorum}`;

/** Takes or renews the lease of all these quorums, or of none. @returns what was found, and the records to set */
export function taking(
  records: Records,
  quorums: readonly string[],
  { holder, seconds, now }: { readonly holder: Holder; readonly seconds: number; readonly now: number },
): { readonly taken: Taken; readonly set: Records } {
  const heldIn = (quorum: string) => recordIn<Held>(records, keyOf(quorum));
  const fresh = quorums.filter((quorum) => heldIn(quorum)?.holder.id !== holder.id);
  const others = fresh.flatMap((quorum) => heldIn(quorum) ?? []);
  const held = others.find(({ until }) => until > now);
  if (held)
    return {
      taken: { held: { seconds: Math.ceil((held.until - now) / 1000), holder: held.holder }, left: [] },
      set: {},
    };
  const { id, process, ...event } = holder;
  const events = [
    ...(records.events?.split("\n") ?? []),
    JSON.stringify({ ...event, quorums: fresh.join(" ") }),
  ];
  const lease = JSON.stringify({ until: now + seconds * 1000, holder } satisfies Held);
  return {
    taken: { left: others.map((one) => one.holder) },
    set: {
      ...Object.fromEntries(quorums.map((quorum) => [keyOf(quorum), lease])),
      ...(fresh.length > 0 ? { events: events.slice(-mostEvents).join("\n") } : {}),
    },
  };
}

/** The records to set when a holder gives its leases back. Another operator's stay. */
export function givingBack(records: Records, quorums: readonly string[], { id }: Holder): Records {
  const own = quorums.map(keyOf).filter((key) => recordIn<Held>(records, key)?.holder.id === id);
  return Object.fromEntries(own.map((key) => [key, undefined]));
}

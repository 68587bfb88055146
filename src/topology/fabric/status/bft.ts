import { isUp } from "../../quorum/health.js";
import type { Health } from "../../quorum/rules.js";
import type { ObservedQuorum } from "../../status/observed.js";
import type { StatusFinding } from "../../status/report.js";
import { type BftResponse, bftRules } from "../ordering/bft/quorum-rules.js";
import { bftQuorum } from "../ordering/quorum-size.js";

/** The status of a BFT ordering service. */
export interface BftStatus {
  /** Orderers that are up, and how many are planned. */
  readonly orderers: number;
  readonly planned: number;
  /** Orderers that must sign each block. */
  readonly needed: number;
  /** The leader of each channel. Empty while unknown: a new leader is reported only with the next block. */
  readonly leaders: Readonly<Record<string, string>>;
}

/** Returns the status of the BFT orderers, or undefined if they were not probed. */
export function bftOf(quorums: readonly ObservedQuorum[]): BftStatus | undefined {
  const observed = quorums.find(({ health }) => health.rules.kind === bftRules.kind);
  if (!observed) return undefined;
  const { members } = observed.quorum;
  const responses = (observed.health as Health<BftResponse>).members;
  const up = members.filter((member) => isUp(member, observed.health));
  return {
    orderers: up.length,
    planned: members.length,
    needed: bftQuorum(members.length),
    leaders: Object.fromEntries(
      up.flatMap(({ name }) =>
        Object.entries(responses[name]?.consents ?? {}).flatMap(([channel, { leads }]) =>
          leads ? [[channel, name]] : [],
        ),
      ),
    ),
  };
}

/** Reports when the number of running orderers is at or below the quorum. */
export function orderersAtRisk({ orderers, planned, needed }: BftStatus): StatusFinding[] {
  const subject = "orderers";
  const says = `${orderers} of ${planned} are up, and ${needed} must sign each block`;
  if (orderers < needed) return [{ level: "bad", subject, says: `${says}: nothing is ordered` }];
  // 1 to 3 orderers never have a spare, which `validate` already reports.
  if (orderers > needed || orderers === planned) return [];
  return [{ level: "warn", subject, says: `${says}: one more failure stops ordering` }];
}

/** Formats the BFT status as one line. */
export function bftLine({ orderers, planned, leaders }: BftStatus): string {
  const each = Object.entries(leaders).map(([channel, leader]) => `${channel} led by ${leader}`);
  return `BFT: ${[`${orderers} of ${planned} orderers`, ...each].join("; ")}`;
}

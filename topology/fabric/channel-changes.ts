import { compareVersions } from "../engine-range.js";
import type { Agreement, Batch } from "./blocks/index.js";
import { isFabric3 } from "./versions.js";

/** What people want to know of a channel's configuration before it changes. */
export interface ChannelFacts {
  /** MSP ids of its organisations. */
  readonly organizations: readonly string[];
  /** MSP ids of the organisations that run its orderers. */
  readonly ordering: readonly string[];
  /** Names of its orderers. */
  readonly orderers: readonly string[];
  /** `name:port` of its brokers in order of id. None unless it is on Kafka. */
  readonly brokers: readonly string[];
  readonly batch: Batch;
  readonly version: string;
  /** How its orderers agree. */
  readonly consensus: string;
  readonly agreement?: Agreement;
}

/** What a change of the stack does to a channel, a line each. */
export function channelChanges(before: ChannelFacts, now: ChannelFacts): string[] {
  const lists = [
    ["organizations", "joins the channel", "leaves the channel"],
    ["orderers", "orders for the channel", "orders for it no longer"],
    ["brokers", "is a broker of the channel", "is its broker no longer"],
  ] as const;
  const members = lists.flatMap(([list, comes, goes]) => [
    ...now[list].filter((name) => !before[list].includes(name)).map((name) => `${name} ${comes}`),
    ...before[list].filter((name) => !now[list].includes(name)).map((name) => `${name} ${goes}`),
  ]);
  const batch = (Object.keys(now.batch) as (keyof Batch)[])
    .filter((key) => before.batch[key] !== now.batch[key])
    .map((key) => `${key}: ${before.batch[key]} → ${now.batch[key]}`);
  const version =
    before.version === now.version ? [] : [`capabilities of Fabric ${before.version} → ${now.version}`];
  return [...members, ...batch, ...version, ...agreementChanges(before.agreement, now.agreement)];
}

/** Whose administrators must sign for these changes, a line for each part of the channel that changes. */
export function signaturesNeeded(before: ChannelFacts, now: ChannelFacts): string[] {
  const differs = (...facts: (keyof ChannelFacts)[]) =>
    facts.some((fact) => JSON.stringify(before[fact]) !== JSON.stringify(now[fact]));
  const majority = (mspIds: readonly string[]) =>
    `${Math.floor(mspIds.length / 2) + 1} of ${mspIds.join(", ")}`;
  return [
    ...(differs("organizations", "agreement", "version")
      ? [before.agreement?.policies.Admins ?? majority(before.organizations)]
      : []),
    ...(differs("ordering", "orderers", "brokers", "batch", "version") ? [majority(before.ordering)] : []),
  ].map((who) => `administrators who must sign: ${who}`);
}

function agreementChanges(before: Agreement | undefined, now: Agreement | undefined): string[] {
  const lists = [
    ["policy", before?.policies, now?.policies],
    ["access to", before?.acls, now?.acls],
  ] as const;
  return lists.flatMap(([what, was = {}, shall = {}]) =>
    [...new Set([...Object.keys(was), ...Object.keys(shall)])]
      .filter((name) => was[name] !== shall[name])
      .map((name) => `${what} ${name}: ${was[name] ?? "as by default"} → ${shall[name] ?? "as by default"}`),
  );
}

/** Why a channel cannot go from one version of Fabric to another. Undefined when it can. */
export function cannotClimb(before: ChannelFacts, now: ChannelFacts): string | undefined {
  if (compareVersions(now.version, before.version) < 0)
    return `its capabilities are those of Fabric ${before.version}, and they never fall: older nodes would end. Put back: version: "${before.version}"`;
  if (before.consensus === "kafka" && isFabric3(now.version))
    return `its orderers agree through Kafka, which Fabric ${now.version} cannot read. Take version: "2.5" and run pulumi up first, then raise the version`;
  return undefined;
}

/**
 * Why a channel's brokers cannot change so. Brokers take their turns in order of id, and a new one must come last: the others
 * can resolve its name only after their own turn. Undefined when they can.
 */
export function cannotChangeBrokers(before: ChannelFacts, now: ChannelFacts): string | undefined {
  const names = ({ brokers }: ChannelFacts) => brokers.map((address) => address.split(":")[0]);
  const [had, has] = [names(before), names(now)];
  if (now.consensus !== "kafka" || had.every((name, index) => has[index] === name)) return undefined;
  return `its brokers are ${had.join(", ")} in order of id, and cannot become ${has.join(", ")}. In fabric.ordering.kafka keep each of them with its id, and give a new one a higher id`;
}

/**
 * Why the stack cannot sign a change: a majority of the channel's present administrators must agree, and the keys of an
 * organisation that was taken out of the stack are gone. Undefined when it can.
 * @param signers MSP ids of the organisations in the stack
 */
export function cannotSign(
  before: ChannelFacts,
  now: ChannelFacts,
  signers: readonly string[],
): string | undefined {
  for (const list of ["organizations", "ordering"] as const) {
    // Another rule than a majority: the step reads it from the channel.
    if (list === "organizations" && before.agreement?.policies.Admins !== undefined) continue;
    const present = before[list];
    const gone = present.filter((mspId) => !signers.includes(mspId));
    const needed = Math.floor(present.length / 2) + 1;
    if (gone.length === 0 || present.length - gone.length >= needed) continue;
    if (now[list].join() === present.join()) continue;
    return (
      `${gone.join(", ")} cannot leave the channel and the stack at once: ${needed} of ${present.join(", ")} must sign, and its keys would be gone. ` +
      "Put it back, take it out of the channel only, run pulumi up, and remove it then"
    );
  }
  return undefined;
}

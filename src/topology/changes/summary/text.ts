import { isUnknownAddress } from "../../../protocols/formats/ipv4.js";
import { sanitize } from "../../../runtime/sanitize.js";
import { pendingHostKey } from "../../../runtime/ssh/host-key.js";
import { emptyStatus, type Status } from "../../../state/status.js";
import { channelsOf } from "../../health/availability/channels.js";
import { indispensableServices, outagesOfStopping } from "../../health/availability/evaluate.js";
import { faultTolerance, unavoidableOutage } from "../../health/quorum/may-restart.js";
import type { Transaction } from "../../network-type.js";
import { networkTypes, quorumRulesOf } from "../../networks.js";
import { pendingServers } from "../../plan/machines.js";
import { appliedPlan, type Plan } from "../../plan/model/plan.js";
import type { PlannedQuorum } from "../../plan/model/quorum.js";
import type { PlannedService } from "../../plan/model/service.js";
import { monitoringRoles } from "../../plan/monitoring/roles.js";
import { quorumWith, servicesOn } from "../../plan/services-on.js";

/** What an update changes. */
export interface Changes {
  /** Whether `--target` limits the run. */
  readonly isPartial?: boolean;
  /** The status before the update. Default: that of a new stack. */
  readonly previous?: Status;
  /** One line for each changed setting. */
  readonly settings: readonly string[];
  /** Names of the new services. */
  readonly created: ReadonlySet<string>;
  /** The services whose container or pod is replaced, with the parts of it that changed, if they are known. */
  readonly restarted: ReadonlyMap<string, readonly string[]>;
  readonly removed: readonly { readonly name: string; readonly hasData: boolean }[];
  /** Resource names of the private keys that are deleted from the state. */
  readonly deletedKeys: readonly string[];
  readonly transactions: readonly Transaction[];
  /** One line for each source whose checksum has changed. */
  readonly sources?: readonly string[];
  /** Names of the certificates that are due for renewal. */
  readonly renewed?: readonly string[];
  /** The identities of applications that get another certificate. */
  readonly reissued?: readonly string[];
  /** The servers whose machines are created, updated in place, or no longer part of the user's program. */
  readonly newMachines?: readonly string[];
  readonly updatedMachines?: readonly string[];
  readonly deletedMachines?: readonly string[];
  /** One line for each possible further change. */
  readonly unknown?: readonly string[];
}

const title = "Summary of changes";
const labels = [
  "note",
  "setting",
  "source",
  "renew",
  "export",
  "machine",
  "create",
  "restart",
  "remove",
  "ledger",
  "outage",
  "data",
  "signers",
  "unknown",
] as const;

/** The lines of a summary, by label. */
export type SummaryRows = Partial<Record<(typeof labels)[number], readonly string[]>>;

/** Longer lists end with the number of omitted items. `pulumi preview` lists every resource. */
const mostNames = 8;
const mostLines = 20;

function shortened(items: readonly string[], most: number): readonly string[] {
  return items.length <= most ? items : [...items.slice(0, most - 1), `and ${items.length - most + 1} more`];
}

const list = (items: Iterable<string>, most = mostNames) => shortened([...new Set(items)], most).join(", ");

/** Renders the summary of an update. Returns undefined if nothing changes that it would name. */
export function summaryText(plan: Plan, changes: Changes): string | undefined {
  const rows = summaryRows(plan, changes);
  return rows && renderSummary(rows);
}

/** Returns the lines of {@link summaryText}. */
export function summaryRows(plan: Plan, changes: Changes): SummaryRows | undefined {
  const rows = knownRows(plan, changes);
  const pending = pendingServers(plan);
  if (!rows || pending.length === 0) return rows;
  const placeholders = pending.filter(({ address }) => isUnknownAddress(address));
  const labelled = (line: string) =>
    line.replaceAll(pendingHostKey, "[unknown]").replace(/\b\d+(\.\d+){3}\b/g, (address) => {
      const server = placeholders.find((one) => one.address === address);
      return server ? `[address of ${server.name}]` : address;
    });
  const inDiff = placeholders[0]
    ? `. The diff has placeholders for them, such as ${placeholders[0].address}`
    : "";
  return {
    ...Object.fromEntries(Object.entries(rows).map(([label, lines]) => [label, lines.map(labelled)])),
    unknown: [`the addresses and host keys of ${list(pending.map(({ name }) => name))}${inDiff}`],
  };
}

function machineLines({ newMachines = [], updatedMachines = [], deletedMachines = [] }: Changes): string[] {
  const line = (action: string, names: readonly string[], note = "") =>
    names.length > 0 ? [`${action} ${list(names)}${note}`] : [];
  return [
    ...line("create", newMachines),
    ...line("update", updatedMachines, updatedMachines.length > 1 ? ", one at a time" : ""),
    ...line("delete", deletedMachines),
  ];
}

function knownRows(plan: Plan, changes: Changes): SummaryRows | undefined {
  const {
    settings,
    created,
    restarted,
    removed,
    deletedKeys,
    sources = [],
    renewed = [],
    reissued = [],
    unknown = [],
  } = changes;
  const transactions = changes.transactions.filter(({ lines }) => lines.length > 0);
  const signers = transactions.flatMap((one) => one.signers).sort();
  const added = plan.services.filter(({ name }) => created.has(name));
  const isNew = added.length === plan.services.length;
  // A new network has no earlier settings or ledger to compare with.
  if (isNew && removed.length === 0)
    return {
      ...(changes.newMachines?.length && { machine: machineLines(changes) }),
      create: [
        [...Map.groupBy(added, ({ role }) => role)].map(([role, all]) => `${all.length} ${role}`).join(", "),
      ],
    };
  const lines = {
    setting: shortened(settings, mostLines),
    source: sources,
    renew: renewed.length > 0 ? [list(renewed)] : [],
    export: reissued.length > 0 ? [`${list(reissued)}: export again what applications use`] : [],
    machine: machineLines(changes),
    create: added.length > 0 ? [list(added.map(({ name }) => name))] : [],
    restart: restartLines(plan, restarted),
    remove: removed.length > 0 ? [list(removed.map(({ name }) => name).sort())] : [],
    ledger: ledgerLines(transactions),
  };
  if (Object.values(lines).flat().length + deletedKeys.length === 0) return undefined;
  const outages = outageLines(plan, changes);
  return {
    ...lines,
    note: changes.isPartial ? ["this run has --target, and applies only some of these changes"] : [],
    outage: outages.length > 0 ? outages : [unknown.length > 0 ? "depends on what is unknown" : "none"],
    data: [dataText(plan, changes)],
    signers: signers.length > 0 ? [list(signers, Infinity)] : [],
  };
}

/** Renders the title and one row for each line. */
export function renderSummary(lines: SummaryRows): string {
  const rows = labels.flatMap((label) =>
    (lines[label] ?? []).map((line) => `  ${label.padEnd(7)}  ${sanitize(line)}`),
  );
  return [title, ...rows].join("\n");
}

/** Returns the summary in the output of `pulumi preview` or `pulumi up`, or undefined if there is none. */
export function summaryIn(output: string): string | undefined {
  const row = new RegExp(`^ *((?:${labels.join("|")})  .*)`);
  const lines = output.split(/\r?\n/);
  const start = lines.findLastIndex((line) => line.trim() === title);
  if (start < 0) return undefined;
  const rows = lines.slice(start + 1).map((line) => row.exec(line)?.[1]);
  const end = rows.indexOf(undefined);
  return rows.slice(0, end < 0 ? rows.length : end).join("\n");
}

/** Returns one line for each type of quorum, in the order of the update, and one for all other services. */
function restartLines(plan: Plan, restarted: Changes["restarted"]): string[] {
  const restarts = ({ name }: PlannedService) => restarted.has(name);
  const line = (services: readonly PlannedService[], order = "") => {
    const reasons = list(
      services.flatMap(({ name }) => restarted.get(name) ?? []),
      3,
    );
    return `${list(services.map(({ name }) => name))}${order}${reasons && ` (${reasons})`}`;
  };
  const changing = plan.quorums.filter(({ members }) => members.some(restarts));
  const ofQuorums = [...Map.groupBy(changing, ({ kind }) => kind)].map(([kind, quorums]) => {
    const members = quorums.flatMap((quorum) => quorum.members.filter(restarts));
    const leader = quorumRulesOf(kind).leaderLast ? ", the leader last" : "";
    return line(members, members.length > 1 ? `: one at a time${leader}` : "");
  });
  const others = plan.services.filter((one) => restarts(one) && !quorumWith(plan.quorums, one.name));
  return [...ofQuorums, ...(others.length > 0 ? [line(others)] : [])];
}

/** Lists a change that several subjects share only once. */
function ledgerLines(transactions: readonly Transaction[]): string[] {
  const subjects = [...Map.groupBy(transactions, ({ subject }) => subject)].sort(([one], [other]) =>
    one < other ? -1 : 1,
  );
  const changes = subjects.flatMap(([subject, all]) =>
    shortened([...new Set(all.flatMap(({ lines }) => lines))], mostLines).map((line) => ({ subject, line })),
  );
  return [...Map.groupBy(changes, ({ line }) => line)].map(
    ([line, all]) =>
      `${list(
        all.map(({ subject }) => subject),
        Infinity,
      )}: ${line}`,
  );
}

/** Returns one line for each channel that becomes unavailable, and one for all other interruptions. */
function outageLines(plan: Plan, changes: Changes): readonly string[] {
  const { restarted, updatedMachines = [], previous = emptyStatus } = changes;
  const services = plan.services.filter(
    ({ name, role, server }) =>
      (restarted.has(name) || updatedMachines.includes(server)) &&
      role !== "registry" &&
      !(role in monitoringRoles),
  );
  // A member cannot serve without the services that belong to it.
  const quorums = services.map(({ name, belongsTo }) => ({
    name,
    quorum: quorumWith(plan.quorums, belongsTo ?? name),
  }));
  const outages = quorums.flatMap(({ name, quorum }) => {
    if (!quorum) return [{ name, reason: "unavailable during the restart" }];
    // The tolerance also depends on the members of other owners, which only the quorum check can count.
    const isShared = plan.partners?.some(({ dials }) =>
      dials.some(({ role }) => role === quorum.members[0]?.role),
    );
    if (isShared && quorum.members.length > 1) return [];
    const reason = unavoidableOutage(quorum, quorumRulesOf(quorum.kind));
    return reason === undefined ? [] : [{ name: quorum.name, reason }];
  });
  const elects = quorums.some(({ quorum }) => quorum && quorumRulesOf(quorum.kind).leaderLast);
  const named = [...Map.groupBy(outages, ({ reason }) => reason)].map(
    ([reason, all]) => `${list(all.map(({ name }) => name))}: ${reason}`,
  );
  const channels = channelsOf(plan, previous);
  const interrupted = new Set(outages.map(({ name }) => name));
  const position = new Map(services.map(({ name }, index) => [name, index]));
  const ofQuorum = Map.groupBy(quorums, ({ quorum }) => quorum?.name);
  const ofChannels = channels.flatMap((channel) => {
    const ordering = channel.quorums.flatMap((name) => (interrupted.has(name) && ofQuorum.get(name)) || []);
    const needed = [...indispensableServices(channel).keys(), ...ordering.map(({ name }) => name)]
      .filter((name) => position.has(name))
      .sort((a, b) => Number(position.get(a)) - Number(position.get(b)));
    return needed.length > 0 ? `${channel.title} is unavailable during the restart of ${list(needed)}` : [];
  });
  const ofMachines = updatedMachines.flatMap((server) => {
    const names = servicesOn(plan.services, server).map(({ name }) => name);
    const membersThere = (quorum: PlannedQuorum) =>
      quorum.members.filter((one) => one.server === server).length;
    const lost = [
      ...channels.flatMap((one) => (outagesOfStopping([one], names).length > 0 ? one.title : [])),
      ...plan.quorums.flatMap((one) =>
        membersThere(one) > Math.max(1, faultTolerance(one, quorumRulesOf(one.kind)) ?? Infinity)
          ? one.name
          : [],
      ),
    ];
    return lost.length > 0 ? `${list(lost)}: unavailable if the machine of ${server} restarts` : [];
  });
  return [
    ...ofMachines,
    ...new Set(
      networkTypes.flatMap(({ availability }) => availability?.otherOutages?.(plan, previous) ?? []),
    ),
    ...ofChannels,
    [...named, ...(elects ? ["a short pause if the leader restarts"] : [])].join("; "),
  ].filter(Boolean);
}

function dataText(
  plan: Plan,
  { removed, deletedKeys, deletedMachines = [], previous = emptyStatus }: Changes,
): string {
  const isOnDeleted = (name: string) =>
    appliedPlan(previous)?.services.some((one) => one.name === name && deletedMachines.includes(one.server));
  const kept = removed.filter(({ name, hasData }) => hasData && !isOnDeleted(name)).map(({ name }) => name);
  const parts = [
    ...(deletedMachines.length > 0
      ? [`DELETES the machines of ${list(deletedMachines)}, with their volumes`]
      : []),
    ...(deletedKeys.length > 0 ? [`DELETES the private keys ${list(deletedKeys)}`] : []),
    ...(kept.length > 0 ? [`the volumes of ${list(kept)} are kept`] : []),
    ...networkTypes.flatMap(({ history }) => history?.rebuiltData?.(plan, previous) ?? []),
  ];
  return parts.join("; ") || "nothing is deleted";
}

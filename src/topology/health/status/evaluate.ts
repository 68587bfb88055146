import { leafLifetime, networkTypes } from "../../networks.js";
import type { Fault } from "../../plan/model/channel.js";
import type { Plan } from "../../plan/model/plan.js";
import type { PlannedService } from "../../plan/model/service.js";
import { channelsOf, servicesOf } from "../availability/channels.js";
import { type Availability, availabilityOf } from "../availability/evaluate.js";
import { renewalOf, warningDays } from "../drift/certificates.js";
import { isUnconfirmed, isUnobserved, isUp } from "../quorum/health.js";
import { heightsOf } from "../quorum/heights.js";
import { unmetQuorumConditions } from "../quorum/in-sync.js";
import { type Alarms, actionFor, commonAlarms } from "./alarms.js";
import { hibernationOf, type Observation, type ObservedQuorum } from "./observed.js";
import type {
  CertificateStatus,
  DiskStatus,
  Level,
  ServiceStatus,
  StatusFinding,
  StatusReport,
} from "./report.js";
import { serviceStatus, settledSeconds } from "./services.js";

const dayMs = 24 * 3600 * 1000;

/**
 * Evaluates the status of a network from one observation.
 * @param services the selected services. A quorum is evaluated as a whole if any of its members is selected.
 * @param examined findings from inspecting and probing the services
 */
export function statusOf(
  plan: Plan,
  services: readonly PlannedService[],
  observed: Observation,
  examined: readonly StatusFinding[] = [],
): StatusReport {
  const statuses = services.map((service) => serviceStatus(service, observed));
  const certificates = certificatesOf(plan, observed);
  const disks = disksOf(plan, observed);
  const skipped = skippedChecks(observed);
  const hibernated = hibernationOf(observed);
  // In a hibernated network, all quorums are expected to be down.
  const quorums = hibernated ? [] : observed.quorums;
  // A network's own rules would describe an unconfirmed quorum as lost.
  const confirmed = { ...observed, quorums: quorums.filter((one) => !isUnconfirmed(one.quorum, one.health)) };
  // Suppress `ledger-behind` after a fork, because a forked node cannot catch up.
  const forked = examined.some(({ alarm }) => alarm === "ledger-fork");
  const channels = hibernated ? [] : channelStatuses(plan, observed, statuses);
  const isUrgent = ({ alarm }: StatusFinding) => alarm === "revocation-not-in-force";
  const findings = [
    ...examined.filter(isUrgent),
    ...Object.entries(observed.unreachable).map(([server, reason]) =>
      finding("unknown", server, reason, observed.slow?.includes(server) ? "server-slow" : "unreachable"),
    ),
    ...enginesDown(observed),
    ...unhealthyServiceFindings(statuses, observed),
    ...quorums.flatMap(toleranceFindings),
    // The cause of an unknown state has its own finding.
    ...channels.flatMap(({ title, state, reasons }) =>
      state === "unavailable"
        ? finding("bad", title, `is unavailable: ${reasons.join("; ")}`, "channel-unavailable")
        : [],
    ),
    ...quorumFindings(quorums, statuses),
    ...networkStatusRules
      .flatMap((kind) => kind.findings(plan, confirmed, reportedServices(statuses)))
      .filter(({ alarm }) => !forked || alarm !== "ledger-behind"),
    ...examined.filter((one) => !isUrgent(one)),
    ...machinesAtRisk(plan, observed),
    ...disksReadOnly(observed),
    ...networksUnisolated(observed),
    ...disksFull(disks),
    ...expiryFindings(certificates),
    ...unplannedContainerFindings(plan, observed),
  ];
  return {
    stack: plan.stack,
    healthy: !hibernated && skipped.length === 0 && findings.every(({ level }) => level === "warn"),
    ...(hibernated ? { hibernated } : {}),
    services: statuses,
    channels,
    ...Object.assign({}, ...networkStatusRules.map((kind) => kind.parts(plan, confirmed))),
    quorums: quorums.flatMap(({ name, quorum, health }) => {
      const { failures } = health.rules.tolerance?.(quorum, health) ?? {};
      const members = quorum.members.map((member) => member.name);
      if (failures === undefined) return [];
      return [{ name, members, tolerates: isUnconfirmed(quorum, health) ? null : failures }];
    }),
    heights: heightsByLedger(quorums),
    certificates,
    disks,
    findings,
    alarms: Object.fromEntries(
      Object.entries(alarms).flatMap(([name, { cause, ...remedy }]) => {
        const subjects = findings.filter(({ alarm }) => alarm === name).map(({ subject }) => subject);
        const affected = statuses
          .filter((one) => subjects.includes(one.service) || subjects.includes(subjectOf(one)))
          .map(({ service }) => service);
        return subjects.length > 0
          ? [[name, { cause, action: actionFor(remedy, affected, plan.stack) }]]
          : [];
      }),
    ),
    skippedChecks: skipped,
  };
}

function finding(
  level: StatusFinding["level"],
  subject: string,
  message: string,
  alarm?: string,
): StatusFinding {
  return { level, subject, message, ...(alarm === undefined ? {} : { alarm }) };
}

function channelStatuses(
  plan: Plan,
  { quorums, cutOff, unreached, heights }: Observation,
  statuses: readonly ServiceStatus[],
): Availability[] {
  const selected = new Set([...statuses.map(({ service }) => service), ...quorums.map(({ name }) => name)]);
  const channels = channelsOf(plan);
  const contracts = channels.flatMap(({ requirements }) =>
    requirements.flatMap(({ contract }) => Object.values(contract?.services ?? {})),
  );
  const faults = statuses
    // The stack file may name a build that is not deployed. A member's probe lists what runs beside it.
    .filter(({ service, state }) => state !== "absent" || !contracts.includes(service))
    .filter(({ level }) => level === "bad" || level === "unknown")
    .map(({ service, level, message }): [string, Fault] => [
      service,
      { state: level === "bad" ? "down" : "unknown", reason: message },
    ]);
  return channels
    .filter((channel) => {
      const ordering = channel.quorums.filter((name) => plan.quorums.some((one) => one.name === name));
      const needed = [...ordering, ...servicesOf(channel)];
      return needed.length > 0 && needed.every((name) => selected.has(name));
    })
    .map((channel) =>
      availabilityOf(channel, { quorums, cutOff, unreached, heights, faults: new Map(faults) }),
    );
}

function enginesDown({ servers }: Observation): StatusFinding[] {
  return Object.entries(servers)
    .filter(([, { engineProblem }]) => engineProblem !== undefined)
    .map(([server, { engineProblem }]) =>
      finding("bad", server, `Docker does not respond: ${engineProblem}`, "node-down"),
    );
}

/** Reports unhealthy services. An unresponsive server or Docker daemon is reported once elsewhere, not per service. */
function unhealthyServiceFindings(
  statuses: readonly ServiceStatus[],
  { servers }: Observation,
): StatusFinding[] {
  return statuses
    .filter(({ server }) => servers[server] !== undefined && servers[server].engineProblem === undefined)
    .flatMap(({ service, server, level, message, alarm }) =>
      level === "good" ? [] : finding(level, subjectOf({ service, server }), message, alarm),
    );
}

const subjectOf = ({ service, server }: Pick<ServiceStatus, "service" | "server">) =>
  `${service} on ${server}`;

function quorumFindings(
  quorums: readonly ObservedQuorum[],
  statuses: readonly ServiceStatus[],
): StatusFinding[] {
  const alreadyReported = reportedServices(statuses);
  const evaluated = networkStatusRules.flatMap(({ quorumTypes = [] }) => quorumTypes);
  const others = quorums.filter(({ health }) => !evaluated.includes(health.rules.kind));
  return others.flatMap(({ name, quorum, health }) =>
    unmetQuorumConditions(quorum, health)
      .filter(({ member }) => !alreadyReported.has(member))
      .map(({ member, condition }) => {
        const isUnknown = member in health.members && isUnobserved({ name: member }, health);
        return finding(isUnknown ? "unknown" : "bad", `${name}: ${member}`, condition);
      }),
  );
}

/** Returns the finding for a quorum that is lost or unconfirmed, or that faults have left without tolerance. */
export function toleranceFindings({ name: subject, quorum, health }: ObservedQuorum): StatusFinding[] {
  const { failures = 1, reason } = health.rules.tolerance?.(quorum, health) ?? {};
  const unobserved = quorum.members.filter((one) => isUnobserved(one, health)).length;
  const missing = `${unobserved} of ${quorum.members.length} could not be observed`;
  if (isUnconfirmed(quorum, health))
    return [finding("unknown", subject, `${missing}: the quorum cannot be confirmed`, "quorum-unknown")];
  if (failures < 0)
    return [{ level: "bad", subject, message: `${reason}: the quorum is lost`, alarm: "quorum-lost" }];
  const lacksVote = quorum.members.some((one) => health.rules.voteless?.(one, health).length);
  // A quorum that is too small to tolerate a failure is reported by `validate`.
  if (failures > 0 || (!lacksVote && unmetQuorumConditions(quorum, health).length === 0)) return [];
  return [
    {
      level: "warn",
      subject,
      message:
        unobserved > 0
          ? `${missing}: one more failure may stop the quorum`
          : `${reason}: one more failure stops the quorum`,
      alarm: "no-fault-tolerance",
    },
  ];
}

/** Returns the services that already have a `bad` or `unknown` finding. */
function reportedServices(statuses: readonly ServiceStatus[]): ReadonlySet<string> {
  return new Set(
    statuses.filter(({ level }) => level === "bad" || level === "unknown").map(({ service }) => service),
  );
}

function disksOf({ thresholds }: Plan, { servers }: Observation): DiskStatus[] {
  return Object.entries(servers).flatMap(([server, { disks }]) =>
    disks.map(({ path, sizeKiB, freeKiB, usedPercent, inodesPercent }) => {
      const fullest = Math.max(usedPercent, inodesPercent ?? 0);
      const level =
        fullest >= thresholds.diskCritical ? "bad" : fullest >= thresholds.diskWarning ? "warn" : "good";
      return { server, path, sizeKiB, freeKiB, usedPercent, inodesPercent, level };
    }),
  );
}

function networksUnisolated({ servers }: Observation): StatusFinding[] {
  return Object.entries(servers).flatMap(([server, { unisolated = [] }]) =>
    unisolated.map((network) =>
      finding(
        "warn",
        server,
        `the containers of Docker network ${network} can reach each other`,
        "not-isolated",
      ),
    ),
  );
}

function disksReadOnly({ servers }: Observation): StatusFinding[] {
  return Object.entries(servers).flatMap(([server, { disks }]) =>
    disks
      .filter(({ isReadOnly }) => isReadOnly)
      .map(({ path }) =>
        finding("bad", server, `${path} is read-only, so its nodes cannot commit`, "disk-read-only"),
      ),
  );
}

function disksFull(disks: readonly DiskStatus[]): StatusFinding[] {
  return disks.flatMap(({ server, path, usedPercent, inodesPercent = 0, freeKiB, level }) => {
    const message =
      inodesPercent > usedPercent
        ? `${path} has used ${inodesPercent} % of its inodes: delete files or expand the disk`
        : `${path} is ${usedPercent} % full, ${Math.floor(freeKiB / 1024)} MiB free: free up space or expand the disk`;
    return level === "good" ? [] : finding(level, server, message, "disk-full");
  });
}

/** Returns the certificates found on the servers, plus those only in the outputs, such as user certificates. */
function certificatesOf(plan: Plan, { servers, outputs, now }: Observation): CertificateStatus[] {
  const expiries = new Map(Object.entries(outputs?.certificates ?? {}));
  const onServers = new Map<string, string>();
  for (const { certificates } of Object.values(servers))
    for (const { name, notAfter } of certificates) {
      const other = onServers.get(name);
      if (other === undefined || notAfter < other) onServers.set(name, notAfter);
    }
  return [...new Map([...expiries, ...onServers])]
    .map(([name, notAfter]): CertificateStatus => {
      const left = (Date.parse(notAfter) - now.getTime()) / dayMs;
      const daysLeft = Math.floor(left);
      const level: Level =
        daysLeft < 0 ? "bad" : left < warningDays(name, leafLifetime(plan)) ? "warn" : "good";
      return { name, notAfter, daysLeft, level };
    })
    .sort((a, b) => a.daysLeft - b.daysLeft || (a.name < b.name ? -1 : 1));
}

function expiryFindings(certificates: readonly CertificateStatus[]): StatusFinding[] {
  return certificates.flatMap(({ name, notAfter, daysLeft, level }) => {
    if (level === "good") return [];
    const expiry = level === "bad" ? "expired" : `expires in ${daysLeft} days,`;
    return finding(
      level,
      `certificate ${name}`,
      `${expiry} ${notAfter}; ${renewalOf(name)}`,
      "certificate-expiry",
    );
  });
}

/** Reports containers with the stack's label that are not in the plan. Ignores temporary admin containers. */
function unplannedContainerFindings({ services }: Plan, { servers }: Observation): StatusFinding[] {
  const planned = new Set(services.map(({ server, container }) => `${server} ${container}`));
  const message = "has the stack's label but is not in the plan; see npx consortium drift";
  return Object.entries(servers).flatMap(([server, { containers }]) =>
    containers
      .filter(({ name, role }) => role !== "admin" && !planned.has(`${server} ${name}`))
      .map(({ name }) => finding("warn", `${name} on ${server}`, message)),
  );
}

function skippedChecks(observed: Observation): string[] {
  const { outputs, unreachable, failedQueries = [] } = observed;
  const unresponsive = [...Object.keys(unreachable), ...enginesDown(observed).map(({ subject }) => subject)];
  return [
    ...(outputs?.certificates
      ? []
      : [
          "user and CA certificates that are stored only in the stack outputs, because the outputs could not be read",
        ]),
    ...failedQueries,
    ...(unresponsive.length === 0 ? [] : [`data from ${unresponsive.join(", ")} (the query failed)`]),
  ];
}

/** Reports servers and nodes that are low on memory or recently restarted. Each node is reported once. */
export function machinesAtRisk(
  { thresholds }: Plan,
  { servers }: Pick<Observation, "servers">,
): StatusFinding[] {
  const found = Object.entries(servers).flatMap(
    ([server, { node, memoryPercent = 0, bootedSeconds = settledSeconds }]) => {
      const subject = node === undefined ? server : `node ${node}`;
      const level = memoryPercent > thresholds.memoryCritical ? "bad" : "warn";
      const short = finding(level, subject, `${memoryPercent} % of its memory is in use`, "node-memory");
      const booted = finding("warn", subject, `restarted ${bootedSeconds} s ago`, "node-restarted");
      return [
        ...(memoryPercent > thresholds.memoryWarning ? [short] : []),
        ...(bootedSeconds < settledSeconds ? [booted] : []),
      ];
    },
  );
  return [...new Map(found.map((one) => [`${one.subject} ${one.alarm}`, one])).values()];
}

/** The health rules of each network type. */
export const networkStatusRules = networkTypes.flatMap(({ status }) => status ?? []);

/** Every alarm that a finding may raise. */
export const alarms: Alarms = Object.assign(
  {},
  commonAlarms,
  ...networkStatusRules.map((kind) => kind.alarms),
);

/** Returns the block heights of all live members, by ledger, then by member. */
function heightsByLedger(quorums: readonly ObservedQuorum[]): Record<string, Record<string, number>> {
  const byLedger: Record<string, Record<string, number>> = {};
  for (const { quorum, health } of quorums)
    for (const member of quorum.members.filter((one) => isUp(one, health)))
      for (const [ledger, height] of Object.entries(heightsOf(health, member.name)))
        byLedger[ledger] = { ...byLedger[ledger], [member.name]: height };
  return byLedger;
}

/** Returns the greatest height of each ledger across all members. */
export function highestOf(quorums: readonly ObservedQuorum[]): Record<string, number> {
  return Object.fromEntries(
    Object.entries(heightsByLedger(quorums)).map(([ledger, heights]) => [
      ledger,
      Math.max(...Object.values(heights)),
    ]),
  );
}

import { bftQuorum } from "../../../../protocols/fabric/quorum-size.js";
import { entryOf } from "../../../../state/journal.js";
import { emptyStatus } from "../../../../state/status.js";
import { nodesCutOff } from "../../../health/availability/evaluate.js";
import { isUp } from "../../../health/quorum/health.js";
import { heightsOf, laggingLedgers } from "../../../health/quorum/heights.js";
import type { Health } from "../../../health/quorum/rules.js";
import type { Alarms } from "../../../health/status/alarms.js";
import type {
  MetricSelectors,
  NetworkStatusRules,
  ObservedQuorums,
} from "../../../health/status/network-status.js";
import type { Observation, ObservedQuorum } from "../../../health/status/observed.js";
import type { StatusFinding } from "../../../health/status/report.js";
import type { Plan } from "../../../plan/model/plan.js";
import type { AlertRule, Panel } from "../../../plan/monitoring/types.js";
import type { Progress } from "../../changes/migration/phases.js";
import { targets } from "../../changes/migration/targets.js";
import { fabricAvailability } from "../availability.js";
import { type BftResponse, bftRules } from "../quorums/bft.js";
import { ordererRules, peerRules } from "../quorums/ledgers.js";
import { raftRules } from "../quorums/raft.js";
import {
  type KafkaStatus,
  kafkaLine,
  kafkaOf,
  partitionsAtRisk,
  type ZooKeeperStatus,
  zookeeperLine,
  zookeeperOf,
} from "./messaging.js";
import { orderersWithoutVote, type RaftStatus, raftLine, raftOf } from "./raft.js";

const withLedgers = [ordererRules, raftRules, bftRules, peerRules].map(({ kind }) => kind);

/** Reports peers that have not joined a planned channel, and ledgers that lag behind other nodes. */
function ledgersBehind(plan: Plan, { quorums, heights: target }: ObservedQuorums): StatusFinding[] {
  const ledgers = quorums.filter(({ health: { rules } }) => withLedgers.includes(rules.kind));
  return ledgers.flatMap(({ quorum, health }) =>
    quorum.members
      .filter((member) => isUp(member, health))
      .flatMap(({ name }) => {
        const isPeer = health.rules.kind === peerRules.kind;
        const heights = heightsOf(health, name);
        // A node cannot lag in a channel that it has not joined. Orderers on Kafka are in all channels.
        const inAll = health.rules.kind === ordererRules.kind;
        const desired = Object.entries(target).filter(([channel]) => inAll || channel in heights);
        return [
          ...(isPeer ? notJoined(plan, name, heights) : []),
          ...laggingLedgers(health, name, heights, Object.fromEntries(desired)).map(
            ({ condition }): StatusFinding => ({
              level: "bad",
              subject: name,
              message: condition,
              alarm: "ledger-behind",
            }),
          ),
        ];
      }),
  );
}

function notJoined(
  { networks: { fabric } }: Plan,
  peer: string,
  heights: Readonly<Record<string, number>>,
): StatusFinding[] {
  const missing = (fabric?.channels ?? []).filter(
    ({ name, peers }) => !(name in heights) && peers.includes(peer),
  );
  return missing.map(({ name }) => ({
    level: "bad",
    subject: peer,
    message: `has not joined channel ${name}; pulumi up joins it`,
  }));
}

/** Reports the running peers that reach no orderer of a channel. */
function peersCutOff(plan: Plan, observed: Observation, reported: ReadonlySet<string>): StatusFinding[] {
  return (plan.deployedChannels ?? fabricAvailability.channels(plan, emptyStatus)).flatMap((channel) =>
    nodesCutOff(channel, observed)
      .filter((name) => !reported.has(name))
      .map((subject) => ({
        level: "bad",
        subject,
        message: `a new connection to the orderers of ${channel.title} fails, or drops large packets`,
        alarm: "orderer-unreachable",
      })),
  );
}

/** Reports the paths between running peers that do not work. A peer that is down has its own finding. */
function peersApart({ unreached = new Map() }: Observation, reported: ReadonlySet<string>): StatusFinding[] {
  return [...unreached].flatMap(([subject, names]: [string, readonly string[]]) => {
    const running = names.filter((name) => !reported.has(name));
    const message = `a new connection to ${running.join(", ")} fails, or drops large packets`;
    return running.length === 0 || reported.has(subject)
      ? []
      : { level: "bad", subject, message, alarm: "peer-unreachable" };
  });
}

/** Fabric alarms. Source: Huawei BCS guide, table 2-9 and chapters 3.1.1.2.5 and 3.1.1.4.2. */
const fabricAlarms = {
  "orderer-unreachable": {
    cause:
      "the orderers are down, a firewall or policy blocks them, or the path has a wrong MTU; the peer receives no new blocks",
    action:
      "start the orderers, or run npx consortium check and restore connectivity. Do not restore a backup, because that can fork the chain. After a long outage, run npx consortium service restart SERVICE to reconnect immediately",
  },
  "peer-unreachable": {
    cause:
      "a firewall or policy blocks the path between two peers, or it has a wrong MTU; the peer's gateway gets no endorsements from the other",
    action:
      "compare the firewalls of both servers with npx consortium firewall, and their MTU with that of the link between them",
  },
  "state-database": {
    cause: "the peer's CouchDB is down, or its state database is corrupt",
    action:
      "run npx consortium service restart couchdb-SERVICE; if the state database is corrupt, run npx consortium service restart SERVICE --rebuild-state",
  },
  "chaincode-failures": {
    cause: "the peer could not connect to a chaincode, or a call of it timed out",
    action:
      "run npx consortium status 'role:chaincode', and npx consortium logs for the chaincode and its peer",
  },
} as const satisfies Alarms;

/** Fabric's parts of a status report. */
export interface FabricStatus {
  readonly raft?: RaftStatus;
  readonly bft?: BftStatus;
  readonly zookeeper?: ZooKeeperStatus;
  readonly kafka?: KafkaStatus;
}

/** The status of a Fabric network's ordering and ledgers. */
export const fabricStatus: NetworkStatusRules = {
  parts(_plan, { quorums }) {
    const zookeeper = zookeeperOf(quorums);
    const kafka = kafkaOf(quorums);
    const raft = raftOf(quorums);
    const bft = bftOf(quorums);
    return {
      ...(zookeeper ? { zookeeper } : {}),
      ...(kafka ? { kafka } : {}),
      ...(raft ? { raft } : {}),
      ...(bft ? { bft } : {}),
    } satisfies FabricStatus;
  },
  lines(parts) {
    const { zookeeper, kafka, raft, bft } = parts as FabricStatus;
    return [
      ...(zookeeper ? [zookeeperLine(zookeeper)] : []),
      ...(kafka ? [kafkaLine(kafka)] : []),
      ...(raft ? [raftLine(raft)] : []),
      ...(bft ? [bftLine(bft)] : []),
    ];
  },
  findings(plan, observed, reported) {
    const kafka = kafkaOf(observed.quorums);
    return [
      ...migrationFindings(plan, observed),
      ...(kafka ? partitionsAtRisk(kafka) : []),
      ...orderersWithoutVote(observed.quorums),
      ...peersCutOff(plan, observed, reported),
      ...peersApart(observed, reported),
      ...ledgersBehind(plan, observed),
    ];
  },
  alarms: fabricAlarms,
  monitoring: ({ fabric }, selectors) => fabric && fabricMonitoring(selectors),
  behind: ledgersBehind,
};

/** The status of a BFT ordering service. */
interface BftStatus {
  /** Orderers that are up, and how many are planned. */
  readonly orderers: number;
  readonly planned: number;
  /** Orderers that must sign each block. */
  readonly needed: number;
  /** The leader of each channel. Empty while unknown: a new leader is reported only with the next block. */
  readonly leaders: Readonly<Record<string, string>>;
}

/** Returns the status of the BFT orderers, or undefined if they were not probed. */
function bftOf(quorums: readonly ObservedQuorum[]): BftStatus | undefined {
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

/** Formats the BFT status as one line. */
function bftLine({ orderers, planned, leaders }: BftStatus): string {
  const each = Object.entries(leaders).map(([channel, leader]) => `${channel} led by ${leader}`);
  return `BFT: ${[`${orderers} of ${planned} orderers`, ...each].join("; ")}`;
}

/** Reports a migration that is complete, but not yet reflected in the stack file. */
export function migrationFindings(
  { networks }: Plan,
  { journal }: Pick<Observation, "journal">,
): StatusFinding[] {
  const type = networks.fabric?.ordering.consensus.type;
  const found = Object.entries(targets).find(([, target]) => target.type === type);
  if (!found) return [];
  const [direction, { from, to, command }] = found;
  const entry = journal && entryOf<Pick<Progress, "direction">>(journal, "migrate");
  if (entry?.phase !== "done" || entry.facts.direction !== direction) return [];
  const subject = "ordering";
  const message = `the network runs on ${to}, but the last update deployed ${from}; edit the stack file as npx consortium ${command} prints, and run pulumi up`;
  return [{ level: "bad", subject, message }];
}

/** Returns the rules and panels for peers. The metrics without a prefix are Fabric's own (Fabric documentation, Metrics Reference). */
function fabricMonitoring({ own, health, unlessPlanned }: MetricSelectors) {
  // A counter appears with its first increment, which `increase` misses. So does every counter of a new target.
  const failures = (metric: string) =>
    `increase(${metric}${own}[2m]) > 0 or (${metric}${own} unless ${metric}${own} offset 2m) and on (stack, service) up${own} offset 2m == 1`;
  const failed = ["chaincode_launch_failures", "chaincode_execute_timeouts"].map(failures).join(" or ");
  const alerts: AlertRule[] = [
    {
      alarm: "ledger-fork",
      expr: `consortium_ledger_validation_differs${health} == 1`,
      for: "0s",
      severity: "critical",
      summary:
        "{{ $labels.service }} and {{ $labels.other }} have validated a transaction of {{ $labels.ledger }} differently; npx consortium status names it",
    },
    {
      alarm: "orderer-unreachable",
      expr: `consortium_service_cut_off${health} == 1 ${unlessPlanned}`,
      for: "1m",
      severity: "warning",
      summary: "{{ $labels.service }} reaches no orderer of {{ $labels.channel }}",
    },
    {
      alarm: "peer-unreachable",
      expr: `consortium_service_unreached${health} == 1 ${unlessPlanned}`,
      for: "1m",
      severity: "warning",
      summary: "{{ $labels.service }} does not reach {{ $labels.other }}",
    },
    {
      alarm: "chaincode-failures",
      expr: `count by (stack, service, chaincode) (${failed}) ${unlessPlanned}`,
      for: "30s",
      severity: "warning",
      summary: "chaincode {{ $labels.chaincode }} fails on {{ $labels.service }}",
    },
  ];
  const panels: Panel[] = [
    {
      title: "Transactions by validation code",
      expr: `max by (channel, validation_code) (sum by (service, channel, validation_code) (rate(ledger_transaction_count${own}[1m])))`,
      legend: "{{channel}} {{validation_code}}",
      unit: "ops",
    },
    {
      title: "Block commit time, 95th percentile",
      expr: `histogram_quantile(0.95, sum by (service, le) (rate(ledger_block_processing_time_bucket${own}[5m])))`,
      legend: "{{service}}",
      unit: "s",
    },
  ];
  return { alerts, panels };
}

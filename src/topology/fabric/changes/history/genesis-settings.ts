import type { Finding, RuleDescription } from "../../../../config/findings.js";
import { hasSystemChannel } from "../../../../protocols/fabric/consensus-traits.js";
import { entryOf } from "../../../../state/journal.js";
import { currentGenesisSettings, type GenesisRules } from "../../../changes/genesis-settings.js";
import { hasFabric } from "../../plan/types.js";
import { kafkaToRaft, raftToBft } from "../migration/transition.js";
import { type FabricGenesisSettings, genesisSettingsOf } from "./genesis-record.js";

/** Changes to a running network must be compatible with its data. */
export const genesisSettingsRule = {
  id: "genesis-setting",
  severity: "error",
  holds: "the genesis settings of a running network must not change",
  source: "project rule: the genesis block, ids and ledgers are created once",
} as const satisfies RuleDescription;

/** Reported by `consortium plan`. In an update, a gate checks the same. */
export const migrationRequiredRule = {
  id: "migration-required",
  severity: "error",
  holds: "a network must be migrated before it is updated with another consensus type",
  source: "project rule: the channels record their consensus type",
} as const satisfies RuleDescription;

/** A type of network member, and the changes allowed while the network runs. */
interface MemberType {
  readonly path: string;
  readonly what: string;
  /** Members may be added. */
  readonly grows?: true;
  /** Members may be removed. */
  readonly shrinks?: true;
  /** Matches the part of a member's recorded description that may change. */
  readonly free?: RegExp;
  /** The workaround for an unsupported change. */
  readonly alternative: string;
}

const memberTypes: Record<"zookeeper" | "kafka" | "orderers" | "organizations" | "peers", MemberType> = {
  zookeeper: {
    path: "fabric.ordering.zookeeper",
    what: "ZooKeeper server",
    alternative:
      "to change the ensemble manually, use ZooKeeper 3.8's `reconfig` or a rolling restart with the new server list, and keep the original members in the stack file",
  },
  kafka: {
    path: "fabric.ordering.kafka",
    what: "broker",
    grows: true,
    alternative:
      "partitions reference a broker by its id; to replace the broker's machine, use npx consortium recover server",
  },
  orderers: {
    path: "fabric.ordering.orderers",
    what: "orderer",
    grows: true,
    shrinks: true,
    alternative: "an orderer cannot change servers; add one with another name, then remove the old one",
  },
  organizations: {
    path: "fabric.organizations",
    what: "organisation",
    grows: true,
    shrinks: true,
    alternative:
      "the organisation's certificates depend on its MSP id and domain; add an organisation with another name instead",
  },
  peers: {
    path: "fabric.organizations.*.peers",
    what: "peer",
    grows: true,
    shrinks: true,
    // A peer rebuilds its state database from its blocks.
    free: /, state database .*$/,
    alternative: "a peer cannot change servers; add one with another name, then remove the old one",
  },
};

/**
 * Returns the conflicts between the desired network and its genesis settings: values that its data depends on, and
 * changes that are not supported on a running network.
 */
export function compareGenesisSettings(
  recorded: FabricGenesisSettings,
  desired: FabricGenesisSettings,
): Finding[] {
  const recordedTarget = recorded.ground ?? "servers";
  const desiredTarget = desired.ground ?? "servers";
  if (recordedTarget !== desiredTarget)
    return [
      refusal(
        "cluster",
        "the deployment target of an existing network cannot change: ledgers are not migrated, and the channel configuration contains the node addresses",
        desiredTarget,
        recordedTarget,
        `revert the target to ${recordedTarget}; to use the new target, create a separate stack (docs/networks/kubernetes.md)`,
      ),
    ];
  const recordedConsensus = recorded.consensus ?? "kafka";
  const desiredConsensus = desired.consensus ?? "kafka";
  if (recordedConsensus !== desiredConsensus)
    return [
      refusal(
        "fabric.ordering.type",
        "the consensus type of a running network changes only through a migration",
        desiredConsensus,
        recordedConsensus,
        `restore type: ${recordedConsensus}; use npx consortium network migrate raft for Kafka to Raft, and npx consortium network migrate bft for Raft to BFT`,
      ),
    ];
  const types = Object.entries(memberTypes) as [keyof typeof memberTypes, MemberType][];
  return [
    ...types.flatMap(([field, type]) => compareMembers(type, recorded[field], desired[field])),
    // A migrated network retains its original Kafka settings.
    ...(hasSystemChannel({ type: desiredConsensus }) ? compareKafkaSettings(recorded, desired) : []),
  ];
}

function refusal(path: string, message: string, found: string, allowed: string, remedy: string): Finding {
  const { id: rule, severity } = genesisSettingsRule;
  return { path, rule, severity, message, found, allowed, remedy };
}

function compareMembers(
  type: MemberType,
  recorded: Readonly<Record<string, string>>,
  desired: Readonly<Record<string, string>>,
): Finding[] {
  const { what, alternative, free = /^$/ } = type;
  const article = /^[aeiou]/.test(what) ? "an" : "a";
  return [...new Set([...Object.keys(recorded), ...Object.keys(desired)])].flatMap((name) => {
    const path = `${type.path}.${name}`;
    const before = recorded[name]?.replace(free, "");
    const now = desired[name]?.replace(free, "");
    if (before === now) return [];
    if (now === undefined)
      return type.shrinks
        ? []
        : refusal(
            path,
            `${what} ${name} of the running network is missing from the stack; its data would be orphaned`,
            "absent",
            before ?? "",
            `restore ${name}; removing ${article} ${what} is not supported (${alternative})`,
          );
    if (before === undefined)
      return type.grows
        ? []
        : refusal(
            path,
            `adding ${article} ${what} to a running network is not supported`,
            name,
            Object.keys(recorded).join(", "),
            `remove ${name}; ${alternative}`,
          );
    return refusal(
      path,
      `${what} ${name} is immutable in a running network`,
      now,
      before,
      `restore ${before}; ${alternative}`,
    );
  });
}

function compareKafkaSettings(recorded: FabricGenesisSettings, desired: FabricGenesisSettings): Finding[] {
  const scalars = [
    ["fabric.ordering.systemChannel", "systemChannel"],
    ["fabric.ordering.organization.mspId", "ordererMspId"],
  ] as const;
  const findings = scalars.flatMap(([path, field]) => {
    const before = recorded[field] ?? "";
    const now = desired[field] ?? "";
    return before === now
      ? []
      : refusal(path, "this value is fixed by the genesis block", now, before, `restore ${before}`);
  });
  const before = recorded.messaging ?? "plain";
  const now = desired.messaging ?? "plain";
  if (before !== now)
    findings.push(
      refusal(
        "fabric.ordering.tls",
        "members with and without TLS cannot communicate, so a rolling update is not possible",
        now,
        before,
        `restore tls: ${before === "mutual TLS"}; changing it requires stopping ZooKeeper, the brokers and the orderers together, which is not supported. Only a new network can use the other setting (docs/networks/fabric.md#kafka)`,
      ),
    );
  return findings;
}

/** Reads and compares the genesis settings of Fabric networks. */
export const fabricGenesisSettings: GenesisRules<FabricGenesisSettings> = {
  of: (plan) => (hasFabric(plan) ? genesisSettingsOf(plan) : undefined),
  compare: (recorded, desired) => compareGenesisSettings(currentGenesisSettings(recorded), desired),
  pendingTransitions(initialValues, desired, { journal }) {
    const toRaft = kafkaToRaft(initialValues, desired, "");
    const toBft = raftToBft({ ...initialValues, ...toRaft?.to }, desired, "");
    const transitions = [toRaft, toBft].filter((one) => one !== undefined);
    const last = entryOf<{ readonly direction: string }>(journal, "migrate");
    const findings = [...(toRaft ? ["raft"] : []), ...(toBft ? ["bft"] : [])]
      .filter((type) => last?.phase !== "done" || last.facts.direction !== `to ${type}`)
      .map((type) => ({
        path: "fabric.ordering.type",
        rule: migrationRequiredRule.id,
        severity: migrationRequiredRule.severity,
        message: "the network has not been migrated to this consensus type",
        found: desired.consensus ?? "kafka",
        allowed: initialValues.consensus ?? "kafka",
        remedy: `restore the type, and run npx consortium network migrate ${type} (docs/guides/migrate-raft.md)`,
      }));
    return { transitions, findings };
  },
};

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
  const findings: Finding[] = [];
  const { id: rule, severity } = genesisSettingsRule;
  const refuse = (path: string, message: string, found: string, allowed: string, remedy: string) =>
    findings.push({ path, rule, severity, message, found, allowed, remedy });

  if (recorded.ground !== desired.ground) {
    const recordedTarget = recorded.ground ?? "servers";
    const desiredTarget = desired.ground ?? "servers";
    refuse(
      "cluster",
      "the deployment target of an existing network cannot change: ledgers are not migrated, and the channel configuration contains the node addresses",
      desiredTarget,
      recordedTarget,
      `revert the target to ${recordedTarget}; to use the new target, create a separate stack (docs/networks/kubernetes.md)`,
    );
    return findings;
  }
  const { consensus: ran = "kafka" } = recorded;
  const { consensus: runs = "kafka" } = desired;
  if (ran !== runs) {
    refuse(
      "fabric.ordering.type",
      "the consensus type of a running network changes only through a migration",
      runs,
      ran,
      `restore type: ${ran}; use npx consortium network migrate raft for Kafka to Raft, and npx consortium network migrate bft for Raft to BFT`,
    );
    return findings;
  }
  for (const [field, kind] of Object.entries(memberTypes) as [keyof typeof memberTypes, MemberType][]) {
    const was = recorded[field];
    const is = desired[field];
    const { what, alternative, free = /^$/ } = kind;
    const article = /^[aeiou]/.test(what) ? "an" : "a";
    for (const name of new Set([...Object.keys(was), ...Object.keys(is)])) {
      const path = `${kind.path}.${name}`;
      const before = was[name]?.replace(free, "");
      const now = is[name]?.replace(free, "");
      if (before === now) continue;
      if (now === undefined) {
        if (kind.shrinks) continue;
        refuse(
          path,
          `${what} ${name} of the running network is missing from the stack; its data would be orphaned`,
          "absent",
          before ?? "",
          `restore ${name}; removing ${article} ${what} is not supported (${alternative})`,
        );
      } else if (before === undefined) {
        if (kind.grows) continue;
        refuse(
          path,
          `adding ${article} ${what} to a running network is not supported`,
          name,
          Object.keys(was).join(", "),
          `remove ${name}; ${alternative}`,
        );
      } else
        refuse(
          path,
          `${what} ${name} is immutable in a running network`,
          now,
          before,
          `restore ${before}; ${alternative}`,
        );
    }
  }
  // The remaining values apply to Kafka only. A migrated network retains its original ones.
  if (!hasSystemChannel({ type: runs })) return findings;
  const scalars = [
    ["fabric.ordering.systemChannel", "systemChannel"],
    ["fabric.ordering.organization.mspId", "ordererMspId"],
  ] as const;
  for (const [path, field] of scalars) {
    const { [field]: was = "" } = recorded;
    const { [field]: is = "" } = desired;
    if (was !== is) refuse(path, "this value is fixed by the genesis block", is, was, `restore ${was}`);
  }
  const { messaging: was = "plain" } = recorded;
  const { messaging: is = "plain" } = desired;
  if (was !== is)
    refuse(
      "fabric.ordering.tls",
      "members with and without TLS cannot communicate, so a rolling update is not possible",
      is,
      was,
      `restore tls: ${was === "mutual TLS"}; changing it requires stopping ZooKeeper, the brokers and the orderers together, which is not supported. Only a new network can use the other setting (docs/networks/fabric.md#kafka)`,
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

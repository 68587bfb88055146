import type { BftOrderingSettings } from "../../../config/fabric/ordering.js";
import type { Finding } from "../../../config/findings.js";
import type { LoadedSettings } from "../../../config/load.js";
import { type Rule, type RuleGroup, runRules, type UpdateRule } from "../../rules/rule.js";
import { ordererZones, orderingOrganization } from "./raft.js";
import type { FabricStack } from "./stack.js";

type Options = BftOrderingSettings["options"];

/** Pairs of timeouts in which the first must not exceed the second. Otherwise orderers do not start a channel. */
const inOrder: readonly (readonly [sooner: keyof Options, later: keyof Options])[] = [
  ["requestForwardTimeout", "requestComplainTimeout"],
  ["requestComplainTimeout", "requestAutoRemoveTimeout"],
  ["viewChangeResendInterval", "viewChangeTimeout"],
];

/** The BFT timeouts are in ascending order. */
const bftTimes: Rule<BftOrderingSettings> = {
  id: "bft-times",
  severity: "error",
  holds: "the BFT forward, complain and auto-remove timeouts must be in ascending order",
  source: "SmartBFT, pkg/types/config.go: Configuration.Validate",
  check({ options }, at) {
    return inOrder
      .filter(([sooner, later]) => options[sooner] > options[later])
      .map(([sooner, later]) =>
        at(["options", sooner], {
          message: `a channel cannot start if ${sooner} is longer than ${later}`,
          found: `${options[sooner]} ms, with ${later} ${options[later]} ms`,
          allowed: `1 ms to ${options[later]} ms`,
          remedy: `remove ${sooner} and ${later} to use the defaults`,
        }),
      );
  },
};

/** A full request pool rejects transactions, so it must hold more than the block being built. */
const bftPool: Rule<BftOrderingSettings> = {
  id: "bft-pool",
  severity: "error",
  holds: "a BFT orderer's request pool must hold at least twice the transactions of a block",
  source: "Fabric docs 3.1, bft_configuration.md: RequestPoolSize",
  check({ options: { requestPoolSize }, batch: { maxMessageCount } }, at) {
    if (requestPoolSize >= 2 * maxMessageCount) return [];
    return at(["options", "requestPoolSize"], {
      message: "transactions would be rejected while a block is built",
      found: `${requestPoolSize}, with blocks of ${maxMessageCount} transactions`,
      allowed: `${2 * maxMessageCount} or more`,
      remedy: `set requestPoolSize: ${Math.max(100_000, 2 * maxMessageCount)}`,
    });
  },
};

export const bftVersion: UpdateRule = {
  id: "bft-version",
  severity: "error",
  sparesDeployed: true,
  holds: "BFT must not be deployed on Fabric 3.1.0 or 3.1.1, unless it runs on that version already",
  source: "hyperledger/fabric#5212, fixed in 3.1.2",
  check({ settings, status }, at) {
    const version = stallingVersion(settings);
    if (version === undefined || version === stallingVersion(Object(status.settings?.settings))) return [];
    const isSetting = version === settings.fabric?.version;
    return at(isSetting ? ["fabric", "version"] : ["images", "references", "fabric-orderer"], {
      message: "these BFT orderers can stall permanently",
      found: version,
      allowed: "3.1.2 or later",
      remedy: isSetting
        ? 'set version: "3.1", or a later patch version'
        : "use a later image; change both tag and digest",
    });
  },
};

function stallingVersion({ fabric, images }: Partial<LoadedSettings>): string | undefined {
  if (fabric?.ordering.type !== "BFT") return undefined;
  const tag = /fabric-orderer:v?([\d.]+)/.exec(images?.references["fabric-orderer"] ?? "")?.[1] ?? "";
  return [fabric.version, tag].find((one) => /^3\.1\.[01]$/.test(one));
}

const own: readonly Rule<BftOrderingSettings>[] = [bftTimes, bftPool];

/** Rules specific to BFT ordering. */
export const bftRuleGroup: RuleGroup = { title: "BFT", rules: own };

/** Validates a BFT ordering service, including the rules that it shares with Raft. */
export function bftFindings(stack: FabricStack): Finding[] {
  const { ordering } = stack.fabric;
  if (ordering.type !== "BFT") return [];
  return [
    ...runRules([ordererZones], stack),
    ...runRules<BftOrderingSettings>([orderingOrganization, ...own], ordering, ["fabric", "ordering"]),
  ];
}

import { conditionOf } from "../../../../runtime/condition.js";
import { whyDown } from "../../../health/quorum/health.js";
import type { Quorum, UnmetCondition } from "../../../health/quorum/rules.js";
import { type Consensus, consensusOf, type SealerHealth } from "./consensus.js";

/** A system setting whose value on the chain differs from the desired one. */
export interface SettingChange {
  readonly key: string;
  readonly from: string;
  readonly to: string;
}

export const compatibilityKey = "compatibility_version";

/** Formats a change, e.g. `tx_count_limit: 1000 → 2000`. */
export function settingText({ key, from, to }: SettingChange): string {
  return `${key}: ${from} → ${to}${key === compatibilityKey ? " (IRREVERSIBLE)" : ""}`;
}

/**
 * Returns the nodes of the stack that might not follow a raise of `compatibility_version`. The chain does not check this,
 * and an older node rejects every later block.
 * @param version the version that all nodes must run
 */
export function unableToFollow(quorum: Quorum, health: SealerHealth, version: string): UnmetCondition[] {
  const { responding } = consensusOf(quorum, health);
  return quorum.members.flatMap((member) => {
    const found = responding.find(({ name }) => name === member.name)?.state.version;
    return found === version
      ? []
      : {
          member: member.name,
          ...conditionOf(found ? `runs ${found} instead of ${version}` : whyDown(member, health)),
        };
  });
}

/** Returns the IDs of the sealers and observers that any sealer lists, other than these. Their versions cannot be read. */
export function foreignIds({ responding }: Consensus, own: readonly string[]): string[] {
  const listed = responding.flatMap(({ role, state }) =>
    role === "sealer" ? [...Object.keys(state.sealers), ...state.observers] : [],
  );
  return [...new Set(listed)].filter((id) => !own.includes(id));
}

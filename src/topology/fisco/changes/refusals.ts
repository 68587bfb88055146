/** The changes that a running chain cannot apply safely. */

import type { Finding, RuleDescription } from "../../../config/findings.js";
import { highestCompatibility, isAir, isOlder } from "../../../protocols/fisco/release.js";
import type { Status } from "../../../state/status.js";
import { phaseOutOfOrder, phaseValues } from "../../changes/ca-rotation.js";
import type { Plan } from "../../plan/model/plan.js";
import { volumeName } from "../../plan/names.js";
import type { FiscoPlan } from "../plan/types.js";
import type { ChainRecord } from "../state.js";
import { deployedChain } from "../state.js";
import { appliedNodes, movingNodes, rekeyedNodes, stayingSealers, withPossibleKeys } from "./history.js";

/** Rejects changes that a running chain cannot apply safely. */
export const fiscoChangeRule = {
  id: "fisco-change",
  severity: "error",
  holds:
    "an update must not downgrade the nodes, raise `compatibilityVersion` beyond 3.2.7 on a chain that was created with 3.2 and has permission control, skip or revert a phase of a CA rotation, return to a rotated key, rotate the key of the only sealer, change a node's agency, move more than one node or a node that is not deployed, or move or delete a member of another owner's chain",
  source: "FISCO BCOS operation manual: nodes are upgraded and moved one at a time; project rule",
} as const satisfies RuleDescription;

type Problem = Omit<Finding, "rule" | "severity">;

/** An update of a deployed chain. */
interface ChainUpdate {
  readonly plan: Plan;
  /** As in the stack file. */
  readonly planned: FiscoPlan;
  /** Without the key rotations that this update postpones. */
  readonly fisco: FiscoPlan;
  readonly status: Status;
  readonly last: ChainRecord;
  /** The names of the nodes that change their server or disk. */
  readonly moving: readonly string[];
}

const errors = [
  downgrade,
  excessiveCompatibility,
  phaseSkipped,
  agencyChanges,
  undeployedMoves,
  removalsWithoutFounder,
  revertedKeys,
  unknownKeyHolders,
  unsafeKeyRotation,
  severalMoves,
];
const warnings = [postponedKeys, compatibilityLeftBehind];

/** Returns the changes of a plan that violate {@link fiscoChangeRule}, followed by warnings. */
export function unsupportedChanges(plan: Plan, planned: FiscoPlan, status: Status): Finding[] {
  const as = (severity: Finding["severity"]) => (one: Problem) => ({
    ...one,
    rule: fiscoChangeRule.id,
    severity,
  });
  const last = deployedChain(status).record;
  if (!last) return [];
  const moving = movingNodes(plan, status).map(({ name }) => name);
  const update = { plan, planned, fisco: withPossibleKeys(planned, status), status, last, moving };
  return [
    ...errors.flatMap((check) => check(update)).map(as("error")),
    ...warnings.flatMap((check) => check(update)).map(as("warning")),
  ];
}

/** The membership action runs after all nodes were updated, so an upgrade that failed can still be reverted. */
const runningVersion = ({ status, last }: ChainUpdate) =>
  (deployedChain(status).completed?.chain ?? last).version;

function downgrade(update: ChainUpdate): Problem[] {
  const { fisco } = update;
  const running = runningVersion(update);
  if (!isAir(fisco) || !isOlder(fisco.version, running)) return [];
  return [
    {
      path: "fisco.version",
      message:
        "nodes cannot be downgraded, because an older version may not read the data that a newer one wrote",
      found: fisco.version,
      allowed: `${running} or later`,
      remedy: `restore version ${running} and its image`,
    },
  ];
}

/**
 * Returns the highest `compatibility_version` of a deployed chain. Only a block 0 of 3.3.0 or later stores
 * `auth_check_status`. From that version on, 3.16.4 reads a missing value as "off" (LedgerMethods.cpp), and it cannot be set before.
 */
function compatibilityLimit({ version, genesis }: FiscoPlan, status: Status): string {
  const highest = highestCompatibility(version);
  const created = deployedChain(status).genesis?.version ?? highest;
  return genesis.permissionControl && isOlder(created, "3.3.0") && isOlder("3.2.7", highest)
    ? "3.2.7"
    : highest;
}

function excessiveCompatibility({ fisco, status }: ChainUpdate): Problem[] {
  const limit = compatibilityLimit(fisco, status);
  const desired = fisco.systemConfig?.compatibility_version;
  if (!desired || !isOlder(limit, desired)) return [];
  return [
    {
      path: "fisco.compatibilityVersion",
      message:
        "on a chain that was created with 3.2, this value disables permission control, so any account could remove the sealers",
      found: desired,
      allowed: `up to ${limit}`,
      remedy: `set it to "${limit}"; a higher value requires a new chain`,
    },
  ];
}

function compatibilityLeftBehind(update: ChainUpdate): Problem[] {
  const { fisco, status } = update;
  const { completed, genesis } = deployedChain(status);
  const running = runningVersion(update);
  if (!completed || fisco.invitation || !isOlder(running, fisco.version)) return [];
  const limit = compatibilityLimit(fisco, status);
  if (!isOlder(fisco.systemConfig?.compatibility_version ?? genesis?.version ?? running, limit)) return [];
  return [
    {
      path: "fisco.compatibilityVersion",
      message: `the upgrade leaves those fixes of ${fisco.version} off that change how transactions are executed`,
      remedy: `once the new version has run well, set it to "${limit}"; see docs/networks/fisco-3.md`,
    },
  ];
}

function phaseSkipped({ fisco, status }: ChainUpdate): Problem[] {
  const { completed } = deployedChain(status);
  const misplaced = completed && phaseOutOfOrder(fisco.caRotation, completed.caRotation);
  return misplaced ? [{ path: "fisco.caRotation", ...misplaced, ...phaseValues(fisco.caRotation) }] : [];
}

function agencyChanges({ fisco, last }: ChainUpdate): Problem[] {
  return fisco.nodes.flatMap(({ name, agency }) => {
    const was = last.nodes[name]?.agency ?? agency;
    if (was === agency) return [];
    return {
      path: `fisco.agencies.${agency}.nodes.${name}`,
      message: `node ${name} cannot change agencies, because its key and volume belong to its first agency`,
      found: agency,
      allowed: was,
      remedy: `list ${name} under ${was}, or use a new name for the node of ${agency}`,
    };
  });
}

function undeployedMoves({ plan, fisco, status, last }: ChainUpdate): Problem[] {
  const applied = appliedNodes(status);
  const locationText = (...parts: readonly (string | undefined)[]) => parts.filter(Boolean).join(":");
  return fisco.nodes.flatMap(({ name, agency, server, dataDirectory }) => {
    const was = last.nodes[name];
    // `consortium recover server` removes the volume of a lost server from the state.
    const hasLedger = status.volumes.some(
      ({ resource }) => resource === volumeName(plan.stack, name, "data"),
    );
    if (!was || applied.has(name) || !hasLedger) return [];
    const before = locationText(was.server, was.directory);
    const now = locationText(server, dataDirectory);
    if (before === now) return [];
    return {
      path: `fisco.agencies.${agency}.nodes.${name}`,
      message: `node ${name} cannot move while it is not deployed, because its ledger would stay behind`,
      found: now,
      allowed: before,
      remedy: "restore its server and dataDirectory, run pulumi up, and then move it",
    };
  });
}

/** Only the founder can take a node out of consensus. */
function removalsWithoutFounder({ fisco, status, last, moving }: ChainUpdate): Problem[] {
  if (!fisco.invitation) return [];
  const leave =
    "set role: free, run pulumi up, and send a new request. Delete the entry after the founder has applied that";
  return [...appliedNodes(status).keys()].flatMap((name) => {
    const was = last.nodes[name];
    const path = `fisco.agencies.${was?.agency}.nodes.${name}`;
    const reason = "because only the founder can take it out of consensus";
    if (moving.includes(name))
      return {
        path,
        message: `node ${name} cannot move, ${reason}`,
        found: "another server or dataDirectory",
        allowed: "its current server and dataDirectory",
        remedy: `restore its entry, and add another node instead. To remove this one, ${leave}`,
      };
    if (was?.role === "free" || fisco.nodes.some((node) => node.name === name)) return [];
    return {
      path,
      message: `node ${name} cannot be deleted, ${reason}`,
      found: "no entry",
      allowed: "the deletion of a node with the role free",
      remedy: `restore its entry, ${leave}`,
    };
  });
}

/** An unfinished rotation can be reverted. */
function revertedKeys({ planned, status }: ChainUpdate): Problem[] {
  return Object.entries(deployedChain(status).appliedKeys).flatMap(([name, generation]) => {
    const found = planned.rotatedKeys?.[name];
    if ((found ?? 1) >= generation) return [];
    return {
      path: `fisco.rotatedKeys.${name}`,
      message: `${name} cannot return to a key that was rotated, because that key may be stolen`,
      found: String(found ?? "no entry"),
      allowed: `${generation} or more`,
      remedy: `set it to ${generation}`,
    };
  });
}

/** The entry of a removed node stays, so that its name cannot return with the old key. */
function unknownKeyHolders({ planned, status, last }: ChainUpdate): Problem[] {
  const holders = [
    ...planned.nodes.map(({ name }) => name),
    ...planned.agencies.map(({ name }) => `sdk@${name}`),
  ];
  const { appliedKeys } = deployedChain(status);
  return Object.keys(planned.rotatedKeys ?? {})
    .filter((name) => !holders.includes(name) && !(name in last.nodes) && !(name in appliedKeys))
    .map((name) => ({
      path: `fisco.rotatedKeys.${name}`,
      message: "no node or SDK has this name, so no key would be rotated",
      found: name,
      allowed: holders.join(", "),
      remedy: "correct the name, or remove the entry",
    }));
}

function unsafeKeyRotation({ fisco, status, moving }: ChainUpdate): Problem[] {
  const rekeyed = rekeyedNodes(fisco, status).filter((name) => fisco.rotatedKeys?.[name]);
  if (rekeyed.length === 0 || (stayingSealers(fisco, status).length > 0 && moving.length === 0)) return [];
  return [
    {
      path: "fisco.rotatedKeys",
      message: "a node leaves consensus while its key is rotated",
      found: `new keys for ${rekeyed.join(", ")}`,
      allowed: "an update in which another sealer keeps its key, and no node moves",
      remedy: "split the change into several updates. If the chain has one sealer, add a second one first",
    },
  ];
}

function postponedKeys({ planned, fisco, status }: ChainUpdate): Problem[] {
  return rekeyedNodes(planned, status)
    .filter((name) => planned.rotatedKeys?.[name] !== fisco.rotatedKeys?.[name])
    .map((name) => ({
      path: `fisco.rotatedKeys.${name}`,
      message: `${name} keeps its old key in this update, because the chain needs it`,
      remedy: "run pulumi up again afterwards",
    }));
}

function severalMoves({ moving }: ChainUpdate): Problem[] {
  if (moving.length < 2) return [];
  return [
    {
      path: "fisco.agencies",
      message: "an update can move only one node, because the node is stopped while its ledger is copied",
      found: moving.join(", "),
      allowed: "a new server or dataDirectory for one node",
      remedy: `move ${moving[0]} first and the others in later updates`,
    },
  ];
}

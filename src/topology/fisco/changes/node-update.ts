import type { Status } from "../../../state/status.js";
import type { Plan } from "../../plan/model/plan.js";
import { sealerQuorum } from "../plan/node.js";
import { isShared } from "../plan/partners/plan.js";
import type { FiscoPlan } from "../plan/types.js";
import { deployedChain } from "../state.js";
import { movingNodes, nextRecord, rekeyedNodes } from "./history.js";

/** What an update does to a chain's nodes and its membership. */
export type NodeUpdate = ReturnType<typeof planNodeUpdate>;

export function planNodeUpdate(plan: Plan, fisco: FiscoPlan, previous: Status) {
  const record = nextRecord(fisco, previous);
  const { completed } = deployedChain(previous);
  const isPending = (revision: number) => revision > (completed?.revision ?? 0);
  // A name can have had several IDs. The latest change is sorted last.
  const partners = Object.entries(record.partnerNodes ?? {}).sort(
    ([a, one], [b, other]) => one.changed - other.changed || a.localeCompare(b),
  );
  const changed: Readonly<Record<string, number>> = Object.fromEntries([
    ...Object.entries(record.nodes).map(([name, node]) => [name, node.changed]),
    ...partners.map(([, node]) => [node.name, node.changed]),
  ]);
  const isBootstrapped =
    completed !== undefined ||
    previous.quorums.some(({ name, containers }) => name === sealerQuorum && containers.length > 0);
  const unsettled = Object.entries(changed).flatMap(([name, revision]) =>
    isPending(revision) ? [name] : [],
  );
  return {
    record,
    /** The last update that completed the membership. */
    completed,
    /** The nodes of other owners, by node ID. */
    partners,
    /** The revision in which each node last changed. */
    changed,
    /** The nodes whose last change is not complete. */
    unsettled,
    /** The node that changes its server. There is at most one. */
    moving: movingNodes(plan, previous)[0],
    rekeyed: rekeyedNodes(fisco, previous),
    isBootstrapped,
    /** Whether a running chain has other owners, or still had them in the last completed update. */
    hasOtherOwners:
      isBootstrapped && (isShared(fisco) || partners.some(([, node]) => isPending(node.changed))),
    /** Only the founder changes the membership. */
    changesMembership: isBootstrapped && !fisco.invitation && unsettled.length > 0,
  };
}

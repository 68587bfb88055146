import type { Finding } from "../../../../config/findings.js";
import type { Status } from "../../../../state/status.js";
import { ledgerMoves, staysOnServer } from "../../../changes/ledger-moves.js";
import type { Plan } from "../../../plan/model/plan.js";
import { fabricChange } from "./refusals.js";

/**
 * Returns the nodes whose `dataDirectory` has changed, until the update that moves them has completed. `from` is the volume
 * that has the ledger. It is undefined if the node is not deployed. `origin` is the volume of the last completed update.
 */
export function movingLedgers(plan: Plan, status: Status) {
  return (
    ledgerMoves(plan, status)
      .filter(({ service: { role } }) => role === "peer" || role === "orderer")
      // On another server, the node is rebuilt.
      .filter((move) => staysOnServer(move) && move.pending.some((stage) => stage !== "container"))
      .map(({ service, reached }) => ({
        service,
        from: reached.copy?.volume,
        origin: reached.verification?.volume,
      }))
  );
}

/** Returns errors for the moves that an update cannot apply. */
export function unsupportedMoves(plan: Plan, status: Status): Finding[] {
  const moving = movingLedgers(plan, status);
  const error = {
    path: "fabric",
    rule: fabricChange.id,
    severity: fabricChange.severity,
    found: `a new dataDirectory for ${moving.map(({ service }) => service.name).join(", ")}`,
  };
  if (moving.length > 1)
    return [
      {
        ...error,
        message: "an update can move only one ledger, because its node is stopped during the copy",
        allowed: "one node",
        remedy: "move the others in later updates",
      },
    ];
  return moving
    .filter(({ from }) => from === undefined)
    .map(() => ({
      ...error,
      message: "a node cannot move while it is not deployed, because its ledger would stay behind",
      allowed: "the deployed directory",
      remedy: "revert the change, run pulumi up, and then move it",
    }));
}

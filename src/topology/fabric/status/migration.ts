import type { Plan } from "../../model/plan.js";
import type { Observation } from "../../status/observed.js";
import type { StatusFinding } from "../../status/report.js";
import { targets } from "../migration/targets.js";

/** Reports a migration or rollback that is in progress, or complete but not yet reflected in the stack file. */
export function migrationFindings(
  { networks }: Plan,
  { servers }: Pick<Observation, "servers">,
): StatusFinding[] {
  const type = networks.fabric?.ordering.consensus.type;
  const found = Object.entries(targets).find(([, target]) => target.type === type);
  if (!found) return [];
  const [way, { from, to, command }] = found;
  const records = Object.values(servers).flatMap(({ migration }) => migration ?? []);
  const begun = records.find(({ phase }) => phase !== "done");
  const subject = "ordering";
  if (begun) {
    const { phase, since, by } = begun;
    const [action, resume] =
      begun.way === "back"
        ? [`rolling back from ${to} to ${from}`, `${command} --back`]
        : [`migrating from ${from} to ${to}`, command];
    const says = `${action} since ${since} by ${by}, in phase ${phase}; resume with ./consortium ${resume}`;
    return [{ level: "bad", subject, says }];
  }
  if (!records.some((record) => record.way === way)) return [];
  const says = `it runs on ${to}, but the stack file specifies ${from}; ./consortium ${command} prints the required changes`;
  return [{ level: "bad", subject, says }];
}

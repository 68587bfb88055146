/** Servers whose SSH address is not the one in the state. A refresh runs before the program, and so uses the old one. */

import { newAddressRemedy } from "../../state/machines.js";
import type { Status } from "../../state/status.js";
import type { Observation } from "../../topology/health/status/observed.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import { appliedPlan, type Plan } from "../../topology/plan/model/plan.js";

/** Describes each deployed machine that the stack file lists at another SSH address. */
export function movedServers({ servers }: Plan, status: Status): { name: string; message: string }[] {
  const deployed = appliedPlan(status)?.servers.filter(({ name }) => status.servers.includes(name)) ?? [];
  return servers.flatMap(({ name, ssh }) => {
    const old = deployed.find((one) => one.name === name && one.ssh.hostKey === ssh.hostKey)?.ssh.host;
    const message = `its SSH address is ${ssh.host}, but the state has ${old}. Run pulumi up without --refresh, which would connect to the old address`;
    return old === undefined || old === ssh.host ? [] : { name, message };
  });
}

/** Reports the moved servers, and the program's machines that may have moved. */
export function addressFindings(
  plan: Plan,
  status: Status,
  { unreachable }: Pick<Observation, "unreachable">,
  stack: string,
): StatusFinding[] {
  const silent = [...status.machines.values()].filter(({ name }) => unreachable[name] !== undefined);
  return [
    ...movedServers(plan, status),
    ...silent.map((machine) => ({
      name: machine.name,
      message: newAddressRemedy(machine, ` --stack ${stack}`),
    })),
  ].map(({ name, message }) => ({ level: "warn", subject: name, message }));
}

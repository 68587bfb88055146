import { collectStatus } from "../../operations/inspect/collect-status.js";
import { selectionHelp, selectServices, servicesArgument } from "../../operations/selection.js";
import { openStack } from "../../operations/stack/open.js";
import { withSharedState } from "../../operations/stack/state.js";
import { statusIn } from "../../state/status.js";
import type { StatusReport } from "../../topology/health/status/report.js";
import type { CliCommand } from "../command.js";
import { statusText } from "../output/status-text.js";

const details = `
Queries all servers in parallel and checks container health, quorum leaders, replication, block heights, block hashes,
disks and certificates. Also runs each smart contract's health check query. The health criteria are the same as in
pulumi up. What cannot be observed, such as the services of an unreachable server, is reported as unknown.

The command works without Pulumi, but some checks need the stack outputs:

  - User certificates are checked only if the stack outputs are readable.
  - Smart contract checks and checks of services that require client authentication use a client certificate from
    the secret stack outputs. If it is unavailable, these checks are skipped and the exit status is non-zero.

If the stack runs Alertmanager, the report names each receiver whose last notification failed.

If the network is hibernated, the report shows who hibernated it and when.

Problems have two severity levels. Warnings do not affect the exit status. To change the percentages, set
consortium:thresholds.

  warning   disk usage is 85% or more, memory usage is above 80%, a certificate expires within 30 days, or a container
            restarted in the last 10 minutes
  failure   disk usage is 95% or more, memory usage is above 90%, a certificate has expired, or a service is unavailable

Problems are reported with an alarm name. For the causes and remedies of each alarm, see docs/reference/alarms.md.
${selectionHelp}

Examples:
  npx consortium status --stack prod
  npx consortium status --stack prod 'role:peer' 'server:o?'
  npx consortium status --stack prod --json | jq '.findings'

Exit status:
  0  the network is healthy
  1  the network is unhealthy
  2  no failure was found, but a server could not be observed or a check was skipped
  3  the network is hibernated and has no other problem`;

export const status: CliCommand = {
  name: "status",
  summary: "Show network health",
  description: "Show network health: services, quorums, block heights, disks and certificates.",
  details,
  needs: "stack",
  configure: (command) => command.argument(...servicesArgument),
  json: "print the report as JSON, with deployed: false if there is no network",
  async run({ stackRef: stack, paint }, patterns: readonly string[]) {
    const stackRef = withSharedState(stack);
    const plan = await openStack(stackRef).deployed();
    const report = await collectStatus(stackRef, plan, selectServices(plan, patterns));
    const state = await stackRef.state?.catch(() => undefined);
    const isUndeployed =
      state && statusIn(state).resources.size === 0 && report.services.every((one) => one.state === "absent");
    const text = isUndeployed
      ? `stack ${stack.stack} is not deployed: its state is empty, and no container was found. To create a new network, run: pulumi up --stack ${stack.stack}\n`
      : statusText(report, paint);
    return {
      report: { ...report, ...(isUndeployed && { deployed: false }) },
      text,
      status: exitStatusOf(report),
    };
  },
};

/** 0: healthy. 1: unhealthy. 2: no fault found, but a check was skipped. 3: hibernated and no fault found. */
export function exitStatusOf({ healthy, hibernated, findings }: StatusReport): 0 | 1 | 2 | 3 {
  if (healthy) return 0;
  if (findings.some(({ level }) => level === "bad")) return 1;
  return hibernated && findings.every(({ level }) => level === "warn") ? 3 : 2;
}

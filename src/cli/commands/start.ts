import { withSidecars } from "../../topology/sidecars.js";
import { wavesOf } from "../../topology/waves.js";
import type { Change, CliCommand, Outcome } from "../command.js";
import { queryContainerStates } from "../operations/command-context.js";
import { type ServiceResult, startWaves } from "../operations/power.js";
import { selectionHelp, selectServices, servicesArgument } from "../operations/selection.js";
import { joinLines } from "../output/output.js";

const details = `
Starts stopped containers in the same order and with the same readiness checks as pulumi up. Running containers are
skipped. To start a hibernated network, use npx consortium wake, which also verifies block heights.

The command does not apply configuration changes. To apply them, run pulumi up. To recreate a missing container, run
pulumi up --refresh.
${selectionHelp}

Examples:
  npx consortium start --stack prod
  npx consortium start --stack prod node4
  npx consortium start --stack prod --dry-run

Exit status:
  0  all selected services are ready
  1  a service did not start, or its container is missing
  2  a server could not be queried`;

/** The result of `start`. */
export interface StartReport {
  readonly stack: string;
  readonly stopped: readonly string[];
  readonly started: readonly ServiceResult[];
  /** Services without a container. */
  readonly absent: readonly string[];
  readonly failed?: string;
}

export const start: CliCommand = {
  name: "start",
  summary: "Start stopped services",
  description:
    "Start stopped services in dependency order, waiting for each group of services to become ready.",
  details,
  needs: "connections",
  configure: (command) => command.argument(...servicesArgument),
  dryRun: "show the services to start without starting them",
  json: "print the result as JSON; progress goes to stderr",
  async run({ stackRef, context }, patterns: readonly string[]) {
    const services = withSidecars(selectServices(context.plan, patterns), context.plan.services);
    const { stopped, absent: missing } = await queryContainerStates(services, context);
    const absent = missing.map(({ name }) => name);
    const names = stopped.map(({ name }) => name);
    const started: ServiceResult[] = [];
    const outcome = (more: Pick<StartReport, "failed"> = {}): Outcome => {
      const report: StartReport = { stack: stackRef.stack, stopped: names, absent, started, ...more };
      return { report, text: startText(report), status: absent.length > 0 ? 1 : 0 };
    };
    if (stopped.length === 0) return outcome();
    const change: Change = {
      confirm: false,
      audit: { services: names },
      async apply(withLease) {
        const again = "run npx consortium start again to resume";
        const waves = wavesOf(context.plan, stopped);
        await withLease(waves, () => startWaves(waves, context, (done) => started.push(done), { again }));
        return outcome();
      },
      onError: (failed) => outcome({ failed }),
    };
    return { ...outcome(), change };
  },
};

/** Formats the report as text. */
function startText({ stack, stopped, started, absent, failed }: StartReport): string {
  const waiting = stopped.length === 0 ? "nothing to start" : `to be started: ${stopped.join(", ")}`;
  const outcome = started.length === 0 ? waiting : `${started.length} started and ready`;
  return joinLines(
    failed ?? `stack ${stack}: ${outcome}`,
    absent.length > 0 &&
      `cannot start missing containers: ${absent.join(", ")}. Run pulumi up --refresh to recreate them with their existing data`,
  );
}

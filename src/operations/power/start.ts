import { wavesOf } from "../../topology/health/waves.js";
import { withSidecars } from "../../topology/plan/sidecars.js";
import { cancelRestarts, readStopped } from "../backup/backup-records.js";
import { observeContainers, unqueriedError } from "../command-context.js";
import { type OperationRequest, operation } from "../operation.js";
import { selectServices } from "../selection.js";
import { joinLines, listText } from "../text/lines.js";
import type { ServiceResult } from "./power.js";
import { startGuards, startWaves } from "./power.js";

/** Starts the stopped services that match these patterns, on the servers that respond. */
export const startOperation = operation("start", {
  async observe({ stackRef: { stack }, context }: OperationRequest, patterns: readonly string[]) {
    const selected = withSidecars(selectServices(context.plan, patterns), context.plan.services);
    const { stopped: exited, absent, problems } = await observeContainers(selected, context);
    const services = selected.filter(({ server }) => !problems.has(server));
    // A pod that a backup has paused counts as running.
    const paused = context.plan.backup ? await readStopped(context, services) : [];
    const stopped = services.filter(
      (one) => exited.includes(one) || (paused.includes(one) && !absent.includes(one)),
    );
    if (stopped.length === 0 && problems.size > 0) throw unqueriedError(problems);
    return { stack, stopped, paused, absent: absent.map(({ name }) => name), problems };
  },
  refusals: ({ stack, stopped, absent }) =>
    stopped.length === 0 && absent.length > 0
      ? [{ message: missingText(absent), next: `pulumi up --refresh --stack ${stack}` }]
      : [],
  procedure({ stack, stopped, paused, absent, problems }, { observed, context }) {
    const names = stopped.map(({ name }) => name);
    const started: ServiceResult[] = [];
    const report = { stopped: names, absent, unreachable: [...problems.keys()], started };
    if (stopped.length === 0) return { report, intent: [`stack ${stack}: nothing to start`] };
    const again = "run npx consortium service start again to resume";
    return {
      report,
      intent: [`stack ${stack}: to be started: ${names.join(", ")}`],
      confirm: false,
      audit: { services: names },
      // A start must stay possible while another command waits for this service.
      lease: { services: stopped, others: "none" },
      phases: [
        { name: "end-pauses", run: () => cancelRestarts(context, paused) },
        {
          name: "start",
          run: async () =>
            startWaves(wavesOf(context.plan, stopped), context, (done) => started.push(done), {
              again,
              guards: await startGuards(observed, context),
            }),
        },
      ],
      finish: async () => ({
        text: joinLines(
          `stack ${stack}: ${started.length} started and ready`,
          absent.length > 0 && missingText(absent),
          problems.size > 0 &&
            listText("skipped the services of unreachable servers", [...problems.values()]),
        ),
        status: absent.length + problems.size > 0 ? 1 : 0,
      }),
    };
  },
});

const missingText = (names: readonly string[]) =>
  `cannot start missing containers: ${names.join(", ")}. Run pulumi up --refresh to recreate them with their existing data`;

import { whileServing } from "../../state/journal.js";
import { withSidecars } from "../../topology/sidecars.js";
import { wavesOf } from "../../topology/waves.js";
import { cancelRestarts, readStopped } from "../backup/backup-records.js";
import { queryContainerStates } from "../command-context.js";
import type { Operation } from "../operation.js";
import { selectServices } from "../selection.js";
import { joinLines } from "../text/lines.js";
import type { ServiceResult } from "./power.js";
import { startWaves } from "./power.js";

/** Starts the stopped services that match these patterns. */
export const startOperation: Operation<readonly string[]> = {
  kind: "start",
  // A service that is being restored has no container.
  allowedDuring: [
    ...whileServing,
    "restore-service:volumes",
    "restore-service:download",
    "restore-service:move",
  ],
  async plan({ stackRef: { stack }, context }, patterns) {
    const services = withSidecars(selectServices(context.plan, patterns), context.plan.services);
    const { stopped: exited, absent: missing } = await queryContainerStates(services, context);
    // A pod that a backup has paused counts as running.
    const paused = context.plan.backup ? await readStopped(context, services) : [];
    const stopped = services.filter(
      (one) => exited.includes(one) || (paused.includes(one) && !missing.includes(one)),
    );
    const [names, absent] = [stopped.map(({ name }) => name), missing.map(({ name }) => name)];
    const started: ServiceResult[] = [];
    const report = { stopped: names, absent, started };
    const next = `pulumi up --refresh --stack ${stack}`;
    const message = `cannot start missing containers: ${absent.join(", ")}. Run pulumi up --refresh to recreate them with their existing data`;
    if (stopped.length === 0)
      return {
        report,
        intent: [`stack ${stack}: nothing to start`],
        refusals: absent.length > 0 ? [{ message, next }] : [],
      };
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
          run: () =>
            startWaves(wavesOf(context.plan, stopped), context, (done) => started.push(done), { again }),
        },
      ],
      finish: async () => ({
        text: joinLines(`stack ${stack}: ${started.length} started and ready`, absent.length > 0 && message),
        status: absent.length > 0 ? 1 : 0,
      }),
    };
  },
};

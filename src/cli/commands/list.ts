import { selectionHelp, selectServices, servicesArgument } from "../../operations/selection.js";
import { openStack } from "../../operations/stack/open.js";
import { operationsOf } from "../../operations/target.js";
import { type Cell, type Paint, plain, table } from "../../operations/text/table.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import type { ObservedContainer } from "../../runtime/docker/container-state.js";
import { formatDuration } from "../../runtime/progress.js";
import type { Observation } from "../../topology/health/status/observed.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CliCommand } from "../command.js";
import { reportUnanswered } from "../output/unreachable.js";

const details = `
Lists the container of each service in the stack file, and any other containers that have the stack's label. To check
their health, run npx consortium status.
${selectionHelp}

Examples:
  npx consortium service list --stack prod
  npx consortium service list --stack prod 'org:Org5' --json

Exit status:
  0  success
  2  a server could not be queried`;

/** One container, or a planned container that is missing. */
export interface ServiceRow {
  readonly server: string;
  /** Planned name; undefined for a container that is not in the plan. */
  readonly service?: string;
  readonly role?: string;
  readonly container: string;
  /** Docker's status, `absent`, or `unknown` if the server or its Docker daemon does not respond. */
  readonly state: string;
  readonly exitCode?: number;
  readonly upSeconds?: number;
  readonly restarts?: number;
  /** Image id. */
  readonly image?: string;
}

export const list: CliCommand = {
  name: "list",
  summary: "List containers",
  description: "List the stack's containers on all servers.",
  details,
  needs: "stack",
  configure: (command) => command.argument(...servicesArgument),
  json: "print the containers as a JSON array",
  async run({ stackRef, paint }, patterns: readonly string[]) {
    const plan = await openStack(stackRef).deployed();
    const services = selectServices(plan, patterns);
    const observed = await ConnectionPool.during(
      (connections) => operationsOf(plan).inspect(connections, services, []),
      failFast,
    );
    const rows = serviceRows(plan, services, observed, patterns.length === 0 ? "all" : "selected");
    return { report: rows, text: serviceListText(rows, paint), ...reportUnanswered(unansweredIn(observed)) };
  },
};

/** Returns an error for each server that is unreachable or whose Docker daemon did not respond. */
function unansweredIn({
  servers,
  unreachable,
}: Pick<Observation, "servers" | "unreachable">): Record<string, string> {
  const engines = Object.entries(servers).flatMap(([server, { engineProblem }]) =>
    engineProblem === undefined ? [] : [[server, `Docker daemon: ${engineProblem}`]],
  );
  return { ...unreachable, ...Object.fromEntries(engines) };
}

/** Returns the services' containers in plan order. `all` adds unplanned containers. */
export function serviceRows(
  plan: Plan,
  services: readonly PlannedService[],
  { servers }: Pick<Observation, "servers">,
  which: "all" | "selected",
): ServiceRow[] {
  const rows = services.map(({ name: service, role, server, container }): ServiceRow => {
    const probe = servers[server];
    const found = probe?.containers.find(({ name }) => name === container);
    const silent = probe === undefined || probe.engineProblem !== undefined;
    const row = { server, service, role, container };
    return found ? { ...row, ...stateOf(found) } : { ...row, state: silent ? "unknown" : "absent" };
  });
  if (which === "selected") return rows;
  const planned = new Set(plan.services.map(({ server, container }) => `${server} ${container}`));
  const others = Object.entries(servers).flatMap(([server, { containers }]) =>
    containers
      .filter(({ name }) => !planned.has(`${server} ${name}`))
      .map((found): ServiceRow => {
        const labelled = found.role === undefined ? {} : { role: found.role };
        return { server, ...labelled, container: found.name, ...stateOf(found) };
      }),
  );
  return [...rows, ...others];
}

function stateOf({ status, exitCode = 0, upSeconds, restarts, image }: ObservedContainer) {
  return {
    state: status,
    ...(status === "running" ? {} : { exitCode }),
    ...(upSeconds === undefined ? {} : { upSeconds }),
    restarts,
    image,
  };
}

/** Formats the containers as a table. */
export function serviceListText(rows: readonly ServiceRow[], paint: Paint = plain): string {
  const lines = rows.map(
    ({ server, role, container, state, exitCode, upSeconds, restarts, image, service }): Cell[] => [
      server,
      container,
      service === undefined ? `${role ?? "-"} (not planned)` : (role ?? "-"),
      {
        text: exitCode === undefined ? state : `${state} (${exitCode})`,
        style: state === "running" ? "good" : "bad",
      },
      upSeconds === undefined ? "-" : formatDuration(upSeconds),
      restarts === undefined ? "-" : String(restarts),
      image === undefined ? "-" : image.replace(/^sha256:/, "").slice(0, 12),
    ],
  );
  return `${table([["SERVER", "CONTAINER", "ROLE", "STATE", "UP", "RESTARTS", "IMAGE ID"], ...lines], { paint }).join("\n")}\n`;
}

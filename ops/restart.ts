import type { Command } from "commander";
import { isPod } from "../hosts/pod.js";
import { outputOf, rootShell } from "../hosts/shell.js";
import { messageOf } from "../hosts/ssh/errors.js";
import { serverOf } from "../steps/gates/member.js";
import { withMembers } from "../topology/companions.js";
import type { PlannedService } from "../topology/model/service.js";
import { wavesOf } from "../topology/waves.js";
import { atSite } from "./at-site.js";
import { confirm } from "./confirm.js";
import { runInstead } from "./kubernetes/run-instead.js";
import { kindVerbs } from "./networks.js";
import { placeOf } from "./place.js";
import type { Done } from "./power.js";
import { recordEvent } from "./record-event.js";
import { planRestart, type RestartPlan, roll } from "./roll.js";
import { selectionHelp, selectServices } from "./selection.js";
import { alone, containersNow, type Site } from "./site.js";
import { paintFor, table } from "./table.js";
import { type ExitStatus, type Finish, UsageError, type Verb } from "./verb.js";

const details = `
Restarts one container at a time and waits until it is in sync, with the same checks and quorum order as pulumi up.
Within a quorum, unready members restart first and the leader last. A sidecar restarts while its member is stopped.
The command refuses if a quorum cannot tolerate the loss of a member, and aborts at the first member that does not
recover. It applies no configuration changes; use pulumi up --refresh to recreate a missing container.
With --rebuild-state each peer rebuilds its state database, including CouchDB, and is ready after replaying all blocks.
${selectionHelp}

Examples:
  ./consortium restart --stack prod 'role:kafka' --dry-run
  ./consortium restart --stack prod 'role:kafka'
  ./consortium restart --stack prod 'server:p1' --yes --json
  ./consortium restart --stack prod peer0.org1.example.com --rebuild-state

Exit status: 0 restarted, 1 refused or a service did not recover, 2 a server could not be queried.`;

/** Parsed command-line options. */
interface RestartOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly yes?: true;
  readonly dryRun?: true;
  readonly rebuildState?: true;
  readonly json?: true;
}

/** The plan and result of a restart. */
export interface RestartReport extends RestartPlan {
  readonly stack: string;
  readonly restarted: readonly Done[];
  /** The error that aborted the restart. */
  readonly failed?: string;
}

export const restart: Verb = {
  register(program: Command, finish: Finish): void {
    program
      .command("restart")
      .summary("Restart services one at a time")
      .description("Perform a rolling restart. Each service must be in sync before the next one restarts.")
      .argument("<services...>", "service names or patterns")
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option(
        "--rebuild-state",
        "rebuild each peer's state database from its blocks",
      )
      .option("--dry-run", "show the restart order and readiness conditions without restarting")
      .option("--yes", "skip the confirmation prompt")
      .option("--json", "print the plan and result as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (patterns: readonly string[], options: RestartOptions) => {
        const place = await placeOf(options);
        await atSite(place, async (site) => {
          const { plan } = site;
          const services = withMembers(selectServices(plan, patterns), plan.services);
          const waves = wavesOf(plan, services);
          const work = options.rebuildState ? rebuilding(services, site) : undefined;
          const absent = [...(await containersNow(services, site))]
            .filter(([, { status }]) => status === "absent")
            .map(([name]) => `${name}: its container is missing; pulumi up --refresh recreates it`);
          const planned = await planRestart(waves, site);
          const decided = { ...planned, refused: [...absent, ...planned.refused] };
          const shown = options.json ? process.stderr : process.stdout;
          shown.write(planText(place.stack, decided));
          const print = (report: RestartReport) => {
            if (options.json) process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
          };
          const restarted: Done[] = [];
          if (decided.refused.length > 0 || options.dryRun) {
            print({ stack: place.stack, ...decided, restarted });
            return decided.refused.length > 0 ? finish(1) : undefined;
          }
          if (!options.yes && !(await confirm("Continue? Type yes:", "yes"))) return finish(1);

          const names = services.map(({ name }) => name);
          const rebuild = options.rebuildState ? { rebuildState: true } : {};
          const act = { verb: "restart", arguments: { services: names, ...rebuild } };
          const status = await recordEvent(place, act, async (): Promise<ExitStatus> => {
            try {
              await alone("restart", waves, site, () =>
                roll(waves, site, progress, (done) => restarted.push(done), work),
              );
              print({ stack: place.stack, ...decided, restarted });
              return 0;
            } catch (error) {
              const left = services.filter(({ name }) => restarted.every(({ service }) => service !== name));
              process.stderr.write(`${messageOf(error)}\n${leftText(left.map(({ name }) => name))}`);
              print({ stack: place.stack, ...decided, restarted, failed: messageOf(error) });
              return 1;
            }
          });
          if (status !== 0) return finish(status);
          shown.write(`all ${restarted.length} restarted and ready\n`);
        });
      });
  },
};

/** Timeout for dropping a state database. */
const dropSeconds = 600;

/**
 * Returns, for each service, the function that drops its state database while it is stopped.
 * @throws UsageError when one of them has none
 */
function rebuilding(
  services: readonly PlannedService[],
  { plan, links }: Site,
): ReadonlyMap<string, () => Promise<void>> {
  const scripts = services.map((service) => {
    const dropping = kindVerbs
      .map((kind) => kind.dropDerived?.(plan.stack, service))
      .find((one) => one !== undefined);
    return { service, dropping };
  });
  const without = scripts.filter(({ dropping }) => dropping === undefined).map(({ service }) => service.name);
  if (without.length > 0)
    throw new UsageError(`--rebuild-state applies only to peers; remove ${without.join(", ")} from the selection`);
  return new Map(
    scripts.map(({ service, dropping }) => [
      service.name,
      async () => {
        const server = serverOf(plan, service);
        if (isPod(server)) return runInstead(server, dropping?.command ?? [], dropSeconds);
        const link = await links.to(server);
        const result = await link.exec(rootShell(server.ssh.user), {
          stdin: dropping?.script ?? "",
          timeoutSeconds: dropSeconds,
        });
        outputOf(server.name, `dropping the state database of ${service.name}`, result);
      },
    ]),
  );
}

function progress(line: string): void {
  process.stderr.write(`${line}\n`);
}

function leftText(names: readonly string[]): string {
  return `restart aborted; not restarted or not ready: ${names.join(", ")}\n`;
}

/** Formats the restart order and its reasons. */
export function planText(stack: string, { order, warnings, refused }: RestartPlan): string {
  const rows = order.map(({ service, server, quorum, reason, backWhen }, index) => [
    String(index + 1),
    service,
    server,
    quorum,
    reason,
    backWhen,
  ]);
  return [
    `stack ${stack}: rolling restart`,
    ...table([["", "SERVICE", "SERVER", "QUORUM", "REASON", "READY WHEN"], ...rows], {
      indent: "  ",
      paint: paintFor(process.stdout),
    }),
    ...warnings.map((warning) => `warning: ${warning}`),
    ...refused.map((reason) => `refused: ${reason}`),
    "",
  ].join("\n");
}

import type { Command } from "commander";
import { messageOf } from "../hosts/ssh/errors.js";
import { observe, observeBeforeStop } from "../steps/gates/observe.js";
import { withMembers } from "../topology/companions.js";
import { lossOfStopping } from "../topology/quorum/may-restart.js";
import { type Wave, wavesOf } from "../topology/waves.js";
import { atSite } from "./at-site.js";
import { confirm } from "./confirm.js";
import { requireClaims } from "./kubernetes/claims.js";
import { placeOf } from "./place.js";
import { type Done, stopWaves } from "./power.js";
import { recordEvent } from "./record-event.js";
import { selectionHelp, selectServices } from "./selection.js";
import { alone, containersNow, runs, type Site, watched } from "./site.js";
import type { ExitStatus, Finish, Verb } from "./verb.js";

const details = `
Stops containers in reverse start order, each with its own stop timeout. Sidecars stop with their member. Containers and
data are retained, and stay stopped even after a server reboot until you run ./consortium start.
Without --force it refuses if a quorum would lose its majority, its minimum of in-sync replicas or its last member, or
an organisation its last peer with a chaincode. To stop the whole network use ./consortium hibernate, which saves block
heights for wake to verify.
${selectionHelp}

Examples:
  ./consortium stop --stack prod kafka4 --dry-run
  ./consortium stop --stack prod kafka4
  ./consortium stop --stack prod 'server:p1' --force --yes

Exit status: 0 stopped, 1 refused or not all services stopped, 2 a server could not be queried.`;

/** Parsed command-line options. */
interface StopOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly yes?: true;
  readonly dryRun?: true;
  readonly force?: true;
  readonly json?: true;
}

/** The selected running services, the impact of stopping them, and the result. */
export interface StopReport {
  readonly stack: string;
  readonly services: readonly string[];
  readonly losses: readonly string[];
  readonly stopped: readonly Done[];
  readonly failed?: string;
}

export const stop: Verb = {
  register(program: Command, finish: Finish): void {
    program
      .command("stop")
      .summary("Stop services")
      .description("Stop services in reverse dependency order, unless a quorum would become unavailable.")
      .argument("<services...>", "service names or patterns")
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--force", "stop even if a quorum becomes unavailable")
      .option("--dry-run", "show the services and the impact without stopping them")
      .option("--yes", "skip the confirmation prompt")
      .option("--json", "print the impact and result as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (patterns: readonly string[], options: StopOptions) => {
        const place = await placeOf(options);
        await atSite(place, async (site) => {
          const services = withMembers(selectServices(site.plan, patterns), site.plan.services);
          const states = await containersNow(services, site);
          const running = services.filter(({ name }) => {
            const state = states.get(name);
            return state !== undefined && runs(state);
          });
          await requireClaims(site.plan, running);
          const waves = wavesOf(site.plan, running);
          const losses = await lossesOf(waves, site);
          const names = running.map(({ name }) => name);
          const print = (more: Pick<StopReport, "stopped" | "failed">) => {
            const report: StopReport = { stack: place.stack, services: names, losses, ...more };
            if (options.json) process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
          };
          const shown = options.json ? process.stderr : process.stdout;
          shown.write(intentOf(place.stack, names, losses, options.force));
          if (losses.length > 0 && !options.force) {
            print({ stopped: [] });
            return finish(1);
          }
          if (running.length === 0 || options.dryRun) return print({ stopped: [] });
          if (!options.yes && !(await confirm("Continue? Type yes:", "yes"))) return finish(1);

          const act = { verb: "stop", arguments: { services: names, force: options.force === true } };
          const stopped: Done[] = [];
          const status = await recordEvent(place, act, async (): Promise<ExitStatus> => {
            const say = (line: string) => process.stderr.write(`${line}\n`);
            try {
              await alone("stop", waves, site, async () => {
                // Another operator may have stopped services during the confirmation prompt.
                const more = options.force ? [] : await lossesOf(waves, site);
                if (more.length > 0) throw new Error(`${more.join("\n")}\nnothing was changed`);
                await stopWaves(waves, site, say, (done) => stopped.push(done));
              });
              print({ stopped });
              return 0;
            } catch (error) {
              process.stderr.write(`${messageOf(error)}\n`);
              print({ stopped, failed: messageOf(error) });
              return 1;
            }
          });
          if (status !== 0) finish(status);
        });
      });
  },
};

/** Evaluates the impact of stopping these services on each quorum. */
async function lossesOf(waves: readonly Wave[], site: Site): Promise<string[]> {
  const stopping = waves.flatMap(({ services }) => services);
  const losses = await Promise.all(
    site.plan.quorums.map(async (quorum) => {
      const names = quorum.members.map(({ name }) => name);
      const members = names.filter((name) => stopping.some((one) => one.name === name));
      if (members.length === 0 && !stopping.some(({ belongsTo = "" }) => names.includes(belongsTo)))
        return [];
      const asked = watched(quorum, site);
      const health = await observeBeforeStop(asked, members, () => observe(asked, site.reach));
      const guests = health.rules.lossWithoutGuests?.(stopping, asked, health) ?? [];
      const lost = new Set([...lossOfStopping(asked, health, members), ...guests]);
      return [...lost].map((loss) => `${quorum.name}: ${loss}`);
    }),
  );
  return losses.flat();
}

/** Formats the planned changes. */
export function intentOf(
  stack: string,
  names: readonly string[],
  losses: readonly string[],
  force: true | undefined,
): string {
  if (names.length === 0) return `stack ${stack}: none of the selected services is running\n`;
  const word = force ? "warning" : "refused";
  return [
    `stack ${stack}: stop ${names.join(", ")}`,
    ...losses.map((loss) => `${word}: ${loss}`),
    ...(losses.length > 0 && !force ? ["nothing was changed; pass --force to stop them anyway"] : []),
    "",
  ].join("\n");
}

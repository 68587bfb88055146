import type { Command } from "commander";
import { reachOver } from "../hosts/reach-over.js";
import { Round } from "../hosts/round.js";
import { withVolumes } from "../hosts/volume.js";
import type { Plan } from "../topology/model/plan.js";
import type { PlannedService } from "../topology/model/service.js";
import { statusOf } from "../topology/status/judge.js";
import type { StatusReport } from "../topology/status/report.js";
import type { Seen } from "../topology/status/seen.js";
import { claimFindings } from "./kubernetes/claims.js";
import { outsideFindings } from "./kubernetes/outside.js";
import { namespaceFindings } from "./kubernetes/own-namespace.js";
import { lookAtOthers, lookAtQuorums, lookAtServers } from "./look.js";
import { clientsOf, kindVerbs } from "./networks.js";
import { placeOf, planOf, type StackPlace } from "./place.js";
import { attemptPulumi } from "./pulumi.js";
import { selectionHelp, selectServices, servicesArgument } from "./selection.js";
import { statusText } from "./status-text.js";
import { paintFor } from "./table.js";
import type { Finish, Verb } from "./verb.js";

const details = `
Asks every server once, all at the same time: containers, their health, ZooKeeper's leader, Kafka's copies, block heights
and hashes of every channel, disks and certificates. Chaincodes are called at every peer as a client does it, by their check. Health is
judged by the same rules that let pulumi up go on. A server that does not answer shows as such.

Needs no Pulumi; where the stack's outputs can be read, it adds the certificates of people. Some services answer only to a
certificate that stands in the stack's secret outputs: chaincodes, and ZooKeeper, Kafka and orderers where they ask for one.
Without it the report lists the skipped checks, and the exit status is not 0.

A network that was put to sleep shows its containers as asleep, since when, and who did it; the record of that stands on
every server. It is not good, for it does not serve, and not bad: the exit status is 3 unless something else is wrong.

Warnings (a disk from 85 % on, a certificate in its last 30 days, a restart in the last 10 minutes) do not fail; a disk
from 95 % on, memory over 90 %, an ended certificate and everything that does not serve do. Findings
raise alarms, each with its cause and what to do: docs/reference/alarms.md.
${selectionHelp}

Examples:
  ./consortium status --stack prod
  ./consortium status --stack prod 'role:kafka' 'server:o?'
  ./consortium status --stack prod --json | jq '.findings'

Exit status: 0 good, 1 something is not good, 2 a check was skipped, 3 it is hibernated and nothing else is wrong.`;

/** Options of the verb as commander gives them. */
interface StatusOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly json?: true;
}

/** Time limit for reading the stack's outputs, in seconds. The servers are asked at the same time. */
const outputSeconds = 60;

export const status: Verb = {
  register(program: Command, finish: Finish): void {
    program
      .command("status")
      .summary("how the network is")
      .description("How the network is: services, quorums, block heights, disks, certificates.")
      .argument(...servicesArgument)
      .option("--stack <name>", "the stack (default: the selected one)")
      .option("--file <file>", "its stack file (default: Pulumi.<stack>.yaml)")
      .option("--json", "the report as JSON")
      .addHelpText("after", details)
      .action(async (patterns: readonly string[], options: StatusOptions) => {
        const place = await placeOf(options);
        const plan = await planOf(place);
        const report = await reportOf(place, plan, selectServices(plan, patterns));
        process.stdout.write(
          options.json
            ? `${JSON.stringify(report, null, 2)}\n`
            : statusText(report, paintFor(process.stdout)),
        );
        const status = exitStatusOf(report);
        if (status !== 0) finish(status);
      });
  },
};

/** 0: healthy. 1: unhealthy. 2: no fault found, but a check was skipped. 3: hibernated and no fault found. */
export function exitStatusOf({ good, hibernated, findings }: StatusReport): 0 | 1 | 2 | 3 {
  if (good) return 0;
  if (findings.some(({ level }) => level === "bad")) return 1;
  return hibernated ? 3 : 2;
}

/** Observes the chosen services of a stack and judges the result. */
export function reportOf(
  place: StackPlace,
  plan: Plan,
  services: readonly PlannedService[],
): Promise<StatusReport> {
  return Round.during(async (round) => {
    const reach = reachOver(round);
    const looked = lookAtServers(round, plan, services, ["disks", "certificates"]);
    const running = looked.then((seen) => services.filter((service) => runs(service, seen)));
    const published = publicOutputs(place);
    const [servers, quorums, unanswered, outputs, called, examined] = await Promise.all([
      looked,
      // Without a client certificate the members that require one report that themselves.
      clientsOf(plan, place)
        .catch(() => ({}))
        .then((clients) => lookAtQuorums(reach, plan, services, clients)),
      lookAtOthers(reach, plan, services),
      published,
      Promise.all(kindVerbs.flatMap((kind) => kind.call?.(plan, place, running) ?? [])),
      Promise.all([
        ...kindVerbs.map((kind) =>
          withVolumes(round, "inspect", async (open) => kind.examine?.(plan, services, reach, open) ?? []),
        ),
        claimFindings(plan, services),
        namespaceFindings(plan),
        published.then(async (known) => outsideFindings(await running, known?.outside)),
      ]),
    ]);
    return statusOf(
      plan,
      services,
      {
        ...servers,
        ...quorums,
        unanswered: Object.assign({}, unanswered, ...called.map((one) => one.unanswered)),
        answered: called.flatMap(({ answered }) => answered),
        notAsked: [...(servers.notAsked ?? []), ...called.flatMap(({ notShown }) => notShown)],
        ...(outputs ? { outputs } : {}),
        away: { ...round.away, ...servers.away },
        now: new Date(),
      },
      examined.flat(),
    );
  });
}

function runs({ server, container }: PlannedService, { servers }: Pick<Seen, "servers">): boolean {
  return (servers[server]?.containers ?? []).some(
    ({ name, status: state }) => name === container && state === "running",
  );
}

/** The public outputs of the last `pulumi up`. */
async function publicOutputs({ stack, folder }: StackPlace): Promise<Seen["outputs"] | undefined> {
  try {
    const { code, stdout } = await attemptPulumi(["stack", "output", "--json", "--non-interactive"], {
      stack,
      folder,
      timeoutSeconds: outputSeconds,
    });
    return code === 0 ? (JSON.parse(stdout) as Seen["outputs"]) : undefined;
  } catch {
    // No Pulumi, or no usable output: the report says what it does not show.
    return undefined;
  }
}

import type { Command } from "commander";
import { messageOf } from "../hosts/ssh/errors.js";
import { readKept, refuseHibernated, stampsIn } from "../steps/gates/kept.js";
import { heldVariable } from "../steps/gates/member.js";
import { observe, observeBeforeStop } from "../steps/gates/observe.js";
import { emptied, refuseEmptied, refuseMigrating } from "../steps/gates/ready.js";
import type { PlannedQuorum } from "../topology/model/quorum.js";
import type { PlannedService } from "../topology/model/service.js";
import { isBroken, isUp } from "../topology/quorum/health.js";
import { heightsOf } from "../topology/quorum/heights.js";
import { wavesOf } from "../topology/waves.js";
import { atSite } from "./at-site.js";
import { beginAnew, untilBack } from "./begin-anew.js";
import { confirm } from "./confirm.js";
import { currentState } from "./current-state.js";
import { requireClaims } from "./kubernetes/claims.js";
import { kindVerbs } from "./networks.js";
import { placeOf, type StackPlace } from "./place.js";
import { streamPulumi } from "./pulumi.js";
import { recordEvent } from "./record-event.js";
import { type Replacement, replacementOf } from "./replacement.js";
import { selectService } from "./selection.js";
import { alone, type Site, watched } from "./site.js";
import { networkOf } from "./state.js";
import { type Finish, UsageError, type Verb } from "./verb.js";

const details = `
Rebuilds a quorum member whose disk or volume is lost. The member restarts under the same name with an empty volume and
replicates its data from the other members. This command:

  1. checks that the data is missing and that the quorum can operate without the member,
  2. shows the planned changes and prompts for confirmation,
  3. removes a Raft orderer from its channels and marks its keys for replacement, so that it rejoins as a new consenter,
  4. records on the server that the data loss is accepted,
  5. runs pulumi up --refresh, which recreates the volume and container and rejoins the member,
  6. waits until the member is in sync.

Other pending changes to the stack file are applied too; --dry-run shows them. After an interruption, run the command
again; if it was killed, run ./consortium repair first. Existing data is deleted only with --with-data.

Examples:
  ./consortium replace orderer1.example.com --stack prod --dry-run
  ./consortium replace orderer1.example.com --stack prod
  ./consortium replace kafka2 --stack prod --yes --json

Exit status: 0 rebuilt, 1 refused, 2 a query or pulumi up failed.`;

/** Parsed command-line options. */
interface ReplaceOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly withData?: true;
  readonly dryRun?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** The result of `replace`. */
export interface ReplaceReport extends Replacement {
  readonly stack: string;
  readonly service: string;
  readonly server: string;
  readonly volumes: readonly string[];
  /** A description of how the member recovers its data. */
  readonly refill: string;
  /** Other members that have lost their data. `pulumi up` continues only when all losses are accepted. */
  readonly alsoLost: readonly string[];
  /** Whether the rebuild is complete. */
  readonly done: boolean;
}

export const replace: Verb = {
  register(program: Command, finish: Finish): void {
    program
      .command("replace")
      .summary("Rebuild a node after data loss")
      .description("Rebuild a quorum member after data loss, from the data of the other members.")
      .argument("<service>", "service name")
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--with-data", "delete the member's existing data, e.g. if it is corrupt")
      .option("--dry-run", "show the planned changes and the Pulumi preview without applying them")
      .option("--yes", "skip the confirmation prompt")
      .option("--json", "print the result as JSON; progress goes to stderr")
      .addHelpText("after", details)
      .action(async (pattern: string, options: ReplaceOptions) => {
        const place = await placeOf(options);
        await atSite(place, async (site) => {
          const service = selectService(site.plan, pattern);
          const quorum = quorumOf(service, site);
          await requireClaims(site.plan, [service]);
          const found = await look(service, quorum, site, place, options);
          const print = (done: boolean) => {
            const report: ReplaceReport = { stack: place.stack, ...found, done };
            if (options.json) process.stdout.write(`${JSON.stringify(report, null, 2)}\n`);
          };
          say(intentOf(place.stack, found));
          if (found.refused.length > 0) {
            print(false);
            return finish(1);
          }
          if (options.dryRun) {
            await streamPulumi(place, ["preview", "--refresh"]);
            return print(false);
          }
          if (!options.yes && !(await confirm("Continue? Type yes:", "yes"))) return finish(1);

          const act = { verb: "replace", arguments: { service: service.name, way: found.way } };
          await recordEvent(place, act, async () => {
            if (found.way !== "go on")
              await alone("replace", wavesOf(site.plan, [service]), site, async () => {
                // Check again: the quorum may have changed during the confirmation prompt.
                const now = await look(service, quorum, site, place, options);
                if (now.refused.length > 0) throw new UsageError(intentOf(place.stack, now));
                await beginAnew(service, quorum, found, { site, place });
              });
            if (found.alsoLost.length > 0) return 0;
            const held = await votersBeside(service, quorum, site);
            await streamPulumi(place, ["up", "--yes", "--skip-preview", "--refresh"], {
              [heldVariable]: held.join(","),
            });
            await untilBack(service, quorum, site);
            if (held.length > 0) await streamPulumi(place, ["up", "--yes", "--skip-preview"]);
            return 0;
          });
          print(found.alsoLost.length === 0);
          say(endOf(place.stack, found));
        });
      });
  },
};

type Found = Omit<ReplaceReport, "stack" | "done">;

/** Inspects a member's volumes and its quorum. @throws UsageError if its server is down or nothing is deployed */
async function look(
  service: PlannedService,
  planned: PlannedQuorum,
  site: Site,
  place: StackPlace,
  { withData = false }: { readonly withData?: boolean },
): Promise<Found> {
  const network = networkOf(await currentState(place, site.plan));
  if (network === undefined) throw new UsageError(`stack ${place.stack} has no network yet; run pulumi up`);
  const quorum = { ...watched(planned, site), stack: site.plan.stack, network };
  const [health, kept] = await Promise.all([
    observeBeforeStop(quorum, [service.name], () => observe(quorum, site.reach)),
    readKept(quorum, site.links),
  ]);
  const own = kept.kept.get(service.server);
  if (!own)
    throw new UsageError(
      `${service.server} does not respond; if it is permanently lost, see ./consortium forget`,
    );
  const volumes = quorum.members.find(({ name }) => name === service.name)?.volumes ?? [];
  const replacement = replacementOf({
    name: service.name,
    quorum,
    health,
    data: volumes.every((volume) => own.volumes[volume] === "data") ? "there" : "gone",
    accepted: own.accepted.includes(service.name),
    withData,
    lost: emptied(quorum, kept),
    unreplicated: withData ? await unreplicated(service, site) : [],
  });
  // Evaluate the gates as if every loss were already accepted.
  const emptying = replacement.way === "delete and begin" ? { volumes: {} } : {};
  const servers = new Map([...kept.kept, [service.server, { ...own, ...emptying }]]);
  const lost = emptied(quorum, { ...kept, kept: servers });
  const accepted = new Map([...servers].map(([name, one]) => [name, { ...one, accepted: lost }]));
  const gates = [
    () => refuseHibernated(quorum, kept),
    () => refuseMigrating(quorum, kept),
    () => refuseEmptied(quorum, { ...kept, kept: accepted }, health.rules),
    () => {
      if (stampsIn(kept).length === 0) throw new Error(`${quorum.name} was never bootstrapped; run pulumi up`);
    },
  ].flatMap(refusalOf);
  const known = [...kept.kept.values()].flatMap((one) => one.accepted);
  return {
    ...replacement,
    refused: [...replacement.refused, ...gates],
    service: service.name,
    server: service.server,
    volumes,
    refill: health.rules.refill,
    alsoLost: lost.filter((name) => name !== service.name && !known.includes(name)),
  };
}

async function unreplicated(service: PlannedService, site: Site): Promise<string[]> {
  const up = await Promise.all(
    site.plan.quorums.map(async (planned) => {
      const quorum = watched(planned, site);
      const health = await observe(quorum, site.reach);
      return quorum.members
        .filter((member) => isUp(member, health))
        .map(({ name }) => [name, heightsOf(health, name)] as const);
    }),
  );
  return kindVerbs.flatMap(
    (kind) => kind.unreplicated?.(site.plan, service, Object.fromEntries(up.flat())) ?? [],
  );
}

/** Returns the members whose updates must wait, because their votes are needed until the rebuilt member can vote. */
async function votersBeside(service: PlannedService, planned: PlannedQuorum, site: Site): Promise<string[]> {
  const quorum = watched(planned, site);
  const health = await observe(quorum, site.reach);
  if (health.rules.afterLoss !== "let in by the others") return [];
  return quorum.members
    .map(({ name }) => name)
    .filter((name) => name !== service.name && !isBroken(quorum, name, health));
}

function quorumOf(service: PlannedService, { plan }: Site): PlannedQuorum {
  const found = plan.quorums.find(({ members }) => members.some(({ name }) => name === service.name));
  if (found) return found;
  throw new UsageError(
    `${service.name} has no replicas to rebuild from: pulumi up --refresh recreates it and reports any data loss that must be accepted`,
  );
}

function refusalOf(gate: () => void): string[] {
  try {
    gate();
    return [];
  } catch (error) {
    return [messageOf(error)];
  }
}

/** Formats the planned changes, or the reasons for a refusal. */
export function intentOf(stack: string, found: Found): string {
  const { service, server, volumes, way, refill, refused, warnings } = found;
  if (refused.length > 0)
    return [
      `stack ${stack}: cannot replace ${service} on ${server}:`,
      ...refused.map((one) => `  ${one}`),
      "",
    ].join("\n");
  const data = way === "begin" ? "its data is missing" : "delete its data";
  return [
    `stack ${stack}: ${way === "go on" ? "finish replacing" : "replace"} ${service} on ${server}`,
    ...(way === "go on" ? [] : [`  ${data}: ${volumes.join(", ")}`, `  it starts empty: ${refill}`]),
    "  run pulumi up --refresh",
    ...warnings.map((warning) => `warning: ${warning}`),
    "",
  ].join("\n");
}

function endOf(stack: string, { service, alsoLost: [next] }: Found): string {
  return next === undefined
    ? `${service} is rebuilt\n`
    : `${service} will be rebuilt together with ${next}, which has also lost its data.\nNext: ./consortium replace ${next} --stack ${stack}\n`;
}

/** Progress goes to stderr, so that --json prints one document. */
function say(text: string): void {
  process.stderr.write(text);
}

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
For a member of a quorum whose disk or volume is lost: an orderer, a peer, a broker, a ZooKeeper server, a node of a chain.
It begins again under its name, with an empty volume, and copies what the others have. This verb

  1. looks whether its data is gone, and whether the others can go on without it,
  2. shows what it will do, and asks,
  3. takes an orderer on Raft out of its channels, and notes in the state that it needs new keys: it comes back as a new one,
  4. notes on the server that the loss is accepted,
  5. runs pulumi up --refresh, which makes the volume and the container and lets the member in again,
  6. looks whether it is back.

Other changes of the stack file are made, too; --dry-run shows them. Interrupted anywhere, run it again; after a kill,
./consortium repair first. Data that is still there is never touched without --with-data.

Examples:
  ./consortium replace orderer1.example.com --stack prod --dry-run
  ./consortium replace orderer1.example.com --stack prod
  ./consortium replace kafka2 --stack prod --yes --json

Exit status: 0 it is back, 1 refused, 2 something could not be asked, or pulumi up failed.`;

/** Options of the verb as commander gives them. */
interface ReplaceOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly withData?: true;
  readonly dryRun?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** What was found and done. */
export interface ReplaceReport extends Replacement {
  readonly stack: string;
  readonly service: string;
  readonly server: string;
  readonly volumes: readonly string[];
  /** How it gets its data, by the rules of its quorum. */
  readonly refill: string;
  /** Members that have lost their data, too. `pulumi up` goes on when this is accepted of all of them. */
  readonly alsoLost: readonly string[];
  /** Whether it is back. */
  readonly done: boolean;
}

export const replace: Verb = {
  register(program: Command, finish: Finish): void {
    program
      .command("replace")
      .summary("let a member that lost its disk begin anew")
      .description("Let a member of a quorum that has lost its data begin anew, filled by the others.")
      .argument("<service>", "its name")
      .option("--stack <name>", "the stack (default: the selected one)")
      .option("--file <file>", "its stack file (default: Pulumi.<stack>.yaml)")
      .option("--with-data", "also when its data is there, e.g. damaged: it is deleted")
      .option("--dry-run", "show what it would do, with the preview of pulumi up, and do nothing")
      .option("--yes", "do not ask")
      .option("--json", "what was found and done as JSON; progress goes to stderr")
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
          if (!options.yes && !(await confirm("Go on? Type yes:", "yes"))) return finish(1);

          const act = { verb: "replace", arguments: { service: service.name, way: found.way } };
          await recordEvent(place, act, async () => {
            if (found.way !== "go on")
              await alone("replace", wavesOf(site.plan, [service]), site, async () => {
                // The confirmation may have taken any time.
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

/** Looks at a member's volumes and its quorum. @throws UsageError for a service that no others can fill again */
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
      `${service.server} does not answer; see ./consortium forget for a server that is gone`,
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
  // The gate's question, as it will be when every loss is accepted.
  const emptying = replacement.way === "delete and begin" ? { volumes: {} } : {};
  const servers = new Map([...kept.kept, [service.server, { ...own, ...emptying }]]);
  const lost = emptied(quorum, { ...kept, kept: servers });
  const accepted = new Map([...servers].map(([name, one]) => [name, { ...one, accepted: lost }]));
  const gates = [
    () => refuseHibernated(quorum, kept),
    () => refuseMigrating(quorum, kept),
    () => refuseEmptied(quorum, { ...kept, kept: accepted }, health.rules),
    () => {
      if (stampsIn(kept).length === 0) throw new Error(`${quorum.name} was never complete; run pulumi up`);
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

/** Members whose pending changes must wait, because the quorum needs their votes until the rebuilt member has one. */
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
    `${service.name} has no others that could fill it again: pulumi up --refresh makes it, and says where lost data must be accepted`,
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

/** What the verb is about to do, or why not, for people. */
export function intentOf(stack: string, found: Found): string {
  const { service, server, volumes, way, refill, refused, warnings } = found;
  if (refused.length > 0)
    return [
      `stack ${stack}: ${service} on ${server} is not replaced:`,
      ...refused.map((one) => `  ${one}`),
      "",
    ].join("\n");
  const data = way === "begin" ? "its data is gone" : "delete its data";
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
    ? `${service} is back\n`
    : `${service} begins anew together with ${next}, which has lost its data, too.\nNext: ./consortium replace ${next} --stack ${stack}\n`;
}

/** Progress goes to stderr, so that --json prints one document. */
function say(text: string): void {
  process.stderr.write(text);
}

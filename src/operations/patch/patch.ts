import { randomUUID } from "node:crypto";
import { checkStart } from "../../actions/networks.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { commandLine } from "../../runtime/ssh/quote.js";
import type { JournalEntry } from "../../state/journal.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { evaluatingServer } from "../../topology/plan/monitoring/roles.js";
import { observeContainers } from "../command-context.js";
import { UsageError } from "../errors.js";
import { restartObstacles } from "../networks.js";
import {
  abandonment,
  cliCommand,
  type ObservedBy,
  type Operation,
  type OperationPhase,
  type OperationRequest,
  operation,
  Refused,
  reachableQuorums,
  requireUnfinished,
} from "../operation.js";
import { requireServerTarget } from "../stack/require-plan.js";
import { exportState } from "../stack/state.js";
import { table } from "../text/table.js";
import { requirePruneFilter, unheldVolumes } from "./docker-prune.js";
import { observeImpact } from "./impact.js";
import { leaveServer, type Position } from "./interrupted.js";
import { type Job, jobObstacles } from "./job.js";
import { type Turn, withoutMonitoring, workOf } from "./turn.js";

export interface PatchArgs {
  /** Empty for all servers. */
  readonly servers: readonly string[];
  /** A command for `sh`. */
  readonly run?: string | undefined;
  readonly reboot?: true | undefined;
}

/** What the journal remembers. */
interface Progress extends Pick<PatchArgs, "run" | "reboot">, Position {
  /** The ID of the jobs, which stays the same when the patch is resumed. */
  readonly id: string;
  /** The servers whose jobs have succeeded. */
  readonly patched: readonly string[];
}

/** Takes the servers in turn: stops their services, runs a command or reboots, and starts the services again. */
const patchServers = operation("patch", {
  observe,
  refusals: ({ refused }) => refused,
  procedure(observed, { stackRef, context }: OperationRequest<Progress>) {
    const { args, progress, jobs, turns, skipped, leaving } = observed;
    const finished: string[] = [];
    const order = turns.map(({ server }) => server.name);
    const warnings = turns.flatMap(({ impact }) => [...impact.outages.values()]);
    const phases = turns.flatMap((turn, index): OperationPhase<"patch" | "start", Progress>[] => {
      const { name } = turn.server;
      const { patch, start } = workOf(turn, stackRef, context);
      const factsAfter = (count: number) => ({
        ...progress,
        patched: [...new Set([...progress.patched, ...order.slice(0, count)])],
        current: { server: name, services: turn.services.map((one) => one.name) },
      });
      const finish = async () => {
        await start();
        logProgress(`${name} is patched and in sync (${finished.push(name)} of ${turns.length})`);
      };
      return [
        ...(progress.patched.includes(name)
          ? []
          : [{ name: "patch" as const, facts: factsAfter(index), run: () => patch(jobs) }]),
        { name: "start", facts: factsAfter(index + 1), run: finish },
      ];
    });
    const options = [...(args.run ? [`--run=${args.run}`] : []), ...(args.reboot ? ["--reboot"] : [])];
    return {
      report: { order, skipped, warnings, finished },
      intent: [...planText(observed, context.plan), ...warnings.map((warning) => `warning: ${warning}`)],
      audit: {
        servers: order.toSorted(),
        ...(args.run && { run: args.run }),
        ...(args.reboot && { reboot: true }),
        outages: [...new Set(turns.flatMap(({ impact }) => [...impact.outages.keys()]))].sort(),
      },
      // No majority can renew the lease while the only server of a quorum reboots, or a jump host.
      lease: reachableQuorums,
      journal: { command: commandLine(["network", "patch", ...args.servers, ...options]), facts: progress },
      phases: [...leaving, ...phases],
      alternative: cliCommand(stackRef, "network patch --abandon"),
      finish: async () => ({
        text: `stack ${stackRef.stack}: patched ${[...skipped, ...finished].join(", ")}\n`,
      }),
    };
  },
});

const abandonPatch = operation("patch", {
  async observe({ earlier, journal, context }: OperationRequest<Progress>) {
    const entry = requireUnfinished(earlier);
    return { entry, phases: await leaveServer({ journal, context }) };
  },
  procedure: ({ entry, phases }, { stackRef }) => ({ ...abandonment("patch", entry, stackRef), phases }),
});

export const patchOperation: Operation<PatchArgs & { readonly abandon?: true }, Progress> = {
  kind: "patch",
  plan: (request, args) => (args.abandon ? abandonPatch : patchServers).plan(request, args),
};

async function observe(
  { stackRef, observed, context, journal, earlier }: OperationRequest<Progress>,
  args: PatchArgs,
) {
  const plan = requireServerTarget(
    context.plan,
    "Patch its nodes with kubectl drain, which waits until the network can spare each pod. See docs/networks/kubernetes.md#drain-a-node",
  );
  const progress = progressOf(args, earlier);
  const jobs = jobsOf(progress);
  const interrupted = earlier?.facts.current;
  const selected = selectServers(plan, args.servers);
  const isFinished = (name: string) => progress.patched.includes(name) && name !== interrupted?.server;
  const servers = selected.filter(({ name }) => !isFinished(name));
  const isResumed = selected.some(({ name }) => name === interrupted?.server);
  const leaving = isResumed ? [] : await leaveServer({ journal, context });
  const own = plan.services.filter(({ server }) => servers.some(({ name }) => name === server));
  const { running, absent, problems } = await observeContainers(own, context);
  if (problems.size > 0) {
    const remedy = earlier
      ? `To give up the unfinished patch, run: ${cliCommand(stackRef, "network patch --abandon")}`
      : "To patch only the other servers, name them";
    throw new Refused([...problems.values()].map((problem) => `${problem}\n${remedy}`));
  }
  const turns = await inParallel(4, servers, async (server): Promise<Turn> => {
    const services = own.filter(
      (one) =>
        one.server === server.name &&
        (running.includes(one) || (interrupted?.services.includes(one.name) && !absent.includes(one))),
    );
    return {
      server,
      services,
      present: own.filter((one) => one.server === server.name && !absent.includes(one)),
      impact: await observeImpact(server.name, withoutMonitoring(services), context),
    };
  });
  const obstacles = await inParallel(4, servers, (server) =>
    jobObstacles({ stack: plan.stack, server, connections: context.connections }, jobs),
  );
  const rank = ({ server, impact }: Turn) =>
    server.name === interrupted?.server ? -2 : impact.hasFault ? -1 : impact.leads.length;
  return {
    args,
    progress,
    jobs,
    // The journal remembers that server until it is cleaned up.
    leaving: leaving.map((phase) => ({ ...phase, facts: earlier?.facts ?? progress })),
    turns: turns.toSorted((one, other) => rank(one) - rank(other)),
    skipped: selected.map(({ name }) => name).filter(isFinished),
    refused: [
      // A mistake in the command is the same on every server.
      ...obstacles.flat().slice(0, 1),
      ...(args.run ? unheldVolumes(withoutMonitoring(absent)) : []),
      ...turns.flatMap(({ impact }) => impact.unable),
      ...restartObstacles(plan, await exportState(observed).catch(() => ({})), running),
      ...(await checkStart(context, running).then(
        () => [],
        (error: unknown) => [messageOf(error)],
      )),
    ],
  };
}

/** Continues an earlier run only if it had the same jobs. Its finished servers would otherwise miss the new ones. */
function progressOf({ run, reboot }: PatchArgs, earlier: JournalEntry<Progress> | undefined): Progress {
  if (run?.trim() === "")
    throw new UsageError("--run is empty; pass a command, such as --run 'dnf -y upgrade'");
  if (run === undefined && !reboot) throw new UsageError("pass --run COMMAND, --reboot or both");
  requirePruneFilter(run ?? "");
  const isSame = earlier !== undefined && earlier.facts.run === run && earlier.facts.reboot === reboot;
  return isSame ? earlier.facts : { id: randomUUID(), run, reboot, patched: [] };
}

function jobsOf({ id, run, reboot }: Progress): Job[] {
  return [
    ...(run ? [{ id, kind: "command", text: run } as const] : []),
    ...(reboot ? [{ id, kind: "reboot", text: "reboot" } as const] : []),
  ];
}

function selectServers({ stack, servers }: Plan, names: readonly string[]) {
  const known = servers.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new UsageError(`stack ${stack} has no services on a server ${unknown}; use ${known.join(", ")}`);
  return servers.filter(({ name }) => names.length === 0 || names.includes(name));
}

function planText({ args, progress, turns, skipped }: ObservedBy<typeof observe>, plan: Plan): string[] {
  const rows = turns.map(({ server: { name }, services, impact }, index) => {
    const notes = [
      progress.patched.includes(name) && "patched; only its services are started",
      impact.leads.length > 0 && `leads ${impact.leads.join(", ")}`,
      name === evaluatingServer(plan) && "no alerts are sent while it is down",
    ];
    return [
      String(index + 1),
      name,
      String(withoutMonitoring(services).length),
      notes.filter(Boolean).join("; "),
    ];
  });
  const steps = [args.run && `run ${JSON.stringify(args.run)}`, args.reboot && "reboot"].filter(Boolean);
  return [
    `stack ${plan.stack}: ${steps.join(" and ")}, one server at a time`,
    ...table([["", "SERVER", "SERVICES", "NOTE"], ...rows], { indent: "  " }),
    ...(skipped.length > 0 ? [`an earlier run has patched ${skipped.join(", ")}`] : []),
  ];
}

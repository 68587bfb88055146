/** Restores a backup beside the running network, one node of each server at a time, and checks the started copies. */

import { gateMember, serverOf } from "../../actions/gates/member.js";
import { inParallel } from "../../runtime/in-parallel.js";
import { logProgress } from "../../runtime/scope.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { sidecarsOf } from "../../topology/plan/sidecars.js";
import type { Rehearsal, RehearsedNode } from "../command-hooks.js";
import { commandHooks } from "../networks.js";
import { type OperationRequest, operation, Refused } from "../operation.js";
import { operationsOf } from "../target.js";
import type { BackupOperations, Sandbox } from "../target-operations.js";
import { joinLines, listText } from "../text/lines.js";
import { sizeText } from "../text/size.js";
import { table } from "../text/table.js";
import { damageOf, type Manifest, omissionsOf } from "./catalog.js";
import { recordRehearsal } from "./rehearsal-results.js";
import { type JobSite, VolumeJob } from "./restic.js";
import { lackingSpace, openRestore, type Restore } from "./restore-volumes.js";
import { concurrentJobs } from "./save-volumes.js";
import { stateUnlessKilled } from "./start-copy.js";

/** A snapshot, and the deployed service whose copy opens it. */
interface Step {
  readonly snapshot: Manifest["snapshots"][number];
  readonly service: PlannedService;
  readonly rehearsal: Rehearsal;
}

/** The running nodes share the disk, and a starting copy may rebuild its indexes. */
const withReserve = (bytes: number) => 1.25 * bytes + 1024 ** 3;

/** Tests a backup. It fails if the backup's data does not pass, and records that too. */
export const rehearseOperation = operation("backup rehearse", {
  async observe(request: OperationRequest, { id }: { readonly id: string }) {
    const { stackRef, context } = request;
    const { withSandbox } = await operationsOf(context.plan).backup();
    const hooks = await Promise.all(commandHooks.map(({ backup }) => backup.rehearsal?.(stackRef, context)));
    const rehearsals = hooks.filter((one) => one !== undefined);
    if (rehearsals.length === 0)
      throw new Refused(
        "this stack cannot be rehearsed; see docs/guides/backup.md. Run npx consortium backup verify --chain",
      );
    const run = await openRestore(request, id);
    const steps: Step[] = [];
    const unchecked: string[] = [];
    for (const snapshot of run.manifest.snapshots.filter(({ imageOf }) => !imageOf)) {
      const names = snapshot.services.map(({ name }) => name);
      const [service] = names.flatMap((name) => run.plan.services.filter((one) => one.name === name));
      const rehearsal = rehearsals.find((one) => service && one.covers(service));
      if (service && rehearsal) steps.push({ snapshot, service, rehearsal });
      else unchecked.push(...names);
    }
    return { run, withSandbox, rehearsals, steps, unchecked };
  },
  refusals: ({ steps }) =>
    steps.length > 0 ? [] : ["no node of this backup is deployed. Select a later backup"],
  procedure({ run, withSandbox, rehearsals, steps, unchecked }, { stackRef, context }) {
    const { manifest } = run;
    const report = { backup: manifest.id, unchecked, problems: [] as string[] };
    const site = { ...run, connections: context.connections, state: run.current };
    const rehearse = async () => {
      const byServer = [...Map.groupBy(steps, ({ service }) => service.server).values()];
      const found = await inParallel(concurrentJobs, byServer, async (own) => {
        const problems: string[] = [];
        for (const step of own) problems.push(...(await rehearseNode(run, site, withSandbox, step)));
        return problems;
      });
      report.problems.push(...found.flat());
      for (const rehearsal of rehearsals) {
        const concluded = await rehearsal.conclude(unchecked);
        report.problems.push(...concluded.problems);
        unchecked.push(...concluded.unchecked);
      }
      await recordRehearsal(run.store, manifest, report);
      if (report.problems.length > 0)
        throw new Error(listText(`backup ${manifest.id} failed its rehearsal`, report.problems));
    };
    const rows = steps.map(({ service, snapshot }) => [
      service.name,
      service.server,
      sizeText(snapshot.bytes),
    ]);
    return {
      report,
      intent: [
        `stack ${stackRef.stack}: restore backup ${manifest.id} into scratch volumes, and start isolated copies of these nodes`,
        ...table([["SERVICE", "SERVER", "SIZE"], ...rows], { indent: "  " }),
      ],
      audit: { backup: manifest.id },
      lease: { services: [], others: "none" },
      phases: [{ name: "rehearse", run: rehearse }],
      finish: async () => ({
        text: joinLines(
          listText(`backup ${manifest.id} passed its rehearsal`, [
            ...manifest.blocks.map(({ ledger, number }) =>
              steps.some(({ snapshot }) => snapshot.ledgers?.includes(ledger))
                ? `${ledger}: blocks 0 to ${number}`
                : `${ledger}: not checked`,
            ),
            ...omissionsOf(manifest).map(({ name }) => `not in this partial backup: ${name}`),
            ...(unchecked.length > 0 ? [`not checked: ${unchecked.join(", ")}`] : []),
          ]),
        ),
      }),
    };
  },
});

/** Returns what is wrong with a snapshot. @throws Error if the server cannot test it, which says nothing about the backup */
function rehearseNode(
  { plan, manifest }: Restore,
  site: JobSite,
  withSandbox: BackupOperations["withSandbox"],
  { snapshot, service, rehearsal }: Step,
): Promise<string[]> {
  const command = rehearsal.commandOf?.(service) ?? service.command;
  const services = [...sidecarsOf(service, plan.services), { ...service, command }];
  const spec = { stack: plan.stack, network: manifest.network, services };
  return withSandbox(spec, site, async ({ copies, locations, start, to }: Sandbox) => {
    const copy = copies.at(-1) ?? service;
    const scratch = { ...site, plan: { ...plan, services: copies, ...locations } };
    const failure = await VolumeJob.during([copy], "restore", scratch, async ([job]) => {
      if (!job) return undefined;
      await job.probe();
      const [full] = lackingSpace([
        { ...copy, ...(await job.measure()), bytes: withReserve(snapshot.bytes) },
      ]);
      if (full) throw new Error(`${full}, including a reserve for the running nodes. Free some space`);
      logProgress(`${service.name} on ${service.server}: restoring ${sizeText(snapshot.bytes)}`);
      return job
        .restore(snapshot)
        .then(() => job.complete())
        .catch((error: unknown) =>
          damageOf(site.store, manifest, snapshot).then((found) => found ?? Promise.reject(error)),
        );
    });
    const node: RehearsedNode = {
      plan: scratch.plan,
      copy,
      get member() {
        return gateMember(copy, serverOf(scratch.plan, copy));
      },
      service: await to(copy),
      blocks: manifest.blocks.filter(({ ledger }) => snapshot.ledgers?.includes(ledger)),
      async start() {
        for (const one of services) await start(one);
      },
    };
    const problems = failure === undefined ? await rehearsal.check(node) : [failure];
    if (failure === undefined && problems.length > 0) await stateUnlessKilled(node);
    return problems.map((problem) => `${service.name}: ${problem}`);
  });
}

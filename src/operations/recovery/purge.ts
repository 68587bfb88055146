import { partnerCheck } from "../../actions/partners.js";
import { acceptance } from "../../actions/risks.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { componentType } from "../../state/component.js";
import type { StateExport } from "../../state/export.js";
import { limitedTo } from "../../state/export.js";
import { unfinishedIn, unfinishedText, withJournal } from "../../state/journal.js";
import { statusIn } from "../../state/status.js";
import { dependentResources, foreignResources, protectedInComponent } from "../../state/targets.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { UsageError } from "../errors.js";
import { type OperationRequest, operation, type Refusal, Refused, reachableQuorums } from "../operation.js";
import { readCurrentState } from "../stack/current-state.js";
import { runPulumi } from "../stack/pulumi.js";
import { accepting, type StackRef } from "../stack/stack-ref.js";
import { operationsOf } from "../target.js";
import { listText } from "../text/lines.js";

/** Deletes the data and the keys of a destroyed stack, and with them its journal. */
export const purgeOperation = operation("purge", {
  async observe({ stackRef: given, observed, accepted, context: { plan } }: OperationRequest<object>) {
    const state = await readCurrentState(observed, plan);
    const stackRef = limitedTo(state, given);
    if (!stackRef.component) refuseForeignResources(state);
    const { decision, workloadTypes, remove } = await operationsOf(plan).findRetained(stackRef, state);
    if (decision.kind === "refuse")
      throw new Refused([...decision.reasons, destroyFirst(stackRef, plan, workloadTypes)], { removed: [] });
    refuseDependents(stackRef, state);
    await refusePartners(state, accepted);
    return { state, stackRef, decision, remove };
  },
  procedure({ state, stackRef, decision, remove }, { journal, context: { plan } }) {
    const { volumes, bridges, others } = decision;
    const removed = [...volumes, ...bridges].map(({ server, name }) => `${server}/${name}`);
    return {
      report: { removed },
      intent: [
        `stack ${stackRef.stack}:`,
        ...volumes.map(({ server, name }) => `  remove volume ${name} on ${server}`),
        ...bridges.map(({ server, name }) => `  remove Docker network ${name} on ${server}`),
        ...(volumes.length === 0 ? ["  no volume to remove"] : []),
        ...others.map(
          ({ server, name, network }) =>
            `  skip volume ${name} on ${server}, because it ${network === undefined ? "has no network ID" : `belongs to network ${network}`}`,
        ),
        "  unprotect and destroy the network's resources in the state, including keys and the genesis block",
        ...unfinishedIn(journal).map((one) => `warning: ${unfinishedText(one)}`),
      ],
      confirm: { question: "Type the stack's name to confirm the deletion:", answer: stackRef.label },
      audit: { removed: removed.toSorted() },
      lease: reachableQuorums,
      journal: { command: "network purge", facts: {} },
      phases: [
        { name: "delete-volumes", run: () => remove(decision) },
        {
          name: "destroy",
          // By then, the state has a journal, which is protected too.
          run: () =>
            destroyProtectedResources(
              accepting(stackRef, plan.stack, ["data-loss", "outage"]),
              withJournal(state, journal, new Date()),
            ),
        },
      ],
      finish: async () => ({ text: `${stackRef.stack} is purged\n` }),
    };
  },
});

/** @param workloads their resource types, unqualified */
function destroyFirst({ stack, component }: StackRef, plan: Plan, workloads: readonly string[]): Refusal {
  // --exclude-protected accepts no target, so it would also destroy the other resources of a user's program.
  const selection = component
    ? [...workloads.map((type) => `--target '**${componentType}**:${type}::**'`), "--target-dependents"]
    : ["--exclude-protected"];
  const accepted = acceptance(plan.stack, plan.data === "keep" ? "outage" : "data-loss");
  const next = `${accepted} pulumi destroy ${selection.join(" ")} --stack ${stack}`;
  return { message: `Remove the workloads first: ${next}`, next };
}

/** Without a component, the whole stack is destroyed. @throws UsageError if the program declares other resources */
function refuseForeignResources(state: StateExport): void {
  const foreign = foreignResources(state);
  if (foreign.length > 0)
    throw new UsageError(
      listText(
        "purge would also destroy these resources of your program. Move them to another stack with pulumi state move:",
        foreign,
      ),
    );
}

/** The destroy would fail after the volumes are deleted. @throws UsageError if the stack has partners */
async function refusePartners(state: StateExport, accepted: readonly string[]): Promise<void> {
  const spec = statusIn(state).partnerCheck;
  if (spec !== undefined)
    await partnerCheck
      .run(spec, {}, undefined, () => accepted)
      .catch((error: unknown) => {
        throw new UsageError(messageOf(error));
      });
}

/** A targeted destroy would fail after the volumes are deleted. @throws UsageError if other resources need the network */
function refuseDependents({ stack }: StackRef, state: StateExport): void {
  const dependents = dependentResources(state).map(
    (urn) => `pulumi destroy --target '${urn}' --target-dependents --stack ${stack}`,
  );
  if (dependents.length > 0)
    throw new UsageError(
      listText("resources of your program depend on the network. Destroy them first:", dependents),
    );
}

async function destroyProtectedResources(stackRef: StackRef, state: StateExport): Promise<void> {
  const onLine = (line: string) => process.stderr.write(`  ${line}\n`);
  // The other resources of a user's own program keep their protection.
  const selected = stackRef.component ? protectedInComponent(state) : ["--all"];
  if (selected.length > 0)
    await runPulumi(["state", "unprotect", ...selected, "--yes", "--non-interactive"], stackRef);
  // Checkpoints take most of the time, and every deletion can be repeated. A state with other resources keeps them.
  const env = stackRef.component ? {} : { PULUMI_SKIP_CHECKPOINTS: "true" };
  await runPulumi(["destroy", "--yes", "--non-interactive", "--suppress-outputs"], {
    ...stackRef,
    onLine,
    env,
  });
}

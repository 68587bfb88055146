import { partnerCheck, storedPartnerCheck } from "../../actions/partners.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { componentType, inComponent } from "../../state/component.js";
import { limitedTo, nameIn, resourcesOf, type StateExport } from "../../state/export.js";
import { formatRecord } from "../../state/records.js";
import { networkIdUrn } from "../../state/stored-names.js";
import { UsageError } from "../cli-command.js";
import type { Change, CliCommand } from "../command.js";
import { readCurrentState } from "../operations/current-state.js";
import { runPulumi } from "../operations/pulumi.js";
import type { PurgeDecision } from "../operations/purge-decision.js";
import { loadPlan, type StackRef } from "../operations/stack-ref.js";
import { joinLines, listText } from "../output/output.js";
import { operationsOf } from "../target.js";

const details = `
If consortium:data is set to keep, Pulumi protects the stack's volumes, keys and genesis block from deletion. To delete
such a stack completely, run:

  pulumi destroy --exclude-protected --stack prod    removes all workloads
  npx consortium purge --stack prod                    permanently deletes the retained data

The command lists the volumes and asks you to confirm by typing the stack name. It then deletes the volumes, and
unprotects and destroys the remaining resources. Deleted ledgers and keys cannot be recovered.

The command fails if any container of the stack still exists. Volumes are also deleted from servers that the stack
no longer uses. Volumes that belong to another stack of the same name are skipped.

Examples:
  npx consortium purge --stack prod --dry-run
  npx consortium purge --stack prod
  npx consortium purge --stack prod --file stacks/Pulumi.prod.yaml --yes

Exit status:
  0  success
  1  a precondition failed
  2  a server or the Pulumi state could not be queried`;

export const purge: CliCommand = {
  name: "purge",
  summary: "Delete the retained data of a destroyed stack",
  description: "Delete the retained data and keys of a destroyed stack. This cannot be undone.",
  details,
  needs: "stack",
  requiresStackName: true,
  dryRun: "list the data without deleting it",
  json: "print the result as JSON {stack, removed, refused, done}; progress goes to stderr",
  async run({ stackRef: given }) {
    const plan = await loadPlan(given);
    const state = await readCurrentState(given, plan);
    const stackRef = limitedTo(state, given);
    if (!stackRef.component) refuseForeignResources(state);
    const { decision, workloadTypes, remove } = await operationsOf(plan).findRetained(stackRef, state);
    if (decision.kind === "purge") {
      refuseDependents(stackRef, state);
      await refusePartners(state);
    }
    process.stderr.write(intentText(stackRef, decision, workloadTypes));
    const report = { stack: stackRef.stack, removed: [], refused: [], done: false };
    if (decision.kind === "refuse") return { report: { ...report, refused: decision.reasons }, status: 1 };
    const removed = [...decision.volumes, ...decision.bridges].map(({ server, name }) => `${server}/${name}`);
    const change: Change = {
      confirm: { question: "Type the stack's name to confirm the deletion:", answer: stackRef.label },
      audit: { removed },
      async apply() {
        await remove(decision);
        await destroyProtectedResources(stackRef, state);
        return { report: { ...report, removed, done: true }, text: `${stackRef.stack} is purged\n` };
      },
    };
    return { report: { ...report, removed }, change };
  },
};

/** Without a component, the whole stack is destroyed. @throws UsageError if the program declares other resources */
function refuseForeignResources(state: StateExport): void {
  const foreign = resourcesOf(state).filter(({ urn, type, protect }) => {
    const hasOwnParent = /(::|\$)consortium:\w/.test(urn);
    const ownPackage = /^(pulumi|command|docker|kubernetes|random|tls):/.test(type);
    const isOwnRecord = networkIdUrn.test(urn) || nameIn(urn) === formatRecord.name;
    return !hasOwnParent && (!ownPackage || (protect === true && !isOwnRecord));
  });
  if (foreign.length > 0)
    throw new UsageError(
      listText(
        "purge would also destroy these resources of your program. Move them to another stack with pulumi state move:",
        foreign.map(({ urn }) => urn),
      ),
    );
}

/** The destroy would fail after the volumes are deleted. @throws UsageError if the stack has partners */
async function refusePartners(state: StateExport): Promise<void> {
  const spec = storedPartnerCheck(resourcesOf(state));
  if (spec !== undefined)
    await partnerCheck.run(spec, {}).catch((error: unknown) => {
      throw new UsageError(messageOf(error));
    });
}

/** A targeted destroy would fail after the volumes are deleted. @throws UsageError if other resources need the network */
function refuseDependents({ stack }: StackRef, state: StateExport): void {
  const own = new Set(resourcesOf(state).map(({ urn }) => urn));
  const dependents = (state.deployment?.resources ?? [])
    .filter(({ urn, dependencies = [] }) => !own.has(urn) && dependencies.some((one) => own.has(one)))
    .map(({ urn }) => `pulumi destroy --target '${urn}' --target-dependents --stack ${stack}`);
  if (dependents.length > 0)
    throw new UsageError(
      listText("resources of your program depend on the network. Destroy them first:", dependents),
    );
}

/** Formats the planned changes, or the reasons for a refusal. @param workloads their resource types, unqualified */
function intentText(
  { stack, component }: StackRef,
  decision: PurgeDecision,
  workloads: readonly string[],
): string {
  // --exclude-protected accepts no target, so it would also destroy the other resources of a user's program.
  const selection = component
    ? [...workloads.map((type) => `--target '**${componentType}**:${type}::**'`), "--target-dependents"]
    : ["--exclude-protected"];
  if (decision.kind === "refuse")
    return joinLines(
      listText(`cannot purge stack ${stack}:`, decision.reasons),
      `Remove the workloads first: pulumi destroy ${selection.join(" ")} --stack ${stack}`,
    );
  const { volumes, bridges, others } = decision;
  return joinLines(
    `stack ${stack}:`,
    volumes.map(({ server, name }) => `  remove volume ${name} on ${server}`),
    bridges.map(({ server, name }) => `  remove Docker network ${name} on ${server}`),
    volumes.length === 0 && "  no volume to remove",
    others.map(
      ({ server, name, network }) =>
        `  skip volume ${name} on ${server}, because it ${network === undefined ? "has no network ID" : `belongs to network ${network}`}`,
    ),
    "  unprotect and destroy the network's resources in the state, including keys and the genesis block",
  );
}

async function destroyProtectedResources(stackRef: StackRef, state: StateExport): Promise<void> {
  const onLine = (line: string) => process.stderr.write(`  ${line}\n`);
  // The other resources of a user's own program keep their protection.
  const own = resourcesOf(state).filter((one) => one.protect && inComponent(one));
  const selected = stackRef.component ? own.map(({ urn }) => urn) : ["--all"];
  if (selected.length > 0)
    await runPulumi(["state", "unprotect", ...selected, "--yes", "--non-interactive"], stackRef);
  await runPulumi(["destroy", "--yes", "--non-interactive", "--suppress-outputs"], { ...stackRef, onLine });
}

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { acceptedIn } from "../../actions/risks.js";
import { removedMachines } from "../../actions/teardown/removed-machines.js";
import { refuseUnfinishedDestroy } from "../../actions/teardown/unfinished.js";
import { checkWithPackages } from "../../artifacts/check.js";
import { readers } from "../../artifacts/networks.js";
import { planUpdate } from "../../artifacts/plan-update.js";
import { type Finding, hasErrors } from "../../config/findings.js";
import { ConfigurationError, readStackFile } from "../../config/load.js";
import { hasPendingOperations } from "../../state/export.js";
import { blockingUpdate } from "../../state/in-progress.js";
import { unfinishedText } from "../../state/journal.js";
import { statusIn } from "../../state/status.js";
import { checkChanges, genesisRefusals } from "../../topology/changes/deployed.js";
import { predictSummary } from "../../topology/changes/summary/predict.js";
import { changedSettingLines, comparableSettings } from "../../topology/changes/summary/settings.js";
import type { SummaryRows } from "../../topology/changes/summary/text.js";
import { plainUpdate } from "../../topology/changes/update-conditions.js";
import { droppedMachines, knownMachines, serversWithoutMachine } from "../../topology/plan/machines.js";
import { hasExporter } from "../../topology/plan/monitoring/roles.js";
import { updateRefusals } from "../../topology/rules/updates.js";
import { loadWithLogins } from "../stack/local-settings.js";
import { originOf, readSettings } from "../stack/project.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState } from "../stack/state.js";

/** What the next `pulumi up` will do. */
export interface PlanReport {
  readonly summary: SummaryRows;
  /** The warnings, and the errors with which it will be refused. */
  readonly findings: readonly Finding[];
}

/**
 * Compares the working tree with the state, whose secrets stay encrypted. Contacts only the backend.
 * @param readExporter returns the script of monitoring's exporters
 * @throws ConfigurationError if the stack file is invalid; UsageError if the state cannot be read
 */
export async function planReport(
  stackRef: StackRef,
  now: Date,
  readExporter: () => string,
): Promise<PlanReport> {
  const machines =
    stackRef.machines && serversWithoutMachine(readStackFile(stackRef.file, stackRef.folder).raw);
  // An invalid stack file is reported without the backend, unless the state has a part of its servers.
  const early = machines?.length ? await exportState(stackRef) : undefined;
  const source = early ? { ...stackRef, machines: knownMachines(statusIn(early)) } : stackRef;
  const file = readSettings(source);
  const { raw, findings: ofFile, hasEnvironment } = file;
  const { loaded: parsed, directory } = loadWithLogins(stackRef, raw);
  const loaded = { ...parsed, findings: [...ofFile, ...parsed.findings] };
  if (!loaded.settings || hasErrors(loaded.findings))
    throw new ConfigurationError(stackRef.label, [
      ...file.refusals,
      ...(await checkWithPackages(loaded, directory, "package")).findings,
    ]);
  const state = early ?? (await exportState(stackRef));
  const previous = statusIn(state);
  const accepted = acceptedIn(stackRef.label);
  refuseUnfinishedDestroy(previous, stackRef.stack, stackRef.label, accepted);
  const settings = comparableSettings(loaded.settings, raw);
  const applied = previous.settings;
  const findings = blockingUpdate(previous.journal, accepted).map(
    (entry): Finding => ({
      path: "",
      rule: "unfinished-operation",
      severity: "error",
      message: `pulumi up changes no service, because ${unfinishedText(entry)}`,
      remedy: "finish the operation first",
    }),
  );
  const unknown = hasPendingOperations(state)
    ? ["the result of an update that is running or was interrupted"]
    : [];
  if (hasEnvironment) unknown.push("the settings in the ESC environment, which only pulumi preview reads");
  const onlySettings = (reason: string) => {
    const setting = applied ? changedSettingLines(applied.settings, settings) : [];
    return { summary: { setting, unknown: [`everything but the settings, because ${reason}`] }, findings };
  };

  const absent = readers
    .flatMap((one) => (loaded.settings && one.path?.(loaded.settings)) ?? [])
    .find((path) => !existsSync(resolve(directory, path)));
  if (absent !== undefined) {
    findings.push(...file.refusals);
    return onlySettings(`the package ${absent} is not on this machine`);
  }
  const planned = await planUpdate(loaded, directory, previous, "where present");
  const { plan, findings: refusals } = checkChanges(planned.settings, planned.plan, previous, now);
  const conflicts = [
    ...updateRefusals({ ...planned, written: raw, status: previous, origin: originOf(file, stackRef) }),
    ...refusals,
    ...(hasErrors(refusals)
      ? []
      : [
          ...genesisRefusals(plan, previous),
          ...droppedMachines(plan, previous, machines ?? []),
          ...removedMachines(plan, previous, machines ?? [], accepted),
        ]),
  ];
  // The deployed state can turn a warning into an error.
  const isRaised = ({ rule, path }: Finding) =>
    conflicts.some((one) => one.rule === rule && one.path === path);
  findings.push(...planned.warnings.filter((one) => !isRaised(one)), ...conflicts);
  if (hasErrors(conflicts)) return onlySettings("the update is refused");
  if (planned.missing.length > 0)
    unknown.push(
      `whether these images have changed, because their archives are not on this machine: ${planned.missing.join(", ")}`,
    );

  const hasLogin = planned.settings.images.credentials !== undefined;
  const exporter = hasExporter(plan) ? readExporter() : undefined;
  const conditions = plainUpdate(now, (path) => existsSync(resolve(directory, path)));
  const predicted = predictSummary(
    { ...planned, plan, settings, hasLogin, exporter, previous, conditions, machineNames: machines ?? [] },
    unknown,
  );
  return { summary: predicted.summary, findings: [...findings, ...predicted.findings] };
}

import { secretPlaceholder } from "../../../config/errors/redact.js";
import { type Finding, formatPath, type Path } from "../../../config/findings.js";
import { networkTypes } from "../../networks.js";
import { compareUpdate, type Update } from "./compare.js";
import { credential } from "./settings.js";
import { type SummaryRows, summaryRows } from "./text.js";
import { removedVolumes } from "./workloads.js";

/**
 * Returns the summary that `pulumi up` will print, from a state whose secrets are encrypted.
 * @param alsoUnknown what the caller could not read
 * @returns also an error if Pulumi will refuse to delete protected resources
 */
export function predictSummary(
  update: Update,
  alsoUnknown: readonly string[],
): { readonly summary: SummaryRows; readonly findings: Finding[] } {
  const { plan, previous, conditions } = update;
  const { kept, ...compared } = compareUpdate(update);
  const networks = networkTypes.flatMap(
    (kind) => kind.history?.predict(plan, previous, { ...compared, kept, conditions }) ?? [],
  );
  const recorded = previous.settings?.fingerprints?.services ?? {};
  const deployed = plan.services.map(({ name }) => name).filter((name) => !compared.created.has(name));
  const unrecorded = deployed.filter((name) => !Object.hasOwn(recorded, name));
  const secrets = deployed.length > 0 ? secretPaths(update.settings, []) : [];
  const tainted = [...previous.resources].flatMap(([name, { taint }]) => (taint ? name : []));
  const line = (text: string, names: readonly string[]) =>
    names.length > 0 ? [`${text}: ${names.join(", ")}`] : [];
  const unknown = [
    ...alsoUnknown,
    ...line(
      "whether these secrets have changed, which restarts any service that uses them",
      secrets.filter((path) => !credential.test(path)),
    ),
    ...line("whether these services restart, because the last update did not plan them", unrecorded),
    ...line("the effects of replacing these tainted resources", tainted),
    ...networks.flatMap((one) => one.unknown ?? []),
  ];
  const deleted = new Set([
    ...compared.deletedKeys,
    ...removedVolumes(plan, previous),
    ...networks.flatMap((one) => one.deleted ?? []),
  ]);
  const refused = [...deleted].filter((name) => previous.resources.get(name)?.protect);
  const refusal: Finding = {
    path: "data",
    rule: "protected",
    severity: "error",
    message: "the update deletes resources that `data: keep` protects",
    found: refused.sort().join(", "),
    remedy: "restore the entries, or run pulumi state unprotect for each resource (docs/guides/changes.md)",
  };
  const transactions = networks.flatMap((one) => one.transactions ?? []);
  // These do not affect the outage line: `pulumi up` also assumes a healthy network.
  const further = [
    ...line(
      "whether these credentials have changed, which restarts at most Alertmanager",
      secrets.filter((path) => credential.test(path)),
    ),
    "the live network: drift, and whether the preflight and the quorum checks pass",
  ];
  if (update.machineNames?.length)
    further.unshift("changes to the machines themselves, which only pulumi preview shows");
  const rows = summaryRows(plan, { ...compared, unknown, transactions });
  return {
    summary: { ...rows, unknown: [...(rows?.unknown ?? []), ...unknown, ...further] },
    findings: refused.length > 0 ? [refusal] : [],
  };
}

function secretPaths(value: unknown, path: Path): string[] {
  if (value === secretPlaceholder) return [formatPath(path)];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, one]) => secretPaths(one, [...path, key]));
}

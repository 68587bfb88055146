import { readFileSync } from "node:fs";
import { checks, checkTable, clusterChecks } from "../../src/actions/preflight/catalogue.js";
import { vendorChecks } from "../../src/actions/wefe/check-vendor.js";
import { stackSchema } from "../../src/config/schema.js";
import { formatLimit, type InputLimit, inputLimits } from "../../src/files/limits.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { alarms } from "../../src/topology/health/status/evaluate.js";
import { ruleGroups } from "../../src/topology/rules/index.js";
import { featureMatrix } from "../../test/faults/matrix.js";
import { configurationReference } from "../reference/configuration.js";
import { stackFileJsonSchema } from "../reference/json-schema.js";
import { rulesReference } from "../reference/rules.js";
import { composeKeysReference } from "../reference/wefe-compose-keys.js";
import { wefeTierTable } from "../reference/wefe-sizes.js";
import { code, markdownTable } from "./markdown.js";

/** Returns the expected content of the generated files, by path relative to the project. */
export function generatedFiles(): Readonly<Record<string, string>> {
  return {
    "consortium.schema.json": `${JSON.stringify(stackFileJsonSchema(), null, 2)}\n`,
    "docs/reference/configuration.md": configurationReference(stackSchema),
    "docs/reference/rules.md": rulesReference(ruleGroups),
    "docs/reference/wefe-compose-keys.md": composeKeysReference(),
    "docs/reference/wefe-sizes.md": withPart(
      "docs/reference/wefe-sizes.md",
      "shares of a row",
      wefeTierTable(),
    ),
    "docs/reference/limits.md": withPart("docs/reference/limits.md", "limits", limitsTable()),
    "docs/reference/tested.md": withPart("docs/reference/tested.md", "features", featureTable()),
    "docs/reference/alarms.md": withPart("docs/reference/alarms.md", "alarms", alarmTable()),
    "docs/reference/checks.md": withPart(
      "docs/reference/checks.md",
      "preflight checks",
      `### Servers\n\n${checkTable({ ...checks, ...vendorChecks })}\n\n### Clusters\n\n${checkTable(clusterChecks)}`,
    ),
  };
}

function featureTable(): string {
  const { header, rows } = featureMatrix(
    JSON.parse(readFileSync(checkoutPath("test", "faults", "results.json"), "utf8")),
  );
  return markdownTable(header, rows).trimEnd();
}

function limitsTable(): string {
  const rows = Object.values<InputLimit>(inputLimits).map((one) => [
    one.subject,
    formatLimit(one),
    one.note ?? "",
  ]);
  return markdownTable(["Input", "Limit", "Notes"], rows).trimEnd();
}

function alarmTable(): string {
  const rows = Object.entries(alarms).map(([name, { cause, action }]) => [
    `<a id="${name}"></a>${code(name)}`,
    cause,
    action,
  ]);
  return markdownTable(["Alarm", "Cause", "Action"], rows).trimEnd();
}

/** Returns a docs page with one generated section replaced. @throws Error if the page has no such section */
function withPart(page: string, name: string, text: string): string {
  const begin = `<!-- generated: ${name} -->\n`;
  const end = "<!-- end -->";
  const [before, rest] = readFileSync(checkoutPath(page), "utf8").split(begin);
  const after = rest?.split(end).slice(1).join(end);
  if (after === undefined) throw new Error(`${page} has no section ${begin}`);
  return `${before}${begin}${text}\n${end}${after}`;
}

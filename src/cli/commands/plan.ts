import { hasErrors, renderFindings, renderFindingsAsJson } from "../../config/findings.js";
import { joinLines } from "../../operations/text/lines.js";
import { readBundled } from "../../runtime/checkout.js";
import { renderSummary } from "../../topology/changes/summary/text.js";
import type { CliCommand } from "../command.js";

const details = `
Prints the summary that pulumi up will print, and the errors with which it will be refused. The command reads the
working tree and pulumi stack export. It needs read access to the backend, but no passphrase, SSH key, kubeconfig or
signer. What it cannot know without them is listed as "unknown". See docs/guides/changes.md.

If the stack file is invalid, --json prints its errors as validate --json does.

Examples:
  npx consortium plan --stack prod
  npx consortium plan --stack prod --json | jq .summary.outage

Exit status:
  0  no refusal was found, with or without changes
  1  the stack file is invalid, or pulumi up will be refused
  2  the stack file or the state could not be read`;

export const plan: CliCommand = {
  name: "plan",
  summary: "Preview an update without secrets",
  details,
  needs: "stack file",
  json: "print JSON {summary: {LABEL: [lines]}, findings: [{path, rule, severity, message, remedy}]}",
  async run({ stackRef }) {
    const { planReport } = await import("../../operations/inspect/plan.js");
    const { summary, findings } = await planReport(stackRef, new Date(), () => readBundled("exporter.mjs"));
    const note = Object.keys(summary).length === 1 ? ["no change was found, apart from what is unknown"] : [];
    return {
      report: { summary, findings: JSON.parse(renderFindingsAsJson(findings)) },
      text: joinLines(findings.length > 0 && renderFindings(findings), renderSummary({ note, ...summary })),
      status: hasErrors(findings) ? 1 : 0,
    };
  },
};

import { expect, test } from "vitest";
import { driftReport, markerOf, previewReport } from "./report.js";

const run = {
  commit: "0123456789abcdef0123456789abcdef01234567",
  log: "https://github.example/o/r/actions/runs/1",
};

test("the comment has the output of plan", () => {
  expect(
    previewReport("prod", 0, "Summary of changes\n  outage   none\n", run),
  ).toBe(`<!-- consortium preview prod -->
### Preview of \`prod\`

\`\`\`
Summary of changes
  outage   none
\`\`\`

<sub>0123456789ab · [log of this run](https://github.example/o/r/actions/runs/1)</sub>`);
});

test("a failed preview is reported as failed, not as having no changes", () => {
  expect(previewReport("prod", 1, "error: x", run)).toContain("### Preview of `prod`: **refused**");
  expect(previewReport("prod", 255, "error: x", run)).toContain(
    "### Preview of `prod`: **failed**, exit status 255",
  );
});

test("backticks in the output cannot close the surrounding code block", () => {
  expect(previewReport("prod", 0, "a\n```\n@everyone", run)).toContain("````\na\n```\n@everyone\n````");
});

test("output over GitHub's limit is truncated in the middle, at line boundaries", () => {
  const lines = Array.from({ length: 20_000 }, (_, index) => `line ${index}`).join("\n");
  const report = previewReport("prod", 0, lines, run);
  expect(report.length).toBeLessThan(65_536);
  expect(report.length).toBeGreaterThan(59_000);
  expect(report).toContain("line 0\nline 1\n");
  expect(report).toContain("line 19998\nline 19999\n```");
  expect(report).toMatch(/line \d+\n\n… \d+ characters omitted; see the log of this run …\n\nline \d+\n/);
});

test("the issue lists each difference with its remedy, and the skipped comparisons", () => {
  const found = {
    drift: [
      {
        server: "k1",
        kind: "container",
        name: "prod-kafka1",
        expected: "running",
        found: "missing",
        remedy: "pulumi up --refresh",
      },
    ],
    skippedChecks: ["channels: no answer"],
  };
  expect(driftReport("prod", found, run)).toBe(`<!-- consortium drift prod -->
The servers of \`prod\` differ from the last applied state (\`npx consortium drift --stack prod\`):

\`\`\`
k1 container prod-kafka1
  expected: running
  found:    missing
  remedy:   pulumi up --refresh
not compared: channels: no answer
\`\`\`

This issue is closed automatically when a complete drift check finds no differences.

<sub>0123456789ab · [log of this run](https://github.example/o/r/actions/runs/1)</sub>`);
});

test("markers differ by stack and by report kind", () => {
  expect(markerOf("preview", "prod")).not.toBe(markerOf("preview", "prod2"));
  expect(markerOf("drift", "prod")).not.toBe(markerOf("preview", "prod"));
});

import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { checkoutPath } from "../../runtime/checkout.js";

let directory = "";
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium-github-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

function run(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [checkoutPath("bin/consortium.mjs"), "github", ...args],
    {
      encoding: "utf8",
      cwd: checkoutPath(),
      env: {
        PATH: process.env.PATH ?? "",
        // Nothing listens on this port, so any write to GitHub fails the run.
        GITHUB_API_URL: "http://127.0.0.1:9",
        GITHUB_SERVER_URL: "https://github.example",
        GITHUB_REPOSITORY: "o/r",
        GITHUB_RUN_ID: "5",
        GITHUB_SHA: "0123456789abcdef",
        GITHUB_TOKEN: "t0ken-of-the-run",
        ...env,
      },
    },
  );
  return { status, stdout, stderr };
}

function file(name: string, text: string): string {
  const path = join(directory, name);
  writeFileSync(path, text);
  return path;
}

test("a preview outside a pull request goes to the run's summary, with secrets redacted there and in the log", () => {
  const summary = file("summary.md", "");
  const printed = file("preview.txt", "wrong passphrase hunter22\n  create   3 peer\n");
  const { status, stdout } = run(["preview", "--stack", "prod", "--status", "0", "--output", printed], {
    GITHUB_STEP_SUMMARY: summary,
    PULUMI_CONFIG_PASSPHRASE: "hunter22",
  });
  expect([status, stdout.split("\n")[0]]).toEqual([0, "wrong passphrase [redacted]"]);
  const text = readFileSync(summary, "utf8");
  expect(text).toContain("create   3 peer");
  expect(text).not.toContain("hunter22");
});

test("runner commands and bidirectional controls in a server's output are escaped", () => {
  const summary = file("summary.md", "");
  const printed = file("preview.txt", "  ::add-mask::hunter\nerror ##[stop-commands]x\nkafka\u202e1\n");
  const { stdout } = run(["preview", "--stack", "prod", "--status", "0", "--output", printed], {
    GITHUB_STEP_SUMMARY: summary,
  });
  expect(stdout).toBe("  \\u003a:add-mask::hunter\nerror \\u0023#[stop-commands]x\nkafka\\u202e1\n");
  expect(readFileSync(summary, "utf8")).toContain("kafka\\u202e1");
});

test.each([
  {
    title: "the issue is unchanged when servers are unreachable",
    drift: { status: "2", skippedChecks: [] },
    message: "the drift check of prod is incomplete (exit status 2), so the GitHub issue was not updated",
  },
  {
    title: "a partial comparison without drift does not close the issue",
    drift: { status: "0", skippedChecks: ["images: the state cannot be read"] },
    message: "not compared: images: the state cannot be read",
  },
])("$title", ({ drift: { status, skippedChecks }, message }) => {
  const printed = file(
    "drift.json",
    JSON.stringify({ stack: "prod", drift: [], failedQueries: [], skippedChecks }),
  );
  const ended = run(["drift", "--stack", "prod", "--status", status, "--output", printed]);
  expect(ended.status).toBe(2);
  expect(ended.stderr).toContain(message);
});

test("an invalid stack name is rejected before it becomes part of a comment", () => {
  const { status, stderr } = run(["preview", "--stack", "x -->", "--status", "0", "--output", "none"]);
  expect([status, stderr.includes("Use a stack name, such as prod")]).toEqual([2, true]);
});

test("a workflow may tear down the demo, but not the production example", () => {
  expect(run(["may-tear-down", "--stack", "prod"]).stderr).toContain('consortium:data is "keep"');
  expect(run(["may-tear-down", "--stack", "dev"]).status).toBe(0);
});

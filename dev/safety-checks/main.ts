/**
 * Deletes each safety check in turn, and verifies that its test fails. Arguments select checks by file, call or test file.
 *
 * No source file is edited. Each check is compiled with a switch, so that one process loads the product only once.
 */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestProjectInlineConfiguration } from "vitest/config";
import { createVitest, type TestModule } from "vitest/node";
import config from "../../vitest.config.js";
import { type Check, locate, nameOf, readChecks, root } from "./checks.js";

const filters = process.argv.slice(2);
const checks = readChecks().filter(
  (one) => filters.length === 0 || filters.some((text) => `${nameOf(one)} ${one.test}`.includes(text)),
);
if (checks.length === 0) throw new Error(`no listed check matches ${filters.join(" or ")}`);

function withSwitches(source: string, path: string): string | undefined {
  const own = checks.filter(({ file }) => join(root, file) === path);
  if (own.length === 0) return undefined;
  return locate(source, own)
    .flatMap(({ check, start, end, instead }) => [
      { at: start, text: `(globalThis.deletedCheck === ${checks.indexOf(check)} ? (${instead}) : (` },
      { at: end, text: "))" },
    ])
    .sort((a, b) => a.at - b.at)
    .reduceRight((code, { at, text }) => code.slice(0, at) + text + code.slice(at), source);
}

const plugin = { name: "safety-checks", enforce: "pre", transform: withSwitches } as const;
const projects = ((config.test?.projects ?? []) as TestProjectInlineConfiguration[])
  .filter(({ test }) => test?.name === "unit" || test?.name === "program")
  // The cache would keep the switches of an earlier selection of checks.
  .map((project) => ({ ...project, plugins: [plugin], test: { ...project.test, fsModuleCache: false } }));

/** The first error of a run. It has none if no test has failed. */
function failureOf(run: TestModule): string | undefined {
  const [test] = run.children.allTests("failed");
  const [error] = test?.result().errors ?? [run, ...run.children.allSuites()].flatMap((one) => one.errors());
  return error?.message.split("\n")[0];
}

mkdirSync(join(root, ".cache"), { recursive: true });
const folder = mkdtempSync(join(root, ".cache/safety-checks-"));
const vitest = await createVitest({
  ...config.test,
  root,
  config: false,
  fsModuleCache: false,
  watch: false,
  silent: true,
  maxWorkers: 1,
  reporters: [{}],
  projects,
});
try {
  const files = await vitest.globTestSpecifications();
  /** Runs the checks' tests, which are in one file. The query makes the process evaluate that file again. */
  const runOf = (name: string, tested: readonly Check[], deleted: number) => {
    const file = files.find(({ moduleId }) => moduleId === join(root, tested[0]?.test ?? ""));
    if (!file) throw new Error(`npm test does not run ${tested[0]?.test}`);
    const path = join(folder, `${name}.test.ts`);
    writeFileSync(path, `globalThis.deletedCheck = ${deleted};\nawait import("${file.moduleId}?${name}");\n`);
    const testNamePattern = new RegExp(tested.map(({ title }) => title).join("|"));
    return file.project.createSpecification(path, { testNamePattern });
  };
  const byTest = Map.groupBy(checks, ({ test }) => test);
  const intact = new Map([...byTest].map(([test, own], at) => [test, runOf(`intact-${at}`, own, -1)]));
  const deletions = checks.map((check, at) => ({ check, run: runOf(`deleted-${at}`, [check], at) }));
  await vitest.standalone();
  await vitest.runTestSpecifications([...intact.values(), ...deletions.map(({ run }) => run)]);

  let caught = 0;
  for (const { check, run } of deletions) {
    const [before, after] = [intact.get(check.test), run].map((one) =>
      one?.testModule ? failureOf(one.testModule) : "it did not run",
    );
    if (before !== undefined)
      console.log(`BROKEN  ${nameOf(check)}\n        ${check.test} fails with all checks: ${before}`);
    else if (after === undefined) {
      const passed = [...(run.testModule?.children.allTests("passed") ?? [])].length;
      console.log(`MISSED  ${nameOf(check)}\n        ${passed} tests match "${check.title}", and none fails`);
    } else {
      caught++;
      console.log(`caught  ${nameOf(check)}\n        ${after}`);
    }
  }
  console.log(`${caught} of ${checks.length} deletions fail their test`);
  process.exitCode = caught === checks.length ? 0 : 1;
} finally {
  await vitest.close();
  rmSync(folder, { recursive: true });
}

import { readFile, writeFile } from "node:fs/promises";
import { JsonReporter, type JsonTestResults, type TestModule } from "vitest/node";

/**
 * Vitest's JSON report, with each file's project and total time. Its own times omit imports, `beforeAll` and `afterAll`.
 * It needs `--outputFile.json`.
 */
export default class TimedJsonReporter extends JsonReporter {
  override async onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    await super.onTestRunEnd(modules);
    const { json: path } = this.ctx.config.outputFile as { json: string };
    const details = new Map(modules.map((module) => [module.moduleId, detailsOf(module)]));
    const report: JsonTestResults = JSON.parse(await readFile(path, "utf8"));
    const testResults = report.testResults.map((file) => ({ ...file, ...details.get(file.name) }));
    await writeFile(path, JSON.stringify({ ...report, testResults }));
  }
}

function detailsOf(module: TestModule): object {
  const { setupDuration, collectDuration, duration } = module.diagnostic();
  return {
    path: module.relativeModuleId,
    project: module.project.name,
    seconds: (setupDuration + collectDuration + duration) / 1000,
    ...module.meta(),
  };
}

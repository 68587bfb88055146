import { JsonReporter, type JsonTestResults, type TestModule } from "vitest/node";

/** Vitest's JSON report, with each file's project and total time. Its own times omit imports, `beforeAll` and `afterAll`. */
export default class TimedJsonReporter extends JsonReporter {
  readonly #files = new Map<string, object>();

  override onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    for (const module of modules) {
      const { setupDuration, collectDuration, duration } = module.diagnostic();
      this.#files.set(module.moduleId, {
        path: module.relativeModuleId,
        project: module.project.name,
        seconds: (setupDuration + collectDuration + duration) / 1000,
        ...module.meta(),
      });
    }
    return super.onTestRunEnd(modules);
  }

  override writeReport(text: string): Promise<void> {
    const report: JsonTestResults = JSON.parse(text);
    const testResults = report.testResults.map((file) => ({ ...file, ...this.#files.get(file.name) }));
    return super.writeReport(JSON.stringify({ ...report, testResults }));
  }
}

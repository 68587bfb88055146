import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { changedContainers, onHost, setDaemonDefaults } from "../../e2e/support/hosts.js";
import type { Scenario } from "../scenario.js";
import { artifactDirectory, type TestEnvironment } from "../test-environment.js";

export const daemonDefaults: Scenario = {
  name: "daemon-defaults",
  title: "a server's daemon.json sets default log options and ulimits",
  holds:
    "the defaults cause no replacement, with or without --refresh; a recreated container gets the planned values",
  starts: "network",
  testEnv: "raft",
  async run({ testEnv, findings }) {
    const { name, server, container, limits } = await testEnv.service("orderer1.example.com");
    const restore = await setDaemonDefaults(server);
    try {
      await testEnv.waitUntilHealthy();
      await recordOtherLimits(testEnv, container);
      const before = await testEnv.containers();
      await testEnv.up();
      const replaced = changedContainers(before, await testEnv.containers());
      findings.expect(replaced.join() === name, `replaced: ${replaced.join(", ")}`);
      const actual = await onHost(server, `docker inspect --format '{{json .HostConfig}}' ${container}`);
      findings.expectOutput(actual, '{"compress":"true","max-file":"5","max-size":"50m"}');
      findings.expectOutput(actual, `"Name":"nofile","Hard":${limits.openFiles}`);
      await testEnv.up("--expect-no-changes");
      await testEnv.up("--refresh", "--expect-no-changes");
    } finally {
      await restore();
    }
  },
};

/** Edits the state as if a release with other log options and ulimits had created the container. */
async function recordOtherLimits(testEnv: TestEnvironment, container: string): Promise<void> {
  const older = {
    logOpts: { "max-file": "2" },
    ulimits: [{ name: "nofile", soft: 999, hard: 999 }],
    labels: [{ label: "consortium.spec", value: "older" }],
    // The official provider rejects an edited state that still has this property.
    __pulumi_raw_state_delta: undefined,
  };
  const { stdout } = await testEnv.stack.pulumiUnlogged("stack", "export", "--stack", testEnv.stack.name);
  const state: unknown = JSON.parse(stdout, (_, value) =>
    value?.name === container && value.logOpts ? { ...value, ...older } : value,
  );
  const file = join(artifactDirectory, "older-state.json");
  await writeFile(file, JSON.stringify(state));
  const { code, stderr } = await testEnv.stack.pulumi(
    "stack",
    "import",
    "--file",
    file,
    "--stack",
    testEnv.stack.name,
  );
  if (code !== 0) throw new Error(`pulumi stack import: ${stderr}`);
}

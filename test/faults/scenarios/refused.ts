import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { changedContainers, countLogins, newLogins } from "../../e2e/support/hosts.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";

/** The server that runs Org1's peer. The scenarios change that peer's log level. */
const host = "b2";
const peer = "peer0.org1.example.com";

/**
 * Changes one peer while its server has a fault. The update must fail with `message` and change nothing, then succeed
 * once the fault is removed.
 */
async function refused(
  { testEnv, findings }: ScenarioContext,
  inject: () => Promise<unknown>,
  message: RegExp,
): Promise<{ readonly loggedIn: Readonly<Record<string, number>> }> {
  const before = await testEnv.containers();
  await testEnv.configure((config) => {
    const organization = config["consortium:fabric"].organizations.Org1;
    if (organization) organization.peers = { peer0: { server: host, logLevel: "warning" } };
  });
  await inject();
  const countedBefore = await countLogins(testEnv.hosts);
  const begun = Date.now();
  const { code, stdout, stderr } = await testEnv.stack.pulumi(
    ...["up", "--yes", "--skip-preview", "--non-interactive", "--stack", testEnv.stack.name],
  );
  const text = stdout + stderr;
  findings.note(`refused after ${((Date.now() - begun) / 1000).toFixed(0)} s`);
  findings.expect(code !== 0, "the update was not refused");
  const reported = text.split("\n").find((line) => message.test(line));
  findings.expect(reported !== undefined, `no line matches ${message}`);
  findings.note(`error: ${reported?.trim().replaceAll(/\s+/g, " ").slice(0, 240) ?? "-"}`);
  findings.expect(
    /Nothing was changed on any server/.test(text),
    "the error does not state that nothing changed",
  );
  const touched = changedContainers(before, await testEnv.containers());
  findings.expect(touched.length === 0, `containers changed: ${touched.join(", ")}`);
  const loggedIn = newLogins(countedBefore, await countLogins(testEnv.hosts));
  await healFaults(testEnv.lab, [host]);
  const { text: after } = await testEnv.up();
  const created = changedContainers(before, await testEnv.containers());
  findings.expect(created.join() === peer, `the re-run recreated: ${created.join(", ")}`);
  findings.rerun(`${summaryText(after)}; recreated: ${created.join(", ")}`);
  await testEnv.configure();
  await testEnv.up();
  return { loggedIn };
}

export const wrongHostKey: Scenario = {
  name: "wrong-host-key",
  title: "a server presents a different host key",
  holds: "up fails before any change and does not log in to the server",
  starts: "network",
  testEnv: "kafka",
  async run(stage) {
    const { loggedIn } = await refused(
      stage,
      () => injectFault(stage.testEnv.lab, "host-key", [host], {}),
      /b2 .*host key/i,
    );
    stage.findings.expect(loggedIn[host] === undefined, `${loggedIn[host]} logins on ${host}`);
    stage.findings.note(`logins on ${host}: ${loggedIn[host] ?? 0}`);
  },
};

export const clockSkew: Scenario = {
  name: "clock-off",
  title: "a server's clock is 20 minutes ahead",
  holds: "up fails in the preflight",
  starts: "network",
  testEnv: "kafka",
  async run(stage) {
    await refused(
      stage,
      () => injectFault(stage.testEnv.lab, "clock", [host], { offsetSeconds: 1200 }),
      /b2 .*clock.*1[12]\d\d\.\d s ahead/i,
    );
  },
};

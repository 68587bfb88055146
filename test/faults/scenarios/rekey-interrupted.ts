import { onHost } from "../../e2e/support/hosts.js";
import { interruptUp } from "../interrupt.js";
import { heal } from "../random/overlap.js";
import { commandsOf } from "../random/overlap-scenarios.js";
import type { Scenario } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";

export const rekeyInterrupted: Scenario = {
  name: "rekey-interrupted",
  title:
    "an update is killed after an orderer has started with a new key, and another orderer then loses its container",
  holds: "the next update recreates that container and finishes the rotation; no orderer is rebuilt",
  starts: "network",
  testEnv: "onePeer",
  async run(stage) {
    const { testEnv, findings } = stage;
    const rekeyed = await testEnv.service("orderer1.example.com");
    const lost = await testEnv.service("orderer0.example.com");
    await underLoad("rekey-interrupted", stage, async () => {
      await testEnv.stack.consortium("certs", "rotate", rekeyed.name, "--yes");
      const when = (line: string) => line.includes(`${rekeyed.container} created replacement`);
      const { at, text } = await interruptUp(testEnv.stack, { when, delayMs: 0, how: "kill group" });
      if (at === undefined) throw new Error(`the update was not killed:\n${text.slice(-2000)}`);
      await onHost(lost.server, `docker rm -fv ${lost.container}`);
      const remedies = (await heal(commandsOf(testEnv))).join("; ");
      findings.note(remedies);
      findings.expect(!/failed|recover (quorum|node)/.test(remedies), `the remedies were: ${remedies}`);
    });
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

import { orderer } from "@hyperledger/fabric-protos";
import { editMsp, groupAt } from "../../../src/topology/fabric/blocks/testing/edits.js";
import { organization } from "../../../src/topology/fabric/blocks/testing/network.js";
import { batchChanged } from "../changes.js";
import { fetchChannelConfigs, updateChannelManually } from "../orderers.js";
import type { Scenario } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";

/** Sets the batch timeout to 1s and adds an unmanaged root CA to Org1, bypassing the stack. */
function changeManually(testEnv: TestEnvironment): Promise<unknown> {
  return updateChannelManually(testEnv, (to) => {
    const timeout = new orderer.BatchTimeout();
    timeout.setTimeout("1s");
    groupAt(to, "Orderer").getValuesMap().get("BatchTimeout")?.setValue(timeout.serializeBinary());
    editMsp((msp) => msp.addRootCerts(Buffer.from(organization("Org5MSP").caCertificate)))(to);
  });
}

export const channelChangedManually: Scenario = {
  name: "channel-changed-by-hand",
  title:
    "a channel's batch timeout and root CAs are changed manually, then the stack file changes another setting",
  holds:
    "a refresh shows the manual changes and reverts none, up changes only what the preview listed, drift reports the manual changes, and the remedy from drift resets the timeout",
  starts: "network",
  testEnv: "small",
  async run({ testEnv, findings }) {
    const expectBatch = async (expected: string) => {
      for (const [name, { ordering }] of await fetchChannelConfigs(testEnv, "mychannel")) {
        const found = `${ordering.batch.maxMessageCount} messages, ${ordering.batch.timeout}`;
        findings.expect(found === expected, `${name} has ${found}, expected ${expected}`);
      }
    };
    await changeManually(testEnv);
    const refresh = await testEnv.stack.pulumi(
      "refresh",
      "--preview-only",
      "--diff",
      "--stack",
      testEnv.stack.name,
    );
    findings.expect(/observed.*Orderer\/BatchTimeout\/timeout *: "1s"/s.test(refresh.stdout), refresh.stdout);
    await testEnv.up("--refresh");
    await expectBatch("10 messages, 1s");
    await testEnv.configurePermanently(batchChanged.edit);
    const preview = await testEnv.stack.pulumi(
      "preview",
      "--suppress-outputs",
      "--stack",
      testEnv.stack.name,
    );
    findings.expectOutput(preview.stdout, "Orderer/BatchSize/maxMessageCount: 10 → 20");
    findings.expectOutput(preview.stdout, "signers  OrdererMSP");
    findings.expectOutput((await testEnv.up()).text, "Orderer/BatchTimeout/timeout is left unchanged: 1s");
    await expectBatch("20 messages, 1s");

    const { code, stdout } = await testEnv.stack.consortiumRaw("drift", ...testEnv.stack.stackOptions);
    findings.expect(code === 1, `drift exited with status ${code}`);
    findings.expectOutput(stdout, "foreign CA");
    const [, urn = ""] = /pulumi up --replace '(.+?-config)'/.exec(stdout) ?? [];
    const { text } = await testEnv.up("--replace", urn, "--replace", "**::mychannel-genesis-hash");
    findings.expectOutput(text, "including any that were changed manually");
    await expectBatch("20 messages, 2s");
    await testEnv.up("--expect-no-changes");
  },
};

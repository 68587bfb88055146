import { orderer } from "@hyperledger/fabric-protos";
import { editMsp, groupAt } from "../../topology/fabric/blocks/testing/edits.js";
import { organization } from "../../topology/fabric/blocks/testing/network.js";
import type { Bed } from "../bed.js";
import { batchChanged } from "../changes.js";
import { configurations, updateByHand } from "../orderers.js";
import type { Trial } from "../trial.js";

/** Sets the batch timeout to 1s and adds a foreign root CA to Org1, bypassing the stack. */
function changeByHand(bed: Bed): Promise<unknown> {
  return updateByHand(bed, (to) => {
    const timeout = new orderer.BatchTimeout();
    timeout.setTimeout("1s");
    groupAt(to, "Orderer").getValuesMap().get("BatchTimeout")?.setValue(timeout.serializeBinary());
    editMsp((msp) => msp.addRootCerts(Buffer.from(organization("Org5MSP").caCertificate)))(to);
  });
}

export const channelChangedByHand: Trial = {
  name: "channel-changed-by-hand",
  title:
    "a channel's batch timeout and root CAs are changed manually, then the stack file changes another setting",
  holds: "up changes only what the preview listed, drift reports the rest, and its remedy resets the timeout",
  starts: "network",
  bed: "small",
  async run({ bed, findings }) {
    const expectBatch = async (expected: string) => {
      for (const [name, { ordering }] of await configurations(bed, "mychannel")) {
        const found = `${ordering.batch.maxMessageCount} messages, ${ordering.batch.timeout}`;
        findings.expect(found === expected, `${name} has ${found}, expected ${expected}`);
      }
    };
    await changeByHand(bed);
    await bed.change(batchChanged.edit);
    const preview = await bed.stack.pulumi("preview", "--suppress-outputs", "--stack", bed.stack.name);
    findings.expectSaid(preview.stdout, "Orderer/BatchSize/maxMessageCount: 10 → 20");
    findings.expectSaid(preview.stdout, "administrators who sign: OrdererMSP");
    findings.expectSaid((await bed.up()).text, "Orderer/BatchTimeout/timeout is left as it is: 1s");
    await expectBatch("20 messages, 1s");

    const { code, stdout } = await bed.stack.verb("drift", ...bed.stack.chosen);
    findings.expect(code === 1, `drift exited with status ${code}`);
    findings.expectSaid(stdout, "foreign CA");
    const [, urn = ""] = /pulumi up --replace '(.+?-config)'/.exec(stdout) ?? [];
    const { text } = await bed.up("--replace", urn, "--replace", "**::mychannel-genesis-hash");
    findings.expectSaid(text, "also one that was changed by hand");
    await expectBatch("20 messages, 2s");
    await bed.up("--expect-no-changes");
  },
};

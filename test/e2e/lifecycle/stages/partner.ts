import { firstDefinition } from "../../../../dev/lab/partners/owner.js";
import { ManualClient, memberIn } from "../../../faults/partners/manual-update.js";
import { createOwner, inviteInsurer, mergedOperations } from "../../../faults/partners/steps.js";
import { groupAt } from "../../../support/protocols/blocks/edits.js";
import { obstruct } from "../../../support/protocols/blocks/hostile.js";
import type { Stage } from "../stage.js";

/**
 * From now on, `trade` needs three of four organisations: the partner endorses whenever one of the stack's peers is down.
 * The partner then edits its group to obstruct the later stages.
 */
export const partnerAdmission: Stage = {
  name: "partner admission",
  outage: "none",
  async run({ testEnv, stack, user, inventory, history, findings }) {
    const owner = await createOwner("insurer");
    await owner.edit((file) => {
      file.deleteIn(["config", "consortium:inventory"]);
      file.setIn(["config", "consortium:servers"], file.createNode({ n2: inventory.n2 }));
    });
    await owner.up();
    const founder = {
      folder: stack.folder,
      run: (...words: string[]) => user.shell("network", `npx ${words.join(" ")} --stack ${stack.name}`),
      up: async () => (await testEnv.up()).text,
    };
    await inviteInsurer(founder, owner);
    await owner.set("channels.trade.chaincodes", { mycc: { ...firstDefinition, policy: undefined } });
    await owner.up();
    history.partner = { owner, operations: await mergedOperations([owner]) };

    // The partner's admin claims the CA of Org5, whose rotation and revocation follow, and adds what only Fabric can read.
    const operations = await testEnv.operations();
    const edit = obstruct("InsurerMSP", { caCertificate: memberIn(operations, "Org5").caCertificate });
    const admin = new ManualClient(operations, memberIn(history.partner.operations, "Insurer"));
    await admin.update((root) => edit(groupAt(root, "Application/InsurerMSP")));
    const drift = await owner.attempt("consortium", "drift");
    findings.expectOutput(drift.stdout, "foreign CA ca.org5.example.com");
  },
};

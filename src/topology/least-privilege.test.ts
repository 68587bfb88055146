import { expect, test } from "vitest";
import { planNetwork } from "./plan.js";
import { referenceStack, settingsOf } from "./testing/stack.js";

const plan = planNetwork(settingsOf(referenceStack()), { stack: "prod" });

test("no managed container has or can gain a capability that its role does not need", () => {
  const entrypointSwitchesUser = ["CHOWN", "DAC_OVERRIDE", "FOWNER", "SETGID", "SETUID"];
  for (const { name, role, options } of plan.services)
    expect(options, name).toMatchObject({
      capabilities: {
        drop: ["ALL"],
        add: ["zookeeper", "kafka"].includes(role) ? entrypointSwitchesUser : [],
      },
      securityOptions: ["no-new-privileges"],
    });
});

test("quorum members are identical to the planned services", () => {
  for (const { members } of plan.quorums)
    for (const member of members)
      expect(plan.services.find(({ name }) => name === member.name)).toEqual(member);
});

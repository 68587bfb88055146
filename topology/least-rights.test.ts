import { expect, test } from "vitest";
import { planNetwork } from "./plan.js";
import { manualStack, settingsOf } from "./testing/stack.js";

const plan = planNetwork(settingsOf(manualStack()), { stack: "prod" });

test("no container of ours has a capability that its role does not need, or can gain one", () => {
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

test("the members of quorums are the services that are started", () => {
  for (const { members } of plan.quorums)
    for (const member of members)
      expect(plan.services.find(({ name }) => name === member.name)).toEqual(member);
});

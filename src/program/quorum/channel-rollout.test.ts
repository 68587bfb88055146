import * as pulumi from "@pulumi/pulumi";
import { expect, test, vi } from "vitest";
import { emptyStatus } from "../../state/status.js";
import { Mode } from "../mode.js";
import { ChannelRollout } from "./channel-rollout.js";

vi.mock("@pulumi/pulumi", async (original) => {
  const sdk = await original<typeof pulumi>();
  return { ...sdk, runtime: { ...sdk.runtime, hasEngine: () => true } };
});

test("a member that is in sync fails the update if its ledgers fail their check", async () => {
  const checkLedgers = (member: string, stage: string) => Promise.reject(new Error(`${member} at ${stage}`));
  const rollout = new ChannelRollout(Object({ previous: emptyStatus, mode: new Mode(), checkLedgers }));
  const inSync = { result: pulumi.output({ container: "id" }) };
  await expect(rollout.afterStart(Object({ name: "p0" }), Object(inSync))).rejects.toThrow("p0 at sync");
});

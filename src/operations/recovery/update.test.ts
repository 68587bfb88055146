import { expect, test } from "vitest";
import type { StateResource } from "../../state/resources.js";
import { volumeTargets } from "../../state/targets.js";

test("the update for the volumes targets their prerequisites, and neither a node nor a deletion", () => {
  const urn = (name: string) => `urn:pulumi:dev::p::${name}`;
  const step = (op: string, name: string, more: Partial<StateResource> = {}) => ({
    op,
    newState: { urn: urn(name), type: "", ...more },
  });
  const [volume, teardown, provider] = [
    "docker:index/volume:Volume::ledger",
    "command:local:Command::teardown",
    "pulumi:providers:docker::s1",
  ];
  const targets = volumeTargets([
    step("create", volume, { dependencies: [urn(teardown)], provider: `${urn(provider)}::id` }),
    step("update", teardown),
    step("create", provider),
    step("same", "docker:index/volume:Volume::other"),
    { op: "delete" },
    step("create", "docker:index/container:Container::node", { dependencies: [urn(volume)] }),
    step("create", "consortium:images:Images$consortium:images:Build::cc-amd64-deliver"),
    step("update", "consortium:fabric:ChannelConfig::trade-config"),
  ]);
  expect(targets).toEqual([volume, teardown, provider].map(urn));
});

import { expect, test } from "vitest";
import { fabricPlanOf, referenceStack } from "../../../test/support/topology/stack.js";
import type { StateResource } from "../../state/resources.js";
import { volumeTargets } from "../../state/targets.js";
import { withQuorums } from "./prerequisites.js";
import { unreachableRefusals } from "./update.js";

test("the update for the volumes targets their prerequisites, and neither a node nor a deletion", () => {
  const urn = (name: string) => `urn:pulumi:dev::p::${name}`;
  const action = (op: string, name: string, more: Partial<StateResource> = {}) => ({
    op,
    newState: { urn: urn(name), type: "", ...more },
  });
  const volume = "docker:index/volume:Volume::ledger";
  const teardown = "command:local:Command::teardown";
  const provider = "pulumi:providers:docker::s1";
  const targets = volumeTargets([
    action("create", volume, { dependencies: [urn(teardown)], provider: `${urn(provider)}::id` }),
    action("update", teardown),
    action("create", provider),
    action("same", "docker:index/volume:Volume::other"),
    { op: "delete" },
    action("create", "docker:index/container:Container::node", { dependencies: [urn(volume)] }),
    action("create", "consortium:images:Images$consortium:images:Build::cc-amd64-deliver"),
    action("update", "consortium:fabric:ChannelConfig::trade-config"),
  ]);
  expect(targets).toEqual([volume, teardown, provider].map(urn));
});

const plan = fabricPlanOf(referenceStack(), "dev");
const orderers = plan.services.filter(({ role }) => role === "orderer");
const needed = withQuorums(plan, orderers.slice(0, 1));
const unrelated = plan.services.find(({ role }) => role === "peer")?.server;

test.each([
  { given: "a peer's", server: unrelated, refusals: [] },
  {
    given: "another orderer's",
    server: orderers[1]?.server,
    refusals: [`the repair needs ${orderers[1]?.name}`],
  },
  {
    given: "a peer's, after recover server",
    server: unrelated,
    forgotten: ["s9"],
    refusals: ["needs every server"],
  },
])(
  "an orderer's repair while $given server is off has the refusals $refusals",
  ({ server = "", forgotten = [], refusals }) => {
    const found = unreachableRefusals(
      plan,
      { forgottenServers: forgotten },
      { needed, unreachable: [server] },
    );
    expect(found).toEqual(refusals.map((words) => expect.stringContaining(words)));
  },
);

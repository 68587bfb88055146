import type { Edit } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";

/** Runs `pulumi up`, and unprotects each resource that the preview refuses to delete (docs/guides/changes.md). */
export async function upUnprotecting({ testEnv, findings }: ScenarioContext): Promise<void> {
  let rounds = 0;
  for (; rounds < 10; rounds += 1) {
    const named = [...(await testEnv.pulumiError("preview")).matchAll(/pulumi state unprotect '([^']+)'/g)];
    if (named.length === 0) break;
    for (const urn of new Set(named.map(([, urn]) => urn ?? "")))
      await testEnv.stack.pulumi("state", "unprotect", urn, "--yes", "--stack", testEnv.stack.name);
  }
  findings.expect(rounds > 0, "the preview named no protected resource");
  findings.note(`${rounds} previews named protected resources`);
  await testEnv.up("--skip-preview=false");
}

const withOrg7 =
  (second?: readonly string[]): Edit =>
  ({ "consortium:fabric": fabric }) => {
    fabric.organizations.Org7 = { domain: "org7.example.com", peers: { peer0: "s2" }, anchors: ["peer0"] };
    if (second) fabric.channels = { ...fabric.channels, second: { organizations: [...second] } };
  };

const addedAndRemoved: Episode = {
  title: "an organisation and a channel are added, and then removed by following the remedies in the errors",
  async run(stage) {
    const { testEnv, findings } = stage;
    const upWith = async (edit: Edit) => {
      await testEnv.configure(edit);
      await testEnv.up();
    };
    await upWith(withOrg7(["Org1", "Org7"]));
    await testEnv.configure();
    findings.expectOutput(await testEnv.pulumiError("preview"), "is still a member of channel second");
    await upWith(withOrg7(["Org1"]));
    await testEnv.configure();
    await upUnprotecting(stage);
  },
};

export const additionsReverted: Scenario = episodeScenario(
  {
    name: "additions-reverted",
    title: "an organisation and a channel are added and then removed from a stack with `data: keep`",
    holds:
      "the removal is refused while the organisation is a channel member; the remedies work; nothing is lost",
    testEnv: "raftKept",
  },
  [addedAndRemoved],
);

import { join } from "node:path";
import { airSdkVersion, FiscoSdk } from "../../e2e/support/fisco-sdk.js";
import { runEpisodes } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { initialNodes, useNodes } from "./environment.js";
import { chainEpisode } from "./episode.js";
import { rotateCas } from "./rotated.js";

export const fiscoSm: Scenario = {
  name: "fisco-sm",
  title: "an SM chain gets a sealer, renewed certificates and new CAs, and the Java SDK uses it",
  holds:
    "no call fails; the chain cannot change to ECDSA; the old SDK key works until the last phase, and is then refused by every node",
  starts: "network",
  testEnv: "fiscoSm",
  async run(stage) {
    const { testEnv, findings } = stage;
    await testEnv.configure((config) => {
      config["consortium:fisco"].crypto = "ecdsa";
    });
    findings.expectOutput(await testEnv.pulumiError("up", "--yes", "--skip-preview"), "revert to: sm");
    await testEnv.configure();
    const nodes = { ...initialNodes, node5: { agency: "bank", server: "f5", role: "sealer" } } as const;
    await runEpisodes("fisco-sm", stage, [
      chainEpisode("the Java SDK deploys and calls a contract", [], () => useJavaSdk(stage, "first")),
      chainEpisode("a sealer is added, and the certificates are renewed", Object.keys(nodes), async () => {
        await testEnv.configurePermanently((config) => {
          useNodes(nodes)(config);
          config["consortium:fisco"].certificates = { validityDays: 4000 };
        });
        await testEnv.up("--skip-preview=false");
      }),
    ]);
    await rotateCas(stage, Object.keys(nodes));
    await useJavaSdk(stage, "rotated");
    await testEnv.stack.consortium("ledger", "verify", "--write");
    await testEnv.stack.consortium("status");
  },
};

async function useJavaSdk({ testEnv: { stack }, findings }: ScenarioContext, text: string): Promise<void> {
  const bundle = join(stack.temporary, `bundle-${text}`);
  await stack.consortium("sdk", "insurer", "--out", bundle);
  const { after, blockNumber } = await (await FiscoSdk.build(airSdkVersion)).useContract(bundle, text);
  findings.expect(after === text, `the contract returns ${after}`);
  findings.note(`Java SDK ${airSdkVersion} has written "${text}" in block ${blockNumber}`);
}

import { X509Certificate } from "node:crypto";
import { copyFile, mkdir } from "node:fs/promises";
import { join, relative } from "node:path";
import { splitAirImage } from "../../../dev/lab/images/fisco-bcos-air/variants.js";
import { fiscoSystemConfig, type SystemConfigSpec } from "../../../src/actions/fisco/system-config.js";
import { knownCompatibility } from "../../../src/protocols/fisco/release.js";
import { cachePath, root } from "../../../src/runtime/checkout.js";
import { resourcesOf, revealSecrets } from "../../../src/state/resources.js";
import { statusIn } from "../../../src/state/status.js";
import { deployedChain } from "../../../src/topology/fisco/state.js";
import { onHost } from "../../e2e/support/hosts.js";
import { inspectNodeImage } from "../../e2e/support/node-image.js";
import { connectToChain } from "../../support/load/fisco.js";
import { retryUntil } from "../../support/load/load.js";
import { type Edit, useArchives } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";
import { initialNodes, labNode, nodeVariant } from "./environment.js";
import { chainEpisode, keepDown, maxGapSeconds } from "./episode.js";

const allNodes = Object.keys(initialNodes);

const initialCompatibility = async () => knownCompatibility((await labNode()).version);

async function useVariant(variant: Parameters<typeof nodeVariant>[0]): Promise<Edit> {
  const archives = await nodeVariant(variant);
  return (config) => useArchives(config, archives);
}

/** Runs an update that must fail with these words, and reverts the stack file. */
async function failAndRevert(
  { testEnv, findings }: ScenarioContext,
  edit: Edit,
  words: string,
): Promise<void> {
  await testEnv.configure(edit);
  findings.expectOutput(await testEnv.pulumiError("up", "--yes"), words);
  await testEnv.configure();
  await testEnv.up();
}

async function requireSettings(testEnv: TestEnvironment, expected: Readonly<Record<string, string>>) {
  for (const node of connectToChain(await testEnv.chain()))
    await retryUntil(Date.now() + 30_000, async () => {
      for (const [key, value] of Object.entries(expected)) {
        const found = await node.systemConfig(key);
        if (found !== value) throw new Error(`${node.name} has ${key} ${found} instead of ${value}`);
      }
    }).finally(() => node.close());
}

/** Runs the action of the deployed system settings with other values, outside Pulumi. */
async function applySettings(testEnv: TestEnvironment, values: SystemConfigSpec["values"]): Promise<void> {
  const { stdout } = await testEnv.stack.pulumiUnlogged(
    ...["stack", "export", "--show-secrets", "--stack", testEnv.stack.name],
  );
  const resources = resourcesOf(JSON.parse(stdout));
  const applied = deployedChain(statusIn(JSON.parse(stdout))).systemConfig;
  if (!applied) throw new Error("the stack manages no system settings");
  const admin = resources.find(({ urn }) => urn.endsWith("-admin"));
  await fiscoSystemConfig.run(
    { ...applied.spec, values },
    { admin: Object(revealSecrets(admin?.outputs)).hex },
    undefined,
    () => [],
  );
}

const settingDrifted = chainEpisode(
  "a setting that was changed outside the stack is restored",
  0,
  async (stage) => {
    const { testEnv, findings } = stage;
    await applySettings(testEnv, { tx_count_limit: "77" });
    const { stdout } = await testEnv.stack.tryConsortium("drift");
    const [, urn = ""] = /undo the change: pulumi up --replace '(.+)'/.exec(stdout) ?? [];
    findings.expect(urn !== "", `drift has no remedy: ${stdout}`);
    await testEnv.up("--replace", urn);
    await requireSettings(testEnv, { tx_count_limit: "2000" });
    await testEnv.stack.consortium("drift");
  },
);

const raiseUnsupported = chainEpisode(
  "a version that the nodes do not support is not sent",
  0,
  async (stage) => {
    const { testEnv, findings } = stage;
    const error = await applySettings(testEnv, { compatibility_version: "3.99.0" }).then(String, String);
    findings.expectOutput(error, "a node does not start with 3.99.0");
    findings.note(error.split("\n").join(" "));
    await requireSettings(testEnv, { compatibility_version: await initialCompatibility() });
  },
);

function upgradeTo(archive: string): Episode[] {
  async function upgrade({ findings }: ScenarioContext): Promise<Edit> {
    const { version, description } = await inspectNodeImage(archive, "f6");
    findings.note(`upgrade to ${description}`);
    const folder = cachePath("images", "fisco-bcos-air-upgrade");
    await mkdir(folder, { recursive: true });
    const releaseArchive = await splitAirImage(archive, folder);
    await copyFile(cachePath("images", "registry.tar"), join(folder, "registry.tar"));
    return (config) => {
      useArchives(config, relative(root, folder));
      Object.assign(config["consortium:fisco"], { version, releaseArchive });
    };
  }
  const halted: Episode = {
    title: "an upgrade of a halted chain is refused, and its nodes are started",
    interrupts: true,
    async run(stage) {
      const { testEnv, findings } = stage;
      for (const name of ["node2", "node3"]) await keepDown(testEnv, name);
      await testEnv.configure(await upgrade(stage));
      findings.expectOutput(
        await testEnv.pulumiError("up", "--yes"),
        "Next: run npx consortium service start",
      );
      await testEnv.stack.consortium("service", "start");
    },
  };
  const upgraded = chainEpisode("all nodes are upgraded", allNodes, async (stage) => {
    const { testEnv } = stage;
    await testEnv.configurePermanently(await upgrade(stage));
    await testEnv.up("--skip-preview=false");
    await requireSettings(testEnv, { compatibility_version: await initialCompatibility() });
  });
  const downgraded = chainEpisode("a downgrade is refused", 0, async (stage) => {
    const { version } = await labNode();
    const downgrade: Edit = (config) => {
      config["consortium:fisco"].version = version;
      useArchives(config, relative(root, cachePath("images")));
    };
    await failAndRevert(stage, downgrade, "cannot be downgraded");
  });
  const raise: Edit = ({ "consortium:fisco": fisco }) => {
    fisco.compatibilityVersion = fisco.version;
  };
  const postponed: Episode = {
    title: "the raise is refused while the observer is stopped",
    maxGapSeconds,
    async run({ testEnv, findings }) {
      await keepDown(testEnv, "node4");
      await testEnv.configure(raise);
      findings.expectOutput(await testEnv.pulumiError("up", "--yes"), "compatibility_version was not raised");
      await testEnv.stack.consortium("service", "start");
      await requireSettings(testEnv, { compatibility_version: await initialCompatibility() });
    },
  };
  const raised = chainEpisode("compatibility_version is raised, and cannot be lowered", 0, async (stage) => {
    const { testEnv, findings } = stage;
    await testEnv.configurePermanently(raise);
    findings.expectOutput((await testEnv.up("--skip-preview=false")).text, "IRREVERSIBLE");
    await requireSettings(testEnv, { compatibility_version: (await testEnv.chain()).plan.version });
    const compatibilityVersion = await initialCompatibility();
    await failAndRevert(
      stage,
      (config) => Object.assign(config["consortium:fisco"], { compatibilityVersion }),
      "cannot be lowered",
    );
  });
  const rebuilt = chainEpisode(
    "the observer is rebuilt from the blocks of both versions",
    ["node4"],
    ({ testEnv }) => testEnv.stack.consortium("recover", "node", "node4", "--with-data", "--yes"),
  );
  return [halted, upgraded, downgraded, postponed, raised, rebuilt];
}

const newer = process.env.CONSORTIUM_FISCO3_UPGRADE_IMAGE;

export const fiscoUpgraded: Scenario = episodeScenario(
  {
    name: "fisco-upgraded",
    title: "the image of a FISCO BCOS chain changes to a wrong one, a broken one and a working one",
    holds:
      "no call fails, a wrong image reaches no node, a broken one reaches one node, and reverting undoes it",
    testEnv: "fisco",
  },
  [
    chainEpisode("an image of another version is refused", 0, async (stage) =>
      failAndRevert(stage, await useVariant("other-version"), "contains FISCO BCOS 3.1.0"),
    ),
    chainEpisode("an image that exits at start is reverted", 1, async (stage) =>
      failAndRevert(stage, await useVariant("broken"), "broken test image"),
    ),
    chainEpisode(
      "all nodes get another image, renewed certificates and other settings",
      allNodes,
      async ({ testEnv, findings }) => {
        await testEnv.configurePermanently(await useVariant("rebuilt"));
        await testEnv.configurePermanently((config) =>
          Object.assign(config["consortium:fisco"], {
            certificates: { validityDays: 4000 },
            nodeConfig: { "consensus.min_seal_time": 1400 },
            systemConfig: { tx_count_limit: 2000, tx_gas_limit: 10_000_000, consensus_leader_period: 2 },
          }),
        );
        await testEnv.up("--skip-preview=false");
        await requireSettings(testEnv, {
          tx_count_limit: "2000",
          tx_gas_limit: "10000000",
          consensus_leader_period: "2",
        });
        for (const name of allNodes) {
          const { server, container } = await testEnv.service(name);
          const { validTo } = new X509Certificate(
            await onHost(server, `docker exec ${container} cat conf/ssl.crt`),
          );
          findings.expect(
            Date.parse(validTo) > Date.now() + 3990 * 86_400_000,
            `${name} expires at ${validTo}`,
          );
        }
      },
    ),
    settingDrifted,
    raiseUnsupported,
    ...(newer ? upgradeTo(newer) : []),
  ],
);

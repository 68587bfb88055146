import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ensureImages } from "../../../dev/lab/images/build.js";
import { cachePath, checkoutPath } from "../../../src/cli/checkout.js";
import { containers } from "../../e2e/support/hosts.js";
import { changeOrdererLogLevel, type Edit, mychannelOf } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import { interruptUp } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { fromBinary } from "../source.js";

const source = cachePath("sources", "mycc");

/** Edits the entry of `mycc`, and lets the stack derive its sequence. */
const withMycc =
  (changes: object): Edit =>
  (config) => {
    Object.assign(mychannelOf(config).chaincodes?.mycc ?? {}, { sequence: undefined }, changes);
  };

/** Writes the sample chaincode, with one piece of text replaced. */
async function writeSource(text: string, replacement: string): Promise<void> {
  await rm(source, { recursive: true, force: true });
  await cp(checkoutPath("assets/images", "mycc"), source, { recursive: true });
  const main = await readFile(join(source, "main.go"), "utf8");
  await writeFile(join(source, "main.go"), main.replace(text, replacement));
}

const edited = () => writeSource("unknown function", "edited function");

/** Returns the error with which Org1's peer answers an unknown function. It identifies the build. */
async function answer({ testEnv }: ScenarioContext): Promise<string> {
  return (await testEnv.stack.tryConsortium("chaincode", "query", "mycc", "version", "--org", "Org1")).stderr;
}

async function expectSequence({ testEnv, findings }: ScenarioContext, sequence: number, policy: string) {
  const [found] = await testEnv.stack.consortium<{ sequence: number; policy: string }[]>("chaincode", "list");
  findings.expect(
    found?.sequence === sequence && found.policy === policy,
    `the channel has ${JSON.stringify(found)}`,
  );
}

const anyPeer = "1 of (Org1MSP.peer, Org5MSP.peer)";

const builds: readonly Episode[] = [
  {
    title: "the prebuilt image is replaced by a path",
    async run({ testEnv, findings }) {
      await ensureImages("go-chaincode", findings.logProgress);
      await writeSource("", "");
      await testEnv.configurePermanently(withMycc({ image: undefined, path: source }));
      await testEnv.up();
    },
  },
  {
    title: "the source is edited",
    async run(stage) {
      await edited();
      const begun = Date.now();
      let isDone = false;
      const update = stage.testEnv.up().finally(() => {
        isDone = true;
      });
      update.catch(() => {});
      while (!isDone && !(await answer(stage)).includes("edited function"));
      stage.findings.note(`the new code answered after ${Math.round((Date.now() - begun) / 1000)} s`);
      await update;
      stage.findings.expectOutput(await answer(stage), "edited function");
      await expectSequence(stage, 1, anyPeer);
    },
  },
  {
    title: "a compile error stops an update that also changes the orderers",
    async run({ testEnv, findings }) {
      const list = async () => JSON.stringify(await containers(testEnv.stack.name, testEnv.hosts));
      const before = await list();
      await writeSource("tlsProps()\n", "missing()\n");
      const rebuild = await testEnv.stack.tryConsortium(
        "recover",
        "node",
        "orderer1.example.com",
        "--with-data",
        "--yes",
      );
      findings.expectOutput(rebuild.stderr, "not the deployed one");
      await testEnv.configure(changeOrdererLogLevel);
      findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "undefined: missing");
      findings.expect((await list()) === before, "a container changed");
      await edited();
      await testEnv.configure();
      await testEnv.up();
      findings.expect((await list()) === before, "a container changed in the rollback");
    },
  },
  {
    title: "a build that exits at start is reverted",
    async run(stage) {
      const { testEnv, findings } = stage;
      await writeSource("func main() {", 'func main() {\nlog.Fatal("bad build")');
      findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "bad build");
      findings.expectOutput(await answer(stage), "edited function");
      await testEnv.stack.consortium("ledger", "verify");
      await edited();
      await testEnv.up();
    },
  },
  {
    title: "a file changes that does not affect the image",
    async run({ testEnv }) {
      await writeFile(join(source, "README.md"), "notes");
      await testEnv.up();
      await testEnv.stack.consortium("status");
    },
  },
];

const policy = "OR('Org5MSP.peer','Org1MSP.peer')";

const definitions: readonly Episode[] = [
  {
    title: "a server builds the image from a Dockerfile",
    async run({ testEnv }) {
      await testEnv.configurePermanently(withMycc(fromBinary("server", { server: "s2" })));
      await testEnv.up();
    },
  },
  {
    title: "pulumi is killed while it commits a new policy, and the policy is then reverted",
    async run(stage) {
      const { testEnv, findings } = stage;
      await testEnv.configure(withMycc({ policy }));
      const when = (line: string) => /mycc-commit updating/.test(line);
      const { at } = await interruptUp(testEnv.stack, { when, delayMs: 2500, how: "kill" });
      findings.expect(at !== undefined, "the definition was not committed");
      await testEnv.stack.consortium("recover", "update", "--yes");
      const [{ sequence = 0 } = {}] = await testEnv.stack.consortium<{ sequence: number }[]>(
        "chaincode",
        "list",
      );
      findings.note(`the interrupted update left sequence ${sequence}`);
      await testEnv.configure();
      await testEnv.up();
      await expectSequence(stage, sequence === 1 ? 1 : 3, anyPeer);
    },
  },
  {
    title: "a definition is committed with the peer command, and the remedy of drift restores the stack's",
    async run(stage) {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      const [{ sequence = 0 } = {}] = await stack.consortium<{ sequence: number }[]>("chaincode", "list");
      const definition = `$ORDERER_FLAGS -C mychannel -n mycc -v manual --sequence ${sequence + 1} --signature-policy "${policy}"`;
      const packageId =
        "$(peer lifecycle chaincode queryapproved -C mychannel -n mycc | grep -o 'mycc_[^,]*')";
      const approve = `peer lifecycle chaincode approveformyorg ${definition} --package-id ${packageId}`;
      const commit = `peer lifecycle chaincode commit ${definition} $PEER_FLAGS`;
      for (const [organization, script] of [
        ["Org1", approve],
        ["Org5", `${approve} && ${commit}`],
      ] as const) {
        const { code, stderr } = await stack.consortiumRaw(
          "shell",
          organization,
          "--user=Admin",
          ...stack.stackOptions,
          "--",
          "sh",
          "-c",
          script,
        );
        if (code !== 0) throw new Error(stderr);
      }
      await testEnv.configurePermanently(withMycc(fromBinary("edited")));
      findings.expectOutput(
        await testEnv.pulumiError("up", "--skip-preview"),
        "was committed outside this stack",
      );
      const remedy = /--replace '([^']+)'/.exec((await stack.tryConsortium("drift")).stdout)?.[1];
      findings.expect(remedy !== undefined, "drift reports no remedy");
      await testEnv.up("--replace", remedy ?? "");
      await expectSequence(stage, sequence + 2, anyPeer);
      await stack.consortium("drift");
    },
  },
];

export const sourceScenarios: readonly Scenario[] = [
  episodeScenario(
    {
      name: "chaincode-edited",
      title: "a chaincode is built from source, edited, broken and restored",
      holds:
        "no call fails, a compile error changes nothing, and the old code answers while a new build crashes",
      testEnv: "small",
    },
    builds,
  ),
  episodeScenario(
    {
      name: "chaincode-redefined",
      title: "a chaincode without a stated sequence is redefined by an interrupted update and by hand",
      holds: "the next update restores the stack's definition, and no call fails",
      testEnv: "small",
    },
    definitions,
  ),
];

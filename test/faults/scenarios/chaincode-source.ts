import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { appendFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { changedContainers, onHost } from "../../e2e/support/hosts.js";
import { retryUntil } from "../../support/load/load.js";
import { changeOrdererLogLevel, withMycc } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import { interruptUp } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { fromBinary } from "../source.js";
import { withBackups } from "./backup-steps.js";

async function expectSequence({ testEnv, findings }: ScenarioContext, sequence: number, policy: string) {
  const [found] = await testEnv.stack.consortium<{ sequence: number; policy: string }[]>("chaincode", "list");
  findings.expect(
    found?.sequence === sequence && found.policy === policy,
    `the channel has ${JSON.stringify(found)}`,
  );
}

const anyPeer = "1 of (Org1MSP.peer, Org5MSP.peer)";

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
    title: "a build error stops an update that also changes the orderers",
    async run({ testEnv, findings }) {
      const before = await testEnv.containers();
      const broken = fromBinary("broken");
      await appendFile(join(broken.path, "Dockerfile"), "COPY no-such-file /\n");
      await testEnv.configure((config) => {
        withMycc(broken)(config);
        changeOrdererLogLevel(config);
      });
      findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "no-such-file");
      await testEnv.configure();
      await testEnv.up();
      const changed = changedContainers(before, await testEnv.containers());
      findings.expect(changed.length === 0, `replaced: ${changed.join(", ")}`);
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

const subnetChanged: Episode = {
  title: "the chaincodes' subnet changes, one server at a time",
  // An organisation with only one peer is unavailable while that peer's chaincode is replaced.
  interrupts: true,
  async run({ testEnv, findings }) {
    await testEnv.configurePermanently((config) => {
      config["consortium:fabric"].chaincodeSubnet = "172.29.254.0/24";
    });
    const { text } = await testEnv.up();
    const ready = text.search(/mycc-\S+-ready updated/);
    const [, second] = text.matchAll(/-chaincode-on-\S+ deleted/g);
    findings.expect(
      ready >= 0 && ready < (second?.index ?? 0),
      "the second server's Docker network was deleted before the first server's chaincode was ready",
    );
  },
};

export const chaincodeRedefined: Scenario = episodeScenario(
  {
    name: "chaincode-redefined",
    title:
      "a chaincode gets another subnet; without a stated sequence, it is redefined by an interrupted update and by hand",
    holds: "the next update restores the stack's definition, and no call fails meanwhile",
    testEnv: "small",
  },
  [subnetChanged, ...definitions],
);

export const sourceBroken: Scenario = {
  name: "source-broken",
  title:
    "a chaincode's source cannot start, then hangs in its build, and is then deleted with its collections file; the builder is lost with all servers",
  holds:
    "a rebuild, a revocation and a backup are possible; a build ends with its update; a restore builds nothing",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    const checkOut = () => {
      const binary = fromBinary("deployed", { server: "s2" });
      const collectionsFile = join(binary.path, "collections.json");
      writeFileSync(
        collectionsFile,
        JSON.stringify([
          { name: "prices", policy: "OR('Org5MSP.member')", memberOnlyRead: true, memberOnlyWrite: true },
        ]),
      );
      return { ...binary, collectionsFile };
    };
    const source = checkOut();
    await testEnv.configurePermanently(withMycc(source));
    await testEnv.up();
    await withBackups(stage, async () => {
      const rebuild = ["recover", "node", "orderer1.example.com", "--with-data", "--yes"];
      await appendFile(join(source.path, "Dockerfile"), 'ENTRYPOINT ["/no-such-program"]\n');
      findings.expectOutput(await testEnv.pulumiError("up", "--skip-preview"), "no-such-program");
      findings.expectOutput((await stack.tryConsortium(...rebuild)).stderr, "not the deployed one");
      assert.equal((await stack.tryConsortium("backup", "create", "--yes")).code, 3);
      checkOut();
      await stack.consortium("backup", "create", "--yes");
      await stack.consortium(...rebuild);

      await appendFile(
        join(source.path, "Dockerfile"),
        'ENV CHAINCODE_ID=a CHAINCODE_SERVER_ADDRESS=:9999\nRUN ["/chaincode"]\n',
      );
      const refused = await stack.tryConsortium("backup", "restore", "latest", "--discard-data", "--yes");
      findings.expectOutput(refused.stderr, "is not the source that ran with this data");

      const when = (line: string) => /\d+ s, step/.test(line);
      assert.ok((await interruptUp(stack, { when, delayMs: 0, how: "kill provider" })).at);
      await retryUntil(Date.now() + 30_000, async () =>
        assert.equal(
          await onHost("s2", `docker ps --format '{{.Names}}' | grep -v ^${stack.name} || true`),
          "",
        ),
      );
      await stack.consortium("recover", "update", "--yes");

      await rm(source.path, { recursive: true });
      const before = await testEnv.containers();
      await stack.consortium("certs", "revoke", "User1@org1.example.com", "--yes");
      const output = await testEnv.pulumiError("up", "--skip-preview");
      for (const words of ["the file cannot be read", "npx consortium certs publish"])
        findings.expectOutput(output, words);
      const { published } = await stack.consortium<{ published: string[] }>("certs", "publish", "--yes");
      assert.deepEqual(published, ["mychannel has the revocations of User1@org1.example.com"]);
      assert.deepEqual(changedContainers(before, await testEnv.containers()), []);
      assert.equal((await stack.tryConsortium("backup", "create", "--yes")).code, 3);
      await stack.consortium("backup", "prune", "--yes");
      findings.expectOutput((await stack.tryConsortium("status")).stdout, "mychannel");

      checkOut();
      await testEnv.replaceHosts(findings.logProgress);
      const restore = (id: string) =>
        stack.tryConsortium("backup", "restore", id, "--accept=unreachable-servers", "--yes");
      const [, partial] = /(\w+) has newer data/.exec((await restore("latest")).stderr) ?? [];
      assert.ok(partial, "latest has skipped the partial backup");
      const { code, stderr } = await restore(partial);
      assert.equal(code, 0, stderr);
      findings.expect(!stderr.includes(": building "), "the restore has built the chaincode");
      await stack.consortium("ledger", "verify", "--write", "--org=Org1");
      await testEnv.up("--expect-no-changes");
    });
  },
};

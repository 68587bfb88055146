import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { down as clusterDown } from "../../../dev/lab/kubernetes/down.js";
import { kubectl } from "../../../dev/lab/kubernetes/kubectl.js";
import { connectHosts } from "../../../dev/lab/kubernetes/network.js";
import {
  fingerprintIn,
  firstDefinition,
  type Owner,
  secondDefinition,
} from "../../../dev/lab/partners/owner.js";
import { onHost } from "../../e2e/support/hosts.js";
import { FabricTarget } from "../../support/load/fabric.js";
import { recreateCluster } from "../cluster.js";
import type { Findings } from "../result.js";
import type { Scenario } from "../scenario.js";
import { underLoad } from "../under-load.js";
import { auditor, CliOwner, cliHost } from "./cli-owner.js";
import {
  admitInsurer,
  createOwner,
  exampleProposal,
  expectDestroyRefused,
  expectNoChanges,
  fromGuide,
  keysOnHost,
  mergedOperations,
  reviewAndSign,
  scanForKeys,
  signAndSubmit,
  stateOf,
  trusting,
  waitingProposal,
} from "./steps.js";

interface Owners {
  readonly bank: Owner;
  readonly insurer: Owner;
  readonly cli: CliOwner;
  readonly findings: Findings;
}

export const threeOwners: Scenario = {
  name: "three-owners",
  title:
    "owners on servers, on Kubernetes and with Fabric's CLI: admission, a chaincode upgrade, a foreign orderer, a batch change while one is absent, a revocation and a removal",
  holds: "no transaction is lost; waiting is no failure; no stack undoes another; no owner has another's key",
  starts: "nothing",
  testEnv: "partners",
  async run({ testEnv, findings }) {
    await recreateCluster(1, "insurer", () => {});
    await connectHosts(testEnv.lab, testEnv.hosts);
    const bank = await createOwner("bank");
    const insurer = await createOwner("insurer");
    const cli = new CliOwner();
    const owners = { bank, insurer, cli, findings };
    await bank.set("ordering.orderers.orderer2", "n2");
    await bank.set("organizations.Bank.peers.peer1", "n2");
    await insurer.edit((file) => {
      file.deleteIn(["config", "consortium:inventory"]);
      const cluster = { context: "consortium-lab", namespace: "fabric", createNamespace: true };
      file.setIn(["config", "consortium:cluster"], {
        ...cluster,
        outside: { type: "LoadBalancer", sourceRanges: ["10.0.0.0/8"] },
      });
    });
    await insurer.set("organizations.Insurer.users", ["User1", "Eve"]);
    await Promise.all([bank.up(), insurer.up(), cli.prepare()]);

    const loadTarget = () => new FabricTarget(() => mergedOperations([bank, insurer]));
    await underLoad("three-owners", { testEnv: { loadTarget }, findings }, async () => {
      for (const part of [
        admitInsurer,
        admitAuditor,
        upgradeChaincode,
        addOrderer,
        changeBatch,
        actAlone,
        removeAuditor,
        removeOrderer,
      ]) {
        await part(owners);
        findings.note(`done: ${part.name}`);
      }
    });
    await expectNoChanges([bank, insurer], findings);
    for (const owner of [bank, insurer])
      for (const command of ["status", "drift"]) await owner.run("consortium", command);

    const { items } = JSON.parse(
      await kubectl(["get", "secrets", "--namespace=fabric", "--output=json"]),
    ) as {
      items: { data: Record<string, string> }[];
    };
    const secrets = items.flatMap(({ data }) => Object.values(data).map((one) => Buffer.from(one, "base64")));
    const holdings = {
      bank: {
        "the bank's state": await stateOf(bank),
        n1: await keysOnHost("n1"),
        n2: await keysOnHost("n2"),
      },
      insurer: { "the insurer's state": await stateOf(insurer), "the cluster": secrets.join("\n") },
      auditor: { [cliHost]: await keysOnHost(cliHost) },
    };
    await scanForKeys(holdings, [bank, insurer], findings);
    for (const owner of [insurer, bank]) await owner.destroy();
    await Promise.all([cli.remove(), clusterDown(() => {})]);
  },
};

async function admitAuditor({ bank, insurer, cli, findings }: Owners): Promise<void> {
  const alias = { "peer0.auditor.example.com=192.0.2.30": `${auditor.peer}=${cli.address}` };
  for (const owner of [bank, insurer]) await cli.send(`${auditor.crypto}/msp`, owner, "auditor-msp");
  await trusting((...more) =>
    fromGuide(bank, /^org import auditor-msp/, alias, "--channel", "trade", ...more),
  );
  const file = waitingProposal(await bank.up(), "InsurerMSP");
  findings.expectOutput((await bank.attempt("consortium", "status")).stdout, "waits for InsurerMSP");
  const early = await bank.attempt("consortium", "proposal", "submit", file, "--yes");
  findings.expect(early.code === 1, "a proposal without enough signatures was not refused");

  await trusting((...more) => fromGuide(insurer, /^org import auditor-msp/, alias, ...more));
  await insurer.up();
  const received = { [exampleProposal]: await bank.send(file, insurer) };
  const signed = await reviewAndSign(insurer, received[exampleProposal]);
  findings.expectOutput(signed, "+ Channel/Application/AuditorMSP/");
  // The signed file returns to the bank's directory, where its next update finds it.
  await insurer.send(received[exampleProposal], { folder: join(bank.folder, "proposals") });
  findings.expectOutput(await fromGuide(bank, /^proposal list/), "ready");
  await bank.up();
  const replayed = await insurer.attempt(
    "consortium",
    "proposal",
    "submit",
    received[exampleProposal],
    "--yes",
  );
  findings.expectOutput(replayed.stderr, "it is stale");

  const invited = await fromGuide(bank, /^channel invite trade Auditor/);
  for (const [, name = "", address = ""] of invited.matchAll(/must resolve (\S+) to (\S+)/g))
    cli.hosts[name] = address;
  await cli.put(join(bank.folder, "trade.block"), "trade.block");
  await cli.startPeer();
  await cli.run("peer channel join -b trade.block");
  await cli.retry("peer lifecycle chaincode querycommitted -C trade -n mycc");
}

async function upgradeChaincode({ bank, insurer, cli, findings }: Owners): Promise<void> {
  await bank.set("channels.trade.chaincodes.mycc", secondDefinition);
  const inPlace = await bank.up().then(() => "", String);
  findings.expectOutput(inPlace, "put the new one under `next`");
  await bank.set("channels.trade.chaincodes.mycc", { ...firstDefinition, next: secondDefinition });
  findings.expectOutput(await bank.up(), "waits for the approval of AuditorMSP, InsurerMSP");
  await bank.run("consortium", "chaincode", "invoke", "mycc", "invoke", "A", "B", "1", "--user=User1");
  const readiness = `peer lifecycle chaincode checkcommitreadiness -C trade -n mycc -v 2.0 --sequence 2 --signature-policy "${secondDefinition.policy}"`;
  await cli.retry(`${readiness} | grep 'BankMSP: true'`);
  await insurer.set("channels.trade.chaincodes.mycc.next", secondDefinition);
  await insurer.up();
  await cli.retry("peer lifecycle chaincode querycommitted -C trade -n mycc | grep 'Sequence: 2'");
  for (const owner of [bank, insurer]) {
    await owner.set("channels.trade.chaincodes.mycc", secondDefinition);
    await owner.up();
  }
  await insurer.run("consortium", "chaincode", "invoke", "mycc", "invoke", "A", "B", "1", "--user=User1");
}

async function addOrderer({ bank, insurer, findings }: Owners): Promise<void> {
  await insurer.set("organizations.Insurer.orderers", { orderer0: "cluster" });
  await insurer.set("channels.trade.addOrderers", true);
  await signAndSubmit(insurer, waitingProposal(await insurer.up(), "OrdererMSP"), bank);
  const consenter = waitingProposal(await insurer.up(), "OrdererMSP");
  const unreachable = await bank.attempt(
    "consortium",
    "proposal",
    "sign",
    await insurer.send(consenter, bank),
    "--yes",
  );
  findings.expectOutput(unreachable.stderr, "cannot reach the new consenter");
  const exported = await insurer.run("consortium", "org", "export", "Insurer");
  await bank.run(
    "consortium",
    "org",
    "import",
    await insurer.send("Insurer.json", bank),
    ...fingerprintIn(exported),
  );
  await bank.up();
  findings.expectOutput(
    await signAndSubmit(insurer, consenter, bank),
    "ConsensusType.metadata.consenters[orderer0-insurer",
  );
  await insurer.up();
  findings.expectOutput(await bank.run("consortium", "status"), "connected to 4 of 4");
  for (const owner of [bank, insurer]) await expectDestroyRefused(owner, findings);

  await bank.run("consortium", "service", "stop", "orderer2.example.com", "--yes");
  await untilStatus(insurer, "connected to 3 of 4");
  const restart = await insurer.attempt(
    "consortium",
    "service",
    "restart",
    "orderer0.insurer.example.com",
    "--yes",
  );
  findings.expectOutput(restart.stdout + restart.stderr, "2 of 4 consenters of trade would be left");
  await bank.run("consortium", "service", "start", "orderer2.example.com", "--yes");
  await untilStatus(insurer, "connected to 4 of 4");
  await insurer.run("consortium", "service", "restart", "orderer0.insurer.example.com", "--yes");
}

async function untilStatus(owner: Owner, words: string): Promise<void> {
  for (let turn = 0; turn < 20; turn++)
    if ((await owner.attempt("consortium", "status")).stdout.includes(words)) return;
  throw new Error(`the status of ${owner.name} never said: ${words}`);
}

async function changeBatch({ bank, insurer, cli, findings }: Owners): Promise<void> {
  await onHost(cliHost, "docker stop peer");
  await bank.set("ordering.batch", { timeout: "1s" });
  await bank.set("channels.trade.policies", { Extra: "ANY Readers" });
  const output = await bank.up();
  const shown = await signAndSubmit(bank, waitingProposal(output, "InsurerMSP"), insurer);
  findings.expectOutput(shown, "~ Channel/Orderer/BatchTimeout.timeout: 2s → 1s");

  // The other update of that run is signed with Fabric's CLI.
  await onHost(cliHost, "docker start peer");
  await cli.put(join(bank.folder, waitingProposal(output, "AuditorMSP, InsurerMSP")), "update.pb");
  await cli.run("peer channel signconfigtx -f update.pb");
  await cli.send("update.pb", bank);
  findings.expectOutput(
    await bank.run("consortium", "proposal", "submit", "update.pb", "--yes"),
    "signed by: BankMSP, AuditorMSP",
  );
  await bank.up();
}

async function actAlone({ bank, insurer, findings }: Owners): Promise<void> {
  await insurer.run("consortium", "certs", "revoke", "Eve@insurer.example.com", "--yes");
  await insurer.up();
  // The bank's bundle of the insurer has no CRL.
  await bank.up("--replace", "**::trade-config");
  await bank.run("consortium", "channel", "invite", "trade", "Insurer");
  const { configBlock } = JSON.parse(await readFile(join(bank.folder, "trade.invitation.json"), "utf8"));
  findings.expect(
    Buffer.from(configBlock, "base64").includes("BEGIN X509 CRL"),
    "the channel lacks the insurer's CRL",
  );
  await insurer.run("consortium", "certs", "rotate", "peer0.insurer.example.com", "--yes");
  await insurer.up();
}

async function removeAuditor({ bank, insurer, findings }: Owners): Promise<void> {
  await onHost(cliHost, "docker stop peer");
  await bank.set("channels.trade.organizations", ["Bank", "Insurer"]);
  const shown = await signAndSubmit(
    bank,
    waitingProposal(await bank.up(), "AuditorMSP, InsurerMSP"),
    insurer,
  );
  findings.expectOutput(shown, "- Channel/Application/AuditorMSP/");
  findings.expectOutput(shown, "if the owner of InsurerMSP stops responding, the others cannot remove it");
  await bank.up();
}

async function removeOrderer({ bank, insurer, findings }: Owners): Promise<void> {
  await insurer.set("organizations.Insurer.orderers", undefined);
  await insurer.set("unrevoked", ["orderer0.insurer.example.com"]);
  await insurer.set("channels.trade.addOrderers", undefined);
  const stopped = await insurer.up().then(() => "", String);
  findings.expectOutput(stopped, "which this update would delete");
  findings.expectOutput(await bank.run("consortium", "status"), "connected to 4 of 4");
  await signAndSubmit(insurer, waitingProposal(stopped, "OrdererMSP"), bank);
  await signAndSubmit(insurer, waitingProposal(await insurer.up(), "OrdererMSP"), bank);
  await insurer.up();
  await untilStatus(bank, "connected to 3 of 3");
}

import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import type { Owner } from "../../../dev/lab/partners/owner.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import type { FabricStatus } from "../../../src/topology/fabric/health/status/status.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import { FabricTarget } from "../../support/load/fabric.js";
import { retryUntil } from "../../support/load/load.js";
import { requireRevoked, userOf } from "../random/invariants.js";
import type { Findings } from "../result.js";
import type { Scenario } from "../scenario.js";
import { underLoad } from "../under-load.js";
import { admitInsurer, createOwner, expectNoChanges, mergedOperations, reviewAndSign } from "./steps.js";

/** Runs `pulumi up`. @returns its output, also if it fails */
const attemptUp = (owner: Owner) => owner.up().catch(messageOf);

async function statusOf(owner: Owner): Promise<StatusReport & FabricStatus> {
  return JSON.parse((await owner.attempt("consortium", "status", "--json")).stdout);
}

/** Lets the other owner sign each proposal, until the update no longer waits. */
async function complete(owner: Owner, signer: Owner): Promise<void> {
  for (let round = 0; round < 8; round++) {
    const output = await owner.up();
    if (!(await signAndReturn(output, owner, signer)) && !output.includes("run pulumi up again")) return;
  }
  throw new Error(`${owner.name} still waits`);
}

/** Signs the proposal that an output waits for, and returns the file to its owner. @returns whether there is one */
export async function signAndReturn(output: string, owner: Owner, signer: Owner): Promise<boolean> {
  const file = /waits for .+? to sign \S*?(proposals\/\S+\.pb)/.exec(output)?.[1];
  if (file === undefined) return false;
  const received = await owner.send(file, signer);
  await reviewAndSign(signer, received);
  await copyFile(join(signer.folder, received), join(owner.folder, file));
  return true;
}

/** Deploys a bank with three consenters, and an insurer with one. */
export async function orderTogether(findings: Findings): Promise<readonly [Owner, Owner]> {
  const bank = await createOwner("bank");
  const insurer = await createOwner("insurer");
  await bank.set("organizations.Bank.users", ["User1", "Eve"]);
  await insurer.set("organizations.Insurer.orderers", { orderer0: "n2" });
  await Promise.all([bank.up(), insurer.up()]);
  await admitInsurer({ bank, insurer, findings });
  await insurer.set("channels.trade.addOrderers", true);
  await complete(insurer, bank);
  return [bank, insurer];
}

export const rotationWithPartner: Scenario = {
  name: "partners-rotation",
  title:
    "an orderer's key is rotated while the other owner is silent; then the owner of a single orderer rotates its key",
  holds:
    "no consenter loses its vote while signatures are missing; revocations and restarts go ahead; nothing is lost",
  starts: "nothing",
  testEnv: "partners",
  async run({ findings }) {
    const [bank, insurer] = await orderTogether(findings);
    const operations = () => mergedOperations([bank, insurer]);
    const [own, foreign] = await Promise.all(
      [bank, insurer].map(async (one) => (await mergedOperations([one])).orderers.nodes[0]?.name ?? ""),
    );
    const expectAllVote = async (moment: string) => {
      const active = async () => {
        const found = (await statusOf(bank)).raft?.channels.trade?.active;
        if (found !== 4) throw new Error(`${moment}: ${found} of 4 consenters vote`);
      };
      await retryUntil(Date.now() + 30_000, active).catch((error) => findings.problem(messageOf(error)));
    };
    const testEnv = { loadTarget: () => new FabricTarget(operations) };
    await underLoad("partners-rotation", { testEnv, findings }, async () => {
      const eve = userOf(await operations(), "Bank", "Eve");
      await bank.run("consortium", "certs", "rotate", String(own), "--yes");
      findings.expectOutput(await attemptUp(bank), "waits for InsurerMSP");
      await expectAllVote("while the bank waits");
      findings.expectOutput(JSON.stringify((await statusOf(bank)).findings), ".pb");
      await bank.run("consortium", "certs", "revoke", "Eve@bank.example.com", "--yes");
      await attemptUp(bank);
      await requireRevoked(await operations(), [eve], "trade").catch((error) =>
        findings.problem(messageOf(error)),
      );
      const restart = await bank.attempt("consortium", "service", "restart", "role:orderer", "--dry-run");
      findings.expect(restart.code === 0, `a restart is refused: ${restart.stdout}${restart.stderr}`);
      await complete(bank, insurer);
      await expectAllVote("after the bank's rotation");
      await insurer.run("consortium", "certs", "rotate", String(foreign), "--yes");
      await complete(insurer, bank);
      await expectAllVote("after the insurer's rotation");
    });
    await expectNoChanges([bank, insurer], findings);
    for (const owner of [insurer, bank]) await owner.destroy();
  },
};

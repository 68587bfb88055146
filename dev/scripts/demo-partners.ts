/** The demo of two owners, each with its own project, state and host. They exchange only public files. */
import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { exportLines } from "../lab/environment.js";
import { fingerprintIn, firstDefinition, Owner, secondDefinition } from "../lab/partners/owner.js";
import type { DemoLog } from "./demo-log.js";

type Timed = (title: string, work: () => Promise<void>) => Promise<void>;

/** Shows what the owners do, and logs their commands' output. */
const reporterOf = (log: DemoLog) => (line: string) =>
  (/^(bank|insurer)(\$| edits) /.test(line) ? log.print : log.record)(line);

/** Deploys both stacks, admits the insurer to the bank's channel, and upgrades the chaincode together. */
export async function partnersUp(timed: Timed, log: DemoLog): Promise<void> {
  const bank = new Owner("bank", reporterOf(log));
  const insurer = new Owner("insurer", reporterOf(log));
  if (existsSync(bank.folder))
    throw new Error("this demo exists already. First run: npm run demo -- down partners");
  await timed("each owner deploys its own stack", async () => {
    for (const owner of [bank, insurer]) {
      await owner.create();
      await owner.up();
    }
  });
  await timed("the bank admits the insurer", async () => {
    const exported = await insurer.run("consortium", "org", "export", "Insurer");
    const bundle = await insurer.send("Insurer.json", bank);
    await bank.run("consortium", "org", "import", bundle, "--channel", "trade", ...fingerprintIn(exported));
    await bank.up();
  });
  await timed("the insurer joins the channel", async () => {
    const invited = await bank.run("consortium", "channel", "invite", "trade", "Insurer");
    const invitation = await bank.send("trade.invitation.json", insurer);
    await insurer.run("consortium", "channel", "accept", invitation, ...fingerprintIn(invited));
    await insurer.set("channels.trade.chaincodes", { mycc: firstDefinition });
    await insurer.up();
  });
  await timed("both approve a chaincode upgrade that both must endorse", async () => {
    for (const owner of [bank, insurer]) {
      await owner.set("channels.trade.chaincodes.mycc.next", secondDefinition);
      await owner.up();
    }
  });
  await timed("both make it their only definition", async () => {
    for (const owner of [bank, insurer]) {
      await owner.set("channels.trade.chaincodes.mycc", secondDefinition);
      await owner.up();
    }
  });
  await timed("a transaction of the insurer, read by the bank", async () => {
    await insurer.run("consortium", "chaincode", "invoke", "mycc", "invoke", "A", "B", "1", "--yes");
    const balance = await bank.run("consortium", "chaincode", "query", "mycc", "query", "A");
    log.print(`the bank reads A = ${balance.trim()}`);
  });
  for (const owner of [bank, insurer])
    await writeFile(join(owner.folder, "env.sh"), exportLines(await owner.environment()));
}

/** The command that acts as the bank. */
export const inspectPartners = `cd ${relative(".", new Owner("bank").folder)} && . ./env.sh && ../../../consortium status --stack bank`;

/** Destroys both stacks, and deletes their projects. */
export async function partnersDown(log: DemoLog): Promise<void> {
  const owners = [new Owner("insurer", reporterOf(log)), new Owner("bank", reporterOf(log))];
  for (const owner of owners.filter(({ folder }) => existsSync(folder))) {
    await owner.destroy();
    await rm(owner.folder, { recursive: true });
  }
}

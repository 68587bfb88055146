/** The block browser in Chromium, while applications add blocks. */

import type { Page } from "playwright-core";
import { cachePath } from "../../../src/runtime/checkout.js";
import { hasChromium, withDashboard } from "../../support/browser.js";
import { GatewayPeer, peersOf } from "../../support/load/gateway-peer.js";
import type { EnvironmentName } from "../environments.js";
import { userOf } from "../random/invariants.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { underLoad } from "../under-load.js";
import { fill } from "./long-ledger.js";

/** Submits two transfers from one account that were endorsed together. @returns their IDs */
async function conflict(peer: GatewayPeer): Promise<string[]> {
  const transfer = () => peer.endorse("mychannel", "mycc", ["invoke", "A", "B", "1"]);
  const ids: string[] = [];
  for (const one of [await transfer(), await transfer()]) {
    await one.submit();
    await peer.commitStatus("mychannel", one.getTransactionId());
    ids.push(one.getTransactionId());
  }
  return ids;
}

/** Follows "Older" to block 0. @returns the blocks in the order of the pages */
async function walk(page: Page): Promise<number[]> {
  const seen: number[] = [];
  const list = page.getByRole("region", { name: "Blocks", exact: true });
  await list.getByRole("row").nth(1).waitFor();
  // The latest page refreshes meanwhile.
  await page.waitForTimeout(12_000);
  for (;;) {
    // One evaluation, so that no refresh falls between reading the rows and following the link.
    const { numbers, older } = await list.evaluate((element) => {
      const cells = [...element.querySelectorAll("td:first-child a")];
      const link = [...element.querySelectorAll("a")].find((one) => one.textContent?.startsWith("Older"));
      link?.click();
      return { numbers: cells.map((one) => Number(one.textContent)), older: link?.hash };
    });
    seen.push(...numbers);
    if (older === undefined) return seen;
    await list.getByText(new RegExp(`to ${older.split("/").at(-1)} of the`)).waitFor();
  }
}

async function browse(stage: ScenarioContext, peer: GatewayPeer, name: string): Promise<void> {
  const { testEnv, findings } = stage;
  const [winner = "", loser = ""] = await conflict(peer);
  await fill(testEnv, 300, 10);
  await withDashboard(testEnv.stack, async (page) => {
    await page.getByRole("navigation").getByRole("link", { name: "mychannel" }).click();
    await underLoad(name, stage, async () => {
      await page.getByRole("link", { name: "Blocks", exact: true }).click();
      const seen = await walk(page);
      const isExact = seen.length > 300 && seen.every((number, at) => number === seen.length - 1 - at);
      findings.expect(isExact, `the pages have shown these blocks: ${seen}`);
      findings.note(`the pages have shown each of ${seen.length} blocks once`);
    });

    const { blocks, senders } = await peer.countTransactions("mychannel");
    const total = [...senders.values()].reduce((sum, count) => sum + count, 0);
    await page.getByRole("link", { name: "Transactions", exact: true }).click();
    const totals = page.getByRole("region", { name: "By organisation" });
    await totals.getByText(`${total} transactions in all ${blocks} blocks`).waitFor();
    for (const [mspId, count] of senders)
      findings.expectOutput(
        await totals.innerText(),
        mspId ? `${mspId}\n${count} (` : `${count} without a sender`,
      );
    findings.note(`the page and the SDK count ${total} transactions in ${blocks} blocks`);
    await page.screenshot({ path: cachePath("dashboard-transactions.png") });

    await page.getByLabel("Invalid only").click();
    await page.getByText("Older blocks may have some").waitFor();
    await page.getByRole("link", { name: "Older" }).click();
    await page.getByRole("link", { name: loser.slice(0, 16) }).click();
    const lost = page.getByRole("region", { name: "Conflict" });
    findings.expectOutput(await lost.innerText(), `Key\nA\nWinning transaction\n${winner}`);
    await page.screenshot({ path: cachePath("dashboard-conflict.png") });
    await lost.getByRole("link", { name: winner }).click();
    await page.getByRole("definition").getByText("VALID", { exact: true }).waitFor();
    findings.expectOutput(await page.getByRole("main").innerText(), `ID\n${winner}`);
  });
}

const walked = (name: string, testEnv: EnvironmentName): Scenario => ({
  name,
  title: "a browser walks through 300 blocks under load, reads the totals, and finds an old conflict",
  holds: "each block is shown once; the totals equal the SDK's; the conflict names its key and its winner",
  starts: "nothing",
  testEnv,
  async run(stage) {
    if (!hasChromium) throw new Error("chromium is not on the PATH");
    await stage.testEnv.configurePermanently((config) => {
      Object.assign(config["consortium:fabric"].ordering, { batch: { maxMessageCount: 1 } });
    });
    await stage.testEnv.up();
    const operations = await stage.testEnv.operations();
    const [node] = operations.organizations.filter(({ name }) => name === "Org1").flatMap(peersOf);
    if (!node) throw new Error("Org1 has no peer");
    const peer = new GatewayPeer(node, userOf(operations, "Org1", "User1"));
    await browse(stage, peer, name).finally(() => peer.close());
  },
});

export const dashboardScenarios: readonly Scenario[] = [
  walked("dashboard-walked", "small"),
  walked("kubernetes-dashboard-walked", "kubernetesSmall"),
];

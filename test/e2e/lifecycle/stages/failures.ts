import type { Page } from "playwright-core";
import { expect } from "vitest";
import { downHosts } from "../../../../dev/lab/down.js";
import { cachePath } from "../../../../src/runtime/checkout.js";
import { withAccepted } from "../../../support/accepted.js";
import { findTransaction, hostilePayload, withDashboard } from "../../../support/browser.js";
import { changedContainers, onHost } from "../../support/hosts.js";
import { startHosts, writeServers } from "../environment.js";
import { type Stage, type StageContext, status } from "../stage.js";

/** The dashboard and `status` report it, and `up --refresh` recreates only that container, with its data. */
export const leaderRemoved: Stage = {
  name: "removed Raft leader",
  outage: "none",
  run: (context) =>
    withDashboard(context.stack, async (page) => {
      const { testEnv } = context;
      await context.vault.whileSealed(() => browseLedger(context, page));
      const leader = (await status(context)).raft?.channels.mychannel?.leader ?? "";
      const before = await testEnv.containers();
      const { host, id } = before[leader] ?? expect.unreachable("the channel has no leader");
      await onHost(host, `docker rm -fv ${id}`);

      await page.getByRole("link", { name: "Overview" }).click();
      await page.getByText("No fault tolerance").first().waitFor();
      await page.getByRole("region", { name: "Alarms" }).getByText(leader).first().waitFor();
      await page.screenshot({ path: cachePath("dashboard.png"), fullPage: true });
      await expect
        .poll(() => status(context), { timeout: 120_000 })
        .toMatchObject({
          code: 1,
          raft: { channels: { mychannel: { active: 2, leader: expect.any(String) } } },
          findings: expect.arrayContaining([
            expect.objectContaining({ level: "bad", subject: `${leader} on ${host}` }),
            expect.objectContaining({ level: "warn", subject: "orderers" }),
          ]),
        });

      const { text } = await testEnv.up("--refresh");
      expect(changedContainers(before, await testEnv.containers())).toEqual([leader]);
      expect(text).not.toMatch(/mychannel-(genesis|join|mycc)\S* (creating|updating)/);
      await page.getByText("Tolerates 1 failure").first().waitFor();
    }),
};

/** The dashboard finds a transaction and its block, and shows the payload as text. It verifies the latest channel update. */
async function browseLedger({ stack }: StageContext, page: Page): Promise<void> {
  const write = ["chaincode", "invoke", "mycc", "init", hostilePayload, "1", "--channel", "mychannel"];
  await page.getByText("Tolerates 1 failure").first().waitFor();
  const { transactionId } = await stack.consortium<{ transactionId: string }>(
    ...write,
    "--org",
    "Org1",
    "--user",
    "User1",
  );
  expect(await findTransaction(page, transactionId)).toContain(hostilePayload);
  expect(await page.locator("main img, main script").count()).toBe(0);
  await page.screenshot({ path: cachePath("dashboard-transaction.png") });
  await page.getByRole("navigation").getByRole("link", { name: "mychannel" }).click();
  await page.getByRole("region", { name: "By organisation" }).waitFor();
  await page.getByRole("cell").getByRole("link", { name: /^\d+$/ }).first().click();
  await page.getByText("Data hash").waitFor();
  await page
    .getByRole("cell", { name: /^mycc (private|init)/ })
    .first()
    .waitFor();
  await page.getByRole("navigation").getByRole("link", { name: "mychannel" }).click();
  await page.getByRole("link", { name: "Configuration", exact: true }).click();
  await page.getByRole("region", { name: "Chaincodes" }).getByText("mycc", { exact: true }).waitFor();
  await page.getByRole("definition").getByRole("link").click();
  await page.getByRole("region", { name: "Signers" }).getByText("verified (admin)").first().waitFor();
}

/** Follows docs/recovery/lost-server.md, for an orderer and the clients' own peer. */
export const serverLost: Stage = {
  name: "lost server",
  convergence: "always",
  audit: "all",
  async run(context) {
    const { testEnv, stack } = context;
    const orderer = "orderer1.example.com";
    const identityCertificates = async (wanted: string) =>
      (await stack.consortium<{ name: string; status: string; serial: string }[]>("certs", "list"))
        .filter(({ name, status }) => name === orderer && status === wanted)
        .map(({ serial }) => serial);
    const [lost] = await identityCertificates("valid");
    await downHosts(testEnv.lab, ["s3"], console.log);
    await writeServers(context, await startHosts());
    expect(await stack.tryConsortium("recover", "server", "s3", "--yes")).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("no other server has a replica of peers-Org5"),
    });
    await stack.consortium("recover", "server", "s3", "--accept=data-loss", "--yes");
    expect(
      await context.vault.whileSealed(() => stack.tryConsortium("recover", "node", "server:s3", "--yes")),
    ).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/nothing was changed.*Vault is sealed/s),
    });
    const rebuild = () => stack.consortium("recover", "node", "server:s3", "--yes");
    expect(await withAccepted(stack.name, ["empty-start:peers-Org5"], rebuild)).toMatchObject({
      refused: [],
      done: true,
    });
    expect(await identityCertificates("revoked")).toContain(lost);
    const voting = { active: 3, size: 3 };
    expect((await status(context)).raft?.channels).toMatchObject({ mychannel: voting, trade: voting });
  },
};

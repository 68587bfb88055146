/** Tests the dashboard's access control and page states with fixed data. test/e2e covers real networks. */
import { once } from "node:events";
import { request } from "node:http";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type DashboardSource, serveDashboard } from "../../src/cli/dashboard/server.js";
import { cachePath } from "../../src/runtime/checkout.js";
import type { ServiceStatus } from "../../src/topology/health/status/report.js";
import { findTransaction, hasChromium, hostilePayload, withPage } from "../support/browser.js";

const id = "ab".repeat(32);
const services = Array.from({ length: 50 }, (_, index): ServiceStatus[] => {
  const server = `s${index + 1}`;
  const peer = `peer${index % 5}.org${Math.floor(index / 5)}.example.com`;
  const health =
    index === 17
      ? ({ level: "bad", message: "its server does not respond" } as const)
      : ({ level: "good", message: "serving" } as const);
  const names = index < 5 ? [`orderer${index}.example.com`] : [peer, `couchdb-${peer}`];
  return names.map((service) => ({
    service,
    server,
    role: "peer",
    state: "running",
    image: "peer",
    ...health,
  }));
}).flat();

/** Its transactions have the same ID, and one claims a time in the far future. */
const block = {
  ledger: "trade",
  number: 900,
  hash: id,
  previousHash: id,
  transactionCount: 5000,
  transactions: [
    { sender: "Org1MSP", status: "VALID", time: "2020-01-01T00:00:00Z" },
    { sender: "Org1MSP", status: "DUPLICATE_TXID", time: "2020-01-01T00:00:00Z" },
    { sender: hostilePayload, status: "VALID", time: "9999-01-01T00:00:00Z" },
  ].map((one, index) => ({
    ...one,
    index,
    id,
    isValid: one.status === "VALID",
    summary: hostilePayload,
    details: {},
  })),
};

const growing = { latest: 120, isCommitted: true, added: [] as string[] };
const nextCommand = "npx consortium service start orderer0.example.com --stack prod";

/** A block with two transactions. Only one of block 3 is invalid. */
const small = (number: number) => ({
  ...block,
  number,
  transactionCount: 2,
  transactions: [0, 1].map((index) => ({
    index,
    id: `t${number}-${index}`,
    status: "",
    isValid: number !== 3 || index === 0,
    summary: "",
    details: {},
  })),
});

const source: DashboardSource = {
  network: async () => ({
    stack: "prod",
    owners: Object.fromEntries(
      services.map(({ service }) => [service, /org\d/.exec(service)?.[0] ?? "Orderers"]),
    ),
    ledgers: ["fabric/trade", "fabric/growing", ...growing.added],
  }),
  status: async () => ({
    stack: "prod",
    healthy: false,
    checkedAt: "2026-01-01T00:00:00Z",
    services,
    heights: {},
    skippedChecks: [],
    next: [nextCommand],
    certificates: [],
    disks: [],
    alarms: { unreachable: { cause: "down", action: "run npx consortium check" } },
    channels: [{ name: "trade", title: "channel trade", state: "unavailable", reasons: [hostilePayload] }],
    quorums: [
      { name: "orderers", members: services.slice(0, 5).map(({ service }) => service), tolerates: 2 },
    ],
    findings: [{ level: "bad", subject: "s18", message: hostilePayload, alarm: "unreachable" }],
  }),
  async window({ ledger, last, only }) {
    if (ledger === "fabric/trade") return { node: "peer0", latest: 900, blocks: [block] };
    // Each query finds a new block, and ends early, as on a slow peer.
    const newest = only === "invalid" ? 3 : Number(last ?? ++growing.latest);
    const blocks = Array.from({ length: Math.min(newest + 1, 14 + (newest % 30)) }, (_, age) =>
      small(newest - age),
    );
    // The count ends only after the first page was sent, so that page cannot name block 3.
    const older = newest - blocks.length;
    return { node: "peer0", latest: growing.latest, blocks, olderInvalid: older < 0 ? undefined : older };
  },
  totals: async () => ({
    sender: "organisation",
    blocks: 500,
    height: 901,
    transactions: 4,
    invalid: 1,
    withoutSender: 1,
    senders: [
      ["Org1MSP", 2],
      [hostilePayload, 1],
    ],
  }),
  configuration: () => Promise.reject(new Error("no peer responds")),
  block: async ({ number }) => (number === "900" ? { ...block, latest: 900 } : undefined),
  tx: async ({ index }) => ({
    id,
    args: [hostilePayload, "a\u202eb"],
    reads: [{ key: `read by ${index}`, versionBlock: 17 }],
  }),
  search: async () => (growing.isCommitted ? { ledger: "fabric/trade", block: 3, index: 0 } : undefined),
};

let served: Awaited<ReturnType<typeof serveDashboard>>;
beforeAll(async () => {
  served = await serveDashboard(source, 0);
});
afterAll(() => void served.server.close());

test.each([
  { given: "the token", status: 200 },
  { given: "no token", token: "", status: 401 },
  { given: "a wrong token", token: "x", status: 401 },
  { given: "another Host", host: "localhost.evil.example", status: 403 },
  { given: "another Host for the page", host: "evil.example", path: "/", status: 403 },
  { given: "a POST", method: "POST", status: 405 },
  { given: "a property of every object as the path", path: "/api/constructor", status: 404 },
])(
  "with $given, the status is $status",
  async ({ token, host = "localhost:1", path = "/api/status", method, status }) => {
    const { hostname, port, hash } = new URL(served.url);
    const headers = { host, authorization: `Bearer ${token ?? hash.replace("#token=", "")}` };
    const [response] = await once(
      request({ hostname, port, path, method, headers, agent: false }).end(),
      "response",
    );
    expect(response.resume().statusCode).toBe(status);
  },
);

describe.skipIf(!hasChromium)("the page", { timeout: 180_000 }, () => {
  test("shows 50 servers, hostile text, and its empty and error states", () =>
    withPage(served.url, async (page) => {
      await page.getByText("Tolerates 2 failures").waitFor();
      await page.getByText("Unavailable", { exact: true }).waitFor();
      expect(page.url()).not.toContain("token");
      expect(await page.getByRole("heading", { level: 4 }).count()).toBe(50);
      expect(await page.getByRole("region", { name: "Alarms" }).getByRole("row").allInnerTexts()).toEqual([
        expect.stringContaining("Remedy"),
        expect.stringContaining(hostilePayload),
      ]);
      await page.getByText(nextCommand).click();
      expect(await page.evaluate("getSelection().toString()")).toBe(nextCommand);
      await page.screenshot({ path: cachePath("dashboard-50.png"), fullPage: true });

      const text = await findTransaction(page, id);
      expect(text).toContain(hostilePayload);
      expect(text).toContain("a\\u{202e}b");
      await page.getByRole("link", { name: "3 of trade" }).press("Enter");
      await page.getByText("The ledger has no such block.").waitFor();
      await page.getByRole("navigation").getByRole("link", { name: "trade" }).press("Enter");
      await page.getByRole("link", { name: "Configuration" }).press("Enter");
      await page.getByRole("alert").getByText("no peer responds").waitFor();
    }));

  test("states its window, charts it, and opens an invalid transaction by its position", () =>
    withPage(served.url, async (page) => {
      await page.getByRole("link", { name: "trade" }).click();
      await page.getByText("blocks 900 to 900 of the 901 on peer0").waitFor();
      await page.getByText("Only the first 3 of the 5000 transactions").waitFor();
      await page.getByRole("img", { name: "2020-01-01 00:00:00: 2, 1 invalid" }).waitFor();
      await page.getByText("1 outside this period").waitFor();
      expect(await page.getByRole("region", { name: "By organisation" }).innerText()).toContain(
        `Org1MSP\n2 (66.7 %)\n${hostilePayload}\n1 (33.3 %)`,
      );
      await page.getByText("4 transactions in the first 500 of 901 blocks").waitFor();
      await page.getByLabel("Invalid only").click();
      await expect.poll(() => page.getByRole("link", { name: /^abab/ }).count()).toBe(1);
      await page.getByRole("link", { name: /^abab/ }).click();
      await page.getByRole("row", { name: "read by 1" }).getByRole("link", { name: "17" }).waitFor();
    }));

  test.each([
    { list: "blocks", rowsOf: (number: number) => [String(number)] },
    { list: "transactions", rowsOf: (number: number) => [`t${number}-1`, `t${number}-0`] },
  ])("a walk through the $list of a growing ledger shows each once", ({ list, rowsOf }) =>
    withPage(served.url, async (page) => {
      await page.goto(new URL(`#/${list}/fabric%2Fgrowing`, served.url).href);
      const rows = page.locator("td:first-child a");
      const older = page.getByRole("link", { name: "Older" });
      const seen: string[] = [];
      for (let isLast = false; !isLast;) {
        await expect
          .poll(async () => seen.includes(await rows.first().innerText()), { timeout: 30_000 })
          .toBe(false);
        seen.push(...(await rows.allInnerTexts()));
        isLast = (await older.count()) === 0;
        if (!isLast) await older.click();
      }
      const newest = Number(/\d+/.exec(seen[0] ?? ""));
      expect(seen).toEqual(Array.from({ length: newest + 1 }, (_, age) => rowsOf(newest - age)).flat());
    }),
  );

  test("leads to an old invalid transaction, opens it in a new tab, and returns to the same list", () =>
    withPage(served.url, async (page) => {
      await page.getByRole("link", { name: "growing" }).click();
      await page.getByLabel("Invalid only").click();
      await page.getByText("Older blocks may have some").waitFor();
      await page.getByRole("link", { name: "Older" }).click();
      const invalid = page.getByRole("link", { name: "t3-1" });
      const [tab] = await Promise.all([
        page.context().waitForEvent("page"),
        invalid.click({ modifiers: ["Control"] }),
      ]);
      await tab.getByText("read by 1").waitFor();
      await expect.poll(() => tab.title()).toBe("Transaction in block 3 · growing · prod · consortium");
      await invalid.click();
      await page.getByText("read by 1").waitFor();
      await page.goBack();
      await invalid.waitFor();
      expect(await page.getByLabel("Invalid only").isChecked()).toBe(true);
    }));

  test("repeats a search, and has no link beyond the latest block", () =>
    withPage(served.url, async (page) => {
      growing.isCommitted = false;
      await page.getByRole("searchbox").fill(id);
      await page.keyboard.press("Enter");
      await page.getByText("No ledger has this transaction").waitFor();
      growing.isCommitted = true;
      await findTransaction(page, id);
      await page.getByRole("searchbox").fill("900");
      await page.keyboard.press("Enter");
      await page.getByRole("link", { name: "Later transactions" }).waitFor();
      expect(await page.getByRole("link", { name: "Next" }).count()).toBe(0);
    }));

  test("links to a new channel without a reload", () =>
    withPage(served.url, async (page) => {
      await page.getByRole("link", { name: "trade" }).waitFor();
      growing.added = ["fabric/audit"];
      await page.getByRole("link", { name: "audit" }).waitFor();
    }));

  test("says how to get a token, and accepts the pasted address", () =>
    withPage(new URL(served.url).origin, async (page) => {
      await page.getByText("Open the address that").waitFor();
      await page.goto(served.url);
      await page.getByText("Tolerates 2 failures").waitFor();
    }));
});

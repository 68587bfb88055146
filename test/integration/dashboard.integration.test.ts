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

const source: DashboardSource = {
  network: async () => ({
    stack: "prod",
    owners: Object.fromEntries(
      services.map(({ service }) => [service, /org\d/.exec(service)?.[0] ?? "Orderers"]),
    ),
    ledgers: ["fabric/trade"],
  }),
  status: async () => ({
    stack: "prod",
    healthy: false,
    checkedAt: "2026-01-01T00:00:00Z",
    services,
    heights: {},
    skippedChecks: [],
    certificates: [],
    disks: [],
    alarms: { unreachable: { cause: "down", action: "run npx consortium check" } },
    channels: [{ name: "trade", title: "channel trade", state: "unavailable", reasons: [hostilePayload] }],
    quorums: [
      { name: "orderers", members: services.slice(0, 5).map(({ service }) => service), tolerates: 2 },
    ],
    findings: [{ level: "bad", subject: "s18", message: hostilePayload, alarm: "unreachable" }],
  }),
  window: async () => ({ node: "peer0", latest: 900, senders: "organisation", blocks: [block] }),
  configuration: () => Promise.reject(new Error("no peer responds")),
  block: async () => undefined,
  tx: async ({ index }) => ({ id, reads: [{ key: `read by ${index}`, versionBlock: 17 }] }),
  search: async () => ({
    ledger: "fabric/trade",
    block: 3,
    fields: { id, args: [hostilePayload, "a\u202eb"] },
  }),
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
      await page.getByLabel("Invalid only (1)").check();
      await page.getByRole("link", { name: /^abab/ }).click();
      await page.getByRole("row", { name: "read by 1" }).getByRole("link", { name: "17" }).waitFor();
    }));

  test("says how to get a token", () =>
    withPage(new URL(served.url).origin, (page) => page.getByText("Open the address that").waitFor()));
});

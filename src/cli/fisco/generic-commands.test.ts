import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, assert, expect, test } from "vitest";
import { link } from "../../../test/support/actions/preflight.js";
import { settingsOf } from "../../../test/support/topology/fisco/chain.js";
import { gateMember, serverOf } from "../../actions/gates/member.js";
import { checkMachine } from "../../actions/preflight/check-machine.js";
import { parseFacts } from "../../actions/preflight/facts.js";
import { factsScript } from "../../actions/preflight/facts-script.js";
import { preflightSpec } from "../../actions/preflight/specs.js";
import { ledgersOf } from "../../operations/inspect/heights.js";
import { inspectionScript } from "../../operations/inspect/server-inspection.js";
import { selectServices } from "../../operations/selection.js";
import { wavesOf } from "../../topology/health/waves.js";
import { firewallsOf } from "../../topology/plan/firewall/openings.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { renderServices } from "../../topology/plan/render.js";

/* The generic commands on a 3.x chain whose observer has its ledger on another disk. */

const disk = mkdtempSync(join(tmpdir(), "disk-"));
afterAll(() => rmSync(disk, { recursive: true }));

const nodes = {
  node0: "a",
  node1: "b",
  node2: "c",
  node3: "d",
  node4: { server: "e", role: "observer", dataDirectory: "/mnt/disk2" },
};
const settings = settingsOf({ version: "3.7.3", agencies: { bank: { nodes } } });
const plan = planNetwork(settings, { stack: "prod" });
const observer = plan.services.at(-1);
const server = plan.servers.at(-1);
assert(observer && server);
const all = ["node0", "node1", "node2", "node3", "node4"];
const namesOf = (services: readonly { name: string }[]) => services.map(({ name }) => name);
const ledger = /prod-node4-data-[0-9a-f]{8}/;

test("selection, hibernate and wake cover every sealer and observer", () => {
  expect(namesOf(selectServices(plan, ["role:fisco-air-node"]))).toEqual(all);
  expect(ledgersOf(plan).map(({ members }) => namesOf(members))).toEqual([all]);
  expect(wavesOf(plan, plan.services).map(({ quorums }) => quorums.map(({ members }) => members))).toEqual([
    [all],
  ]);
});

test("status measures, and replace deletes, the volume on the other disk", () => {
  expect(inspectionScript("prod", server, [observer], ["disks"])).toMatch(
    new RegExp(`Options "device".* '?${ledger.source}`),
  );
  expect(gateMember(observer, serverOf(plan, observer)).volumes).toEqual([expect.stringMatching(ledger)]);
});

test("render shows the directory of a volume", () => {
  expect(renderServices(plan, settings.images, plan.services)).toMatch(
    new RegExp(`directory: /mnt/disk2/${ledger.source}`),
  );
});

test("the firewall opens P2P to the other nodes and RPC to the clients", () => {
  const firewall = firewallsOf(plan, { operator: [], clients: ["192.0.2.0/24"] }).find(
    (one) => one.server === "e",
  );
  expect(firewall?.services.map(({ port, from }) => [port, from.map(({ network }) => network)])).toEqual([
    [20_200, ["192.0.2.0/24"]],
    [30_300, ["10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4"]],
  ]);
});

test.each([
  { state: "present", parent: disk, found: /^\S+ on \/\S*: .* free$/ },
  {
    state: "missing",
    parent: join(disk, "unmounted"),
    found: /unmounted is not a directory$/,
    verdict: "fail",
  },
])("check reports a data directory that is $state", ({ state: _, parent, ...row }) => {
  const spec = JSON.parse(
    JSON.stringify(preflightSpec(plan, server, undefined)).replace("/mnt/disk2", parent),
  );
  const own = factsScript(spec)
    .split("\n")
    .filter((line) => line.includes(parent));
  const printed = execFileSync("sh", ["-c", [...own, "echo complete"].join("\n")], { encoding: "utf8" });
  const rows = checkMachine(spec, parseFacts(printed), link);
  expect(rows.filter(({ check }) => check === "data directory")).toMatchObject([
    { ...row, found: expect.stringMatching(row.found) },
  ]);
});

test.each([
  ["/", "warn"],
  ["/mnt/disk2", "pass"],
])("a data directory on the file system %s gets the verdict %s", (mountPoint, verdict) => {
  const directories = [{ path: "/mnt/disk2", mountPoint, totalMiB: 1000, freeMiB: 900 }];
  const facts = { ...parseFacts("complete\n"), directories };
  const rows = checkMachine(preflightSpec(plan, server, undefined), facts, link);
  expect(rows.filter(({ check }) => check === "data directory")).toMatchObject([{ verdict }]);
});

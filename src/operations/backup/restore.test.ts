/** The decisions of `backup restore`, with its reads of the backup, the servers and the ledgers replaced. */

import { beforeEach, expect, test, vi } from "vitest";
import { storedJournal } from "../../../test/support/state/stored.js";
import { stackWith } from "../../../test/support/topology/rules/stack.js";
import { fabricPlanOf } from "../../../test/support/topology/stack.js";
import type { StateExport } from "../../state/export.js";
import { savedServices } from "../../topology/plan/backup.js";
import { commandHooks } from "../networks.js";
import { refuseStaleComparison } from "../stack/current-state.js";
import { exportState } from "../stack/state.js";
import { restoreOperation } from "./restore.js";
import { checkInPlace, lostRevocations } from "./restore-checks.js";
import type { NetworkRequest, RestoreArgs } from "./restore-network.js";
import * as network from "./restore-network.js";
import type { Restore } from "./restore-volumes.js";

vi.mock("../stack/current-state.js", { spy: true });
vi.mock("../stack/state.js", { spy: true });
vi.mock("./restore-checks.js", { spy: true });
vi.mock("./restore-network.js", { spy: true });

const plan = fabricPlanOf(stackWith({}), "prod");
const stackRef = { stack: "prod", label: "prod", file: "Pulumi.prod.yaml", folder: "." };
const manifest = {
  id: "B",
  blocks: [{ ledger: "ch", number: 4 }],
  gaps: [],
  snapshots: [{ id: "1", services: savedServices(plan) }],
};
const run = { stackRef, plan, manifest, saved: {}, current: {} } as unknown as Restore;
const update = { state: {}, latest: {}, previousStateFile: "previous.json", unread: [], refusals: [] };

function serverHas(found: "data" | "nothing") {
  const all = [{ name: "s1", host: "10.0.0.1", machine: "m1", planned: true, found }];
  const [withData, empty] = found === "data" ? [["m1"], []] : [[], ["s1"]];
  vi.mocked(network.probeServers).mockResolvedValue({ all, planned: all, machines: ["m1"], withData, empty });
}

function interruptedIn(phase: string, facts: object = {}) {
  const journal = storedJournal("restore", phase, { facts: { backup: "B", machines: ["m1"], ...facts } });
  vi.mocked(exportState).mockResolvedValue({ deployment: { resources: [journal] } } satisfies StateExport);
}

async function planned(args: Omit<RestoreArgs, "id"> = {}) {
  const request = { stackRef, observed: stackRef, once: (_key: string, check: () => unknown) => check() };
  const result = await restoreOperation.plan(request as unknown as NetworkRequest, { id: "B", ...args });
  return {
    refused: result.refusals?.map((one) => (typeof one === "string" ? one : one.message)),
    phases: "phases" in result ? result.phases.map(({ name }) => name) : [],
  };
}

beforeEach(() => {
  vi.restoreAllMocks();
  vi.mocked(exportState).mockResolvedValue({});
  vi.mocked(network.openBackup).mockResolvedValue(run);
  vi.mocked(network.reopenBackup).mockResolvedValue(run);
  vi.mocked(network.stateToImport).mockResolvedValue({ state: {}, withJournal: {} });
  vi.mocked(network.observeFirstUpdate).mockResolvedValue(update);
  vi.mocked(network.observeLoss).mockResolvedValue([]);
  vi.mocked(refuseStaleComparison).mockResolvedValue(undefined);
  vi.mocked(lostRevocations).mockResolvedValue([]);
  vi.mocked(checkInPlace).mockResolvedValue({ refusals: [], hasRoom: true });
  serverHas("data");
});

const inPlace = { discardData: true } as const;

test("servers with data are refused without --discard-data", async () => {
  expect((await planned()).refused).toEqual([expect.stringContaining("pass --discard-data")]);
  serverHas("nothing");
  expect((await planned()).refused).toEqual([]);
});

test("a restore in place deletes the previous data only after the verification, if the disks have room", async () => {
  const { refused, phases } = await planned(inPlace);
  expect(refused).toEqual([]);
  expect(phases.slice(0, 3)).toEqual(["import-state", "set-aside", "discard"]);
  expect(phases.slice(-4)).toEqual(["verify", "accept-loss", "delete-previous", "rotate-keys"]);
  vi.mocked(checkInPlace).mockResolvedValue({ refusals: [], hasRoom: false });
  expect((await planned(inPlace)).phases).not.toContain("set-aside");
});

test("a restore in place is refused for a revocation that only the ledgers have", async () => {
  vi.mocked(lostRevocations).mockResolvedValue(["User1 would be valid again"]);
  expect((await planned(inPlace)).refused).toEqual(["User1 would be valid again"]);
});

test("a restore in place is refused for a damaged backup", async () => {
  vi.mocked(checkInPlace).mockResolvedValue({ refusals: ["a pack is damaged"], hasRoom: false });
  expect((await planned(inPlace)).refused).toEqual(["a pack is damaged"]);
});

test("a restore in place fails if the state is older than the network", async () => {
  vi.mocked(refuseStaleComparison).mockRejectedValue(new Error("the state is stale"));
  await expect(planned(inPlace)).rejects.toThrow("the state is stale");
});

const variants = [
  { variant: "onto empty servers", args: {}, prepare: () => serverHas("nothing") },
  { variant: "in place", args: inPlace, prepare: () => {} },
  { variant: "resumed", args: {}, prepare: () => interruptedIn("download") },
];

test.each(variants)("a restore $variant is refused if its update would fail", async ({ args, prepare }) => {
  prepare();
  vi.mocked(network.observeFirstUpdate).mockResolvedValue({ ...update, refusals: ["no source"] });
  expect((await planned(args)).refused).toEqual(["no source"]);
});

test.each(variants)(
  "a restore $variant is refused if a partner has later blocks",
  async ({ args, prepare }) => {
    prepare();
    const fabric = commandHooks.find(({ partners }) => partners.sharedLedgers) ?? expect.unreachable();
    vi.spyOn(fabric.partners, "sharedLedgers").mockReturnValue(["ch"]);
    const refusedAt = async (ch: number) => (await planned({ ...args, partnerHeight: { ch } })).refused;
    expect(await refusedAt(6)).toEqual([expect.stringContaining("forks the chain")]);
    expect(await refusedAt(5)).toEqual([]);
  },
);

test("no restore starts during a rollback", async () => {
  interruptedIn("move-back", { isRollback: true });
  expect(await planned(inPlace)).toEqual({ refused: [expect.stringContaining("restore")], phases: [] });
});

import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { minimal, sourceProject } from "../../test/support/artifacts/chaincode-project.js";
import { storedAction, storedStatus } from "../../test/support/state/stored.js";
import { referenceStack } from "../../test/support/topology/stack.js";
import { loadStack } from "../config/load.js";
import { fabricNetworkType } from "../topology/fabric/network-type.js";
import { planUpdate, planWithoutArtifacts } from "./plan-update.js";

test("the missing source of a deployed chaincode refuses the update, but not a pending revocation", async () => {
  const { directory, load, id } = sourceProject(minimal.go);
  const state = [
    storedAction("index:Revision", { identities: [], imageIds: { "mycc.mychannel": await id() } }),
  ];
  rmSync(join(directory, "cc"), { recursive: true });
  await expect(planUpdate(load(), directory, storedStatus(state))).rejects.toThrow(
    "there is no such directory",
  );
  expect(await planWithoutArtifacts(load(), directory, storedStatus(state))).toBeUndefined();

  const pending = vi
    .spyOn(fabricNetworkType.certificates ?? expect.unreachable(), "hasPendingRevocations")
    .mockReturnValue(true);
  onTestFinished(() => pending.mockRestore());
  const planned = await planWithoutArtifacts(load(), directory, storedStatus(state));
  expect(planned?.plan.networks.fabric?.channels).toMatchObject([{ chaincodes: [{ name: "mycc" }] }]);
});

test("a pending revocation is planned once a new chaincode without a source is removed", async () => {
  const { directory, load } = sourceProject({});
  const state = [storedAction("index:Revision", { identities: [], imageIds: {} })];
  const pending = vi
    .spyOn(fabricNetworkType.certificates ?? expect.unreachable(), "hasPendingRevocations")
    .mockReturnValue(true);
  onTestFinished(() => pending.mockRestore());
  expect(await planWithoutArtifacts(load(), directory, storedStatus(state))).toBeUndefined();

  const reverted = loadStack(referenceStack(), { stack: "test", directory });
  expect(await planWithoutArtifacts(reverted, directory, storedStatus(state))).toBeDefined();
});

import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { minimal, sourceProject } from "../../test/support/artifacts/chaincode-project.js";
import { storedAction, storedStatus } from "../../test/support/state/stored.js";
import { planUpdate } from "./plan-update.js";

test("the missing source of a deployed chaincode refuses the update", async () => {
  const { directory, load, id } = sourceProject(minimal.go);
  const state = [
    storedAction("index:Revision", { identities: [], imageIds: { "mycc.mychannel": await id() } }),
  ];
  rmSync(join(directory, "cc"), { recursive: true });
  await expect(planUpdate(load(), directory, storedStatus(state))).rejects.toThrow(
    "there is no such directory",
  );
});

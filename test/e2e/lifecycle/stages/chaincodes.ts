import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { mychannelOf, redefineChaincode } from "../../../faults/edits.js";
import { isFullRun } from "../../../support/full.js";
import { changedContainers } from "../../support/hosts.js";
import type { Stage, StageContext } from "../stage.js";

/** The chaincode with the private data gets a new definition and new containers. */
export const chaincodeUpgrade: Stage = {
  name: "chaincode upgrade",
  outage: "none",
  async run({ testEnv, stack }) {
    const before = await testEnv.containers();
    // Only a full run has CouchDB.
    const indexes = isFullRun() ? { indexes: { byOwner: { fields: ["owner"] } } } : {};
    await stack.configure((config) => redefineChaincode(config, { env: { RELEASE: "2" }, ...indexes }));
    await testEnv.up();
    expect(await stack.consortium("chaincode", "list", "--channel", "mychannel")).toMatchObject([
      { name: "mycc", version: "2.0", sequence: 2, collections: ["accounts"] },
    ]);
    // Each peer's old chaincode container is removed, and a new one is added. The exporters get the new port.
    const changed = changedContainers(before, await testEnv.containers());
    expect(changed.filter((name) => !name.startsWith("exporter-"))).toEqual(
      Array(6).fill(expect.stringMatching(/^mycc-.*mychannel/)),
    );
  },
};

/** One organisation switches to a build that fails its check, and returns to the previous one. */
export const failedRelease: Stage = {
  name: "failed chaincode release",
  isFullOnly: true,
  outage: "none",
  async run({ testEnv, stack }) {
    const deployed = await readFile(stack.file);
    await stack.configure((config) =>
      Object.assign(mychannelOf(config).chaincodes?.mycc ?? {}, {
        env: { RELEASE: "3" },
        check: { function: "query", args: ["nobody"] },
      }),
    );
    const output = await testEnv.pulumiError("up", "--skip-preview");
    expect(output).toContain("fails its check query");
    expect(output).toContain("The previous build of mycc is approved again in mychannel");
    await writeFile(stack.file, deployed);
    await testEnv.up();
  },
};

/** It stores transient data for a user with an attribute. The ledger has only the hash. */
export const chaincodeFromSource: Stage = {
  name: "chaincode from source",
  convergence: "always",
  outage: "none",
  async run(context) {
    const { testEnv, stack } = context;
    await cp(checkoutPath("test/e2e/chaincode"), join(stack.folder, "notes"), { recursive: true });
    const notes = {
      path: "notes",
      collectionsFile: "notes/collections.json",
      policy: "OR('Org1MSP.peer')",
      check: { function: "touch" },
      // The user has no Docker.
      build: { server: "s3" },
    };
    await stack.configure((config) => Object.assign(mychannelOf(config).chaincodes ?? {}, { notes }));
    await stack.consortium("images", "pin");
    await testEnv.up();

    const transient = join(stack.temporary, "note.json");
    await writeFile(transient, '{"note": "confidential"}');
    const channel = ["--channel", "mychannel"];
    const asUser1 = ["--org", "Org1", "--user", "User1"];
    const write = ["chaincode", "invoke", "notes", "write", "n1", "--transient", transient, ...channel];
    expect(await stack.tryConsortium(...write, ...asUser1)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("only a writer"),
    });
    const { transactionId, block } = await stack.consortium<{ transactionId: string; block: number }>(
      ...write,
      "--org",
      "Org1",
      "--user",
      "Writer",
    );
    expect(
      await stack.consortium("chaincode", "query", "notes", "read", "n1", ...channel, ...asUser1),
    ).toMatchObject({
      result: "confidential",
    });
    const asNonMember = ["--org", "Org5", "--user", "User1"];
    expect(
      await stack.tryConsortium("chaincode", "query", "notes", "read", "n1", ...channel, ...asNonMember),
    ).toMatchObject({ code: 1, stderr: expect.stringContaining("does not have read access permission") });
    const details = {
      creator: "Writer@org1.example.com (Org1MSP)",
      args: ["n1"],
      privateWrites: [{ collection: "notes" }],
    };
    expect(await stack.consortium("ledger", "tx", transactionId, "--org", "Org5", ...channel)).toMatchObject({
      block,
      status: "VALID",
      details,
    });
    expect(await stack.consortium("ledger", "block", String(block), ...channel)).toMatchObject({
      transactions: expect.arrayContaining([expect.objectContaining({ id: transactionId })]),
    });
    const { code, stderr } = await stack.tryConsortium(
      "ledger",
      "verify",
      "--write",
      ...asUser1,
      "--chaincode",
      "notes",
      ...channel,
    );
    expect([code, stderr]).toEqual([2, expect.stringContaining("touch of notes writes to the ledger")]);
    await checkShell(context, block);
  },
};

/** Runs `peer`, and `osnadmin` for the orderer behind the jump host. */
async function checkShell({ stack }: StageContext, number: number): Promise<void> {
  const inShell = async (script: string, ...args: string[]) =>
    (await stack.consortiumRaw("shell", ...stack.stackOptions, ...args, "--", "sh", "-c", script)).stdout;
  const file = join(stack.temporary, "block");
  await inShell(`peer channel fetch ${number} ${file} -c mychannel`, "Org5", "--user", "User1");
  const block = await readFile(file);
  expect([block.includes("notes"), block.includes("confidential")]).toEqual([true, false]);
  expect(
    await stack.tryConsortium("sdk", "Org5", "--user", "Admin", "--out", file.concat("-admin")),
  ).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("the admin key of Org5 is in its signer"),
  });
  const listed = await inShell(
    "osnadmin channel list $OSNADMIN_FLAGS",
    "OrdererOrg",
    "--user",
    "Admin",
    "--orderer",
    "orderer2.example.com",
  );
  expect(listed).toContain('"name": "mychannel"');
  expect((await readdir(stack.temporary)).filter((name) => name.includes("shell"))).toEqual([]);
}

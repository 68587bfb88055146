/** A private data collection of Org5 in the sample chaincode. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { redefineChaincode } from "./edits.js";
import type { TestEnvironment } from "./test-environment.js";

/** The arguments of `chaincode invoke` that write the note, and of `chaincode query` that read it. */
export const noteCall = ["mycc", "private", "notes", "n1", "--org", "Org5", "--user", "User1"];

/** Deploys the collection `notes`. */
export async function addNotes(testEnv: TestEnvironment): Promise<void> {
  const collections = [{ name: "notes", policy: "OR('Org5MSP.member')" }];
  await testEnv.configurePermanently((config) => redefineChaincode(config, { collections }));
  await testEnv.up();
}

/** Commits the value `confidential`. */
export async function writeNote({ stack }: TestEnvironment): Promise<void> {
  const transient = join(stack.temporary, "transient.json");
  await writeFile(transient, JSON.stringify({ value: "confidential" }));
  await stack.consortium("chaincode", "invoke", ...noteCall, "--transient", transient);
}

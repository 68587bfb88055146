import { expect, test } from "vitest";
import { afterInit, initState } from "./chaincode/commit.js";
import { classify } from "./failures.js";

/** Shortened Fabric 2.5 error messages, captured on a lab network. */
test.each([
  ["Error: error endorsing query: … access denied: channel [mychannel] creator org unknown", "no-channel"],
  [`"channel 'nochan' not found"`, "no-channel"],
  ["Error: query failed with status: 404 - namespace nope is not defined", "no-definition"],
  [
    "Error: query failed with status: 500 - failed to invoke backing implementation of 'QueryApprovedChaincodeDefinition': could not fetch approved chaincode definition (name: 'mycc', sequence: '9') on channel 'mychannel'",
    "no-definition",
  ],
  [
    "Error: got unexpected status: BAD_REQUEST -- error applying config update to existing channel 'mychannel': error authorizing update: error validating ReadSet: proposed update requires that key [Group]  /Channel/Application be at version 0, but it is currently at version 1",
    "outdated",
  ],
  [
    "Error: proposal failed with status: 500 - failed to invoke backing implementation of 'CommitChaincodeDefinition': requested sequence is 1, but new definition must be sequence 2",
    "outdated",
  ],
  [
    "Error: proposal failed with status: 500 - attempted to redefine uncommitted sequence (1) for namespace mycc with unchanged content",
    "already",
  ],
  [
    "Error: proposal failed with status: 500 - attempted to redefine the current committed sequence (1) for namespace mycc with different parameters: Version '1.0' != '1.1'",
    "other",
  ],
  [
    "Error: chaincode install failed with status: 500 - failed to invoke backing implementation of 'InstallChaincode': chaincode already successfully installed",
    "already",
  ],
  [
    "Error: proposal failed (err: bad proposal response 500: cannot create ledger from genesis block: ledger [mychannel] already exists with state [ACTIVE])",
    "already",
  ],
  [
    `"invalid invocation: chaincode 'mycc' has not been initialized for this version, must call as init first"`,
    "not-initialized",
  ],
  [`"invalid invocation: chaincode 'mycc' is already initialized but called as init"`, "initialized"],
  [
    `"error in simulation: failed to execute transaction: could not launch chaincode mycc_1.0:d9: connection to mycc_1.0:d9 failed: error cannot create connection: error creating grpc connection to 127.0.0.1:9999: context deadline exceeded"`,
    "chaincode-unreachable",
  ],
  ["Error: transaction invalidated with status (MVCC_READ_CONFLICT)", "conflict"],
  [`"no account Z"`, "other"],
] as const)("the error %j is classified as %s", (text, failure) =>
  expect(classify(`${text}\n`)).toBe(failure),
);

test.each([
  [undefined, "done"],
  ["other", "done"],
  ["chaincode-unreachable", "done"],
  ["not-initialized", "needed"],
  ["unreachable", "unknown"],
  ["no-definition", "unknown"],
] as const)("if a query's failure is %s, the init state is %s", (failure, state) =>
  expect(initState(failure)).toBe(state),
);

test.each([
  ["initialized", "done"],
  ["chaincode-unreachable", "again"],
  ["unknown-outcome", "again"],
  ["conflict", "again"],
  ["other", "failed"],
] as const)("if init fails with %s, the result is %j", (failure, next) =>
  expect(afterInit(failure)).toBe(next),
);

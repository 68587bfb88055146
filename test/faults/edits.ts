import type { Configuration } from "../e2e/support/stack.js";

/** An edit to a stack file. */
export type Edit = (config: Configuration) => void;

/** Returns an organisation from the stack file. @throws Error if it does not exist */
export const organizationOf = (config: Configuration, name: string) =>
  entry(config["consortium:fabric"].organizations, name);

/** Returns the channel that every test environment has. */
export const mychannelOf = (config: Configuration) =>
  entry(config["consortium:fabric"].channels, "mychannel");

/** Returns the chaincode that every test environment has. */
const myccOf = (config: Configuration) => entry(mychannelOf(config).chaincodes, "mycc");

/** Increments the sequence and version of `mycc` and applies `changes` to its definition. */
export function redefineChaincode(config: Configuration, changes: Partial<ReturnType<typeof myccOf>>): void {
  const chaincode = myccOf(config);
  const sequence = (chaincode.sequence ?? 1) + 1;
  Object.assign(chaincode, { sequence, version: `${sequence}.0` }, changes);
}

/** Edits the entry of `mycc`, and lets the stack derive its sequence. */
export const withMycc =
  (changes: object): Edit =>
  (config) => {
    Object.assign(myccOf(config), { sequence: undefined }, changes);
  };

/** Lets an update remove these nodes before they are revoked. */
export function leaveUnrevoked(
  { "consortium:fabric": fabric }: Configuration,
  ...nodes: readonly string[]
): void {
  fabric.unrevoked = [...new Set([...(fabric.unrevoked ?? []), ...nodes])];
}

/** Makes the stack load its image archives from another directory. */
export function useArchives(config: Configuration, archives: string): void {
  config["consortium:images"] = { ...config["consortium:images"], archives };
  delete config["consortium:fisco"]?.releaseArchive;
}

/** Changes the log level of all orderers, which replaces their containers. */
export const changeOrdererLogLevel: Edit = (config) => {
  const { orderers } = config["consortium:fabric"].ordering;
  for (const [name, placed] of Object.entries(orderers))
    orderers[name] = {
      ...(typeof placed === "string" ? { server: placed } : Object(placed)),
      logLevel: "gossip=warn:info",
    };
};

function entry<T>(all: Readonly<Record<string, T>> | undefined, name: string): T {
  const found = all?.[name];
  if (found === undefined) throw new Error(`the stack file has no ${name}`);
  return found;
}

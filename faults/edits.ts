import type { Configuration } from "../test/e2e/support/stack.js";

/** A change of a stack file. */
export type Edit = (config: Configuration) => void;

/** An organisation of the file. @throws Error when it has none of this name */
export const organizationOf = (config: Configuration, name: string) =>
  entry(config["consortium:fabric"].organizations, name);

/** The channel that every bed has. */
export const mychannelOf = (config: Configuration) =>
  entry(config["consortium:fabric"].channels, "mychannel");

/** The chaincode that every bed has. */
const myccOf = (config: Configuration) => entry(mychannelOf(config).chaincodes, "mycc");

/** Gives that chaincode its next definition. */
export function redefine(config: Configuration, changes: Partial<ReturnType<typeof myccOf>>): void {
  const chaincode = myccOf(config);
  const sequence = (chaincode.sequence ?? 1) + 1;
  Object.assign(chaincode, { sequence, version: `${sequence}.0` }, changes);
}

/** Takes the images from another folder. */
export function useArchives(config: Configuration, archives: string): void {
  config["consortium:images"] = { ...config["consortium:images"], archives };
}

/** Gives all orderers another log level, which replaces their containers. */
export const otherLogLevel: Edit = (config) => {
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

import type { LoadedSettings } from "../../../../src/config/load.js";
import { type StackInput, stackSchema } from "../../../../src/config/schema.js";
import type { FiscoStack } from "../../../../src/topology/fisco/rules/subject.js";
import { type FiscoInput, fourNodes, serversOf } from "./chain.js";

/** Returns a production stack with four nodes on four servers. The arguments override chain or stack settings. */
export function stackWith(fisco: Partial<FiscoInput> = {}, more: Partial<StackInput> = {}): FiscoStack {
  const settings = stackSchema.parse({
    tier: "production",
    servers: serversOf({ u1: undefined, u2: undefined, b1: undefined, b2: undefined }),
    ...more,
    fisco: { ...fourNodes, ...fisco },
  });
  const { servers } = settings;
  if (!servers || !settings.fisco) throw new Error("no servers or no chain");
  return { ...(settings satisfies Omit<LoadedSettings, "servers">), servers, fisco: settings.fisco };
}

/** Returns one agency with nodes node0, node1, … on the given servers. */
export function onServers(...servers: readonly string[]): FiscoInput["agencies"] {
  return {
    union: { nodes: Object.fromEntries(servers.map((server, index) => [`node${index}`, server])) },
  };
}

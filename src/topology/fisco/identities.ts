import { memberIdentity, type PlannedIdentity } from "../identities.js";
import type { Plan } from "../model/plan.js";
import { groupedBy } from "../services-on.js";
import { faultTolerance } from "./fault-tolerance.js";

/** Returns the identities of a chain's agencies and nodes. */
export function fiscoIdentities(plan: Plan): PlannedIdentity[] {
  const nodes = plan.networks.fisco?.nodes ?? [];
  // Without fault tolerance the sealers are only checked together, after all of them have the new endpoint.
  const endpoint =
    faultTolerance(nodes.length).mayFail > 0
      ? { ports: { p2pPort: "p2p" } }
      : { ports: {}, address: "free" as const };
  return [...groupedBy(nodes, ({ agency }) => agency)].flatMap(([agency, own]) => [
    {
      id: `agency ${agency}`,
      path: `fisco.agencies.${agency}`,
      fixed: {},
      traits: own.map(({ name }) => `agency of ${name}`),
      within: [],
      reason: "its CA has signed the certificates of its nodes",
      instead: "other agencies need a new chain",
    },
    ...own.map(({ name }) =>
      memberIdentity(plan, name, {
        path: `fisco.agencies.${agency}.nodes.${name}`,
        within: [`agency ${agency}`],
        ...endpoint,
        reason: "the genesis block holds its key, and the running sealers dial its current endpoint",
        instead: "a new machine can take over the old address (docs/guides/teardown.md)",
      }),
    ),
  ]);
}

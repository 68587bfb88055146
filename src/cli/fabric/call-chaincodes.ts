import { messageOf } from "../../runtime/ssh/errors.js";
import type { CalledChaincode } from "../../steps/fabric/chaincode-probe.js";
import { serverOf } from "../../steps/gates/member.js";
import type { Plan } from "../../topology/model/plan.js";
import type { PlannedService } from "../../topology/model/service.js";
import type { CallResults } from "../command-hooks.js";
import type { StackRef } from "../operations/stack-ref.js";

/** Timeout for reading the stack outputs. */
const outputSeconds = 60;

/** Returns the planned chaincodes per peer, each with its health check call. */
export function chaincodesToCall({ networks: { fabric }, services }: Plan): CalledChaincode[] {
  return (fabric?.channels ?? []).flatMap(({ name: channel, chaincodes }) =>
    chaincodes.flatMap(({ name, check, services: own }) =>
      services.flatMap(({ name: service, belongsTo: peer }) =>
        peer !== undefined && own.includes(service)
          ? [{ service, peer, channel, name, ...(check ? { check } : {}) }]
          : [],
      ),
    ),
  );
}

/** Calls the running chaincodes in parallel, as a user of each organisation. */
export async function probeChaincodes(
  plan: Plan,
  place: StackRef,
  chaincodes: readonly CalledChaincode[],
  running: Promise<readonly PlannedService[]>,
): Promise<CallResults> {
  // Loaded on demand: a stack without chaincodes does not load Fabric's protocol.
  const [{ readOperations }, { callChaincodes }] = await Promise.all([
    import("./operations.js"),
    import("../../steps/fabric/chaincode-probe.js"),
  ]);
  const [reported, services] = await Promise.all([
    readOperations(place, outputSeconds).catch(() => undefined),
    running,
  ]);
  const requested = chaincodes.filter(({ service }) => services.some(({ name }) => name === service));
  if (requested.length === 0) return { answered: [], unanswered: {}, notShown: [] };
  if (!reported)
    return {
      answered: [],
      unanswered: {},
      notShown: ["chaincode health: the stack's secret outputs could not be read"],
    };
  const all = await Promise.all(
    reported.organizations.map(async (organization) => {
      const own = requested.filter(({ peer }) => organization.peers.some(({ name }) => name === peer));
      const server = services.find(({ name }) => name === own[0]?.service);
      if (!server) return { seen: new Map<string, string | undefined>(), notShown: [] };
      try {
        const observed = await callChaincodes(reported, organization, serverOf(plan, server), own);
        return { seen: observed, notShown: [] };
      } catch (error) {
        const reason = messageOf(error).replaceAll(/\s*\n\s*/g, ": ");
        return {
          seen: new Map<string, string | undefined>(),
          notShown: [`chaincode health of ${organization.name}: ${reason}`],
        };
      }
    }),
  );
  const observed = all.flatMap((one) => [...one.seen]);
  return {
    answered: observed.flatMap(([service, problem]) => (problem === undefined ? [service] : [])),
    unanswered: Object.fromEntries(
      observed.flatMap(([service, problem]) => (problem === undefined ? [] : [[service, problem]])),
    ),
    notShown: all.flatMap(({ notShown }) => notShown),
  };
}

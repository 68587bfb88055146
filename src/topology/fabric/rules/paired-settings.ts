import type { Plan } from "../../plan/model/plan.js";
import type { PlannedService } from "../../plan/model/service.js";
import type { Rule, Violation } from "../../rules/rule.js";

const executeTimeout = "CORE_CHAINCODE_EXECUTETIMEOUT";
const endorsementTimeout = "CORE_PEER_GATEWAY_ENDORSEMENTTIMEOUT";
const cacheSize = "CORE_LEDGER_STATE_COUCHDBCONFIG_CACHESIZE";

/** From Fabric's sampleconfig/core.yaml. */
const defaultTimeoutSeconds = 30;

const unitSeconds: Readonly<Record<string, number>> = { ms: 0.001, s: 1, m: 60, h: 3600 };

/** Reads a timeout in Go's notation, such as `1m30s`. */
function secondsIn({ env }: PlannedService, variable: string): number {
  const parts = [...String(env[variable] ?? "").matchAll(/([\d.]+)(ms|s|m|h)/g)];
  if (parts.length === 0) return defaultTimeoutSeconds;
  return parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (unitSeconds[unit] ?? 0), 0);
}

type Pair = (peers: readonly PlannedService[]) => Omit<Violation, "allowed"> | undefined;

/** Viper reads a number without a unit as nanoseconds. */
const withoutUnit: Pair = (peers) => {
  const variable = [executeTimeout, endorsementTimeout].find((one) =>
    peers.some(({ env }) => /^\d+$/.test(String(env[one]))),
  );
  if (!variable) return undefined;
  return {
    message: `${variable} has no unit, so a peer reads it as nanoseconds`,
    found: "a plain number",
    remedy: "add a unit, as in 300s",
  };
};

/** The gateway of any peer calls the endorsers, and gives up after its own timeout. */
const timeouts: Pair = (peers) => {
  const longest = (variable: string) => Math.max(...peers.map((peer) => secondsIn(peer, variable)));
  const execution = longest(executeTimeout);
  const impatient = peers.filter((peer) => secondsIn(peer, endorsementTimeout) < execution);
  if (execution > defaultTimeoutSeconds && impatient.length > 0)
    return {
      message: `${executeTimeout} does not help applications, because the peers' Gateway service gives up earlier`,
      found: `a shorter ${endorsementTimeout} on ${namesOf(impatient)}`,
      remedy: `set ${endorsementTimeout}: ${execution}s for all peers`,
    };
  if (execution > defaultTimeoutSeconds || longest(endorsementTimeout) <= defaultTimeoutSeconds)
    return undefined;
  return {
    message: `${endorsementTimeout} allows no longer call, because the peers stop a chaincode earlier`,
    found: `${executeTimeout} is ${execution}s`,
    remedy: `set ${executeTimeout}: ${longest(endorsementTimeout)}s for all peers`,
  };
};

const cache: Pair = (peers) => {
  const sized = peers.filter(({ env }) => Number(env[cacheSize]) > 0);
  const unused = sized.filter(({ env }) => env.CORE_LEDGER_STATE_STATEDATABASE !== "CouchDB");
  if (sized.length > 0 && unused.length === sized.length)
    return {
      message: `${cacheSize} has no effect without CouchDB`,
      found: `LevelDB on ${namesOf(unused)}`,
      remedy: "set stateDatabase: couchdb, or remove the variable",
    };
  const tight = sized.filter(
    (peer) => !unused.includes(peer) && Number(peer.env[cacheSize]) > peer.limits.memoryMiB / 2,
  );
  if (tight.length === 0) return undefined;
  return {
    message: `${cacheSize} takes more than half of the memory limit, at which a peer is killed`,
    found: `too little memory on ${namesOf(tight)}`,
    remedy: "raise the peers' memory to at least twice the cache",
  };
};

const namesOf = (peers: readonly PlannedService[]) => peers.map(({ name }) => name).join(", ");

/** Some variables of a peer work only together with another setting. */
export const pairedOverrides: Rule<Plan> = {
  id: "override-pair",
  severity: "warning",
  holds: "a peer's chaincode timeout needs the gateway's, and its CouchDB cache both CouchDB and memory",
  source: "Fabric docs, performance.md and gateway.md",
  check({ services }, at) {
    const peers = services.filter(({ role }) => role === "peer");
    if (peers.length === 0) return [];
    return [withoutUnit, timeouts, cache]
      .flatMap((pair) => pair(peers) ?? [])
      .map((violation) => at(["overrides"], { ...violation, allowed: "two settings that fit each other" }));
  },
};

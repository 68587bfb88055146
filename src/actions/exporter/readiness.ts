/** Answers the startup probes of a cluster's quorum members, with the rules by which a rolling update continues. */

import { once } from "node:events";
import { createServer, type Server } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { shortReason } from "../../runtime/exchange.js";
import { limits } from "../../runtime/limits.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import { heightsOfOthers } from "../../topology/health/quorum/heights.js";
import { notInSync } from "../../topology/health/quorum/in-sync.js";
import type { Health, Quorum } from "../../topology/health/quorum/rules.js";
import { inSyncAnswer } from "../../topology/plan/monitoring/readiness.js";
import type { QuorumProbe } from "../gates/observe-members.js";
import type { GateMember } from "../specs.js";

/** A quorum, and the connections to its members. */
export interface ReachableQuorum {
  readonly quorum: Quorum;
  readonly probe: QuorumProbe;
  readonly members: readonly { readonly service: ServiceHandle; readonly member: GateMember }[];
}

/** A member's name is a DNS name. */
const requestBytes = 256;

/** The time that a member gets to reach the heights that the others had. They may go on meanwhile. */
const catchUpMs = 1000;

/** Serves one line for each line with a member's name. Concurrent requests for a member share one evaluation. */
export async function serveReadiness(
  listen: { readonly host: string; readonly port: number },
  quorums: readonly ReachableQuorum[],
): Promise<Server> {
  const running = new Map<string, Promise<string>>();
  const answer = (name: string) => {
    const result =
      running.get(name) ??
      evaluate(quorums, name)
        .catch(shortReason)
        .finally(() => running.delete(name));
    running.set(name, result);
    return result;
  };
  // BusyBox's nc closes its half of the connection after the request.
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    let request = "";
    socket.on("error", () => {}).setTimeout(limits.answerSeconds * 1000, () => socket.destroy());
    socket.on("data", async (chunk) => {
      request += chunk;
      if (request.length > requestBytes) socket.destroy();
      else if (request.endsWith("\n")) {
        socket.pause().setTimeout(0);
        socket.end(`${await answer(request.trim())}\n`, () => socket.destroy());
      }
    });
  });
  await once(server.listen(listen), "listening");
  return server;
}

/** Returns {@link inSyncAnswer}, or what a member still lacks. @throws Error if it completes no TLS handshake */
async function evaluate(quorums: readonly ReachableQuorum[], name: string): Promise<string> {
  const isNamed = ({ member }: ReachableQuorum["members"][number]) => member.name === name;
  const reachable = quorums.find(({ members }) => members.some(isNamed));
  const own = reachable?.members.find(isNamed);
  if (!reachable || !own) return "the exporter does not know this member yet. Run pulumi up";
  const { quorum, probe } = reachable;
  // A starting node serves metrics before it has opened its ledgers, and would look like one that has none.
  await probe.certificate?.(own.service, own.member);
  const target = heightsOfOthers(await observe(reachable), name);
  await sleep(probe.rules.reconnectMs ?? catchUpMs);
  const [unmet] = notInSync(quorum, name, await observe(reachable), target);
  return unmet ? `${unmet.member}: ${unmet.condition}` : inSyncAnswer;
}

async function observe({ probe, members }: ReachableQuorum): Promise<Health> {
  const container = { status: "running", restarts: 0 } as const;
  const responses = members.map(
    async ({ service, member }) =>
      [member.name, { ...(await probe.query(service, member)), container }] as const,
  );
  return { rules: probe.rules, members: Object.fromEntries(await Promise.all(responses)) };
}

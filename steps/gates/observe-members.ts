import type { ContainerState } from "../../hosts/docker/container-state.js";
import { shortReason } from "../../hosts/exchange.js";
import { isAway } from "../../hosts/links.js";
import { isPod } from "../../hosts/pod.js";
import type { Reach, ReachedService } from "../../hosts/reach.js";
import type { Answer, Health } from "../../topology/quorum/rules.js";
import type { GateMember } from "../specs.js";
import type { QuorumAsker } from "./asker.js";

/**
 * Probes all members once, concurrently, each from its own server.
 * @throws SshError for a permanent failure: a wrong host key or a rejected login.
 */
export async function observeMembers(
  asker: QuorumAsker,
  members: readonly GateMember[],
  reach: Reach,
): Promise<Health> {
  const answers = await Promise.all(
    members.map(async (member) => [member.name, await observeOne(reach, member, asker)] as const),
  );
  return { rules: asker.rules, members: Object.fromEntries(answers) };
}

const unknown: ContainerState = { status: "unknown", restarts: 0 };

async function observeOne(
  reach: Reach,
  member: GateMember,
  { silent, ask, expiry, stopped }: QuorumAsker,
): Promise<Answer> {
  let service: ReachedService;
  try {
    service = await reach.to(member);
  } catch (error) {
    if (!isAway(error)) throw error;
    stopped?.(member);
    return { ...silent, container: unknown, problem: shortReason(error) };
  }
  try {
    const container = await service.state();
    if (container.status === "running") {
      const [answer, expires] = await Promise.all([
        ask(service, member),
        cachedExpiry(member, container, async () => expiry?.(service, member)),
      ]);
      return {
        ...answer,
        container,
        ...(expires && expires < new Date() ? { expired: expires.toISOString() } : {}),
      };
    }
    stopped?.(member);
    return { ...silent, container };
  } catch (error) {
    stopped?.(member);
    return {
      ...silent,
      container: unknown,
      problem: `${isPod(member.server) ? "Kubernetes" : "Docker"}: ${shortReason(error)}`,
    };
  }
}

/** Expiry cache keyed by container and spec, which determine the certificate. Gates poll several times a second. */
const expiries = new Map<string, Date>();

/** A member whose certificate cannot be read does not count as expired: that would allow stopping it. */
async function cachedExpiry(
  member: GateMember,
  { spec }: ContainerState,
  read: () => Promise<Date | undefined>,
): Promise<Date | undefined> {
  const key = `${member.server.name} ${member.container} ${spec}`;
  const expires = expiries.get(key) ?? (await read().catch(() => undefined));
  if (expires && spec !== undefined) expiries.set(key, expires);
  return expires;
}

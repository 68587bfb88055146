import { isUnreachable } from "../../runtime/connection-pool.js";
import { platformOf } from "../../runtime/create-runtime.js";
import type { ContainerState } from "../../runtime/docker/container-state.js";
import { shortReason } from "../../runtime/exchange.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { scopedCache } from "../../runtime/scope.js";
import { SshError } from "../../runtime/ssh/errors.js";
import type { Health, MemberProbeResult, QuorumRules } from "../../topology/quorum/rules.js";
import type { GateMember } from "../specs.js";

/** How long a member must fail its probes before it counts as down. This is four times the timeout of one probe. */
export const confirmationMs = 20_000;

/** A member's response, without the state of its container. */
export type MemberResponse<A extends MemberProbeResult> = Omit<A, "container">;

/** A probe for the members of one quorum type, with the rules that evaluate their responses. */
export interface QuorumProbe<A extends MemberProbeResult = MemberProbeResult> {
  readonly rules: QuorumRules<A>;
  /** The result used for an unresponsive member. */
  readonly silent: MemberResponse<A>;
  /** Queries one member whose container is running. Never throws: an unresponsive member is reported in `problem`. */
  query(service: ServiceHandle, member: GateMember): Promise<MemberResponse<A>>;
  /** Returns the expiry of a running member's certificate, if it has one. @throws Error when it cannot be read */
  expiry?(service: ServiceHandle, member: GateMember): Promise<Date | undefined>;
  /** Called when a member's container is not running, so that the probe can discard its earlier responses. */
  stopped?(member: GateMember): void;
}

/**
 * Probes all members once, concurrently, each from its own server.
 * @throws SshError for a permanent failure: a wrong host key or a rejected login.
 */
export async function observeMembers(
  probe: QuorumProbe,
  members: readonly GateMember[],
  runtime: Runtime,
): Promise<Health> {
  const responses = await Promise.all(
    members.map(async (member) => [member.name, await observeOne(runtime, member, probe)] as const),
  );
  return { rules: probe.rules, members: Object.fromEntries(responses) };
}

const unknown: ContainerState = { status: "unknown", restarts: 0 };

async function observeOne(
  runtime: Runtime,
  member: GateMember,
  { silent, query, expiry, stopped }: QuorumProbe,
): Promise<MemberProbeResult> {
  let service: ServiceHandle;
  try {
    service = await runtime.to(member);
  } catch (error) {
    if (!isUnreachable(error)) throw error;
    stopped?.(member);
    return { ...silent, container: unknown, problem: shortReason(error) };
  }
  try {
    const container = await service.state();
    if (container.status === "running") {
      let unprobed = member.authority !== undefined && member.client === undefined;
      const dial: ServiceHandle["dial"] = (...target) =>
        service.dial(...target).catch((error: unknown) => {
          unprobed ||= isTunnelFailure(error);
          throw error;
        });
      const [response, expires] = await Promise.all([
        query({ ...service, dial }, member),
        cachedExpiry(member, container, async () => expiry?.(service, member)),
      ]);
      return {
        ...response,
        container,
        ...(unprobed && { unprobed }),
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
      problem: `${platformOf(member.server).name}: ${shortReason(error)}`,
    };
  }
}

/** Checks whether a connection failed before the member could accept or refuse it. A pod refuses it only later. */
function isTunnelFailure(error: unknown): boolean {
  return !(error instanceof SshError && ["channel", "timeout"].includes(error.failure));
}

/** Certificate expiry dates by container and spec hash. They are cached because gates poll several times a second. */
const expiries = scopedCache<Date>();

/** Returns undefined if the certificate cannot be read. Treating it as expired would allow the member to be stopped. */
async function cachedExpiry(
  member: GateMember,
  { spec }: ContainerState,
  read: () => Promise<Date | undefined>,
): Promise<Date | undefined> {
  const key = `${member.server.name} ${member.container} ${spec}`;
  const expires = expiries().get(key) ?? (await read().catch(() => undefined));
  if (expires && spec !== undefined) expiries().set(key, expires);
  return expires;
}

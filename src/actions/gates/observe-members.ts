import type { X509Certificate } from "node:crypto";
import { isUnreachable } from "../../runtime/connection-pool.js";
import { platformOf } from "../../runtime/create-runtime.js";
import type { ContainerState } from "../../runtime/docker/container-state.js";
import { shortReason } from "../../runtime/exchange.js";
import { limits } from "../../runtime/limits.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import { SshError } from "../../runtime/ssh/errors.js";
import type { Health, MemberProbeResult, QuorumRules } from "../../topology/health/quorum/rules.js";
import type { ObservedTrust, TrustByLedger } from "../../topology/plan/monitoring/trust.js";
import type { GateMember } from "../specs.js";
import { certificateFaults } from "./certificate-faults.js";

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
  /** Returns a running member's TLS certificate, if it has one. @throws Error when it cannot be read */
  certificate?(service: ServiceHandle, member: GateMember): Promise<X509Certificate | undefined>;
  /**
   * Reads what a responding member's ledgers trust, for monitoring. Omits a ledger that it cannot read.
   * @param requests signed requests by ledger, in base64
   */
  trust?(
    service: ServiceHandle,
    member: GateMember,
    response: MemberResponse<A>,
    requests: Readonly<Record<string, string>>,
  ): Promise<TrustByLedger<ObservedTrust>>;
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
  { silent, query, certificate, stopped }: QuorumProbe,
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
      let isAccepted = true;
      const dial: ServiceHandle["dial"] = (...target) =>
        service.dial(...target).catch((error: unknown) => {
          isAccepted = false;
          unprobed ||= isTunnelFailure(error);
          throw error;
        });
      const timed = async () => {
        const begun = performance.now();
        const answer = await query({ ...service, dial }, member);
        const isLate = performance.now() - begun > 0.9 * limits.answerSeconds * 1000;
        return {
          ...answer,
          ...(answer.problem !== undefined && isLate && isAccepted && { hangs: true as const }),
        };
      };
      const [response, faults] = await Promise.all([
        timed(),
        certificateFaults(service, member, container, async () => certificate?.(service, member)),
      ]);
      return {
        ...response,
        container,
        ...(unprobed && { unprobed }),
        ...faults,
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

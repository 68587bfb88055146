import type { ServiceHandle } from "../../runtime/runtime.js";
import type { MemberProbeResult, QuorumRules } from "../../topology/quorum/rules.js";
import type { GateMember } from "../specs.js";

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

import type { ReachedService } from "../../hosts/reach.js";
import type { Answer, QuorumRules } from "../../topology/quorum/rules.js";
import type { GateMember } from "../specs.js";

/** A member's answer, without the state of its container. */
export type OwnAnswer<A extends Answer> = Omit<A, "container">;

/** How the members of one kind of quorum are asked, and the rules by which their answers are judged. */
export interface QuorumAsker<A extends Answer = Answer> {
  readonly rules: QuorumRules<A>;
  /** The answer that is assumed for a member that does not answer. */
  readonly silent: OwnAnswer<A>;
  /** Asks one member whose container runs. Never throws: a member that does not answer is a finding. */
  ask(service: ReachedService, member: GateMember): Promise<OwnAnswer<A>>;
  /** When the certificate of a running member expires. Undefined: it has none. @throws Error when it cannot be read */
  expiry?(service: ReachedService, member: GateMember): Promise<Date | undefined>;
  /** Called when a member's container does not run, so that an asker can forget that member's earlier answers. */
  stopped?(member: GateMember): void;
}

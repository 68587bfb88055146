import type { StoredMember } from "../../state/quorums.js";
import type { Status } from "../../state/status.js";
import type { Plan } from "../plan/model/plan.js";
import type { PlannedService } from "../plan/model/service.js";
import { allNamed } from "../plan/services-on.js";

/** Where a quorum member has its ledger. */
interface LedgerLocation {
  readonly server: string;
  readonly volume: string | undefined;
}

/**
 * The stages of a move, in order.
 * - `volume`: the volume exists.
 * - `copy`: it has the ledger, and the ready gate has passed.
 * - `container`: the member uses it.
 * - `verification`: the health gate has passed.
 */
type Stage = "volume" | "copy" | "container" | "verification";

/** A quorum member whose ledger is planned on another server or in another volume than the status has it. */
export interface LedgerMove {
  readonly service: PlannedService;
  /** The last location that has reached each stage. Undefined for a stage that the member has never reached. */
  readonly reached: Readonly<Record<Stage, LedgerLocation | undefined>>;
  /** The stages that the planned location has yet to reach. */
  readonly pending: readonly Stage[];
}

/** Returns the ledgers that move, until the update that moves them has completed. */
export function ledgerMoves({ services }: Pick<Plan, "services">, status: Status): LedgerMove[] {
  const started = status.quorums.flatMap((quorum) => quorum.started);
  const applied = status.quorums.flatMap((quorum) => quorum.applied);
  const deployed = status.deployedMembers.map(({ member }) => member);
  const volumes = Map.groupBy(status.volumes, ({ resource }) => resource);
  return services.flatMap((service) => {
    const [planned] = service.volumes;
    if (!planned) return [];
    const among = (members: readonly StoredMember[]) => {
      const [member] = allNamed(members, service.name);
      return member && { server: member.server.name, volume: member.volumes[0] };
    };
    const stored = volumes.get(planned.resource ?? planned.name)?.find(({ isClaim }) => !isClaim);
    const reached = {
      volume: stored && { server: service.server, volume: stored.name },
      copy: among(started),
      container: among(deployed),
      verification: among(applied),
    };
    const pending = (Object.keys(reached) as Stage[]).filter((stage) => {
      const location = reached[stage];
      return location && (location.server !== service.server || location.volume !== planned.name);
    });
    return pending.length > 0 ? { service, reached, pending } : [];
  });
}

/** Checks whether a move is to another `dataDirectory` of the same server. */
export function staysOnServer({ service, reached }: LedgerMove): boolean {
  return (reached.copy?.server ?? service.server) === service.server;
}

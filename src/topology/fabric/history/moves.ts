import type { Finding } from "../../../config/findings.js";
import { appliedSpecs } from "../../../state/applied.js";
import type { StoredResource } from "../../../state/stored-resource.js";
import type { Plan } from "../../model/plan.js";
import { fabricChange } from "./refusals.js";

type State = readonly StoredResource[];

interface GateSpec {
  readonly quorum: {
    readonly members: readonly {
      readonly name: string;
      readonly server: { readonly name: string };
      readonly volumes: readonly string[];
    }[];
  };
}

/**
 * Returns the nodes whose `dataDirectory` has changed, until the update that moves them has completed. `from` is the ledger's
 * volume at the last ready gate, which follows the copy. It is undefined if the node is not deployed. `origin` is the
 * volume of the last completed update.
 */
export function movingLedgers({ services }: Plan, state: State) {
  const [started = [], completed = []] = ["gate:Ready", "gate:Healthy"].map((type) =>
    appliedSpecs<GateSpec>(state, type).flatMap(({ quorum }) => quorum.members),
  );
  const stored = new Map(
    state.filter(({ type }) => type.endsWith(":Volume")).map(({ name, outputs }) => [name, outputs.name]),
  );
  return services
    .filter(({ role }) => role === "peer" || role === "orderer")
    .flatMap((service) => {
      const { name = "", resource = name } = service.volumes[0] ?? {};
      const [last, before] = [started, completed].map((members) =>
        members.find((one) => one.name === service.name),
      );
      // On another server, the node is rebuilt.
      if (last && last.server.name !== service.server) return [];
      const known = [last?.volumes[0], before?.volumes[0], stored.get(resource)];
      return known.some((one) => one !== undefined && one !== name)
        ? { service, from: last?.volumes[0], origin: before?.volumes[0] }
        : [];
    });
}

/** Returns errors for the moves that an update cannot apply. */
export function unsupportedMoves(plan: Plan, state: State): Finding[] {
  const moving = movingLedgers(plan, state);
  const error = {
    path: "fabric",
    rule: fabricChange.id,
    severity: fabricChange.severity,
    found: `a new dataDirectory for ${moving.map(({ service }) => service.name).join(", ")}`,
  };
  if (moving.length > 1)
    return [
      {
        ...error,
        message: "an update can move only one ledger, because its node is stopped during the copy",
        allowed: "one node",
        remedy: "move the others in later updates",
      },
    ];
  return moving
    .filter(({ from }) => from === undefined)
    .map(() => ({
      ...error,
      message: "a node cannot move while it is not deployed, because its ledger would stay behind",
      allowed: "the deployed directory",
      remedy: "revert the change, run pulumi up, and then move it",
    }));
}

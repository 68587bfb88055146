/** The quorums in a state, with their members and volumes. */

import { z } from "zod";
import type { HostOrPod } from "../runtime/pod.js";
import { readForgotten } from "./forgotten.js";
import { readActions, readCommands } from "./read.js";
import type { State } from "./resources.js";

/** A quorum member, as the actions store it. */
export interface StoredMember {
  readonly name: string;
  readonly container: string;
  readonly server: HostOrPod;
  /** Client port, at the server's address. */
  readonly port: number;
  /** Host name used by other members. */
  readonly host: string;
  /** The physical names of the volumes whose data the member must not lose. */
  readonly volumes: readonly string[];
}

/** A member with the hash of its container's specification. */
type SpecifiedMember = StoredMember & { readonly spec: string };

/** The stages of a quorum's update. They differ while an update is unfinished. Members on forgotten servers are omitted. */
export interface QuorumStatus {
  readonly name: string;
  readonly kind: string;
  /** The members of the last update that passed the ready gate. That gate follows the copy of a ledger that moves. */
  readonly started: readonly SpecifiedMember[];
  /** The members of the last update that passed the health gate. Empty until the quorum is bootstrapped. */
  readonly applied: readonly SpecifiedMember[];
  /** The IDs of their containers. */
  readonly containers: readonly string[];
}

/** A member whose container or pod exists, as it was created. */
export interface DeployedMember {
  readonly quorum: string;
  readonly member: StoredMember;
}

interface GateSpec {
  readonly quorum: Pick<QuorumStatus, "name" | "kind"> & { readonly members: readonly SpecifiedMember[] };
  readonly containers?: readonly string[];
}

const member = z.object({
  name: z.string(),
  server: z.object({ name: z.string() }),
  volumes: z.array(z.string()),
});
const gate = z.object({ quorum: z.object({ name: z.string(), members: z.array(member) }) });

export function readQuorums(state: State): QuorumStatus[] {
  const lost = readForgotten(state).servers;
  const gatesOf = (type: string) =>
    new Map(
      readActions<GateSpec>(state, type, gate).map(({ spec: { quorum, containers }, isForgotten }) => {
        const members = quorum.members.filter(({ server }) => !isForgotten || !lost.includes(server.name));
        return [quorum.name, { ...quorum, members, containers }];
      }),
    );
  const ready = gatesOf("gate:Ready");
  const healthy = gatesOf("gate:Healthy");
  const quorums = [...new Map([...ready, ...healthy])].sort(([a], [b]) => (a < b ? -1 : 1));
  return quorums.map(([name, { kind }]) => ({
    name,
    kind,
    started: ready.get(name)?.members ?? [],
    applied: healthy.get(name)?.members ?? [],
    containers: healthy.get(name)?.containers ?? [],
  }));
}

export function readDeployedMembers(state: State): DeployedMember[] {
  return readCommands(state, "request-deletion", z.object({ quorum: z.string(), member }));
}

/** Returns the server of each service outside a quorum that has passed its gate and has data, by name. */
export function readServicesWithData(state: State): ReadonlyMap<string, string> {
  type Spec = { readonly name: string; readonly server: HostOrPod; readonly data?: unknown };
  const actions = readActions<Spec>(state, "gate:Service", member.omit({ volumes: true }));
  return new Map(actions.flatMap(({ spec }) => (spec.data ? [[spec.name, spec.server.name]] : [])));
}

/** Returns the volumes of the services that have passed their gate outside a quorum, and all those of the lost servers. */
export function readUsedVolumes(state: State): ReadonlySet<string> {
  const schema = z.object({ data: z.object({ volumes: z.array(z.string()) }).optional() });
  const gates = readActions<z.infer<typeof schema>>(state, "gate:Service", schema);
  return new Set([...gates.flatMap(({ spec }) => spec.data?.volumes ?? []), ...readForgotten(state).volumes]);
}

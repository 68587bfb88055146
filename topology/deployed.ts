import type { LoadedSettings } from "../config/load.js";
import { type Identity, memberTrait, type PlannedIdentity, targetIdentities } from "./identities.js";
import type { Plan } from "./model/plan.js";
import { storedSteps } from "./model/state.js";
import type { StoredResource } from "./model/stored-resource.js";
import { kinds } from "./networks.js";

/** What the state records about the last update that passed the preflight. */
export interface DeploymentRecord {
  /** Digest of the plan and its images. */
  readonly digest: string;
  readonly identities: readonly Identity[];
  /** For commands that run without the image archives. */
  readonly imageIds: Readonly<Record<string, string>>;
}

/** All identities of a stack file. */
export function plannedIdentities(settings: LoadedSettings, plan: Plan): PlannedIdentity[] {
  return [...targetIdentities(plan), ...kinds.flatMap((kind) => kind.identities?.(settings, plan) ?? [])];
}

/** All identities of a state. Its resources fill in what the record lacks: in older states, and after a failed removal. */
export function deployedIdentities(state: readonly StoredResource[]): Identity[] {
  const members = formedMembers(state);
  const all = [
    ...members,
    ...(members.length > 0 ? kinds.flatMap((kind) => kind.storedIdentities?.(state) ?? []) : []),
    ...storedSteps<DeploymentRecord>(state, "revision").flatMap(({ spec }) => spec.identities),
  ];
  const servers = state
    .filter(({ type }) => type === "consortium:server:Server")
    .map(({ name }) => `server ${name}`);
  // A server that `consortium forget` removed holds no data, so its services may move.
  return [...new Map(all.map((one) => [one.id, one])).values()]
    .filter(({ id }) => !id.startsWith("server ") || servers.includes(id))
    .map((one) => {
      const { server, address, ...ports } = one.fixed;
      if (server === undefined || servers.includes(`server ${server}`)) return one;
      // The other members still dial a fixed endpoint.
      const fixed = address !== undefined && Object.keys(ports).length > 0 ? { address, ...ports } : {};
      return { ...one, fixed, traits: [] };
    });
}

interface FormedQuorum {
  readonly kind: string;
  readonly members: readonly {
    readonly name: string;
    readonly port: number;
    readonly server: { readonly name: string; readonly address: string; readonly cluster?: unknown };
  }[];
}

function formedMembers(state: readonly StoredResource[]): Identity[] {
  return storedSteps<{ readonly quorum: FormedQuorum }>(state, "formed").flatMap(({ spec: { quorum } }) =>
    quorum.members.map(({ name, port, server }) => ({
      id: `node ${name}`,
      fixed: {
        ...(server.cluster ? {} : { server: server.name, address: server.address }),
        port: String(port),
      },
      traits: [memberTrait(quorum.kind, server.cluster ? undefined : server.name)],
    })),
  );
}

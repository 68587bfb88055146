import type { Finding, RuleDescription } from "../../config/findings.js";
import type { Identity } from "../../state/deployment.js";
import type { Plan } from "../plan/model/plan.js";
import { describeDeploymentTarget } from "../plan/placement/addresses.js";
import { allNamed, quorumWith } from "../plan/services-on.js";

/** An identity in the stack file. */
export interface PlannedIdentity extends Identity {
  readonly path: string;
  /** IDs of the parent identities. If a parent has an error, no error is reported for this identity. */
  readonly within: readonly string[];
  /** The reason it is immutable. */
  readonly reason: string;
  /** The supported alternative. */
  readonly alternative: string;
  /** The supported alternative to changing its server's address. Default: `instead`. */
  readonly insteadOfAddress?: string;
  /** Set if others know it by name, so that its address may change when all nodes start again in a restore. */
  readonly namedOnly?: true;
  /** Whether it may replace a removed identity at another endpoint. An update may add only one such identity. */
  readonly swappable?: true;
  /** Whether it may move to another server. Its other fixed values may change in the same update. */
  readonly movable?: true;
  /** Set if its fixed values are not settings but follow from those at `path`, where errors are then reported. */
  readonly derived?: true;
}

export const identityRule = {
  id: "identity-changed",
  severity: "error",
  holds:
    "deployed stacks, organisations, nodes, servers, ledgers and smart contracts must keep their names, and nodes that others know by address must keep it",
  source:
    "project rule: keys and volumes are stored by name, and other quorum members keep connecting to the old address",
} as const satisfies RuleDescription;

const target = "deployment target";

/** Returns the identities of the deployment target and the servers. */
export function targetIdentities(plan: Plan): PlannedIdentity[] {
  return [
    {
      id: target,
      path: "cluster",
      fixed: { namespace: describeDeploymentTarget(plan) ?? "servers" },
      traits: [],
      within: [],
      reason: "a running network cannot be moved",
      alternative: "deploy the new network in a separate stack",
    },
    ...plan.servers.map(({ name, address }) => ({
      id: `server ${name}`,
      path: `servers.${name}`,
      fixed: {},
      traits: [`address ${address}`],
      within: [],
      reason: "its containers and volumes are stored in the state under its name",
      alternative: "keep the current name (it does not have to match the machine's host name)",
    })),
  ];
}

/** Returns the trait of a quorum member. @param server undefined on Kubernetes */
export function memberTrait(
  quorum: { readonly name: string; readonly kind: string },
  server: string | undefined,
): string {
  return server === undefined ? `member of ${quorum.name}` : `${quorum.kind} on ${server}`;
}

/**
 * Returns the identity of a quorum member.
 * @param ports the immutable ports, as setting → planned port name
 */
export function memberIdentity(
  plan: Plan,
  name: string,
  {
    ports,
    address = "fixed",
    within,
    ...rest
  }: Omit<PlannedIdentity, keyof Identity> & {
    readonly ports: Readonly<Record<string, string>>;
    readonly address?: "fixed" | "free";
  },
): PlannedIdentity {
  const [service] = allNamed(plan.services, name);
  const quorum = quorumWith(plan.quorums, name);
  if (!service || !quorum) throw new Error(`${name} is not a member of a quorum`);
  const [server] = allNamed(plan.servers, service.server);
  const fixed: Record<string, string> = server ? { server: server.name } : {};
  if (server && address === "fixed") fixed.address = server.address;
  for (const [setting, port] of Object.entries(ports)) {
    fixed[setting] = String(service.ports.find((one) => one.name === port)?.port);
  }
  return {
    ...rest,
    id: `node ${name}`,
    fixed,
    traits: [memberTrait(quorum, server?.name)],
    within: [...within, target, `server ${service.server}`],
  };
}

/** Returns the identities that a restore onto new servers must keep. */
export function inRestore(planned: readonly PlannedIdentity[]): PlannedIdentity[] {
  return planned.map((one) => {
    const { address: _address, ...fixed } = one.fixed;
    return one.namedOnly ? { ...one, fixed } : one;
  });
}

/** Returns one error for each rename and for each change of a fixed value. Additions and removals pass. */
export function identityChanges(
  deployed: readonly Identity[],
  planned: readonly PlannedIdentity[],
): Finding[] {
  const plannedIds = new Set(planned.map(({ id }) => id));
  const deployedById = Map.groupBy(deployed, ({ id }) => id);
  const removed = new Set(deployed.filter(({ id }) => !plannedIds.has(id)));
  const errors = new Map<string, Finding>();
  const swapped = planned.filter(({ id, swappable }) => swappable && !deployedById.has(id));
  for (const {
    id,
    path,
    fixed,
    traits,
    reason,
    alternative,
    insteadOfAddress = alternative,
    movable,
    derived,
  } of planned) {
    const refuse = (at: string, change: string, found: string, allowed: string, remedy?: string) =>
      errors.set(id, {
        path: at,
        rule: identityRule.id,
        severity: identityRule.severity,
        message: `${change}: ${reason}`,
        found,
        allowed,
        remedy: `${remedy ?? `restore ${allowed}`}; ${at.endsWith(".address") ? insteadOfAddress : alternative}`,
      });
    const before = deployedById.get(id)?.[0];
    if (before) {
      if (movable && before.fixed.server !== fixed.server) continue;
      const changed = Object.entries(before.fixed).find(([key, value]) => (fixed[key] ?? value) !== value);
      if (!changed) continue;
      const [key, value] = changed;
      const owner = key === "address" ? `servers.${fixed.server}` : path;
      refuse(
        derived ? path : `${owner}.${key}`,
        `the ${key} of ${id} cannot change`,
        fixed[key] ?? "",
        value,
        !derived && /port$/i.test(key)
          ? `set ${key} to ${value}, and give each new node on its server an explicit ${key}, because automatic ports depend on the server's other nodes`
          : undefined,
      );
    } else {
      const isSwap = swapped.length === 1 && swapped[0]?.id === id;
      // A pod has no `server`. Its address follows from its name.
      const keepsEndpoint = (one: Identity) => "server" in fixed && one.fixed.port === fixed.port;
      const old = [...removed].find(
        (one) => one.traits.some((trait) => traits.includes(trait)) && (!isSwap || keepsEndpoint(one)),
      );
      if (!old) continue;
      removed.delete(old);
      refuse(path, `${old.id} cannot be renamed`, id, old.id);
    }
  }
  const causes = planned.flatMap(({ id, within }) =>
    within.some((outer) => errors.has(outer)) ? [] : (errors.get(id) ?? []),
  );
  return causes.filter((one) => causes.find(({ path }) => path === one.path) === one);
}

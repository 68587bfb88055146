import type { Plan } from "../topology/plan/model/plan.js";
import type { PlannedService } from "../topology/plan/model/service.js";
import { byName } from "../topology/plan/names.js";
import { UsageError } from "./errors.js";

/** The `services` argument, for commander's `.argument(name, description)`. */
export const servicesArgument = ["[services...]", "service names or patterns (default: all)"] as const;

/** Help on selectors, shared by all commands that take services. */
export const selectionHelp = `
Select services by name or with a selector:

  role:peer   services with this role
  server:k1   services on this server
  org:Org5    services that belong to this organisation

The name of a smart contract selects all its services, and CONTRACT-CHANNEL-NODE selects one, whatever its build.
To select the whole ordering service, use org: with the name of the ordering organisation.
In a federated-learning network, org:union selects the union's services.
Patterns can contain the wildcards * and ?, which you must quote in the shell. If you pass several patterns, a service
is selected if it matches any of them.`;

const kinds = ["role", "server", "org"] as const;

/** The service property that a pattern matches. */
type Kind = (typeof kinds)[number] | "service";

/**
 * Returns the services that match any pattern, in plan order (phase, then name); all if there is no pattern.
 * @throws UsageError with the available values if a pattern matches nothing.
 */
export function selectServices(plan: Plan, patterns: readonly string[]): readonly PlannedService[] {
  if (patterns.length === 0) return plan.services;
  const matchers = patterns.map((pattern) => matcherOf(plan, pattern));
  return plan.services.filter((service) => matchers.some((matches) => matches(service)));
}

/**
 * Returns the only service that matches a pattern.
 * @throws UsageError when it matches none or several.
 */
export function selectService(plan: Plan, pattern: string): PlannedService {
  const [service, ...more] = selectServices(plan, [pattern]);
  if (service === undefined || more.length > 0)
    throw new UsageError(
      `${pattern} matches ${1 + more.length} services, but exactly one is required: ` +
        [...(service ? [service] : []), ...more].map(({ name }) => name).join(", "),
    );
  return service;
}

function matcherOf(plan: Plan, pattern: string): (service: PlannedService) => boolean {
  const { kind, glob } = parsed(pattern);
  const { plural, namesOf } = selectors[kind];
  const desired = globPattern(glob);
  const matches = (service: PlannedService) => namesOf(service).some((name) => desired.test(name));
  if (!plan.services.some(matches)) {
    const known = new Set(plan.services.flatMap((service) => namesOf(service).slice(0, 1)));
    throw new UsageError(
      `no ${kind === "org" ? "organisation's service" : kind} matches ${pattern}; ` +
        `stack ${plan.stack} has ${plural}: ${[...known].sort(byName).join(", ")}` +
        (kind === "service" ? `. Other selectors: ${kinds.map((one) => `${one}:…`).join(" ")}` : ""),
    );
  }
  return matches;
}

/** For each kind of pattern: its plural, and the names that it is matched against. Messages show the first name. */
const selectors: Readonly<Record<Kind, { plural: string; namesOf(service: PlannedService): string[] }>> = {
  service: {
    plural: "services",
    namesOf: ({ name, container, stableName = name, groupName = name }) => [
      stableName,
      name,
      container,
      groupName,
    ],
  },
  role: { plural: "roles", namesOf: ({ role }) => [role] },
  server: { plural: "servers", namesOf: ({ server }) => [server] },
  org: { plural: "organisations", namesOf: ({ owner }) => (owner === undefined ? [] : [owner]) },
};

function parsed(pattern: string): { readonly kind: Kind; readonly glob: string } {
  const at = pattern.indexOf(":");
  if (at < 0) return { kind: "service", glob: pattern };
  const word = pattern.slice(0, at);
  const kind = kinds.find((one) => one === word);
  if (!kind)
    throw new UsageError(
      `${pattern}: unknown selector ${word}: (use a service name or one of ${kinds.map((one) => `${one}:…`).join(", ")})`,
    );
  return { kind, glob: pattern.slice(at + 1) };
}

function globPattern(glob: string): RegExp {
  const escaped = glob.replaceAll(/[.+^${}()|[\]\\]/g, "\\$&");
  return new RegExp(`^${escaped.replaceAll("*", ".*").replaceAll("?", ".")}$`);
}

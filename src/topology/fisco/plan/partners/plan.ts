/** The part of a chain's plan that comes from the files of other owners. */
import { type Finding, formatPath, type RuleDescription } from "../../../../config/findings.js";
import type { Sealed } from "../../../../protocols/exchange.js";
import { requestedKey } from "../../../../protocols/fisco/certificate.js";
import { faultTolerance, sum } from "../../../../protocols/fisco/fault-tolerance.js";
import { isOlder } from "../../../../protocols/fisco/release.js";
import { isSameKey } from "../../../../protocols/formats/certificate-summary.js";
import type { PlannedPartner } from "../../../plan/model/plan.js";
import { sortedEntries } from "../../../plan/names.js";
import { groupedBy } from "../../../plan/services-on.js";
import type { Violation } from "../../../rules/rule.js";
import { nodeKind } from "../roles.js";
import type {
  FiscoContext,
  FiscoPartner,
  FiscoPlan,
  Invitation,
  JoinRequest,
  PartnerNode,
} from "../types.js";
import { genesisValue, pending } from "./files.js";

declare module "../../../plan/context.js" {
  interface Packages {
    /** The valid files of `fisco.partners`, by name, and that of `fisco.invitation`. */
    readonly fiscoExchange?: {
      readonly requests: Readonly<Record<string, Sealed<JoinRequest>>>;
      readonly invitation?: Sealed<Invitation> | undefined;
    };
  }
}

/** Rejects the file of another owner that does not fit the stack. */
export const partnerFileRule = {
  id: "fisco-partner-file",
  severity: "error",
  holds:
    "a request or invitation must be valid, be meant for this agency, key and chain, repeat no node ID or endpoint, and not be older than the one in use",
  source: "project rule: the files of other owners are untrusted",
} as const satisfies RuleDescription;

/** Limits the weight of each partner. */
export const partnerWeightRule = {
  id: "fisco-partner-weight",
  severity: "error",
  holds: "each partner must hold less than a third of the weight",
  source:
    "project rule: with more, a partner could halt the chain and block its own removal, or fork the chain by restoring a backup",
} as const satisfies RuleDescription;

/** Returns the error for the file of a partner or, without a name, for the invitation. */
export function fileFinding(partner: string | undefined, message: string, more: Partial<Violation> = {}) {
  return {
    path: formatPath(partner === undefined ? ["fisco", "invitation"] : ["fisco", "partners", partner]),
    rule: partnerFileRule.id,
    severity: partnerFileRule.severity,
    message,
    remedy: "ask its sender for a new file, and import that with npx consortium org import",
    ...more,
  } satisfies Finding;
}

/** Returns the partners of a founder's stack, or the invitation of an agency's stack. */
export function planOwners({ fisco, packages }: FiscoContext): Pick<FiscoPlan, "partners" | "invitation"> {
  const { requests = {}, invitation = pending } = packages.fiscoExchange ?? {};
  if (fisco.invitation !== undefined) return { invitation };
  const partners = sortedEntries(fisco.partners ?? {}).flatMap(([name, settings]): FiscoPartner[] => {
    const request = Object.hasOwn(requests, name) ? requests[name] : undefined;
    if (!request) return [];
    const nodes = request.nodes.map((node) => {
      const { role = node.role, weight = node.weight || 1 } = settings.nodes?.[node.name] ?? {};
      return {
        ...node,
        name: `${name}/${node.name}`,
        agency: name,
        role,
        weight: role === "sealer" ? weight : 0,
      };
    });
    return [{ name, request, nodes }];
  });
  return partners.length > 0 ? { partners } : {};
}

/** Returns the nodes of a founder's partners. */
export function partnerNodes({ partners = [] }: Pick<FiscoPlan, "partners">): PartnerNode[] {
  return partners.flatMap(({ nodes }) => nodes);
}

/** Returns the invitation of an agency's stack, once it is imported. */
export function invitationOf({ invitation }: Pick<FiscoPlan, "invitation">): Sealed<Invitation> | undefined {
  return invitation === pending ? undefined : invitation;
}

/** Checks whether a chain has several owners. */
export function isShared({ partners, invitation }: Pick<FiscoPlan, "partners" | "invitation">): boolean {
  return partners !== undefined || invitation !== undefined;
}

/** Returns the nodes of the other owners, for the firewall rules. Either side of a pair of nodes may dial. */
export function otherOwners(chain: FiscoPlan): PlannedPartner[] {
  const invitation = invitationOf(chain);
  const nodes = invitation?.nodes.filter(({ agency }) => agency !== invitation.agency) ?? partnerNodes(chain);
  return [...groupedBy(nodes, ({ agency }) => agency)].map(([name, own]) => ({
    name,
    sources: [...new Set(own.map(({ address }) => address))],
    dials: [{ role: nodeKind(chain).role, port: "p2p" }],
    endpoints: own.map(({ address, p2pPort }) => ({ address, port: p2pPort })),
  }));
}

/** Returns at most one error for each file that does not fit the stack file. */
export function ownerFindings(chain: FiscoPlan, { partners }: FiscoContext["fisco"]): Finding[] {
  const invitation = invitationOf(chain);
  const problem = invitation && invitationProblem(chain, invitation);
  if (problem) return [fileFinding(undefined, problem)];
  const { weight, mayFail } = chain.tolerance;
  return (chain.partners ?? []).flatMap((partner): Finding[] => {
    const { name, request, nodes } = partner;
    const message = requestProblem(chain, partner);
    if (message) return [fileFinding(name, message)];
    const listed = request.nodes.map((node) => node.name);
    const unknown = Object.keys(partners?.[name]?.nodes ?? {}).find((node) => !listed.includes(node));
    if (unknown !== undefined)
      return [
        fileFinding(name, `the request has no node ${unknown}`, {
          found: unknown,
          allowed: listed.join(", "),
          remedy: `correct or remove fisco.partners.${name}.nodes.${unknown}`,
        }),
      ];
    const held = sum(nodes.map((node) => node.weight));
    if (held <= mayFail) return [];
    const tooHeavy = fileFinding(name, `${name} could halt the chain on its own`, {
      found: `weight ${held} of ${weight}`,
      allowed: `at most ${mayFail}`,
      remedy: `add sealers or weight to the other agencies, or give ${name} fewer sealers or a lower weight`,
    });
    return [{ ...tooHeavy, rule: partnerWeightRule.id }];
  });
}

function requestProblem(chain: FiscoPlan, { name, request, nodes }: FiscoPartner): string | undefined {
  if (request.agency !== name) return `the request is from ${request.agency}, not ${name}`;
  const [asked, own] = [request, chain].map(({ chainId, groupId }) => `${chainId}/${groupId}`);
  if (asked !== own) return `the request is for the chain and group ${asked}, not ${own}`;
  const partners = (chain.partners ?? []).filter((other) => other.name !== name);
  const duplicate = [...chain.agencies, ...partners].find(
    (one) => one.name.toLowerCase() === name.toLowerCase(),
  );
  if (duplicate) return `the chain already has an agency ${duplicate.name}`;
  const key = requestedKey(request.csr);
  const holder = partners.find((other) => isSameKey(requestedKey(other.request.csr), key));
  if (holder) return `${holder.name} has the same CA key`;
  for (const other of [...chain.nodes, ...partnerNodes({ partners })])
    for (const node of nodes) {
      if ("id" in other && other.id === node.id) return `${node.name} has the node ID of ${other.name}`;
      if (other.address === node.address && other.p2pPort === node.p2pPort)
        return `${node.name} has the endpoint of ${other.name}`;
    }
  return undefined;
}

function invitationProblem(chain: FiscoPlan, invitation: Invitation): string | undefined {
  const agency = chain.agencies[0]?.name;
  if (invitation.agency !== agency) return `the invitation is for ${invitation.agency}, not ${agency}`;
  const offered = ["chain_id", "group_id"].map((key) => genesisValue(invitation, key)).join("/");
  const own = `${chain.chainId}/${chain.groupId}`;
  if (offered !== own) return `the invitation is for the chain and group ${offered}, not ${own}`;
  const version = invitation.version ?? genesisValue(invitation, "compatibility_version") ?? "";
  return isOlder(chain.version, version)
    ? `the chain needs nodes of version ${version} or later, but fisco.version is ${chain.version}`
    : undefined;
}

/** Returns the fault tolerance of the stack's and its partners' sealers. */
export function plannedTolerance(chain: Pick<FiscoPlan, "nodes" | "partners">): FiscoPlan["tolerance"] {
  return faultTolerance([...chain.nodes, ...partnerNodes(chain)].map(({ weight }) => weight));
}

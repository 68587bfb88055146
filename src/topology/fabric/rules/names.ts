import type { FabricSettings } from "../../../config/fabric/schema.js";
import { usesBrokers } from "../../../protocols/fabric/consensus-traits.js";
import type { Plan } from "../../plan/model/plan.js";
import { nodeName } from "../../plan/names.js";
import { addressesOf } from "../../plan/placement/addresses.js";
import { hostNameProblem } from "../../rules/host-name.js";
import { type Named, type Rule, repeated } from "../../rules/rule.js";
import { certificateNames } from "../plan/certificate-names.js";
import { endpointText } from "../plan/endpoints.js";
import { clustersOf } from "../plan/ordering/clusters.js";
import { operator } from "../plan/ordering/kafka/messaging.js";
import { everyOrganization, monitorUser, type WrittenOrganization } from "../plan/organizations.js";
import { hasFabric, type PlanWithFabric } from "../plan/types.js";

/** Longest common name of a certificate (RFC 5280, ub-common-name). */
const longest = 64;

/** Every name that becomes a certificate's common name is short enough for it. */
export const nameLength: Rule<FabricSettings> = {
  id: "name-length",
  severity: "error",
  holds:
    "a name including its domain must not exceed 64 characters, the limit for a certificate's common name",
  source: "RFC 5280, ub-common-name",
  check(fabric, at) {
    const names = everyOrganization(fabric).flatMap(
      ({ domain, path, nodes, fabricCa, users, signer }): Named[] => [
        // The longest name that every organisation needs.
        { name: `${signer ? monitorUser : "Admin"}@${domain}`, path: [...path, "domain"] },
        ...[...nodes, fabricCa ?? []]
          .flat()
          .map((one) => ({ name: nodeName(one.name, domain), path: one.path })),
        ...users.map((user, index) => ({ name: `${user}@${domain}`, path: [...path, "users", index] })),
      ],
    );
    return names
      .filter(({ name }) => name.length > longest)
      .map(({ name, path }) =>
        at(path, {
          message: "too long for a certificate's common name",
          found: `${name} (${name.length} characters)`,
          allowed: `${longest} characters with its domain`,
          remedy: "shorten the name or the domain",
        }),
      );
  },
};

/** First labels of an organisation's CA names: ca.example.com, tlsca.example.com, adminca.example.com. */
const caNames = ["ca", "tlsca", "adminca"];

/**
 * A node must not be named like one of its organisation's CAs. A broker or ZooKeeper server must not be named like the
 * health check client. Otherwise two certificates would have the same subject.
 */
export const nameReserved: Rule<FabricSettings> = {
  id: "name-reserved",
  severity: "error",
  holds:
    "orderers and peers must not be named ca, tlsca or adminca. Brokers and ZooKeeper servers must not be named operator",
  source: "Fabric's cryptogen: an organisation's CAs are ca.DOMAIN and tlsca.DOMAIN; project rule",
  check(fabric, at) {
    const nodes = everyOrganization(fabric).flatMap((organization) => organization.nodes);
    const members = clustersOf(fabric.ordering).flatMap(([role, cluster]) =>
      Object.keys(cluster).map((name) => ({ name, path: ["ordering", role, name] })),
    );
    const reservedNameFindings = (named: readonly Named[], taken: readonly string[], owner: string) =>
      named
        .filter(({ name }) => taken.includes(name.toLowerCase()))
        .map(({ name, path }) =>
          at(path, {
            message: `this name is reserved for ${owner}`,
            found: name,
            allowed: `any name but ${taken.join(" and ")}`,
            remedy: "choose another name",
          }),
        );
    return [
      ...reservedNameFindings(nodes, caNames, "the organisation's CA"),
      ...reservedNameFindings(members, [operator], "the clusters' health check client"),
    ];
  },
};

interface HostName extends Named {
  /** A suggested valid name. */
  readonly alternative: string;
}

/** ZooKeeper and Kafka use unqualified host names. Orderer and peer names include their organisation's domain. */
export const hostName: Rule<FabricSettings> = {
  id: "host-name",
  severity: "error",
  holds: "a service's host name must not parse as an IP address or be reserved for the local machine",
  source: "inet_aton and Java's InetAddress; RFC 6761; Docker's /etc/hosts",
  check(fabric, at) {
    const names: HostName[] = [
      ...clustersOf(fabric.ordering).flatMap(([role, members]) =>
        Object.entries(members).map(([name, { id }]) => ({
          name,
          path: ["ordering", role, name],
          alternative: `${role}${id}`,
        })),
      ),
      ...everyOrganization(fabric).flatMap(namesBelow),
    ];
    return names.flatMap(({ name, path, alternative }) => {
      const reason = hostNameProblem(name);
      if (reason === undefined) return [];
      return at(path, {
        message: "this name would not resolve to the service",
        found: `${name}: ${reason}`,
        allowed: "a name that resolves only through the stack's host entries",
        remedy: `choose another name, e.g. ${alternative}`,
      });
    });
  },
};

/** Returns the names of an organisation's nodes, or only the domain if it makes all of them invalid. */
function namesBelow({ domain, path, nodes }: WrittenOrganization): HostName[] {
  if (hostNameProblem(nodeName("node", domain)) !== undefined)
    return [{ name: nodeName("node", domain), path: [...path, "domain"], alternative: "org1.example.com" }];
  return nodes.map((node) => ({
    name: nodeName(node.name, domain),
    path: node.path,
    alternative: `node${node.name}`,
  }));
}

/**
 * Every advertised endpoint must belong to a node and use a name from that node's certificate.
 */
export const certificateName: Rule<Plan> = {
  id: "certificate-name",
  severity: "error",
  holds: "every orderer and peer endpoint must use a name or address in the node's TLS certificate",
  source: "Fabric release notes 2.0 (Go 1.15): a server is identified only by its subject alternative names",
  check(plan, at) {
    if (!hasFabric(plan)) return [];
    const { external = {}, sans = {} } = plan.networks.fabric;
    const known = plan.services
      .filter(({ role }) => role === "orderer" || role === "peer")
      .flatMap((node) => {
        const { dnsNames, ipAddresses } = certificateNames(node.name, [
          ...addressesOf(plan, node.server),
          ...(sans[node.name] ?? []),
        ]);
        const ports = [
          ...node.ports.filter(({ name }) => name === "grpc"),
          ...[external[node.name] ?? []].flat(),
        ];
        return ports.flatMap(({ port }) => [...dnsNames, ...ipAddresses].map((name) => `${name}:${port}`));
      });
    const certified = new Set(known);
    return endpointsOf(plan)
      .filter(({ endpoint }) => !certified.has(endpoint))
      .map(({ endpoint, by }) =>
        at(["fabric"], {
          message: `${by} would connect to an endpoint that is in no certificate`,
          found: endpoint,
          allowed: "a node's name or its server's address, with its port",
          remedy: "report this as a bug: the planner generated this endpoint",
        }),
      );
  },
};

export const externalEndpointTwice: Rule<Plan> = {
  id: "external-endpoint-twice",
  severity: "error",
  holds: "each orderer and peer must have its own external endpoint",
  source: "project rule: peers and applications tell nodes apart by their endpoints",
  check({ networks: { fabric } }, at) {
    return repeated(Object.entries(fabric?.external ?? {}), ([, endpoint]) => endpointText(endpoint)).map(
      (same) =>
        at(["fabric"], {
          message: `${same.map(([node]) => node).join(" and ")} have the same external endpoint`,
          found: same[0] ? endpointText(same[0][1]) : "",
          allowed: "one node per endpoint",
          remedy: "forward a separate port to each node, and set it in the node's externalEndpoint",
        }),
    );
  },
};

/** Returns every advertised `name:port` with a description of the clients that connect to it. */
function endpointsOf({ services, networks: { fabric } }: PlanWithFabric) {
  const reported = (by: string, text: string | undefined) =>
    (text ?? "")
      .split(" ")
      .filter((endpoint) => endpoint !== "")
      .map((endpoint) => ({ endpoint, by }));
  return [
    ...Object.values(fabric.ordering.endpoints).flatMap(({ host, port }) =>
      reported("clients and peers", `${host}:${port}`),
    ),
    ...fabric.organizations.flatMap(({ name, anchors }) =>
      anchors.flatMap(({ host, port }) =>
        reported(`the other organisations' peers (anchors of ${name})`, `${host}:${port}`),
      ),
    ),
    ...services.flatMap(({ role, name, env }) =>
      role === "peer"
        ? [
            ...reported(name, env.CORE_PEER_GOSSIP_BOOTSTRAP),
            ...reported("other peers", env.CORE_PEER_GOSSIP_EXTERNALENDPOINT),
            ...reported("other peers", env.CORE_PEER_ADDRESS),
          ]
        : [],
    ),
  ];
}

/** Returns the peer organisation that `ordering.organization` repeats in two of name, MSP id and domain. */
function repeatedAsOrdering(fabric: FabricSettings): WrittenOrganization | undefined {
  if (!fabric.ordering.organization) return undefined;
  const [ordering, ...others] = everyOrganization(fabric);
  const fields = ["name", "mspId", "domain"] as const;
  return others.find((one) => fields.filter((field) => one[field] === ordering?.[field]).length >= 2);
}

/** Returns the organisations that must differ from each other, without a repetition that has its own error. */
export function distinctOrganizations(fabric: FabricSettings): WrittenOrganization[] {
  return everyOrganization(fabric).slice(repeatedAsOrdering(fabric) ? 1 : 0);
}

export const organizationTwice: Rule<FabricSettings> = {
  id: "organization-twice",
  severity: "error",
  holds: "`ordering.organization` must not also be an organisation with peers",
  source: "project rule: each organisation is declared once",
  check(fabric, at) {
    const { name } = repeatedAsOrdering(fabric) ?? {};
    if (name === undefined) return [];
    return at(["ordering", "organization"], {
      message: "this organisation is also declared with peers",
      found: name,
      allowed: "an organisation that runs only orderers",
      remedy: usesBrokers(fabric.ordering)
        ? "Kafka's orderers need an organisation of their own: use a value such as { name: Orderer, mspId: OrdererMSP, domain: example.com }"
        : `remove the key, and move fabric.ordering.orderers to fabric.organizations.${name}.orderers`,
    });
  },
};

/** Returns every organisation that has the same value in this field as an earlier one, with that one's name. */
function duplicates(fabric: FabricSettings, field: "mspId" | "domain") {
  return repeated(distinctOrganizations(fabric), (one) => one[field]).flatMap(([first, ...others]) =>
    others.map((one) => ({ value: one[field], path: [...one.path, field], owner: first?.name })),
  );
}

/** No two organisations share a membership service id: either could sign as the other. */
export const duplicateMspId: Rule<FabricSettings> = {
  id: "msp-id-twice",
  severity: "error",
  holds: "MSP ids must be unique, or one organisation could sign as another",
  source: "Fabric docs, msp.rst",
  check(fabric, at) {
    return duplicates(fabric, "mspId").map(({ value, path, owner }) =>
      at(path, {
        message: "another organisation has the same MSP id",
        found: `${value}, which is also used by ${owner}`,
        allowed: "a unique id",
        remedy: "change the mspId of one of the organisations",
      }),
    );
  },
};

/** No two organisations share a domain: their nodes and certificates would have the same names. */
export const duplicateDomain: Rule<FabricSettings> = {
  id: "domain-twice",
  severity: "error",
  holds: "domains must be unique, because node and certificate names include them",
  source: "project rule",
  check(fabric, at) {
    return duplicates(fabric, "domain").map(({ value, path, owner }) =>
      at(path, {
        message: "another organisation has the same domain",
        found: `${value}, which is also used by ${owner}`,
        allowed: "a unique domain",
        remedy: `change the domain of one of the organisations, e.g. to a subdomain of ${value}`,
      }),
    );
  },
};

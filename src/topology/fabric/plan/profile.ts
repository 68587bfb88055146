import type { PrivateKey } from "../../../protocols/fabric/pki/private-key.js";
import { certificatesIn } from "../../../protocols/formats/certificate-summary.js";
import type { PlannedService } from "../../plan/model/service.js";
import { parseEndpoint } from "./endpoints.js";
import { foreignMembers } from "./partners.js";
import type { PlannedOrganization, PlanWithFabric } from "./types.js";

/** Client timeouts in seconds, as in the SDKs' sample profiles. */
const timeout = { peer: { endorser: "300" }, orderer: "300" };

/** A node in a profile. Clients connect to its IP address and verify its TLS name, so they need no DNS. */
export interface ProfileNode {
  readonly url: string;
  /** The URL for clients in the cluster or the servers' network, when `url` is the external one. */
  readonly insideUrl?: string;
  readonly tlsCACerts: { readonly pem: string };
  readonly grpcOptions: { readonly "ssl-target-name-override": string; readonly hostnameOverride: string };
}

/** An organisation in a profile. Only the private part has the identities. */
export interface ProfileOrganization {
  readonly mspid: string;
  readonly peers: readonly string[];
  readonly certificateAuthorities: readonly string[];
  /** Clients by name (Go SDK). */
  readonly users?: Readonly<Record<string, { readonly cert: Pem; readonly key: Pem }>>;
  /** The admin (Node and Java SDK). */
  readonly adminPrivateKey?: Pem;
  readonly signedCert?: Pem;
}

interface Pem {
  readonly pem: string;
}

/** A connection profile in the SDKs' common format, version 1.0.0. */
export interface ConnectionProfile {
  readonly name: string;
  readonly version: "1.0.0";
  readonly client: {
    readonly organization: string;
    readonly connection: { readonly timeout: typeof timeout };
  };
  readonly organizations: Readonly<Record<string, ProfileOrganization>>;
  readonly orderers: Readonly<Record<string, ProfileNode>>;
  readonly peers: Readonly<Record<string, ProfileNode>>;
  readonly channels: Readonly<Record<string, ProfileChannel>>;
  /** Absent if the organisation has no Fabric CA, and no client CA has a `url`. */
  readonly certificateAuthorities?: Readonly<Record<string, ProfileCa>>;
}

/** As in fabric-samples, test-network/organizations/ccp-template.json, which turns `verify` off. */
interface ProfileCa extends Pick<ProfileNode, "url" | "insideUrl"> {
  readonly caName?: string;
  /** The address of a load balancer, to which the client must resolve the host of `url`. */
  readonly address?: string;
  readonly tlsCACerts: { readonly pem: readonly string[] };
  readonly httpOptions: { readonly verify: true };
}

interface ProfileChannel {
  readonly orderers: readonly string[];
  readonly peers: Readonly<Record<string, Record<keyof typeof everyUse, boolean>>>;
}

const everyUse = {
  endorsingPeer: true,
  chaincodeQuery: true,
  ledgerQuery: true,
  eventSource: true,
  discover: true,
};
const onlyEndorsing = {
  endorsingPeer: true,
  chaincodeQuery: false,
  ledgerQuery: false,
  eventSource: false,
  discover: false,
};

/** The TLS CA certificates of the stack's nodes, as PEM. */
export interface ProfileTlsCas {
  /** By the name of the organisation. */
  readonly peers: Readonly<Record<string, string>>;
  readonly orderers: string;
}

/**
 * Builds the public part of an organisation's connection profile: its own peers, the orderers, and the other peers of its
 * channels. Those only endorse, which an SDK needs if it does not use service discovery.
 */
export function connectionProfile(
  plan: Pick<PlanWithFabric, "stack" | "services" | "networks">,
  organization: PlannedOrganization,
  tlsCas: ProfileTlsCas,
): ConnectionProfile {
  const orderers = plan.services.filter(({ role }) => role === "orderer");
  const ordererNames = orderers.map(({ name }) => name);
  const { fabric } = plan.networks;
  const channels = fabric.channels.filter(({ organizations }) => organizations.includes(organization.name));
  const others = fabric.organizations
    .filter(({ name }) => name !== organization.name)
    .map((one) => ({
      ...one,
      peers: one.peers.filter((peer) => channels.some(({ peers }) => peers.includes(peer))),
    }))
    .filter(({ peers }) => peers.length > 0);
  const peersOf = ({ name, peers }: PlannedOrganization) =>
    nodes(
      plan.services.filter((one) => one.role === "peer" && peers.includes(one.name)),
      tlsCas.peers[name] ?? "",
    );
  const foreign = channels.flatMap((channel) => foreignMembers(fabric, channel));
  const foreignNodes = (role: "peers" | "orderers", members = foreign) =>
    Object.fromEntries(
      members.flatMap((member) =>
        member[role].map((endpoint): [string, ProfileNode] => {
          const { host, port } = parseEndpoint(endpoint);
          const grpcOptions = { "ssl-target-name-override": host, hostnameOverride: host };
          const url = `grpcs://${fabric.hostAliases?.[host] ?? host}:${port}`;
          return [endpoint, { url, tlsCACerts: { pem: member.tlsCas }, grpcOptions }];
        }),
      ),
    );
  const deployed = plan.services
    .filter(({ name }) => name === organization.fabricCa?.service)
    .map(({ name, ports: [api] }) => ({
      name,
      url: `https://${api?.address}:${api?.port}`,
      caName: name,
      tlsCas: certificatesIn(tlsCas.peers[organization.name] ?? ""),
    }));
  const servers = [...deployed, ...(organization.caServers ?? [])];
  const cas = servers.map(({ name, tlsCas, ...server }): [string, ProfileCa] => [
    name,
    { ...server, tlsCACerts: { pem: tlsCas }, httpOptions: { verify: true } },
  ]);
  return {
    name: `${plan.stack}-${organization.name}`,
    version: "1.0.0",
    client: { organization: organization.name, connection: { timeout } },
    organizations: {
      ...Object.fromEntries(
        foreign.map(({ mspId, peers: own }) => [
          mspId,
          { mspid: mspId, peers: own, certificateAuthorities: [] },
        ]),
      ),
      ...Object.fromEntries(
        others.map(({ name, mspId, peers }) => [name, { mspid: mspId, peers, certificateAuthorities: [] }]),
      ),
      [organization.name]: {
        mspid: organization.mspId,
        peers: organization.peers,
        certificateAuthorities: cas.map(([name]) => name),
      },
    },
    ...(cas.length > 0 && { certificateAuthorities: Object.fromEntries(cas) }),
    orderers: { ...nodes(orderers, tlsCas.orderers), ...foreignNodes("orderers") },
    peers: Object.assign({}, ...[organization, ...others].map(peersOf), foreignNodes("peers")),
    channels: Object.fromEntries(
      channels.map((channel) => {
        const members = foreignMembers(fabric, channel);
        const own = organization.peers.filter((peer) => channel.peers.includes(peer));
        const endorsers = [
          ...channel.peers.filter((peer) => !own.includes(peer)),
          ...Object.keys(foreignNodes("peers", members)),
        ];
        return [
          channel.name,
          {
            // A partner's bundle does not say which channels its orderers serve.
            orderers: channel.invitation ? Object.keys(foreignNodes("orderers", members)) : ordererNames,
            peers: Object.fromEntries([
              ...own.map((peer) => [peer, everyUse]),
              ...endorsers.map((peer) => [peer, onlyEndorsing]),
            ]),
          },
        ];
      }),
    ),
  };
}

/** Adapts a profile for external clients. @param outside `host:port` by node; other nodes are unchanged */
export function withExternalEndpoints(
  profile: ConnectionProfile,
  outside: Readonly<Record<string, string>>,
): ConnectionProfile {
  return withUrls(profile, (name, { url }) =>
    outside[name] ? { url: url.replace(/\/\/.*/, `//${outside[name]}`), insideUrl: url } : { url },
  );
}

/**
 * Lets clients call a CA behind a load balancer by its name. That address is assigned after the TLS certificate is issued,
 * and `fabric-ca-client`, unlike a gRPC client, cannot verify another name than the one that it dials.
 */
export function withCaByName(
  profile: ConnectionProfile,
  { cluster, networks }: Pick<PlanWithFabric, "cluster" | "networks">,
  { fabricCa }: PlannedOrganization,
): ConnectionProfile {
  const name = fabricCa?.service ?? "";
  const { certificateAuthorities: cas } = profile;
  const ca = cas?.[name];
  const isBalanced = cluster?.outside?.type === "LoadBalancer" && !networks.fabric.external?.[name];
  if (!isBalanced || !ca?.insideUrl) return profile;
  const { hostname: address } = new URL(ca.url);
  const url = ca.url.replace(address, name);
  return { ...profile, certificateAuthorities: { ...cas, [name]: { ...ca, url, address } } };
}

type Urls = Pick<ProfileNode, "url" | "insideUrl">;

/** Replaces the URLs of a profile's orderers, peers and CAs. */
export function withUrls(
  profile: ConnectionProfile,
  urlsOf: (name: string, urls: Urls) => Urls,
): ConnectionProfile {
  const changed = <Entry extends Urls>(all: Readonly<Record<string, Entry>>) =>
    Object.fromEntries(
      Object.entries(all).map(([name, entry]) => {
        const { insideUrl: _, ...rest } = entry;
        return [name, { ...rest, ...urlsOf(name, entry) }];
      }),
    );
  const { orderers, peers, certificateAuthorities } = profile;
  return {
    ...profile,
    orderers: changed(orderers),
    peers: changed(peers),
    ...(certificateAuthorities && { certificateAuthorities: changed(certificateAuthorities) }),
  };
}

/** Certificate and key of an identity, PEM. */
export interface ProfileIdentity {
  readonly certificate: string;
  readonly key: PrivateKey;
}

/** Adds the organisation's identities to a profile. The result is secret. */
export function privateProfile(
  profile: ConnectionProfile,
  all: Readonly<Record<string, ProfileIdentity>>,
): ConnectionProfile {
  const name = profile.client.organization;
  const organization = profile.organizations[name];
  if (!organization) throw new Error(`the profile ${profile.name} has no entry for organisation ${name}`);
  const identities = Object.fromEntries(
    Object.entries(all).flatMap(([user, { certificate, key }]) =>
      typeof key === "string" ? [[user, { certificate, key }]] : [],
    ),
  );
  const { Admin: admin } = identities;
  return {
    ...profile,
    organizations: {
      ...profile.organizations,
      [name]: {
        ...organization,
        users: Object.fromEntries(
          Object.entries(identities).map(([user, { certificate, key }]) => [
            user,
            { cert: { pem: certificate }, key: { pem: key } },
          ]),
        ),
        ...(admin ? { adminPrivateKey: { pem: admin.key }, signedCert: { pem: admin.certificate } } : {}),
      },
    },
  };
}

function nodes(services: readonly PlannedService[], pem: string): Record<string, ProfileNode> {
  return Object.fromEntries(
    services.map(({ name, ports }): [string, ProfileNode] => {
      const grpc = ports.find((port) => port.name === "grpc");
      if (!grpc) throw new Error(`${name} has no grpc port`);
      const grpcOptions = { "ssl-target-name-override": name, hostnameOverride: name };
      return [name, { url: `grpcs://${grpc.address}:${grpc.port}`, tlsCACerts: { pem }, grpcOptions }];
    }),
  );
}

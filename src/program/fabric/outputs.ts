import * as pulumi from "@pulumi/pulumi";
import { peerServices, relaysOf } from "../../actions/fabric/relays.js";
import { endpointText } from "../../topology/fabric/plan/endpoints.js";
import {
  connectionProfile,
  privateProfile,
  withCaByName,
  withExternalEndpoints,
} from "../../topology/fabric/plan/profile.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { DeploymentTarget } from "../deployment-target.js";
import type { DeployedNetwork } from "../network-type.js";
import type { ChannelOrganization } from "./channel-operation.js";
import { fabricNode, ordererNodes } from "./locations.js";
import { administrators } from "./ordering.js";
import type { OrganizationPki, OwnOrganization } from "./organization.js";
import { bundleSpec } from "./public-bundle.js";

declare module "../network-type.js" {
  interface NetworkTypeOutputs {
    /**
     * Connection profile of each organisation, without keys. Marked as secret only because Pulumi would otherwise print
     * its certificates after every update.
     */
    readonly connectionProfiles: pulumi.Output<Readonly<Record<string, unknown>>>;
    /** The same profiles, with the certificates and keys of each organisation's users. Secret. */
    readonly privateProfiles: pulumi.Output<unknown>;
  }
}

/** The client certificates of ZooKeeper and Kafka, and the expiry date of each of their certificates. */
interface MessagingKeys extends Pick<OrganizationPki, "expiry"> {
  readonly clients: unknown;
}

/** The keys and addresses of a deployed network. */
interface OutputSources {
  /** The orderers' TLS CA certificates. */
  readonly ordererTlsCa: pulumi.Output<string>;
  /** Hashes of block 0, by channel. */
  readonly genesisHashes: ReadonlyMap<string, pulumi.Output<string>>;
  /** All organisations whose keys this stack holds. */
  readonly organizations: readonly OwnOrganization[];
  readonly messaging: MessagingKeys | undefined;
  readonly outside: DeploymentTarget["outside"];
}

/** Builds a network's outputs from its plan and keys. */
export function fabricOutputs(
  plan: PlanWithFabric,
  sources: OutputSources,
  members: readonly ChannelOrganization[],
): DeployedNetwork {
  const {
    ordererTlsCa,
    organizations,
    messaging,
    outside = pulumi.output<Record<string, string>>({}),
  } = sources;
  const external = Object.fromEntries(
    Object.entries(plan.networks.fabric.external ?? {}).map(([node, at]) => [node, endpointText(at)]),
  );
  const tlsCas = pulumi.output({
    peers: Object.fromEntries(members.map(({ organization, pki }) => [organization.name, pki.tlsCaBundle])),
    orderers: ordererTlsCa,
  });
  const profiles = members.map(({ organization, pki }) => ({
    organization: organization.name,
    pki,
    profile: pulumi.all([tlsCas, outside]).apply(([cas, dialled]) => {
      const profile = withExternalEndpoints(connectionProfile(plan, organization, cas), {
        ...dialled,
        ...external,
      });
      return withCaByName(profile, plan, organization);
    }),
  }));
  return {
    version: plan.networks.fabric.version,
    endpoints: { ...endpointsOf(plan), ...external },
    own: {
      connectionProfiles: pulumi.secret(
        Object.fromEntries(profiles.map(({ organization, profile }) => [organization, profile])),
      ),
      privateProfiles: pulumi.secret(
        Object.fromEntries(
          profiles.map(({ organization, pki, profile }) => [
            organization,
            pulumi
              .all([profile, userIdentities(pki)])
              .apply(([known, users]) => privateProfile(known, users)),
          ]),
        ),
      ),
    },
    certificates: pulumi.output(
      Object.fromEntries(
        [...organizations.map(({ pki }) => pki), ...(messaging ? [messaging] : [])].flatMap(({ expiry }) => [
          ...expiry,
        ]),
      ),
    ),
    operations: operationsOutput(plan, sources, members),
  };
}

/** Builds the secret output from which commands take their endpoints and identities. */
function operationsOutput(
  plan: PlanWithFabric,
  { ordererTlsCa, genesisHashes, organizations, messaging }: OutputSources,
  members: readonly ChannelOrganization[],
) {
  const { ordering } = plan.networks.fabric;
  const owner =
    organizations.find(({ planned }) => planned.name === ordering.organizations[0]?.name) ?? organizations[0];
  return pulumi.secret({
    stack: plan.stack,
    ...(messaging ? { messaging: messaging.clients } : {}),
    orderers: { tlsCaCertificate: ordererTlsCa, nodes: ordererNodes(plan) },
    ...(owner ? { administrators: administrators(plan, owner, organizations) } : {}),
    ordering: organizations
      .filter(({ planned }) => planned.orderers.length > 0)
      .map(({ planned: { name }, pki }) => ({
        name,
        ...bundleSpec(pki),
        tlsCaCertificate: pki.tlsCaBundle,
        identities: userIdentities(pki),
        client: pki.ordererAdmin,
      })),
    organizations: members.map(({ organization, pki, adminContext }) => ({
      name: organization.name,
      ...bundleSpec(pki),
      tlsCaCertificate: pki.tlsCaBundle,
      server: adminContext.server,
      peers: peerServices(plan, organization).map(fabricNode),
      identities: userIdentities(pki),
      requested: pki.requested,
      ...(pki.registrar && { fabricCa: { name: organization.fabricCa?.service, registrar: pki.registrar } }),
    })),
    channels: plan.networks.fabric.channels.map(
      ({ name, organizations: own, peers, invitation, chaincodes }) => ({
        name,
        genesisHash: genesisHashes.get(name),
        organizations: own,
        peers,
        ...(invitation && {
          relays: relaysOf(plan, organizations, { organizations: own, peers, invitation }),
        }),
        chaincodes: chaincodes
          .filter(({ isNext }) => !isNext)
          .map(({ name: chaincode, check }) => ({
            name: chaincode,
            ...(check ? { check } : {}),
          })),
      }),
    ),
  });
}

/** Returns `name → address:port` for the services that clients connect to. */
function endpointsOf(plan: Plan): Record<string, string> {
  return Object.fromEntries(
    plan.services
      .filter((service) => service.role === "orderer" || service.role === "peer")
      .map(fabricNode)
      .map(({ name, address, port }) => [name, `${address}:${port}`]),
  );
}

const userIdentities = ({ people }: OrganizationPki) => Object.fromEntries(people);

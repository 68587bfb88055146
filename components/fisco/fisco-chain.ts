import * as pulumi from "@pulumi/pulumi";
import type { FiscoGenesisResult } from "../../src/actions/fisco/genesis-settings.js";
import { otherCertificates } from "../../src/program/certificates.js";
import type { DeploymentTarget } from "../../src/program/deployment-target.js";
import { Gates } from "../../src/program/gates.js";
import type { DeployedNetwork, NetworkComponent, UpdateInputs } from "../../src/program/network-type.js";
import type { Material } from "../../src/program/service/material.js";
import { serviceReady } from "../../src/program/service/ready.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import type { Status } from "../../src/state/status.js";
import { fiscoGenesisSettings } from "../../src/topology/fisco/changes/genesis-changes.js";
import {
  type DesiredFiscoGenesis,
  type FiscoGenesisSettings,
  withNodeIds,
} from "../../src/topology/fisco/changes/genesis-record.js";
import { joinOrder, nextRecord, withRetired } from "../../src/topology/fisco/changes/history.js";
import { certificateId, holderOf } from "../../src/topology/fisco/plan/certificates/planned.js";
import { certificateName, fiscoMaterial, genesisFile } from "../../src/topology/fisco/plan/material.js";
import { sealerQuorum } from "../../src/topology/fisco/plan/node.js";
import { pending } from "../../src/topology/fisco/plan/partners/files.js";
import { invitationOf } from "../../src/topology/fisco/plan/partners/plan.js";
import type { FiscoPlan, FiscoSdk } from "../../src/topology/fisco/plan/types.js";
import type { ExchangedOutputs } from "../../src/topology/fisco/state.js";
import { deployedChain } from "../../src/topology/fisco/state.js";
import type { Networks, Plan } from "../../src/topology/plan/model/plan.js";
import type { EnforcedTrust, TrustByLedger } from "../../src/topology/plan/monitoring/trust.js";
import { trustId } from "../../src/topology/plan/monitoring/trust.js";
import { externalEndpoint } from "../../src/topology/plan/placement/addresses.js";
import { GenesisState } from "../genesis-state.js";
import { ChainKeys } from "./chain-keys.js";
import { chainNodes } from "./nodes.js";

/** The plan of a stack that has a chain. */
export type PlanWithFisco = Plan & { readonly networks: Networks & { readonly fisco: FiscoPlan } };

/** Whether a stack has a chain. */
export function hasFisco(plan: Plan): plan is PlanWithFisco {
  return plan.networks.fisco !== undefined;
}

declare module "../../src/program/network-type.js" {
  interface NetworkTypeOutputs {
    /** Node ids. A node's id is its public key. */
    readonly nodeIds: pulumi.Output<Readonly<Record<string, string>>>;
    /** SDK connection details for each agency. Secret. */
    readonly sdks: pulumi.Output<unknown>;
    /** The chain's admin account, as `{ address, key }` with the key in PEM. Secret. */
    readonly chainAdmin: pulumi.Output<unknown>;
  }
}

/**
 * A FISCO BCOS chain. The constructor creates its keys, genesis record and block 0. `deployTo` creates all other
 * resources on a prepared deployment target, in this order:
 *
 * nodes → membership, console
 */
export class FiscoChain extends pulumi.ComponentResource implements NetworkComponent {
  /** Certificates, keys and block 0, indexed by the names by which the plan refers to them. */
  readonly #material: Material;
  readonly #plan: PlanWithFisco;
  readonly #genesis: GenesisState<FiscoGenesisSettings, DesiredFiscoGenesis>;
  /** The timestamp of block 0 in milliseconds since 1970. It is also the start of the certificates' validity. */
  readonly #timestampMs: pulumi.Output<number>;
  readonly #keys: ChainKeys;
  readonly #previous: Status;

  constructor(
    name: string,
    plan: PlanWithFisco,
    { previous, mode }: UpdateInputs,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super("consortium:fisco:Chain", name, {}, opts);
    const keep = plan.data === "keep";
    const keys = new ChainKeys(
      `${name}-keys`,
      { plan: plan.networks.fisco, protect: keep, previous },
      { parent: this },
    );
    this.#plan = plan;
    this.#keys = keys;
    this.#previous = previous;
    this.#genesis = new GenesisState(
      "consortium:fisco:Genesis",
      name,
      {
        plan,
        mode,
        rules: fiscoGenesisSettings,
        record: (desired) =>
          pulumi
            .all([keys.nodeIds, keys.admin?.address])
            .apply(([ids, admin]) =>
              withNodeIds({ ...desired, ...(admin === undefined ? {} : { admin }) }, ids),
            ),
        bootstrap: {
          name: `${name}-genesis`,
          action: "fisco:GenesisRecord",
          spec: {},
        },
        transitions: [],
      },
      { parent: this },
    );
    this.#timestampMs = this.#genesis.result.apply((result) => (result as FiscoGenesisResult).timestampMs);
    const genesis = pulumi
      .all([this.#genesis.initialValues, this.#timestampMs])
      .apply(([record, at]) => invitationOf(plan.networks.fisco)?.genesis ?? genesisFile(record, at));
    this.#material = new Map([
      ...keys.material(this.#timestampMs),
      [fiscoMaterial.genesis, pulumi.unsecret(genesis)],
    ]);
  }

  /**
   * Returns the value as an output that resolves only after the configuration has been validated against the genesis
   * record. Resources that use the output therefore wait for that check.
   */
  afterGenesisCheck<T>(value: pulumi.Output<T>): pulumi.Output<T> {
    return this.#genesis.checked(value);
  }

  /** Creates the chain's services and returns its outputs. Call it once. */
  deployTo(target: DeploymentTarget): DeployedNetwork {
    const plan = this.#plan;
    if (plan.networks.fisco.invitation === pending) {
      this.registerOutputs(this.#exchanged());
      return { endpoints: {}, own: { nodeIds: this.#keys.nodeIds } };
    }
    const optionsAfter = (...after: readonly pulumi.Resource[]) => ({
      material: this.#material,
      parent: this,
      after,
    });
    const { healthGate, membership } = chainNodes(
      {
        plan,
        fisco: plan.networks.fisco,
        keys: this.#keys,
        material: this.#material,
        target,
        previous: this.#previous,
      },
      this,
    );
    const gates = new Gates();
    gates.set(sealerQuorum, healthGate);
    const consoles = plan.services
      .filter(({ role }) => role === "fisco-console")
      .map((service) =>
        serviceReady(
          service,
          target.server(service.server),
          target.service(service, optionsAfter(...gates.before(service))),
          { parent: this },
        ),
      );
    const { admin, nodeIds } = this.#keys;
    const { certificates, partners = [] } = plan.networks.fisco;
    for (const id of [
      ...certificates.map(({ id }) => id),
      ...partners.map(({ name }) => certificateId.agency(name)),
    ])
      otherCertificates.push(this.#content(fiscoMaterial.certificate(id)));
    this.registerOutputs({ certificates: this.#certificates(), ...this.#exchanged() });
    return {
      version: plan.networks.fisco.version,
      trust: removedNodes(plan.networks.fisco, this.#keys.formerIds),
      shared: { ready: [healthGate, membership, ...consoles], material: this.#material },
      endpoints: Object.fromEntries(
        plan.networks.fisco.nodes.map(({ name, address, channelPort }) => [
          name,
          externalEndpoint(plan, `${address}:${channelPort}`),
        ]),
      ),
      certificates: this.#timestampMs.apply((at): Readonly<Record<string, string>> => {
        const end = new Date(at + plan.networks.fisco.validityDays * 86_400_000).toISOString();
        const invitation = invitationOf(plan.networks.fisco);
        const issued = invitation && {
          [certificateName(certificateId.chain)]: summarize(invitation.ca).notAfter,
          [certificateName(certificateId.agency(invitation.agency))]: summarize(invitation.certificate)
            .notAfter,
        };
        const own = plan.networks.fisco.certificates.map(({ id }) => [certificateName(id), end]);
        return { ...Object.fromEntries(own), ...issued };
      }),
      own: {
        nodeIds,
        ...(admin ? { chainAdmin: pulumi.secret({ address: admin.address, key: admin.key }) } : {}),
        sdks: pulumi.secret(
          Object.fromEntries(plan.networks.fisco.sdks.map((sdk) => [sdk.agency, this.#sdk(sdk)])),
        ),
      },
    };
  }

  /** Returns the record that `certs list` reads. Pulumi does not count the outputs of a component as a change. */
  #certificates() {
    const current = this.#plan.networks.fisco.certificates.map(({ id }) =>
      this.#content(fiscoMaterial.certificate(id)).apply((pem) => {
        const summary = summarize(pem);
        return { ...summary, name: holderOf(id) ?? summary.name };
      }),
    );
    return pulumi
      .all(current)
      .apply((known) => withRetired(known, deployedChain(this.#previous).certificates, new Date()));
  }

  /** Returns the output that `org export` reads, if the chain has several owners. */
  #exchanged(): { readonly exchanged?: pulumi.Output<ExchangedOutputs> } {
    const { fisco } = this.#plan.networks;
    if (fisco.invitation)
      return {
        exchanged: pulumi.output({ csr: this.#content(fiscoMaterial.csr), nodeIds: this.#keys.nodeIds }),
      };
    if (!fisco.partners) return {};
    const common = {
      founder: fisco.agencies.map(({ name }) => name),
      ca: this.#content(fiscoMaterial.certificate(certificateId.chain)),
      genesis: this.#content(fiscoMaterial.genesis),
      version: fisco.version,
      nodes: joinOrder(fisco, nextRecord(fisco, this.#previous)).map(
        ({ name, agency, address, p2pPort }) => ({
          name: name.replace(`${agency}/`, ""),
          agency,
          address,
          p2pPort,
        }),
      ),
    };
    const invitations = fisco.partners.map(({ name: agency, request }) => {
      const certificate = this.#content(fiscoMaterial.certificate(certificateId.agency(agency)));
      return [
        agency,
        { request: request.fingerprint, invitation: { agency, certificate, ...common } },
      ] as const;
    });
    return { exchanged: pulumi.output({ invitations: Object.fromEntries(invitations) }) };
  }

  #content(name: string): pulumi.Output<string> {
    const found = this.#material.get(name);
    if (!found) throw new Error(`no material named ${name}`);
    return found;
  }

  #sdk({ peers, material, encryption }: FiscoSdk) {
    return {
      peers: peers.map((peer) => externalEndpoint(this.#plan, peer)),
      ca: this.#content(material.ca),
      certificate: this.#content(material.certificate),
      key: this.#content(material.key),
      ...(encryption && {
        encryption: {
          certificate: this.#content(encryption.certificate),
          key: this.#content(encryption.key),
        },
      }),
    };
  }
}

/** Returns the node IDs that the chain must no longer have, as monitoring compares them. */
function removedNodes(
  { groupId }: FiscoPlan,
  formerIds: ChainKeys["formerIds"],
): TrustByLedger<EnforcedTrust> {
  if (formerIds.length === 0) return {};
  const removed = formerIds.map(([, id]) => trustId(id));
  return { [`group ${groupId}`]: { revocations: {}, removed, remedy: "npx consortium status" } };
}

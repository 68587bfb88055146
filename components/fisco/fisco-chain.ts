import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import * as tls from "@pulumi/tls";
import type { FiscoGenesisResult } from "../../src/steps/fisco/genesis-settings.js";
import { gateMember, watchedQuorum } from "../../src/steps/gates/member.js";
import type { KeySources } from "../../src/topology/fisco/certificates/issue.js";
import { identityIds } from "../../src/topology/fisco/certificates/planned.js";
import { fiscoGenesisSettings } from "../../src/topology/fisco/genesis-changes.js";
import {
  type DesiredFiscoGenesis,
  type FiscoGenesisSettings,
  withNodeIds,
} from "../../src/topology/fisco/genesis-record.js";
import {
  certificateName,
  generateFiscoMaterial,
  materialNames,
  nodeIds,
} from "../../src/topology/fisco/material.js";
import type { FiscoPlan, FiscoSdk } from "../../src/topology/fisco/types.js";
import type { Networks, Plan } from "../../src/topology/model/plan.js";
import type { PlannedQuorum } from "../../src/topology/model/quorum.js";
import type { DeploymentTarget } from "../deployment-target.js";
import { Gates } from "../gates.js";
import { GenesisState } from "../genesis-state.js";
import type { DeployedNetwork, NetworkComponent } from "../network-type.js";
import type { Material } from "../service/material.js";
import { serviceReady } from "../service/ready.js";
import { contentOf } from "../service/service.js";
import type { StepArgs } from "../step.js";

/** The plan of a stack that has a chain. */
export type PlanWithFisco = Plan & { readonly networks: Networks & { readonly fisco: FiscoPlan } };

/** Whether a stack has a chain. */
export function hasFisco(plan: Plan): plan is PlanWithFisco {
  return plan.networks.fisco !== undefined;
}

declare module "../network-type.js" {
  interface NetworkTypeOutputs {
    /** Node ids. A node's id is its public key. */
    readonly nodeIds: pulumi.Output<Readonly<Record<string, string>>>;
    /** SDK connection details for each agency. Secret. */
    readonly sdks: pulumi.Output<unknown>;
  }
}

/**
 * A FISCO BCOS 2.9 chain. The constructor creates its keys, genesis record and block 0. `deployTo` creates all other
 * resources on a prepared deployment target, in this order:
 *
 * sealers → console
 */
export class FiscoChain extends pulumi.ComponentResource implements NetworkComponent {
  /** Certificates, keys and block 0, indexed by the names by which the plan refers to them. */
  readonly #material: Material;
  readonly #plan: PlanWithFisco;
  readonly #genesis: GenesisState<FiscoGenesisSettings, DesiredFiscoGenesis>;
  /** The timestamp of block 0 in milliseconds since 1970. It is also the start of the certificates' validity. */
  readonly #timestampMs: pulumi.Output<number>;
  readonly #nodeIds: pulumi.Output<Readonly<Record<string, string>>>;

  constructor(name: string, plan: PlanWithFisco, opts?: pulumi.ComponentResourceOptions) {
    super("consortium:fisco:Chain", name, {}, opts);
    const keep = plan.data === "keep";
    const keys = new ChainKeys(
      `${name}-keys`,
      { plan: plan.networks.fisco, protect: keep },
      { parent: this },
    );
    this.#plan = plan;
    this.#nodeIds = keys.nodeIds;
    this.#genesis = new GenesisState(
      "consortium:fisco:Founding",
      name,
      {
        plan,
        kind: fiscoGenesisSettings,
        record: (desired) => keys.nodeIds.apply((ids) => withNodeIds(desired, ids)),
        first: {
          name: `${name}-founding`,
          step: "fisco-founding",
          spec: { step: "fisco-founding" },
        },
        transitions: [],
      },
      { parent: this },
    );
    this.#timestampMs = this.#genesis.result.apply(
      (printed) => (JSON.parse(printed) as FiscoGenesisResult).timestampMs,
    );
    this.#material = keys.material(this.#timestampMs);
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
    const around = (...after: readonly pulumi.Resource[]) => ({
      material: this.#material,
      parent: this,
      after,
    });
    const quorum = plan.quorums.find(({ kind }) => kind === "sealer");
    if (!quorum) throw new Error("the plan has a chain without sealers");
    const gates = new Gates();
    const { formed } = target.quorum("consortium:fisco:Sealers", quorum, {
      ...around(),
      startCheck: this.#startCheck(target, quorum),
    });
    gates.set(quorum.name, formed);
    const consoles = plan.services
      .filter(({ role }) => role === "fisco-console")
      .map((service) =>
        serviceReady(
          service,
          target.server(service.server),
          target.service(service, around(...gates.before(service))),
          { parent: this },
        ),
      );
    this.registerOutputs({});
    return {
      version: plan.networks.fisco.version,
      offers: { ready: [formed, ...consoles], material: this.#material },
      endpoints: Object.fromEntries(
        plan.networks.fisco.nodes.map(({ name, address, channelPort }) => [
          name,
          `${address}:${channelPort}`,
        ]),
      ),
      certificates: this.#timestampMs.apply((at) => {
        const end = new Date(at + plan.networks.fisco.validityDays * 86_400_000).toISOString();
        return Object.fromEntries(
          plan.networks.fisco.certificates.map(({ id }) => [certificateName(id), end]),
        );
      }),
      own: {
        nodeIds: this.#nodeIds,
        sdks: pulumi.secret(
          Object.fromEntries(plan.networks.fisco.sdks.map((sdk) => [sdk.agency, this.#sdk(sdk)])),
        ),
      },
    };
  }

  /**
   * Returns the check that runs before any sealer starts. It receives each node's image and files, because a node may
   * have data but no container.
   */
  #startCheck(target: DeploymentTarget, quorum: PlannedQuorum): StepArgs {
    const { version, chainId, sdkCertificate, nodes } = this.#plan.networks.fisco;
    const sources = quorum.members.map((service) => {
      const files = service.files.map((file) => [file.path, contentOf(file, this.#material)]);
      return [service.name, { image: target.imageOf(service), files: Object.fromEntries(files) }];
    });
    return {
      step: "fisco-start-check",
      spec: {
        chain: { version, chainId, sdkCertificate, nodes },
        quorum: {
          ...watchedQuorum(this.#plan, quorum),
          members: quorum.members.map((one) => gateMember(one, target.server(one.server).forSteps)),
          stack: target.network.stack,
          network: target.network.id,
        },
      },
      secrets: Object.fromEntries(sources),
    };
  }

  #sdk({ peers, material }: FiscoSdk) {
    const content = (name: string) => {
      const found = this.#material.get(name);
      if (!found) throw new Error(`no material named ${name}`);
      return found;
    };
    return {
      peers,
      ca: content(material.ca),
      certificate: content(material.certificate),
      key: content(material.key),
    };
  }
}

interface ChainKeysArgs {
  readonly plan: FiscoPlan;
  /** Protects identity keys from deletion. */
  readonly protect: boolean;
}

/** The keys from which a chain's crypto material is derived. CA keys never leave the encrypted state. */
export class ChainKeys extends pulumi.ComponentResource {
  /** Node ids (public keys) by node. */
  readonly nodeIds: pulumi.Output<Readonly<Record<string, string>>>;
  readonly #plan: FiscoPlan;
  readonly #sources: pulumi.Output<KeySources>;

  constructor(name: string, { plan, protect }: ChainKeysArgs, opts?: pulumi.ComponentResourceOptions) {
    super("consortium:fisco:ChainKeys", name, {}, opts);
    const identities = new Set(identityIds(plan));
    const sources = (
      kind: "secp256k1" | "rsa-2048",
      make: (resource: string, own: pulumi.CustomResourceOptions) => pulumi.Output<string>,
    ) =>
      pulumi.output(
        Object.fromEntries(
          plan.certificates
            .filter(({ key }) => key === kind)
            .map(({ id }) => {
              const own = { parent: this, protect: protect && identities.has(id) };
              return [id, make(`${name}-${id.replaceAll("/", "-")}`, own)];
            }),
        ),
      );
    const secp256k1 = sources(
      "secp256k1",
      (key, own) => new random.RandomBytes(key, { length: 32 }, own).hex,
    );
    const rsa = sources(
      "rsa-2048",
      (key, own) => new tls.PrivateKey(key, { algorithm: "RSA", rsaBits: 2048 }, own).privateKeyPem,
    );
    this.#plan = plan;
    this.#sources = pulumi
      .all([secp256k1, rsa])
      .apply(([ofCurve, ofRsa]): KeySources => ({ random: ofCurve, rsa: ofRsa }));
    this.nodeIds = pulumi.unsecret(this.#sources.apply((known) => nodeIds(plan, known)));
    this.registerOutputs({});
  }

  /**
   * Returns certificates, keys, node ids and the genesis file, indexed by their names in the plan. Keys are secret.
   * @param timestampMs the chain's creation time, in milliseconds since 1970
   */
  material(timestampMs: pulumi.Output<number>): Material {
    const created = pulumi
      .all([this.#sources, timestampMs])
      .apply(([keys, at]) =>
        generateFiscoMaterial(this.#plan, { keys, notBefore: new Date(at), timestampMs: at }),
      );
    return new Map(
      materialNames(this.#plan).map(({ name, secret }) => {
        const content = created.apply((all) => {
          const found = all.get(name);
          if (found === undefined) throw new Error(`no material named ${name}`);
          return found;
        });
        return [name, secret ? pulumi.secret(content) : pulumi.unsecret(content)];
      }),
    );
  }
}

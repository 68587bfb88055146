import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import * as tls from "@pulumi/tls";
import { type Material, requireMaterial } from "../../src/program/service/material.js";
import { trackedKey } from "../../src/program/summary.js";
import { curveOf, keyPem, nodeId } from "../../src/protocols/fisco/keys.js";
import { isAir } from "../../src/protocols/fisco/release.js";
import { accountAddress } from "../../src/protocols/fisco/transactions.js";
import type { Status } from "../../src/state/status.js";
import { adminSource, type KeySources, keyFrom } from "../../src/topology/fisco/plan/certificates/issue.js";
import {
  certificateId,
  isTlsKey,
  keyResources,
  planKeys,
} from "../../src/topology/fisco/plan/certificates/planned.js";
import { planMaterial } from "../../src/topology/fisco/plan/material.js";
import type { FiscoPlan } from "../../src/topology/fisco/plan/types.js";

interface ChainKeysArgs {
  readonly plan: FiscoPlan;
  /** Protects identity keys from deletion. */
  readonly protect: boolean;
  /** The status before this run. */
  readonly previous: Status;
}

/** The admin account of a chain. */
interface Admin {
  readonly address: pulumi.Output<string>;
  /** The key's source, 64 hex digits. Secret. */
  readonly source: pulumi.Output<string>;
  /** PKCS#8 PEM. Secret. */
  readonly key: pulumi.Output<string>;
}

/**
 * The keys from which a chain's crypto material is derived. CA keys never leave the encrypted state. The keys of removed
 * nodes and agencies, and rotated node keys, are retained, so that a removal can be completed or reverted after a failure.
 */
export class ChainKeys extends pulumi.ComponentResource {
  /** The IDs (public keys) of the planned nodes, by name. */
  readonly nodeIds: pulumi.Output<Readonly<Record<string, string>>>;
  /** The IDs of the planned nodes whose current keys were in the state before this run. Known during preview. */
  readonly storedIds: Readonly<Record<string, string>>;
  /** The IDs of removed nodes and of rotated keys, with the names of their nodes. */
  readonly formerIds: readonly (readonly [name: string, id: string])[];
  readonly admin: Admin | undefined;
  readonly #plan: FiscoPlan;
  readonly #sources: ReadonlyMap<string, pulumi.Output<string>>;

  constructor(
    name: string,
    { plan, protect, previous }: ChainKeysArgs,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super("consortium:fisco:ChainKeys", name, {}, opts);
    const { all, stored, planned, current } = keyResources(name, plan, previous);
    this.#plan = plan;
    const sources = new Map(
      all.map(({ id, key, permanent, resource }) => {
        // The phase after `trust` deletes the agencies' CAs.
        const isReplaced = plan.caRotation?.phase === "trust" && isTlsKey(id) && id !== certificateId.chain;
        const own = { parent: this, protect: protect && permanent && !isReplaced };
        const source =
          key === "rsa-2048"
            ? new tls.PrivateKey(resource, { algorithm: "RSA", rsaBits: 2048 }, trackedKey(resource, own))
                .privateKeyPem
            : new random.RandomBytes(resource, { length: 32 }, trackedKey(resource, own)).hex;
        return [id, source];
      }),
    );
    this.#sources = new Map(
      planKeys(plan).map(({ id }) => [id, requireMaterial(sources, current(id), name)]),
    );
    const curve = curveOf(plan);
    const chainKeyOf = (id: string) => this.#only([id]).apply((known) => keyFrom(known, id, curve));
    this.nodeIds = pulumi.unsecret(
      pulumi.output(
        Object.fromEntries(
          plan.nodes.map((node) => [node.name, chainKeyOf(certificateId.node(node.name)).apply(nodeId)]),
        ),
      ),
    );
    const ids = stored
      .filter(({ id, owner }) => id === certificateId.node(owner))
      .map(({ id, owner, hex }) => ({
        isPlanned: planned.some((key) => key.id === id),
        entry: [owner.replace(/@\d+$/, ""), nodeId(keyFrom({ random: { [id]: hex } }, id, curve))] as const,
      }));
    this.storedIds = Object.fromEntries(ids.filter(({ isPlanned }) => isPlanned).map(({ entry }) => entry));
    this.formerIds = ids.flatMap(({ isPlanned, entry }) => (isPlanned ? [] : [entry])).sort();
    this.admin = plan.invitation ? undefined : this.#admin();
    this.registerOutputs({});
  }

  /**
   * Returns certificates, keys and node ids, indexed by their names in the plan. Keys are secret.
   * @param timestampMs the chain's creation time, in milliseconds since 1970
   */
  material(timestampMs: pulumi.Output<number>): Material {
    return new Map(
      planMaterial(this.#plan).map(({ name, secret, keys, generate }) => {
        const content = pulumi
          .all([this.#only(keys), timestampMs])
          .apply(([known, at]) => generate(known, new Date(at)));
        return [name, secret ? pulumi.secret(content) : pulumi.unsecret(content)];
      }),
    );
  }

  #admin(): Admin {
    const plan = this.#plan;
    const { admin, chain } = certificateId;
    const source = this.#only([isAir(plan) ? admin : chain]).apply((known) => adminSource(plan, known));
    const key = source.apply((hex) => keyFrom({ random: { [admin]: hex } }, admin, curveOf(plan)));
    return {
      address: pulumi.unsecret(key.apply(accountAddress)),
      source: pulumi.secret(source),
      key: pulumi.secret(key.apply(keyPem)),
    };
  }

  /** Returns these keys only, so that the result is known during a preview that adds other keys. */
  #only(ids: readonly string[]): pulumi.Output<KeySources> {
    const sources = Object.fromEntries([...this.#sources].filter(([id]) => ids.includes(id)));
    return pulumi.output(sources).apply((known) => ({ random: known, rsa: known }));
  }
}

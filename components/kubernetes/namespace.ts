import * as command from "@pulumi/command";
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { label } from "../../hosts/kubernetes/names.js";
import type { NamespaceSpec } from "../../steps/kubernetes/namespace.js";
import { labelValue } from "../../topology/kubernetes/pods.js";
import type { ClusterPlan } from "../../topology/model/plan.js";
import type { NetworkIdentity } from "../network-identity.js";
import { onlyAfter } from "../revision.js";
import { stepCommand } from "../step.js";

/** The stack file wins over changes by hand. The manager's name is fixed: only it can remove the fields that it set. */
const applying = { "pulumi.com/patchForce": "true", "pulumi.com/patchFieldManager": "consortium" };

/** Our gates know better what ready means, and say why not. */
const notAwaited = { "pulumi.com/skipAwait": "true" };

/** A namespace that a network has claimed, and what all objects in it have in common. */
export class Namespace extends pulumi.ComponentResource {
  /** The claim. Every object depends on it, so it is deleted last; with `data: delete` that removes the data. */
  readonly claim: command.local.Command;
  readonly #provider: k8s.Provider;
  readonly #before: pulumi.Resource[];
  readonly #name: string;
  readonly #labels: Readonly<Record<string, pulumi.Input<string>>>;

  /** Nothing is created before the preflight (`checked`) and the revision (`recorded`). */
  constructor(
    plan: ClusterPlan,
    network: NetworkIdentity,
    {
      checked,
      recorded,
      claimHooks,
    }: {
      readonly checked: pulumi.Resource;
      readonly recorded: pulumi.Resource;
      readonly claimHooks: pulumi.ResourceHookBinding;
    },
    opts: pulumi.ComponentResourceOptions,
  ) {
    super("consortium:kubernetes:Namespace", "namespace", {}, opts);
    const { target, createNamespace } = plan.cluster;
    this.#name = target.namespace;
    this.#labels = { [label.stack]: labelValue(plan.stack), [label.network]: network.id };
    this.#provider = new k8s.Provider(
      "cluster",
      {
        context: target.context,
        // Else the SDK makes this machine's KUBECONFIG an input, and other operators see a change.
        kubeconfig: pulumi.output(undefined as unknown as string),
        // Another name of the context must not replace everything. Preflight sees to it that the cluster is the same.
        clusterIdentifier: "consortium",
        enableSecretMutable: true,
        // Takes over kept claims, and what a killed run has left. Preflight refuses objects of others.
        upsertExistingObjects: true,
      },
      { parent: this, dependsOn: [checked, recorded] },
    );
    const labels = { ...this.#labels, "pod-security.kubernetes.io/enforce": "restricted" };
    // Retained: no change of the stack file may delete it, with the ledgers in it.
    const created = createNamespace
      ? [
          new k8s.core.v1.Namespace(
            "namespace",
            { metadata: { name: this.#name, labels } },
            { parent: this, provider: this.#provider, retainOnDelete: true },
          ),
        ]
      : [];
    const spec = network.id.apply(
      (id): NamespaceSpec => ({
        cluster: target,
        stack: plan.stack,
        network: id,
        data: plan.data,
        createNamespace,
      }),
    );
    this.claim = new command.local.Command(
      "namespace-claim",
      {
        create: stepCommand("claim-namespace"),
        // Records that were lost must not be made anew as a side effect.
        update: "true",
        delete: stepCommand("leave-namespace"),
        environment: { CONSORTIUM_STEP: pulumi.jsonStringify(spec) },
        addPreviousOutputInEnv: false,
        logging: command.local.Logging.Stderr,
      },
      // Deleting the claim deletes all data, so it must not depend on the provider or, through the preflight, on a key.
      {
        parent: this,
        hooks: claimHooks,
        dependsOn: Promise.all(created.map(({ id }) => onlyAfter(id))).then<pulumi.Resource[], never>(() => [
          recorded,
        ]),
      },
    );
    this.#before = [this.claim, ...created];
    this.registerOutputs({});
  }

  /** Metadata of an object. @param annotations default: the provider does not wait for it */
  metadata(
    name: string,
    labels: Readonly<Record<string, string>> = {},
    annotations: Readonly<Record<string, string>> = notAwaited,
  ) {
    return {
      name,
      namespace: this.#name,
      labels: { ...labels, ...this.#labels },
      annotations: { ...annotations, ...applying },
    };
  }

  /** Options of an object. */
  options(opts: pulumi.CustomResourceOptions): pulumi.CustomResourceOptions {
    return pulumi.mergeOptions({ provider: this.#provider, dependsOn: this.#before }, opts);
  }
}

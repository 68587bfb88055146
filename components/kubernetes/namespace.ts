import type * as command from "@pulumi/command";
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { NamespaceSpec } from "../../src/actions/kubernetes/namespace.js";
import { commandOnDelete } from "../../src/program/action.js";
import type { Mode } from "../../src/program/mode.js";
import type { NetworkIdentity } from "../../src/program/network-identity.js";
import { type WithTeardown, withTeardown } from "../../src/program/teardown.js";
import { labelKey } from "../../src/runtime/stored-names.js";
import { actionCommand } from "../../src/state/actions.js";
import { fieldManager } from "../../src/topology/plan/kubernetes/as-applied.js";
import { metadataOf, namespaceLabels } from "../../src/topology/plan/kubernetes/objects.js";
import { merged } from "../../src/topology/plan/kubernetes/pods.js";
import type { ClusterPlan } from "../../src/topology/plan/model/plan.js";

/** Server-side apply annotations that let the stack file override manual changes. */
const serverSideApply = { "pulumi.com/patchForce": "true", "pulumi.com/patchFieldManager": fieldManager };

/** Disables the provider's readiness wait. The gates' checks are more precise, and report the cause of a failure. */
export const notAwaited = { "pulumi.com/skipAwait": "true" };

/** A namespace that a network owns, with the metadata and options that its objects share. */
export class Namespace extends pulumi.ComponentResource {
  /** The ownership record, which is deleted last. With `data: delete`, deleting it also deletes all objects. */
  readonly claim: command.local.Command;
  readonly withTeardown: WithTeardown;
  readonly #provider: k8s.Provider;
  readonly #before: pulumi.Resource[];
  readonly #plan: ClusterPlan;
  readonly #network: NetworkIdentity;

  /** Creates nothing until the preflight has passed (`checked`) and the revision is stored (`recorded`). */
  constructor(
    plan: ClusterPlan,
    network: NetworkIdentity,
    {
      mode,
      checked,
      recorded,
      claimHooks,
    }: {
      readonly mode: Mode;
      readonly checked: pulumi.Resource;
      readonly recorded: pulumi.Resource;
      readonly claimHooks: pulumi.ResourceHookBinding;
    },
    opts: pulumi.ComponentResourceOptions,
  ) {
    super("consortium:kubernetes:Namespace", "namespace", {}, opts);
    const { target, createNamespace } = plan.cluster;
    this.#plan = plan;
    this.#network = network;
    this.#provider = new k8s.Provider(
      "cluster",
      {
        context: target.context,
        // Without this, the SDK records the local KUBECONFIG as an input, which causes a diff for other operators.
        kubeconfig: pulumi.output(undefined as unknown as string),
        // Renaming the context must not replace all resources. The preflight verifies that the cluster is the same.
        clusterIdentifier: "consortium",
        enableSecretMutable: true,
        // Adopts retained PVCs and objects left by an interrupted update. The preflight rejects other owners' objects.
        upsertExistingObjects: true,
      },
      { parent: this, dependsOn: [checked, recorded] },
    );
    const { name, labels } = this.metadata(target.namespace, namespaceLabels);
    const annotations = merged(plan.cluster.annotations);
    const isAnnotated = Object.keys(annotations).length > 0;
    const ofUser = { labels: merged(plan.cluster.labels), annotations };
    const isLabelled = isAnnotated || Object.keys(ofUser.labels).length > 0;
    // Retained, so that no change to the stack file can delete the namespace and its ledgers.
    const created = createNamespace
      ? [
          new k8s.core.v1.Namespace(
            "namespace",
            { metadata: { name, labels, ...(isAnnotated ? { annotations } : {}) } },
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
        ...(isLabelled ? { metadata: ofUser } : {}),
      }),
    );
    this.claim = commandOnDelete(
      "namespace-claim",
      {
        create: actionCommand("claim-namespace"),
        // An update must never recreate lost ownership records as a side effect.
        update: isLabelled ? actionCommand("label-records") : "true",
        action: "leave-namespace",
        spec,
      },
      // Deleting the ownership record deletes all data, so it must not be a dependant of the provider or of the
      // preflight (which depends on a key). Otherwise `destroy --target-dependents` on those would delete it.
      {
        parent: this,
        hooks: claimHooks,
        dependsOn: mode
          .onlyAfter(...created.map(({ id }) => id))
          .then<pulumi.Resource[], never>(() => [recorded]),
      },
    );
    this.withTeardown = withTeardown(plan, this.claim);
    this.#before = [this.claim, ...created];
    this.registerOutputs({});
  }

  /** Returns an object's metadata. @param annotations the default stops the provider from waiting for readiness */
  metadata(
    name: string,
    labels: Readonly<Record<string, string>> = {},
    annotations: Readonly<Record<string, string>> = notAwaited,
  ) {
    const own = metadataOf(this.#plan, name, labels, annotations);
    return {
      ...own,
      labels: { ...own.labels, [labelKey.network]: this.#network.id },
      annotations: { ...own.annotations, ...serverSideApply },
    };
  }

  /** Returns an object's resource options. */
  options(opts: pulumi.CustomResourceOptions): pulumi.CustomResourceOptions {
    return pulumi.mergeOptions(
      { provider: this.#provider, dependsOn: this.#before, ...this.withTeardown },
      opts,
    );
  }
}

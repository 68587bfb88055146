import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { serverOf } from "../../src/actions/gates/member.js";
import { clusterCheckSpec } from "../../src/actions/kubernetes/preflight/spec.js";
import { partnerCheckSpec } from "../../src/actions/partners.js";
import { ActionResource } from "../../src/program/action.js";
import type {
  DeploymentTarget,
  DeploymentTargetArgs,
  PreparedServer,
  QuorumHost,
  QuorumOptions,
  ServiceOptions,
  StateParent,
} from "../../src/program/deployment-target.js";
import { Gates } from "../../src/program/gates.js";
import type { Mode } from "../../src/program/mode.js";
import type { NetworkIdentity } from "../../src/program/network-identity.js";
import { refuseReplacement } from "../../src/program/previous-state.js";
import type { DescribeMember, Workload } from "../../src/program/quorum/member.js";
import type { RegistryLogin } from "../../src/program/service/connection.js";
import { silenceHooks } from "../../src/program/service/silence.js";
import { changes, keyComponents } from "../../src/program/summary.js";
import { dataCheck, type WithTeardown } from "../../src/program/teardown.js";
import { endpoint } from "../../src/runtime/endpoint.js";
import { objectName } from "../../src/runtime/kubernetes/names.js";
import { resources } from "../../src/runtime/kubernetes/paths.js";
import type { PodTemplate } from "../../src/runtime/kubernetes/volume.js";
import type { Pod } from "../../src/runtime/pod.js";
import type { PartnerCheckSpec } from "../../src/state/deployment.js";
import { resolvedImages } from "../../src/topology/plan/kubernetes/images.js";
import { clientKeys, monitorName, monitorSpecs } from "../../src/topology/plan/kubernetes/monitors.js";
import { type PlannedPod, podOf, podsOf } from "../../src/topology/plan/kubernetes/pods.js";
import { exposureOf } from "../../src/topology/plan/kubernetes/traffic.js";
import {
  budgetSpec,
  deploymentSpec,
  guestBudget,
  loginSecret,
  statefulSetSpec,
} from "../../src/topology/plan/kubernetes/workloads.js";
import type { ClusterPlan } from "../../src/topology/plan/model/plan.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import type { TlsFiles } from "../../src/topology/plan/monitoring/types.js";
import { Namespace, notAwaited } from "./namespace.js";
import { createOperationsClient } from "./operations-client.js";
import { describePod, type PodContext } from "./pod.js";

/** The deployment target for a Kubernetes namespace. It needs no Kubernetes operator and defines no CRDs. */
export class KubernetesTarget implements DeploymentTarget {
  readonly mode: Mode;
  readonly network: NetworkIdentity;
  readonly end: pulumi.Resource;
  readonly withTeardown: WithTeardown;
  readonly #context: PodContext;
  /** The health gate of each member's quorum, indexed by member name. */
  readonly #healthGate = new Gates();
  readonly outside: DeploymentTarget["outside"];
  readonly #partnerCheck: PartnerCheckSpec | undefined;
  readonly #previous: DeploymentTargetArgs["stack"]["previous"];

  constructor(
    plan: ClusterPlan,
    { stack, secretEnv, beforePreflight, afterPreflight }: DeploymentTargetArgs,
    { name, parent }: StateParent,
  ) {
    this.mode = stack.mode;
    this.#previous = stack.previous;
    this.#partnerCheck = partnerCheckSpec(stack.plan);
    const options = parent ? { parent } : {};
    const id = new random.RandomId(
      `${name}-id`,
      { byteLength: 8 },
      { ...options, protect: plan.data === "keep" },
    ).hex;
    const images = resolvedImages(stack.images, stack.login);
    const input = beforePreflight(id).apply((network) =>
      clusterCheckSpec(plan, images, network, stack.previous),
    );
    const checked = new ActionResource(
      "preflight",
      {
        action: "gate:ClusterPreflight",
        spec: input.apply(({ objects: _, ...spec }) => spec),
        // The objects are not secret, but too large to store twice.
        secrets: {
          objects: input.objects,
          ...(stack.login && { dockerConfig: dockerConfigOf(stack.login) }),
        },
      },
      options,
    );
    this.network = { stack: plan.stack, id };
    const namespace = new Namespace(
      plan,
      this.network,
      {
        mode: stack.mode,
        checked,
        recorded: afterPreflight(id, checked.result),
        claimHooks: refuseReplacement(name, stack.previous),
      },
      options,
    );
    this.end = namespace.claim;
    const operations = createOperationsClient(plan, namespace, options);
    dataCheck("data-check", stack, { ...options, dependsOn: [checked, this.end, ...keyComponents] });
    this.withTeardown = namespace.withTeardown;
    const silence = silenceHooks(
      plan,
      (resource, { name }) => resource === `${name}-pod` && changes.restarted.has(name),
    );
    this.#context = {
      silence,
      held: stack.mode.held,
      plan,
      namespace,
      images,
      secretEnv,
      stored: stack.previous.workloads,
      operations: operations.material,
      secrets: [operations.secret, ...(stack.login ? [pullSecret(stack.login, namespace)] : [])],
    };
    const exposed = podsOf(plan).flatMap((pod) => {
      const address = exposePod(this.#context, pod);
      return address ? [[pod.main.name, address] as const] : [];
    });
    this.outside = plan.cluster.outside && pulumi.output(Object.fromEntries(exposed));
  }

  server(name: string): PreparedServer {
    return { forActions: serverOf(this.#context.plan, { server: name }), prepared: this.end };
  }

  imageOf(service: PlannedService): pulumi.Output<string> {
    return pulumi.output(this.#context.images.of(service).image);
  }

  templateOf(service: PlannedService): PodTemplate {
    const { plan, images } = this.#context;
    return deploymentSpec(plan, podOf(plan, service.server), images, "").template;
  }

  service(service: PlannedService, { material, parent, after }: ServiceOptions): Workload {
    const { plan, namespace, images } = this.#context;
    const pod = podOf(plan, service.server);
    const { hash, createDependencies } = describePod(this.#context, pod, material, { parent });
    // A dependent pod, such as a chaincode, has affinity to its member's pod, so it waits for that member's quorum.
    const served = service.belongsTo === undefined ? [] : [this.#healthGate.of(service.belongsTo)];
    const metadata = namespace.metadata(pod.name, pod.labels);
    const options = namespace.options({
      parent,
      dependsOn: createDependencies(Promise.resolve(after).then((gates) => [...gates, ...served])),
    });
    if (pod.workload === "StatefulSet") {
      const spec = statefulSetSpec(plan, pod, images, hash);
      const workload = new k8s.apps.v1.StatefulSet(pod.name, { metadata, spec }, options);
      // As for a member, the gates must also run after a failed change was reverted.
      const revision = new random.RandomId(
        `${pod.name}-revision`,
        { byteLength: 4, keepers: { hash } },
        { parent },
      );
      const id = pulumi.interpolate`${pulumi.unsecret(workload.metadata.uid)}/${revision.hex}`;
      const replaced = {
        member: service.name,
        pod: serverOf(plan, service) as Pod,
        spec: hash,
        container: id,
      };
      const resource = new ActionResource(
        `${service.name}-pod`,
        { action: "kubernetes:PodRevision", spec: replaced },
        { parent, dependsOn: [workload], hooks: { beforeUpdate: [...this.#context.silence] } },
      );
      return { resource, id };
    }
    const spec = deploymentSpec(plan, pod, images, hash);
    const resource = new k8s.apps.v1.Deployment(pod.name, { metadata, spec }, options);
    const budget = guestBudget(plan, service);
    if (budget)
      new k8s.policy.v1.PodDisruptionBudget(
        budget.name,
        { metadata: namespace.metadata(`consortium-${budget.name}`), spec: budget.spec },
        namespace.options({ parent }),
      );
    return { resource, id: pulumi.interpolate`${pulumi.unsecret(resource.metadata.uid)}/${hash}` };
  }

  monitor(client: pulumi.Output<TlsFiles>, opts: pulumi.CustomResourceOptions): void {
    const { plan, namespace } = this.#context;
    const options = namespace.options(opts);
    const data = Object.entries(clientKeys).map(([part, key]) => [
      key,
      client.apply((known) => btoa(known[part as keyof TlsFiles])),
    ]);
    new k8s.core.v1.Secret(
      monitorName,
      { metadata: namespace.metadata(monitorName), data: Object.fromEntries(data) },
      options,
    );
    const metadata = namespace.metadata(monitorName, plan.monitoring?.labels);
    for (const { kind, spec } of monitorSpecs(plan))
      new k8s.apiextensions.CustomResource(
        monitorName,
        { apiVersion: resources[kind][0], kind, metadata, spec },
        options,
      );
  }

  quorumHost(options: QuorumOptions): QuorumHost {
    const { mode, network, withTeardown } = this;
    const { namespace } = this.#context;
    return {
      mode,
      network,
      withTeardown,
      previous: this.#previous,
      partnerCheck: this.#partnerCheck,
      describe: podMembers(this.#context, options),
      complete: (quorum, parent, healthGate) => {
        for (const { name } of quorum.members) this.#healthGate.set(name, healthGate);
        // A PodDisruptionBudget for a single pod would block every node drain.
        if (quorum.members.length > 1)
          new k8s.policy.v1.PodDisruptionBudget(
            quorum.name,
            {
              metadata: namespace.metadata(`consortium-${objectName(quorum.name)}`),
              spec: budgetSpec(quorum),
            },
            namespace.options({ parent }),
          );
      },
    };
  }
}

function dockerConfigOf({ address, username, password }: RegistryLogin): pulumi.Output<string> {
  return pulumi.jsonStringify({ auths: { [address]: { username, password: pulumi.secret(password) } } });
}

function pullSecret(login: RegistryLogin, namespace: Namespace): pulumi.Resource {
  const config = dockerConfigOf(login);
  return new k8s.core.v1.Secret(
    loginSecret,
    {
      metadata: namespace.metadata(loginSecret),
      type: "kubernetes.io/dockerconfigjson",
      data: { ".dockerconfigjson": config.apply((text) => Buffer.from(text).toString("base64")) },
    },
    namespace.options({ parent: namespace }),
  );
}

/**
 * Describes quorum members as StatefulSets. To update a member, Pulumi updates the Secret with its files, then its
 * StatefulSet, and then deletes the old pod.
 */
function podMembers(
  context: PodContext,
  { material, sidecars = [], channels }: QuorumOptions,
): DescribeMember {
  const { plan, namespace, images } = context;
  return (service, parent, hooks) => {
    const pod = podOf(plan, service.server);
    const server = serverOf(plan, service);
    const { claims, hash, createDependencies } = describePod(context, pod, material, { parent, hooks });
    return {
      server,
      spec: hash,
      volumes: claims,
      create({ after, held, guard, probe }) {
        // Reverting a failed change restores the old hash, so gates that depend only on the hash would not rerun.
        // The gates therefore depend on a random revision, which is regenerated whenever the hash changes.
        const revision = new random.RandomId(
          `${pod.name}-revision`,
          { byteLength: 4, keepers: { hash } },
          { parent, dependsOn: after, ...(held ? { ignoreChanges: ["keepers"] } : {}) },
        );
        const workload = new k8s.apps.v1.StatefulSet(
          pod.name,
          {
            metadata: namespace.metadata(pod.name, pod.labels),
            spec: statefulSetSpec(plan, pod, images, hash),
          },
          namespace.options({ parent, hooks: guard.memberHooks, dependsOn: createDependencies([revision]) }),
        );
        const id = pulumi.interpolate`${pulumi.unsecret(workload.metadata.uid)}/${revision.hex}`;
        const check =
          channels &&
          new pulumi.ResourceHook(`${service.name}-may-stop`, async () => {
            if (changes.restarted.has(service.name)) await channels.beforeStop(service);
          });
        const beforeUpdate = [
          ...(guard.replacementHooks.beforeUpdate ?? []),
          ...(check ? [check] : []),
          ...context.silence,
        ];
        let resource: pulumi.Resource = new ActionResource(
          `${service.name}-pod`,
          {
            action: "kubernetes:PodRevision",
            spec: {
              quorum: probe.quorum,
              member: service.name,
              pod: server as Pod,
              spec: hash,
              container: id,
            },
            secrets: probe.secrets,
          },
          { parent, dependsOn: [workload], hooks: { ...guard.replacementHooks, beforeUpdate } },
        );
        for (const { prove } of sidecars.filter((one) => one.service.belongsTo === service.name))
          resource = prove({ resource, id });
        return { resource, id };
      },
    };
  };
}

/**
 * Exposes a pod outside the cluster, if the stack configures that. When the access type changes,
 * the old object remains until the end of the update.
 * @returns the external `host:port`
 */
function exposePod({ plan, namespace }: PodContext, pod: PlannedPod): pulumi.Output<string> | undefined {
  const exposure = exposureOf(plan.cluster, pod);
  if (!exposure) return undefined;
  const { name, annotations, host, port } = exposure;
  const metadata = namespace.metadata(name, pod.labels, { ...annotations, ...notAwaited });
  const options = namespace.options({ parent: namespace });
  if (exposure.kind === "TLSRoute") {
    const route = { apiVersion: resources.TLSRoute[0], kind: "TLSRoute", metadata, spec: exposure.spec };
    new k8s.apiextensions.CustomResource(name, route, options);
    return pulumi.output(endpoint(host ?? "", port));
  }
  const { spec } = exposure;
  if (spec.type === "NodePort")
    return new k8s.core.v1.Service(name, { metadata, spec }, options).spec.apply(({ ports }) =>
      endpoint(host ?? "", ports[0]?.nodePort ?? 0),
    );
  const awaited = { ...annotations, "pulumi.com/waitFor": "jsonpath={.status.loadBalancer.ingress}" };
  const { status } = new k8s.core.v1.Service(
    name,
    { metadata: namespace.metadata(name, pod.labels, awaited), spec },
    options,
  );
  // The address is unknown during preview.
  return status.apply((known) => {
    const [ingress] = known?.loadBalancer?.ingress ?? [];
    return endpoint(host ?? ingress?.hostname ?? ingress?.ip ?? "pending", port);
  });
}

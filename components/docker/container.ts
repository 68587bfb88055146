import * as docker from "@pulumi/docker";
import * as pulumi from "@pulumi/pulumi";
import { withStateCheck } from "../../src/program/action.js";
import type { NetworkIdentity } from "../../src/program/network-identity.js";
import { withReport } from "../../src/program/service/changes.js";
import { type Material, requireMaterial, secretEnvDigest } from "../../src/program/service/material.js";
import { cpusText } from "../../src/protocols/formats/docker-format.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { labelKey } from "../../src/runtime/stored-names.js";
import { containerDefaults } from "../../src/topology/plan/container.js";
import { containerSpecV1 } from "../../src/topology/plan/container-spec.js";
import type { PlannedFile, PlannedService } from "../../src/topology/plan/model/service.js";
import { byName } from "../../src/topology/plan/names.js";
import type { Server } from "../server/server.js";
import { bindArgs, extraUlimits, healthcheckArgs, packageArgs } from "./package-args.js";

/** The inputs for describing a service's container. */
export interface ServiceArgs {
  readonly service: PlannedService;
  readonly network: NetworkIdentity;
  /** The id of the image on the service's server. */
  readonly imageId: pulumi.Input<string>;
  /** Content of the planned files that hold crypto material or blocks. Keys are secret. */
  readonly material: Material;
  /**
   * The name of the service's Docker network. Pass the network resource's output, so that Pulumi deletes the service
   * before it replaces the network.
   */
  readonly bridge?: pulumi.Input<string>;
  /** The specification hashes of the service's sidecars. They are part of its own hash, as all are updated together. */
  readonly sidecars?: readonly pulumi.Input<string>[];
}

/** Returns the labels that the CLI uses to find the stack's resources and to identify the network that owns them. */
function labels(network: NetworkIdentity, service: PlannedService): docker.types.input.ContainerLabel[] {
  return [
    { label: labelKey.network, value: network.id },
    { label: labelKey.role, value: service.role },
    { label: labelKey.service, value: service.name },
    { label: labelKey.stack, value: network.stack },
  ];
}

/** Returns the content of a planned file. Keys are secret. */
export function contentOf({ path, source }: PlannedFile, material: Material): pulumi.Output<string> {
  return source.kind === "text" ? pulumi.output(source.text) : requireMaterial(material, source.name, path);
}

/**
 * Creates a service's data volumes, which are retained when their resources are deleted. Removing a service from the
 * configuration or replacing a resource keeps the data. Only an explicit teardown or purge deletes it.
 * @param opts with `movedFrom`, the service's previous server, the volumes are replaced by volumes on the service's new server or disk
 */
export function dataVolumes(
  service: PlannedService,
  network: NetworkIdentity,
  { provider }: Server,
  {
    movedFrom,
    ...opts
  }: pulumi.CustomResourceOptions & { readonly protect: boolean; readonly movedFrom?: string | undefined },
): docker.Volume[] {
  const changesServer = movedFrom !== undefined && movedFrom !== service.server;
  return service.volumes.map(({ name, frozen, directory, resource = name }) => {
    const settings = Object.entries(frozen).map(([key, value]) => ({
      label: `consortium.frozen.${key}`,
      value,
    }));
    return new docker.Volume(
      resource,
      {
        name,
        driver: "local",
        ...(directory === undefined ? {} : { driverOpts: { type: "none", o: "bind", device: directory } }),
        labels: [
          ...settings,
          ...labels(network, service),
          // A new provider does not cause a replacement, but a new label does.
          ...(changesServer ? [{ label: labelKey.server, value: service.server }] : []),
        ],
      },
      // Docker cannot change a volume's labels. The preflight and the genesis record detect changes to `frozen` values.
      {
        ...opts,
        provider,
        retainOnDelete: true,
        // The engine does not replace a protected resource.
        ...(movedFrom === undefined ? {} : { protect: false }),
        ...(changesServer ? {} : { ignoreChanges: ["labels"] }),
      },
    );
  });
}

/** Fields that Docker cannot change in place, although the provider plans an in-place update. */
const forceReplacement = ["healthcheck", "tmpfs", "init", "cpuPeriod", "cpuQuota"];

/**
 * Ignored fields. Docker merges `log-opts` and `default-ulimits` from daemon.json into them, which causes a false diff.
 * Changes from the stack file still apply: they change the `consortium.spec` label, so Pulumi replaces the container,
 * and the replacement is created from all of the program's inputs, including the ignored ones.
 */
const mergedWithDaemonDefaults = ["logOpts", "ulimits"];

/** The desired state of a service's container. */
export interface DescribedContainer {
  readonly args: docker.ContainerArgs;
  /** Hash of everything that defines the container. The running container carries it as the label `consortium.spec`. */
  readonly spec: pulumi.Output<string>;
}

/** Describes a service's container. Before any replacement, a gate compares `spec` with the running container's label. */
export function describeContainer(args: ServiceArgs): DescribedContainer {
  const { service, network, bridge, sidecars = [] } = args;
  if (service.bridge && bridge === undefined)
    throw new Error(`the Docker network of ${service.name} was not created`);
  const uploads = pulumi.all(
    service.files.map((file) =>
      contentOf(file, args.material).apply((content) => ({
        file: file.path,
        permissions: file.mode,
        ...(file.source.kind === "block" ? { contentBase64: content } : { content }),
      })),
    ),
  );
  const placed = uploadDigest(service, args.material);
  const plan = containerSpecV1(service);
  const { cpuLimit, cpuWeight } = service.limits;
  const hidden = secretEnvDigest(service, args.material);
  // A digest of high-entropy keys reveals nothing about them, so it may be shown.
  const spec = pulumi.unsecret(
    pulumi
      .all([
        args.imageId,
        uploads,
        network.id,
        ...(service.placedMaterial ? [placed] : []),
        ...sidecars,
        ...hidden,
      ])
      .apply((parts) => sha256(JSON.stringify([plan, ...parts])).slice(0, 16)),
  );
  return {
    spec,
    args: {
      name: service.container,
      image: args.imageId,
      ...(service.command.length > 0 ? { command: [...service.command] } : {}),
      ...containerDefaults,
      envs: plainEnv(service.env).sort(),
      hosts: Object.entries(service.hosts)
        .map(([host, ip]) => ({ host, ip }))
        .sort((a, b) => byName(a.host, b.host)),
      volumes: [
        ...service.volumes.flatMap(({ name, path, access, alsoAt = [] }) =>
          [{ path, access }, ...alsoAt].map((mount) => ({
            volumeName: name,
            containerPath: mount.path,
            ...(mount.access === "read" ? { readOnly: true } : {}),
          })),
        ),
        ...bindArgs(service),
      ],
      ...(service.files.length > 0 ? { uploads } : {}),
      memory: service.limits.memoryMiB,
      memorySwap: service.limits.memoryMiB,
      ...(cpuLimit === undefined ? {} : { cpus: cpusText(cpuLimit) }),
      ...(cpuWeight === undefined ? {} : { cpuShares: cpuWeight }),
      ulimits: [
        { name: "nofile", soft: service.limits.openFiles, hard: service.limits.openFiles },
        ...extraUlimits(service),
      ],
      destroyGraceSeconds: service.stopSeconds,
      stopTimeout: service.stopSeconds,
      labels: [
        ...labels(network, service),
        ...(placed === undefined ? [] : [{ label: labelKey.files, value: placed }]),
        { label: labelKey.spec, value: spec },
      ],
      ...packageArgs(service, bridge),
      ...secretArgs(service, args.material),
    },
  };
}

/** Returns the digest of the files that are uploaded for a service, including their certificates and keys. */
function uploadDigest(
  { name, placed, placedMaterial }: PlannedService,
  material: Material,
): pulumi.Input<string> | undefined {
  if (placed === undefined || placedMaterial === undefined) return placed;
  const contents = placedMaterial.map((one) => requireMaterial(material, one, name));
  // A digest of certificates and high-entropy keys is not secret.
  return pulumi.unsecret(
    pulumi.all(contents).apply((known) => sha256(JSON.stringify([placed, ...known])).slice(0, 16)),
  );
}

/** Creates a described container on its server. */
export function createContainer(
  service: PlannedService,
  described: DescribedContainer,
  server: Server,
  opts: pulumi.CustomResourceOptions,
): docker.Container {
  return new docker.Container(service.container, described.args, {
    ...opts,
    ...server.withTeardown,
    provider: server.provider,
    hooks: withReport(withStateCheck(opts.hooks)),
    // Docker returns these fields in plain text, and the provider stores the response in the state.
    ...(service.secrets ? { additionalSecretOutputs: [...secretFields] } : {}),
    deleteBeforeReplace: true,
    replaceOnChanges: forceReplacement,
    ignoreChanges: [...mergedWithDaemonDefaults, ...(opts.ignoreChanges ?? [])],
  });
}

/** Container fields that may hold a secret. Each whole field is marked as secret. */
const secretFields = ["envs", "command", "entrypoints", "healthcheck"] as const;

/** Returns container fields with passwords filled in. They replace the planned fields, which omit passwords. */
function secretArgs(service: PlannedService, material: Material): Partial<docker.ContainerArgs> {
  const { secrets, env, healthcheck } = service;
  if (!secrets) return {};
  const content = (name: string) => pulumi.secret(requireMaterial(material, name, service.name));
  const words = (name: string) => content(name).apply((text) => JSON.parse(text) as string[]);
  const hidden = Object.entries(secrets.env);
  return {
    ...(hidden.length === 0
      ? {}
      : {
          envs: pulumi
            .all(hidden.map(([key, name]) => content(name).apply((value) => `${key}=${value}`)))
            .apply((values) => [...plainEnv(env), ...values].sort()),
        }),
    ...(secrets.command === undefined ? {} : { command: words(secrets.command) }),
    ...(secrets.entrypoint === undefined ? {} : { entrypoints: words(secrets.entrypoint) }),
    ...(secrets.healthcheck === undefined || !healthcheck
      ? {}
      : {
          healthcheck: words(secrets.healthcheck).apply((test) => healthcheckArgs({ ...healthcheck, test })),
        }),
  };
}

/** Formats each variable as `KEY=value`. */
function plainEnv(env: PlannedService["env"]): string[] {
  return Object.entries(env).map(([key, value]) => `${key}=${value}`);
}

import * as docker from "@pulumi/docker";
import * as pulumi from "@pulumi/pulumi";
import { loadImageSpec, pushImagesSpec, type RegistryEndpoint } from "../../src/actions/images/specs.js";
import { type ActionArgs, ActionResource, runCheck } from "../../src/program/action.js";
import { buildSpec } from "../../src/program/builds.js";
import type { NetworkIdentity } from "../../src/program/network-identity.js";
import { defined } from "../../src/program/outputs.js";
import type { RegistryLogin } from "../../src/program/service/connection.js";
import type { Material } from "../../src/program/service/material.js";
import type { BuiltImage, ResolvedImage } from "../../src/topology/plan/images/catalogue.js";
import { imageResourceName } from "../../src/topology/plan/images/delivery-name.js";
import { registryAddress } from "../../src/topology/plan/images/registry.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { createContainer, dataVolumes, describeContainer } from "../docker/container.js";
import type { Server } from "../server/server.js";
import type { RegistryAccess } from "./registry.js";

/** The stack's own registry and its credentials. */
export interface OwnRegistry {
  readonly service: PlannedService;
  readonly access: RegistryAccess;
  readonly secretEnv: Material;
  /** The registry's volume and container are created after these resources and deleted before them. */
  readonly after: readonly pulumi.Resource[];
}

export interface ImagesArgs {
  readonly images: readonly ResolvedImage[];
  /** Server by name. */
  readonly server: (name: string) => Server;
  readonly network: NetworkIdentity;
  readonly registry?: OwnRegistry | undefined;
  /** The stack's `images.credentials`. */
  readonly login?: RegistryLogin | undefined;
}

/** Timeout for the registry to respond. It normally starts in under a second. */
const registryDeadlineSeconds = 120;

/**
 * Delivers each image to the servers that run it. A server pulls the image from the user's registry or from the stack's
 * own registry (to which each archive is uploaded once), or loads it directly from an archive or a build.
 */
export class Images extends pulumi.ComponentResource {
  /** The image resources, indexed by server and then by the image's full name. */
  readonly #present = new Map<string, Map<string, docker.RemoteImage>>();
  readonly #args: ImagesArgs;
  /** The pulls that precede the creation of image resources, by the resource's name. */
  readonly #pulls = new Map<string, ActionArgs<"pull-image">>();
  readonly #pullHook: pulumi.ResourceHook;

  constructor(name: string, args: ImagesArgs, opts: pulumi.ComponentResourceOptions) {
    super("consortium:images:Images", name, {}, opts);
    this.#args = args;
    const { images } = args;
    this.#pullHook = new pulumi.ResourceHook(`${name}-pull`, (resource) =>
      runCheck(defined(this.#pulls.get(resource.name), resource.name)),
    );

    const loads = new Map<string, ActionResource>();
    for (const server of new Set(images.flatMap((image) => image.servers))) {
      const { forActions, prepared } = args.server(server);
      const spec = loadImageSpec(images, forActions);
      const options = { parent: this, dependsOn: [prepared] };
      if (spec)
        loads.set(
          server,
          new ActionResource(`${server}-load-images`, { action: "images:Load", spec }, options),
        );
    }
    for (const image of images) {
      if (image.kind === "reference") this.#deliver(image, () => undefined);
      if (image.kind === "loaded") this.#deliver(image, (server) => loads.get(server));
      if (image.kind === "built" && !image.build.releases) this.#deliverBuild(image);
    }
    const filled = args.registry && this.#fillRegistry(name, args.registry);
    for (const image of images) if (image.kind === "registry") this.#deliver(image, () => filled);
    for (const image of images)
      if (image.kind === "built" && image.build.releases)
        this.#deliver(image, (server) => this.#buildOn(server, image));
    this.registerOutputs({});
  }

  /** Returns the id of a service's image on its server. */
  idFor(service: Pick<PlannedService, "server" | "image">): pulumi.Output<string> {
    const image = this.#present.get(service.server)?.get(service.image);
    if (!image) throw new Error(`image ${service.image} is not delivered to ${service.server}`);
    return image.imageId;
  }

  /** Builds an image from a release archive, on base images that the server has received. */
  #buildOn(server: string, image: BuiltImage): ActionResource {
    const { forActions, prepared } = this.#args.server(server);
    const bases = Object.entries(image.build.bases).map(([argument, { name }]) => {
      const { reference } = defined(
        this.#args.images.find((one) => one.name === name),
        name,
      );
      return [argument, { name, reference }] as const;
    });
    const build = { ...image.build, bases: Object.fromEntries(bases), builder: forActions };
    const received = bases.flatMap(([, { name }]) => this.#present.get(server)?.get(name) ?? []);
    return new ActionResource(
      `${server}-build-${image.name}`,
      { action: "images:Build", spec: buildSpec({ ...image, build }, [forActions]) },
      { parent: this, dependsOn: [prepared, ...received] },
    );
  }

  #deliverBuild(image: BuiltImage): void {
    const { images, server } = this.#args;
    const { repository, builder } = image.build;
    // The first update may have to install Docker Engine or the mirror's CA on the builder, so this action can also build.
    const involved = images
      .flatMap(({ servers }) => servers)
      .filter((name) => name === builder?.name || image.servers.includes(name));
    const receivers = repository === undefined ? image.servers.map((name) => server(name).forActions) : [];
    const delivered = new ActionResource(
      `${image.name}-${image.architecture}-deliver`,
      { action: "images:Build", spec: buildSpec(image, receivers) },
      {
        parent: this,
        dependsOn: [...new Set(involved)].map((name) => server(name).prepared),
      },
    );
    this.#deliver(image, () => delivered);
  }

  #deliver(image: ResolvedImage, upload: (server: string) => pulumi.Resource | undefined): void {
    for (const server of image.servers) {
      const onServer = this.#args.images.filter(({ servers }) => servers.includes(server));
      // Several image names may resolve to the same reference. Only the first name's resource owns the image.
      const owns = onServer.find(({ reference }) => reference === image.reference) === image;
      const name = `${owns ? imageResourceName(image.reference) : image.name}-on-${server}`;
      const pull = this.#pullOf(image, server);
      if (pull) this.#pulls.set(name, pull);
      const delivered = new docker.RemoteImage(
        name,
        // Docker refuses to remove a reference while a container uses its image: through another tag or index digest of
        // the same repository, or in another stack.
        { name: image.reference, keepLocally: image.kind === "reference" },
        {
          parent: this,
          provider: this.#args.server(server).provider,
          dependsOn: upload(server) ?? [],
          retainOnDelete: !owns,
          ...(pull && { hooks: { beforeCreate: [this.#pullHook] } }),
          ...this.#args.server(server).withTeardown,
        },
      );
      this.#present.getOrInsert(server, new Map()).set(image.name, delivered);
    }
  }

  /** Returns the pull of an image, or undefined if the server does not get it from a registry. */
  #pullOf(image: ResolvedImage, server: string): ActionArgs<"pull-image"> | undefined {
    if (image.kind === "loaded" || (image.kind === "built" && image.build.repository === undefined))
      return undefined;
    const { registry, login } = this.#args;
    const spec = { server: this.#args.server(server).forActions, reference: image.reference };
    if (image.kind !== "registry") return { action: "pull-image", spec, secrets: login ? { login } : {} };
    const { service, access } = defined(registry, "a registry");
    const { username, password } = access;
    return {
      action: "pull-image",
      spec: { ...spec, registryServer: service.server },
      secrets: { login: { address: registryAddress(service), username, password } },
    };
  }

  #fillRegistry(
    name: string,
    { service, access, secretEnv, after }: OwnRegistry,
  ): ActionResource | undefined {
    const { network } = this.#args;
    const server = this.#args.server(service.server);
    const registry: RegistryEndpoint = {
      server: server.forActions,
      port: service.ports[0]?.port ?? 0,
      username: access.username,
    };
    const push = pushImagesSpec(this.#args.images, registry);
    // The registry's volume is not protected, because it holds only images and no network data.
    const volumes = dataVolumes(service, network, server, {
      parent: this,
      protect: false,
      dependsOn: [...after],
    });
    const described = describeContainer({
      service,
      network,
      imageId: this.idFor(service),
      material: new Map([...access.material, ...secretEnv]),
    });
    const container = createContainer(service, described, server, {
      parent: this,
      dependsOn: [...after, ...volumes],
    });
    const secrets = { password: access.password, caCertificate: access.caPem };
    const ready = new ActionResource(
      `${name}-registry-ready`,
      {
        action: "gate:Registry",
        spec: {
          registry,
          container: service.container,
          deadlineSeconds: registryDeadlineSeconds,
          // Reruns the gate when the container is replaced.
          id: container.id,
        },
        secrets,
      },
      { parent: this, dependsOn: [container] },
    );
    if (!push) return undefined;
    // The volume ids are inputs, so that the images are pushed again when a volume is replaced.
    const spec = { ...push, volumes: volumes.map((volume) => volume.id) };
    return new ActionResource(
      `${name}-push`,
      { action: "images:Push", spec, secrets },
      { parent: this, dependsOn: [ready] },
    );
  }
}

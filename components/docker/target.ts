import { isDeepStrictEqual } from "node:util";
import type * as docker from "@pulumi/docker";
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { partnerCheckSpec } from "../../src/actions/partners.js";
import { preflightSpec } from "../../src/actions/preflight/specs.js";
import type { PreflightSpec } from "../../src/actions/specs.js";
import { ActionResource, runCheck } from "../../src/program/action.js";
import type {
  DeploymentTarget,
  DeploymentTargetArgs,
  QuorumHost,
  QuorumOptions,
  ServiceOptions,
  StateParent,
} from "../../src/program/deployment-target.js";
import type { Mode } from "../../src/program/mode.js";
import type { NetworkIdentity } from "../../src/program/network-identity.js";
import { withoutDependency } from "../../src/program/outputs.js";
import { refuseReplacement } from "../../src/program/previous-state.js";
import type { DescribeMember, Workload } from "../../src/program/quorum/member.js";
import { failRun } from "../../src/program/run-error.js";
import { reportContainers } from "../../src/program/service/changes.js";
import type { RegistryLogin } from "../../src/program/service/connection.js";
import type { Material } from "../../src/program/service/material.js";
import { keyComponents } from "../../src/program/summary.js";
import { dataCheck, type WithTeardown, withTeardown } from "../../src/program/teardown.js";
import type { PartnerCheckSpec } from "../../src/state/deployment.js";
import { changesSubnet } from "../../src/topology/changes/summary/workloads.js";
import { leafLifetime, traitsOf } from "../../src/topology/networks.js";
import { resticImage, savedServices } from "../../src/topology/plan/backup.js";
import { registryAddress } from "../../src/topology/plan/images/registry.js";
import type { PlannedBridge } from "../../src/topology/plan/model/server.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { byName } from "../../src/topology/plan/names.js";
import { Images } from "../images/images.js";
import { RegistryAccess } from "../images/registry.js";
import { bridge } from "../server/bridge.js";
import { Server } from "../server/server.js";
import { teardown } from "../server/teardown.js";
import { createContainer, type DescribedContainer, dataVolumes, describeContainer } from "./container.js";
import { stopMemberHooks, withSidecarLabels } from "./sidecar.js";

/** Prefix of resource names in a stack without a Fabric network. */
const defaultNamePrefix = "network";

/** The deployment target for Docker servers that are accessed over SSH. */
export class DockerTarget implements DeploymentTarget {
  readonly mode: Mode;
  readonly network: NetworkIdentity;
  /** The teardown resource, on which every volume and container depends. */
  readonly end: pulumi.Resource;
  readonly withTeardown: WithTeardown;
  readonly #images: Images;
  readonly #keep: boolean;
  readonly #secretEnv: Material;
  readonly #servers: ReadonlyMap<string, Server>;
  readonly #bridges: ReadonlyMap<string, docker.Network>;
  readonly #partnerCheck: PartnerCheckSpec | undefined;
  readonly #previous: DeploymentTargetArgs["stack"]["previous"];
  readonly #gates = new Map<PlannedService, ActionResource>();

  constructor(
    { stack, secretEnv, beforePreflight, afterPreflight }: DeploymentTargetArgs,
    stateParent: StateParent,
  ) {
    this.#secretEnv = secretEnv;
    this.mode = stack.mode;
    this.#previous = stack.previous;
    this.#partnerCheck = partnerCheckSpec(stack.plan);
    const { plan, login, mirrorCa, machines } = stack;
    this.#keep = plan.data === "keep";
    reportContainers(plan, stack.previous);
    const id = `${stateParent.name}-id`;
    this.network = {
      stack: plan.stack,
      id: new random.RandomId(
        id,
        { byteLength: 8 },
        { ...stackResourceOptions(stateParent, `${defaultNamePrefix}-id`), protect: this.#keep },
      ).hex,
    };
    const { network } = this;

    // The preflight records which servers passed, so after a change to one server, only that server is checked again.
    const spec = beforePreflight(network.id).apply((known) => ({
      servers: plan.servers.map((server) =>
        preflightSpec(plan, server, known, stack.images, mirrorCa?.address),
      ),
    }));
    const checked = new ActionResource(
      "preflight",
      {
        action: "gate:Preflight",
        spec,
        ...(login ? { secrets: { login } } : {}),
      },
      stackResourceOptions(stateParent, "preflight"),
    );

    const registryService = plan.services.find((service) => service.role === "registry");
    const access =
      registryService &&
      new RegistryAccess(
        "registry",
        { service: registryService, lifetime: leafLifetime(plan) },
        stackResourceOptions(stateParent, "registry"),
      );
    const ownRegistry = registryService &&
      access && { address: registryAddress(registryService), caPem: access.caPem };
    const logins: RegistryLogin[] = [
      ...(ownRegistry
        ? [{ address: ownRegistry.address, username: access.username, password: access.password }]
        : []),
      ...(login ? [{ ...login, password: pulumi.secret(login.password) }] : []),
    ];
    const recorded = afterPreflight(network.id, checked.result);
    this.end = teardown(
      stateParent.name,
      { ...stack, network, registry: ownRegistry?.address, mirror: mirrorCa?.address },
      {
        ...stackResourceOptions(stateParent, `${defaultNamePrefix}-teardown`),
        dependsOn: [recorded],
        hooks: refuseReplacement(stateParent.name, stack.previous),
      },
    );
    dataCheck("data-check", stack, {
      ...stackResourceOptions(stateParent, "data-check"),
      dependsOn: [checked, this.end, ...keyComponents, ...(machines?.resources ?? [])],
    });
    this.withTeardown = withTeardown(plan, this.end);
    this.#servers = new Map(
      plan.servers.map((server) => [
        server.name,
        new Server(
          server.name,
          {
            server,
            tier: plan.tier,
            network,
            registries: logins,
            ownRegistry,
            mirrorCa,
            withTeardown: this.withTeardown,
            checkEngine: () => checkEngine(server.name, stack, spec, checked),
          },
          {
            ...stackResourceOptions(stateParent, server.name),
            dependsOn: machines?.withActionOf(server.name, [checked, this.end]) ?? [checked, this.end],
          },
        ),
      ]),
    );
    this.#bridges = new Map(
      (plan.bridges ?? []).map((planned) => [
        bridgeKey(planned.server, planned.name),
        bridge(planned, network, this.server(planned.server), { dependsOn: this.#beforeBridge(planned) }),
      ]),
    );
    this.#images = new Images(
      "images",
      {
        images: stack.images,
        server: this.server.bind(this),
        network,
        login,
        registry: registryService &&
          access && { service: registryService, access, secretEnv, after: [this.end] },
      },
      stackResourceOptions(stateParent, "images"),
    );
    const withData = new Set(plan.backup ? savedServices(plan).map(({ server }) => server) : []);
    for (const name of withData) {
      const server = this.server(name);
      const image = this.#images.idFor({ server: name, image: resticImage.name });
      const spec = { server: server.forActions, image };
      new ActionResource(`${name}-restic`, { action: "gate:ResticImage", spec }, { parent: server });
    }
  }

  server(name: string): Server {
    const found = this.#servers.get(name);
    if (!found) throw new Error(`the plan has no server ${name}`);
    return found;
  }

  imageOf(service: PlannedService): pulumi.Output<string> {
    return this.#images.idFor(service);
  }

  service(service: PlannedService, options: ServiceOptions): Workload {
    const resource = this.#create(
      service,
      this.#describe(service, options.material),
      this.#volumes(service, options, undefined),
      options,
    );
    return { resource, id: resource.id };
  }

  async isReplaced(service: PlannedService, material: Material): Promise<boolean> {
    const applied = this.#previous.workloads.get(service.container)?.spec;
    return (
      applied !== undefined && applied !== (await withoutDependency(this.#describe(service, material).spec))
    );
  }

  recordGate(service: PlannedService, gate: ActionResource): void {
    this.#gates.set(service, gate);
  }

  quorumHost(options: QuorumOptions): QuorumHost {
    const { mode, network, withTeardown } = this;
    return {
      mode,
      network,
      withTeardown,
      previous: this.#previous,
      partnerCheck: this.#partnerCheck,
      describe: this.#members(options),
    };
  }

  /** Describes quorum members as containers. */
  #members(options: QuorumOptions): DescribeMember {
    const { network } = this;
    const { material, sidecars = [], movedFrom = {} } = options;
    return (service, parent, hooks) => {
      const server = this.server(service.server);
      const from = Object.hasOwn(movedFrom, service.name) ? movedFrom[service.name] : undefined;
      const changesDisk = from === service.server;
      const own = sidecars
        .filter((one) => one.service.belongsTo === service.name)
        .map((one) => ({
          ...one,
          described: this.#describe(one.service, material),
          volumes: this.#volumes(one.service, options, from),
        }));
      const described = describeContainer({
        service,
        network,
        imageId: this.imageOf(service),
        material: new Map([...material, ...this.#secretEnv]),
        sidecars: own.map((one) => one.described.spec),
      });
      const volumes = dataVolumes(service, network, server, {
        parent,
        protect: this.#keep,
        movedFrom: from,
        // A volume on another disk does not make the quorum new.
        hooks: changesDisk ? {} : hooks,
        dependsOn: [this.end],
      });
      return {
        server: server.forActions,
        spec: described.spec,
        volumes: changesDisk ? [...volumes, ...own.flatMap((one) => one.volumes)] : volumes,
        create: ({ isNew, after, held, guard, updates }) => {
          const createdSidecars = own.map((one) => {
            const container = this.#create(one.service, one.described, one.volumes, {
              parent: options.parent,
              after: isNew.then((created) => (created && !options.beforeStart ? [] : after)),
              hooks: {
                ...updates.hooks,
                ...stopMemberHooks(one.service, service, server, () => guard.checkCreation(), isNew),
              },
            });
            return { container, proof: one.prove({ resource: container, id: container.id }) };
          });
          const dependsOn: Promise<pulumi.Input<pulumi.Resource>[]> = after.then((gates) => [
            ...volumes,
            ...gates,
            ...createdSidecars.map(({ proof }) => proof),
          ]);
          const resource = createContainer(service, withSidecarLabels(createdSidecars, described), server, {
            parent,
            hooks: { ...updates.hooks, ...guard.memberHooks },
            dependsOn,
            ...(held ? { ignoreChanges: Object.keys(described.args) } : {}),
          });
          return { resource, id: resource.id };
        },
      };
    };
  }

  #describe(service: PlannedService, material: Material): DescribedContainer {
    const network = this.#bridgeOf(service);
    return describeContainer({
      service,
      network: this.network,
      imageId: this.imageOf(service),
      material: new Map([...material, ...this.#secretEnv]),
      ...(network ? { bridge: network.name } : {}),
    });
  }

  #volumes(
    service: PlannedService,
    { parent, volumeHooks }: Pick<ServiceOptions, "parent" | "volumeHooks">,
    movedFrom: string | undefined,
  ): docker.Volume[] {
    return dataVolumes(service, this.network, this.server(service.server), {
      parent,
      ...(volumeHooks && { hooks: volumeHooks }),
      movedFrom,
      protect: this.#keep && !traitsOf(service.role).disposable,
      dependsOn: [this.end],
    });
  }

  /** Creates the container of a service that is not a quorum member. */
  #create(
    service: PlannedService,
    described: DescribedContainer,
    volumes: readonly docker.Volume[],
    { parent, after, hooks }: Omit<ServiceOptions, "material">,
  ): docker.Container {
    const server = this.server(service.server);
    const waitsFor: Promise<pulumi.Input<pulumi.Resource>[]> = Promise.resolve(after).then((gates) => [
      this.end,
      ...volumes,
      ...gates,
    ]);
    return createContainer(service, described, server, {
      parent,
      dependsOn: waitsFor,
      ...(hooks ? { hooks } : {}),
    });
  }

  /**
   * Delays a subnet change on one server until the services in this Docker network are ready on all preceding servers.
   * Replacing a Docker network deletes its containers, so only one server may change at a time.
   */
  async #beforeBridge(planned: PlannedBridge): Promise<pulumi.Resource[]> {
    if (changesSubnet(planned, this.#previous)) {
      // Yield once: the gates are recorded synchronously after the constructor returns.
      await Promise.resolve();
      const earlier = [...this.#gates].filter(
        ([service]) => service.bridge?.network === planned.name && byName(service.server, planned.server) < 0,
      );
      await this.mode.onlyAfter(...earlier.map(([, gate]) => gate.result));
    }
    return [this.end];
  }

  #bridgeOf({ name, server, bridge: planned }: PlannedService): docker.Network | undefined {
    if (!planned) return undefined;
    const created = this.#bridges.get(bridgeKey(server, planned.network));
    if (!created) throw new Error(`${name}: the plan has no Docker network ${planned.network} on ${server}`);
    return created;
  }
}

/** Returns the options of a stack-wide resource, with an alias for its previous parent. */
function stackResourceOptions({ parent, before }: StateParent, plain: string): pulumi.CustomResourceOptions {
  return {
    ...(parent ? { parent } : {}),
    // If a Fabric network is added to an existing stack, these resources move into its component. The alias prevents
    // Pulumi from replacing them.
    ...(before ? { aliases: [{ name: plain, parent: before.parent ?? pulumi.rootStackResource }] } : {}),
  };
}

function bridgeKey(server: string, name: string): string {
  return `${server} ${name}`;
}

/** Runs the part of the preflight that needs a running engine, if the preflight has left it unchecked on this server. */
async function checkEngine(
  name: string,
  stack: DeploymentTargetArgs["stack"],
  spec: pulumi.Output<{ servers: PreflightSpec[] }>,
  checked: ActionResource<"gate:Preflight">,
): Promise<void> {
  const { plan, login } = stack;
  const isUnchecked = (await withoutDependency(checked.result))?.unchecked?.includes(name);
  const own = (await withoutDependency(spec))?.servers.find(({ server }) => server.name === name);
  const runsStack = plan.services.some(
    (one) => one.server === name && stack.previous.workloads.has(one.name),
  );
  const last = stack.previous.preflight?.servers.find(({ server }) => server.name === name);
  const isChanged = !isDeepStrictEqual(JSON.parse(JSON.stringify(own ?? null)), last);
  if (isUnchecked && own && (isChanged || !runsStack))
    await runCheck({ action: "engine-preflight", spec: own, secrets: login ? { login } : {} }).catch(failRun);
}

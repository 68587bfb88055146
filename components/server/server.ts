import type * as command from "@pulumi/command";
import * as docker from "@pulumi/docker";
import * as pulumi from "@pulumi/pulumi";
import { actionServer } from "../../src/actions/gates/member.js";
import type { PrepareServerSpec } from "../../src/actions/server/prepare.js";
import type { Tier } from "../../src/config/enums.js";
import { ActionResource, commandOnDelete, runCheck, withStateCheck } from "../../src/program/action.js";
import type { NetworkIdentity } from "../../src/program/network-identity.js";
import { withoutDependency } from "../../src/program/outputs.js";
import { dockerHost, dockerSshOptions, type RegistryLogin } from "../../src/program/service/connection.js";
import type { WithTeardown } from "../../src/program/teardown.js";
import type { Host } from "../../src/runtime/host.js";
import type { MirrorCa } from "../../src/topology/plan/context.js";
import type { PlannedServer } from "../../src/topology/plan/model/server.js";
import { prepareScript } from "./prepare-script.js";

export interface ServerArgs {
  readonly server: PlannedServer;
  readonly tier: Tier;
  readonly network: NetworkIdentity;
  readonly registries: readonly RegistryLogin[];
  /** The stack's own registry, whose certificate Docker on this server must trust. */
  readonly ownRegistry?: { readonly address: string; readonly caPem: pulumi.Input<string> } | undefined;
  readonly mirrorCa?: MirrorCa | undefined;
  readonly withTeardown: WithTeardown;
  /** Runs after the preparation, and before anything uses the engine. @throws pulumi.RunError to prevent that */
  readonly checkEngine?: () => Promise<void>;
}

/** A server that is prepared for containers, with a Docker provider that connects over SSH. */
export class Server extends pulumi.ComponentResource {
  readonly provider: docker.Provider;

  /** The server, with the addresses and login that actions use. */
  readonly forActions: Host;
  readonly prepared: command.local.Command;
  readonly withTeardown: WithTeardown;

  constructor(name: string, args: ServerArgs, opts: pulumi.ComponentResourceOptions) {
    super("consortium:server:Server", name, {}, opts);
    const { server, network, ownRegistry } = args;

    this.forActions = actionServer(server);
    this.withTeardown = args.withTeardown;

    const { dataRoot, docker: installation } = server;
    const common = { stack: network.stack, registry: ownRegistry?.address, mirror: args.mirrorCa?.address };
    const spec = pulumi.all([network.id, ownRegistry?.caPem]).apply(
      ([networkId, registryCaPem]): PrepareServerSpec => ({
        ...common,
        server: this.forActions,
        archive: installation?.archive,
        script: prepareScript({
          ...common,
          user: server.ssh.user,
          dataRoot,
          docker: installation,
          networkId,
          registryCaPem,
          mirrorCaPem: args.mirrorCa?.pem,
        }),
      }),
    );
    // A hook needs no process and no login of its own.
    const prepare = [
      new pulumi.ResourceHook(`${name}-prepare`, () => runCheck({ action: "prepare-server", spec })),
    ];
    // A local Command, because command.remote has no proxy command and would store a private key in the state.
    this.prepared = commandOnDelete(
      `${name}-prepare`,
      { action: "release-server", spec },
      {
        parent: this,
        hooks: withStateCheck({ beforeCreate: prepare, beforeUpdate: prepare }),
        ...this.withTeardown,
      },
    );
    const hostsFile =
      server.hosts &&
      new ActionResource(
        `${name}-hosts`,
        {
          action: "server:HostsFile",
          spec: { server: this.forActions, stack: network.stack, hosts: server.hosts },
        },
        { parent: this, dependsOn: [this.prepared] },
      );
    this.provider = new docker.Provider(
      `${name}-docker`,
      {
        host: dockerHost(server.ssh),
        sshOpts: dockerSshOptions(server.ssh),
        ...(args.registries.length > 0 ? { registryAuth: args.registries.flatMap(underAllNames) } : {}),
      },
      {
        parent: this,
        dependsOn: this.#afterCheck(args, [this.prepared, ...(hostsFile ? [hostsFile] : [])]),
      },
    );
    this.registerOutputs({ tier: args.tier, zone: server.zone, needs: server.needs });
  }

  async #afterCheck({ checkEngine }: ServerArgs, resources: pulumi.Resource[]): Promise<pulumi.Resource[]> {
    // The ID is unknown if the preparation has failed, or was not targeted.
    if (!pulumi.runtime.isDryRun() && (await withoutDependency(this.prepared.id))) await checkEngine?.();
    return resources;
  }
}

const dockerHubNames = ["docker.io", "index.docker.io", "registry-1.docker.io"];

/** The official provider finds a login only by the host as the image reference spells it (`pullImage`). */
function underAllNames(login: RegistryLogin): RegistryLogin[] {
  const names = dockerHubNames.includes(login.address) ? dockerHubNames : [login.address];
  return names.map((address) => ({ ...login, address }));
}

import type * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { uploadName } from "../../src/actions/wefe/upload/scripts.js";
import type { UploadText } from "../../src/actions/wefe/upload/specs.js";
import { asHost } from "../../src/runtime/pod.js";
import { actionCommand } from "../../src/state/actions.js";
import type { Status } from "../../src/state/status.js";
import { consoleProgram } from "../../src/topology/fisco/plan/plan.js";
import type { Networks, Plan } from "../../src/topology/plan/model/plan.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { externalEndpoint } from "../../src/topology/plan/placement/addresses.js";
import { contractsAction, contractVersion, unionContracts } from "../../src/topology/wefe/plan/contracts.js";
import { isPackageSecret } from "../../src/topology/wefe/plan/secrets.js";
import type {
  GeneratedConfig,
  WefePlacement,
  WefePlan,
  WefeRootOrganization,
  WefeSidePlan,
} from "../../src/topology/wefe/plan/types.js";
import { ActionResource, commandOnDelete } from "../action.js";
import type { DeploymentTarget, PreparedServer } from "../deployment-target.js";
import { Gates } from "../gates.js";
import type { NetworkIdentity } from "../network-identity.js";
import type { DeployedNetwork, NetworkComponent, NetworkInputs } from "../network-type.js";
import { defined } from "../outputs.js";
import { failedAmong } from "../quorum/channel-rollout.js";
import type { Workload } from "../quorum/member.js";
import { dataGuard, guardedData } from "../service/data-guard.js";
import type { Material } from "../service/material.js";
import { serviceReady } from "../service/ready.js";

/** The plan of a stack that has a federation. */
export type PlanWithWefe = Plan & { readonly networks: Networks & { readonly wefe: WefePlan } };

/** Whether a stack has a federation. */
export function hasWefe(plan: Plan): plan is PlanWithWefe {
  return plan.networks.wefe !== undefined;
}

declare module "../network-type.js" {
  interface NetworkTypeOutputs {
    /** The remaining manual tasks in the federation's web UI, in order. */
    readonly byHand: WefePlan["byHand"];
  }
}

const federationType = "consortium:wefe:Federation";

type Shared = NonNullable<DeployedNetwork["shared"]>;

/**
 * A WeFe federation from the vendor package: a WeFe union, WeFe members, or both.
 *
 * The files are uploaded first. Then the data services start, followed by their clients, the services that depend on
 * those clients, and the websites. Services that use the chain wait until the contracts are deployed.
 */
export class WefeFederation extends pulumi.ComponentResource implements NetworkComponent {
  readonly #plan: PlanWithWefe;
  readonly #previous: Status;

  constructor(name: string, plan: PlanWithWefe, previous: Status, opts?: pulumi.ComponentResourceOptions) {
    super(federationType, name, {}, opts);
    this.#plan = plan;
    this.#previous = previous;
  }

  /** Creates the federation's services and returns its outputs. Call it once. */
  deployTo(target: DeploymentTarget, { secrets, deployed }: NetworkInputs): DeployedNetwork {
    const plan = this.#plan;
    // The FISCO BCOS chain that the union writes to, if this stack deploys one.
    const chain = deployed.get("fisco")?.shared;
    const { wefe } = plan.networks;
    const material: Material = new Map([
      ...(chain?.material ?? []),
      ...[...secrets].map(([name, content]) => [name, pulumi.secret(content)] as const),
    ]);
    const sides = [...(wefe.union.kind === "placed" ? [wefe.union] : []), ...wefe.members];
    const parents = new Map(
      sides.flatMap((side) => {
        const component = new Side(side, plan, this);
        return side.services.map((name) => [name, component] as const);
      }),
    );
    // The files stay with the federation, because a member may share the union's server.
    const placed = new Map(
      wefe.placements.map((placement) => [
        placement.server,
        uploadedFiles(
          `${placement.server}-wefe-files`,
          {
            placement,
            package: wefe.package,
            network: target.network,
            server: target.server(placement.server),
            material,
          },
          { parent: this, dependsOn: [target.end], ...target.withTeardown },
        ),
      ]),
    );
    const services = sides.flatMap((side) => side.services.map((name) => this.#service(name)));
    const guards = this.#dataGuards(target, services);

    const gates = new Gates();
    if (chain && services.some(({ after }) => after?.includes(contractsAction)))
      gates.set(contractsAction, this.#contracts(target, chain));
    const containers = new Map<string, Workload>();
    const memberGates: { readonly owner: string | undefined; readonly gate: ActionResource }[] = [];
    const start = (service: PlannedService): void => {
      if (gates.has(service.name)) return;
      for (const other of services.filter(({ name }) => service.after?.includes(name))) start(other);
      const parent = defined(parents.get(service.name), service.name);
      const files = placed.get(service.server);
      const data = guardedData([service], target.network);
      const guard = data && guards.get(service.server);
      const isMember = wefe.members.some(({ name }) => name === service.owner);
      const earlier = memberGates.flatMap(({ owner, gate }) => (owner === service.owner ? [] : gate));
      const needed = [...(files ? [files] : []), ...gates.before(service)];
      // A change reaches one member at a time, and stops at the first that fails.
      const after = target
        .isReplaced?.(service, material)
        .then(async (is) => [...needed, ...(await failedAmong(is && isMember ? earlier : []))]);
      const container = target.service(service, {
        ...guard,
        material,
        parent,
        after: after ?? needed,
      });
      containers.set(service.name, container);
      const server = target.server(service.server);
      const gate = serviceReady(service, server, container, { parent }, data);
      gates.set(service.name, gate);
      if (isMember) memberGates.push({ owner: service.owner, gate });
    };
    for (const service of services) start(service);
    for (const named of wefe.rootOrganizations) {
      const database = defined(containers.get(named.mysql), named.mysql);
      this.#nameRoot(target, named, database, {
        parent: defined(parents.get(named.mysql), named.mysql),
        dependsOn: named.after.map((one) => gates.of(one)),
      });
    }
    this.registerOutputs({});
    return {
      endpoints: {
        // The URL that other owners' members use.
        union: wefe.union.url.replace(/(?<=\/\/)[^/]+/, (endpoint) => externalEndpoint(this.#plan, endpoint)),
        ...Object.fromEntries(
          wefe.members.map(({ name, server }) => [
            name,
            `http://${target.server(server).forActions.address}/portal/login`,
          ]),
        ),
      },
      own: { byHand: wefe.byHand },
    };
  }

  /** Returns each server's hooks that check for lost data volumes. Each check runs at most once per update. */
  #dataGuards(target: DeploymentTarget, services: readonly PlannedService[]) {
    return new Map(
      [...new Set(services.map(({ server }) => server))].map((name) => {
        const own = services.filter(({ server }) => server === name);
        const known = { network: target.network, previous: this.#previous };
        return [name, dataGuard(`${name}-wefe-data-kept`, target.server(name), own, known)] as const;
      }),
    );
  }

  /** Uses the chain's console to deploy any missing contracts that the union and manager services need. */
  #contracts(target: DeploymentTarget, { ready }: Shared): ActionResource {
    const plan = this.#plan;
    const console = plan.services.find(({ role }) => role === "fisco-console");
    if (!console) throw new Error("the union's contracts need the chain's console");
    return new ActionResource(
      contractsAction,
      {
        action: "fisco:Contracts",
        spec: {
          server: asHost(target.server(console.server).forActions),
          container: console.container,
          program: consoleProgram(plan.networks.fisco?.groupId),
          contracts: unionContracts,
          version: contractVersion,
        },
      },
      { parent: this, dependsOn: [...ready] },
    );
  }

  /** Sets the name of a WeFe member's IAM root organisation once IAM is ready (WeFe deployment manual, 7.5). */
  #nameRoot(
    target: DeploymentTarget,
    { member, name, mysql }: WefeRootOrganization,
    database: Workload,
    opts: pulumi.CustomResourceOptions,
  ): void {
    const service = this.#service(mysql);
    new ActionResource(
      `${member}-root-organization`,
      {
        action: "wefe:RootOrganization",
        spec: {
          server: asHost(target.server(service.server).forActions),
          container: service.container,
          name,
          id: database.id,
        },
      },
      opts,
    );
  }

  #service(name: string): PlannedService {
    const found = this.#plan.services.find((service) => service.name === name);
    if (!found) throw new Error(`the plan has no service ${name}`);
    return found;
  }
}

/** The union or a member, with its services. */
class Side extends pulumi.ComponentResource {
  constructor({ side, name, server, tier, services }: WefeSidePlan, plan: Plan, federation: WefeFederation) {
    // In 0.2.0, the federation was their parent. The same update may move it from the root into a program's component.
    const aliases = [{ parent: federation }, { parent: pulumi.createUrn("wefe", federationType) }];
    const adopt: pulumi.ResourceTransformation = ({ props, opts }) =>
      opts.parent instanceof Side ? { props, opts: pulumi.mergeOptions(opts, { aliases }) } : undefined;
    const type = side === "union" ? "consortium:wefe:Union" : "consortium:wefe:Member";
    super(type, name, {}, { parent: federation, transformations: [adopt] });
    const { zone, needs } = plan.servers.find((one) => one.name === server) ?? {};
    this.registerOutputs({ server, zone, tier, needs, services });
  }
}

interface UploadedFilesArgs {
  readonly placement: WefePlacement;
  /** The vendor's package, relative to the project, and its checksum. */
  readonly package: { readonly path: string; readonly sha256: string };
  readonly network: NetworkIdentity;
  readonly server: PreparedServer;
  /** The certificates, keys and passwords that the generated files contain. Keys are secret. */
  readonly material: Material;
}

/**
 * Uploads the package files that one server's services mount. Generated files replace package files with the same path.
 * An update sends only the files that differ, and replaces only the services whose file digest has changed. Deleting
 * this resource deletes the files, but replacing it does not, because running services may still use them.
 */
function uploadedFiles(
  name: string,
  { placement, package: from, network, server, material }: UploadedFilesArgs,
  opts: pulumi.CustomResourceOptions & { readonly dependsOn: readonly pulumi.Resource[] },
): command.local.Command {
  const { root, sources, texts } = placement;
  const isSecret = ({ mode, source }: GeneratedConfig) =>
    mode === "0600" || (source.kind === "material" && isPackageSecret(source.name));
  const content = ({ path, source }: GeneratedConfig): pulumi.Output<string> => {
    if (source.kind === "text") return pulumi.output(source.text);
    const found = material.get(source.name);
    if (!found) throw new Error(`${path}: no material named ${source.name}`);
    return found;
  };
  const placed = texts.map((text) =>
    isSecret(text)
      ? pulumi.output<UploadText>({ path: text.path, mode: text.mode, from: { secret: text.path } })
      : content(text).apply(
          (known): UploadText => ({ path: text.path, mode: text.mode, from: { text: known } }),
        ),
  );
  const secret = texts.filter(isSecret);
  const spec = {
    stack: network.stack,
    name: uploadName,
    root,
    server: asHost(server.forActions),
    package: from,
    sources,
    texts: placed,
    // The spec does not list the files inside the source directories, but the action must rerun when they change.
    digest: placement.digest,
  };
  return commandOnDelete(
    name,
    {
      action: "remove-files",
      create: actionCommand("upload-files"),
      spec,
      secrets:
        secret.length > 0
          ? { texts: Object.fromEntries(secret.map((text) => [text.path, content(text)])) }
          : undefined,
      // Deleting a replaced resource must not remove the files that its replacement uploaded.
      addPreviousOutputInEnv: true,
    },
    { ...opts, dependsOn: [server.prepared, ...opts.dependsOn] },
  );
}

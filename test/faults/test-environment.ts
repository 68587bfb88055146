import { mkdir } from "node:fs/promises";
import { relative } from "node:path";
import { downHosts } from "../../dev/lab/down.js";
import { labEnvironment } from "../../dev/lab/environment.js";
import { healFaults, injectFault } from "../../dev/lab/faults/index.js";
import { up as labUp, presentHosts } from "../../dev/lab/hosts.js";
import { down as clusterDown } from "../../dev/lab/kubernetes/down.js";
import { currentLab, inventoryFile, type Lab } from "../../dev/lab/lab.js";
import { ignoringPartners } from "../../dev/lab/partners/owner.js";
import type { Operations } from "../../src/actions/fabric/specs.js";
import { waitUntilQuorumHealthy } from "../../src/actions/gates/bootstrap.js";
import { actions } from "../../src/actions/registry.js";
import { withCommandContext } from "../../src/cli/runner.js";
import { type CommandContext, quorumWithClient } from "../../src/operations/command-context.js";
import { resolveStack } from "../../src/operations/stack/locate.js";
import { openStack } from "../../src/operations/stack/open.js";
import type { StackRef } from "../../src/operations/stack/stack-ref.js";
import { exportState } from "../../src/operations/stack/state.js";
import { cachePath, root } from "../../src/runtime/checkout.js";
import type { ProcessResult } from "../../src/runtime/process.js";
import type { StateExport } from "../../src/state/export.js";
import type { ConnectionProfile } from "../../src/topology/fabric/plan/profile.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import {
  changedContainers,
  containers,
  type ObservedContainer,
  onHost,
  onHosts,
} from "../e2e/support/hosts.js";
import { LabStack, parseUpdateSummary } from "../e2e/support/stack.js";
import { withAccepted } from "../support/accepted.js";
import { FabricTarget } from "../support/load/fabric.js";
import { type FiscoClientSettings, FiscoTarget } from "../support/load/fisco.js";
import type { LoadTarget } from "../support/load/load.js";
import { healCluster, recreateCluster, waitUntilClusterEmpty, withExternalAddresses } from "./cluster.js";
import type { Edit } from "./edits.js";
import { type EnvironmentSpec, environmentSpecs } from "./environment-specs.js";
import type { EnvironmentName } from "./environments.js";

/** Size of a host's dedicated disk. Matches the size that the lab's inventory declares for every host. */
const diskSize = "20GiB";

/** Directory for local scenario artifacts. Each lab has its own. */
export const artifactDirectory: string = cachePath(currentLab().name.replace("consortium-lab", "faults"));

/** Lab hosts or the lab cluster, with a stack that is deployed and operated through the real CLI. */
export class TestEnvironment {
  readonly lab: Lab;
  readonly stack: LabStack;
  readonly hosts: readonly string[];
  readonly #spec: EnvironmentSpec;
  #isDeployed = false;
  /** Base overrides that this environment applies to the committed stack file. */
  readonly #own: Edit | undefined;
  /** Permanent edits made by a scenario. */
  #changes: Edit[] = [];

  private constructor(lab: Lab, stack: LabStack, spec: EnvironmentSpec, own: Edit | undefined) {
    this.#own = own;
    this.lab = lab;
    this.stack = stack;
    this.hosts = spec.hosts;
    this.#spec = spec;
  }

  /**
   * Recreates the hosts and creates a stack with empty state.
   * @throws Error if another stack runs on these hosts
   */
  static async create(name: EnvironmentName, logProgress: (line: string) => void): Promise<TestEnvironment> {
    const spec = environmentSpecs[name];
    const lab = currentLab();
    await (spec.nodes === undefined
      ? recreateHosts(lab, spec, logProgress)
      : recreateCluster(spec.nodes, spec.stack, logProgress));
    const own = await spec.prepare?.(logProgress);
    Object.assign(process.env, await labEnvironment());
    await mkdir(artifactDirectory, { recursive: true });
    const old = await LabStack.create(spec.stack, spec.file);
    // An interrupted fault run may have left its lock.
    await old.pulumi("cancel", "--yes", "--stack", spec.stack);
    await old.pulumi("stack", "rm", "--force", "--yes", spec.stack);
    const testEnv = new TestEnvironment(lab, await LabStack.create(spec.stack, spec.file), spec, own);
    await testEnv.configure();
    return testEnv;
  }

  /** Wraps a stack whose hosts the caller creates and removes. @param own applied with every edit */
  static of(stack: LabStack, hosts: readonly string[], own: Edit): TestEnvironment {
    return new TestEnvironment(currentLab(), stack, { stack: stack.name, file: stack.file, hosts }, own);
  }

  /** Whether the stack runs on the lab cluster instead of hosts. */
  get onCluster(): boolean {
    return this.hosts.length === 0;
  }

  async #heal(): Promise<void> {
    await (this.onCluster ? healCluster() : healFaults(this.lab, this.hosts));
  }

  /** Removes the hosts or the cluster. */
  async remove(): Promise<void> {
    await (this.onCluster ? clusterDown(() => {}) : downHosts(this.lab, this.hosts, () => {}));
  }

  /** Replaces the cluster by an empty one, or all hosts by empty ones with other host keys and addresses. */
  async replaceHosts(logProgress: (line: string) => void): Promise<void> {
    const { nodes, stack } = this.#spec;
    if (nodes === undefined) {
      await recreateHosts(this.lab, this.#spec, logProgress);
      await injectFault(this.lab, "new-address", this.hosts, {});
    } else await recreateCluster(nodes, stack, logProgress);
    await this.#spec.prepare?.(logProgress);
  }

  #stackRef(): Promise<StackRef> {
    return resolveStack({ cwd: this.stack.folder, stack: this.stack.name });
  }

  /** Returns the plan of the current stack file. */
  async plan(): Promise<Plan> {
    return (await openStack(await this.#stackRef()).desired()).plan;
  }

  /** Runs `work` with connections to the servers. */
  async withContext<T>(work: (context: CommandContext) => Promise<T>): Promise<T> {
    const stackRef = await this.#stackRef();
    return withCommandContext(stackRef, (await openStack(stackRef).desired()).plan, work);
  }

  /** Exports the state, with secrets encrypted. */
  async state(): Promise<StateExport> {
    return exportState(await this.#stackRef());
  }

  /** Counts the server resources that the next update would change. @throws Error if the preview fails */
  async countPendingChanges(): Promise<number> {
    const preview = await this.stack.pulumiUnlogged("preview", "--json", "--stack", this.stack.name);
    assertSucceeded("pulumi preview", preview);
    type State = { readonly type: string };
    const { steps } = JSON.parse(preview.stdout) as {
      steps: { op: string; newState?: State; oldState?: State }[];
    };
    return steps.filter(
      ({ op, newState, oldState }) => op !== "same" && isServerResource((newState ?? oldState)?.type ?? ""),
    ).length;
  }

  async #outputs(): Promise<unknown> {
    const { stdout } = await this.stack.pulumiUnlogged(
      ...["stack", "output", "--json", "--show-secrets", "--stack", this.stack.name],
    );
    return JSON.parse(stdout);
  }

  /** Returns the network as applications use it. */
  loadTarget(): LoadTarget {
    return this.#spec.network === "fisco"
      ? new FiscoTarget(() => this.chain())
      : new FabricTarget(() => this.operations());
  }

  /** Returns the FISCO BCOS chain of the current stack file, with the stack's outputs. */
  async chain(): Promise<FiscoClientSettings & { readonly nodeIds: Readonly<Record<string, string>> }> {
    const [{ networks }, outputs] = await Promise.all([this.plan(), this.#outputs()]);
    if (!networks.fisco) throw new Error("the stack has no FISCO BCOS chain");
    return {
      ...(outputs as Pick<FiscoClientSettings, "sdks"> & { nodeIds: Record<string, string> }),
      plan: networks.fisco,
    };
  }

  /** Returns the secret output that day-2 commands use, with the peers' endpoints from the connection profiles. */
  async operations(): Promise<Operations> {
    const { operations, connectionProfiles } = (await this.#outputs()) as {
      operations: Operations;
      connectionProfiles: Record<string, ConnectionProfile>;
    };
    const peers = Object.values(connectionProfiles).flatMap((profile) => Object.entries(profile.peers));
    return withExternalAddresses(
      operations,
      Object.fromEntries(peers.map(([name, { url }]) => [name, new URL(url).host])),
    );
  }

  /** Returns the stack's containers by service name. */
  containers(): Promise<Record<string, ObservedContainer>> {
    return containers(this.stack.name, this.hosts);
  }

  /** Returns a planned service. @throws Error if the plan has no such service */
  async service(name: string): Promise<PlannedService> {
    const found = (await this.plan()).services.find((service) => service.name === name);
    if (!found) throw new Error(`no service ${name}`);
    return found;
  }

  /** Kills a service's main process, bypassing Docker, so that the restart policy applies as after a crash. */
  async kill({ server, container }: PlannedService): Promise<void> {
    await onHost(server, `kill -KILL "$(docker inspect --format '{{.State.Pid}}' ${container})"`);
  }

  /** Removes a service's container and its volumes. */
  async loseDisk(name: string): Promise<void> {
    const { server, container, volumes } = await this.service(name);
    const names = volumes.map((volume) => volume.name).join(" ");
    const directories = volumes.flatMap(({ directory }) => directory ?? []).join(" ");
    await onHost(server, `docker rm -fv ${container}; docker volume rm ${names}; rm -rf ${directories}`);
  }

  /** Runs a `pulumi` command. @returns its output if it fails, otherwise an empty string */
  async pulumiError(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.stack.pulumi(
      ...args,
      "--suppress-outputs",
      "--non-interactive",
      "--stack",
      this.stack.name,
    );
    return code === 0 ? "" : stdout + stderr;
  }

  /** Ensures that nothing is deployed. @throws Error if destroy leaves resources behind */
  async reset(): Promise<void> {
    await this.#heal();
    if (this.#isDeployed) await this.destroy();
    this.#changes = [];
    await this.configure();
  }

  /** Runs `pulumi destroy` on all unprotected resources. @throws Error if it fails */
  async destroyUnprotected(...args: string[]): Promise<void> {
    const isKept = (await this.plan()).data === "keep";
    const kept = isKept ? ["--exclude-protected"] : [];
    const options = ["--yes", "--skip-preview", "--non-interactive", "--stack", this.stack.name];
    const destroy = () =>
      withAccepted(this.stack.name, [isKept ? "outage" : "data-loss"], () =>
        this.stack.pulumi("destroy", ...options, ...kept, ...args),
      );
    assertSucceeded("pulumi destroy", await ignoringPartners(this.stack.name, destroy));
  }

  /** Destroys the stack and its data. @throws Error if that fails or leaves resources on a host */
  async destroy(): Promise<void> {
    await this.destroyUnprotected();
    if ((await this.plan()).data === "keep")
      assertSucceeded(
        "network purge",
        await this.stack.consortiumRaw(
          "network",
          "purge",
          "--yes",
          "--stack",
          this.stack.name,
          ...this.stack.stackOptions,
        ),
      );
    this.#isDeployed = false;
    if (this.onCluster) return waitUntilClusterEmpty();
    // The command in docs/guides/teardown.md for the servers that nodes have left.
    const { servers, stack } = await this.plan();
    await onHosts(
      `docker volume ls -q --filter label=consortium.stack=${stack} | xargs -r docker volume rm`,
      this.hosts.filter((host) => servers.every(({ name }) => name !== host)),
    );
    const left = await onHosts(
      "docker ps -aq; docker volume ls -q; docker network ls -q --filter type=custom; docker images -q",
      this.hosts,
    );
    const full = Object.entries(left).flatMap(([host, text]) => (text.trim() === "" ? [] : [host]));
    if (full.length === 0) return;
    throw new Error(`destroy left resources on ${full.join(", ")}: ${JSON.stringify(left)}`);
  }

  /** Runs `pulumi up`. @throws Error with the last output lines if it fails */
  async up(...args: string[]): Promise<{ readonly text: string }> {
    const done = await this.stack.up("--suppress-outputs", ...args);
    this.#isDeployed = true;
    return done;
  }

  /**
   * Waits until every quorum is healthy: its members are ready, follow one leader, and have all replicas in sync.
   * @returns the elapsed seconds
   * @throws Error with the unmet conditions after 300 s without progress
   */
  async waitUntilHealthy(): Promise<number> {
    const begun = Date.now();
    await this.withContext(async (context) => {
      for (const quorum of context.plan.quorums)
        await waitUntilQuorumHealthy(quorumWithClient(quorum, context), context.runtime);
    });
    return (Date.now() - begun) / 1000;
  }

  /** Runs `pulumi up --refresh` after a fault. @returns a summary of the changes */
  async rerun(): Promise<string> {
    const before = await this.containers();
    const { text } = await this.up("--refresh");
    const created = changedContainers(before, await this.containers());
    return `${summaryText(text)}; ${created.length === 0 ? "no container recreated" : `recreated: ${created.join(", ")}`}`;
  }

  /** Changes the configuration for the rest of the scenario. */
  configurePermanently(edit: Edit): Promise<void> {
    this.#changes.push(edit);
    return this.configure();
  }

  /** Makes the rotations that `certs` has recorded in the stack file permanent. */
  async keepRotations(): Promise<void> {
    const { fabric, fisco } = (await this.plan()).networks;
    const { caRotation, rotatedKeys } = fisco ?? {};
    this.#changes.push((config) => {
      if (fabric) Object.assign(config["consortium:fabric"], { caRotations: fabric.caRotations });
      if (fisco) Object.assign(config["consortium:fisco"], { caRotation, rotatedKeys });
    });
  }

  /** Changes the configuration until the next call. */
  configure(edit: Edit = () => {}): Promise<void> {
    return this.stack.configure((config) => {
      // A non-default lab has its own inventory path.
      if (!this.onCluster) config["consortium:inventory"] = relative(root, inventoryFile);
      for (const one of [this.#own, ...this.#changes, edit]) one?.(config);
    });
  }
}

async function recreateHosts(
  lab: Lab,
  spec: EnvironmentSpec,
  logProgress: (line: string) => void,
): Promise<void> {
  const { ownDisk = [], settings = {} } = spec;
  Object.assign(process.env, await labEnvironment());
  const present = (await presentHosts(lab)).filter(({ name }) => spec.hosts.includes(name));
  const running = present.filter((host) => host.running).map(({ name }) => name);
  const found = await onHosts("docker ps -a --format '{{.Label \"consortium.stack\"}}'", running);
  const others = Object.values(found).flatMap((text) =>
    text.split("\n").filter((stack) => stack !== "" && stack !== spec.stack),
  );
  if (others.length > 0)
    throw new Error(`stack ${others[0]} runs on lab hosts ${running.join(", ")}; destroy that stack first`);
  if (present.length > 0)
    await downHosts(
      lab,
      present.map(({ name }) => name),
      logProgress,
    );
  const shared = spec.hosts.filter((name) => !ownDisk.includes(name));
  await labUp(lab, { names: shared, disk: undefined, promise: spec.capacity, settings, logProgress });
  if (ownDisk.length > 0)
    await labUp(lab, { names: ownDisk, disk: diskSize, promise: undefined, logProgress });
}

/** Formats the resource counts of an update, e.g. `3 replaced, 150 unchanged`. */
export function summaryText(text: string): string {
  return Object.entries(parseUpdateSummary(text))
    .map(([what, count]) => `${count} ${what}`)
    .join(", ");
}

/** Checks whether resources of this type act on a server. */
export function isServerResource(type: string): boolean {
  return (
    type.startsWith("docker:") || type.startsWith("command:") || type.replace("consortium:", "") in actions
  );
}

function assertSucceeded(what: string, { code, stdout, stderr }: ProcessResult): void {
  if (code !== 0) throw new Error(`${what}: exit status ${code}\n${(stdout + stderr).slice(-2000)}`);
}

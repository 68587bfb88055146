import { mkdir } from "node:fs/promises";
import { relative } from "node:path";
import type { Finished } from "../hosts/process.js";
import { downHosts } from "../lab/down.js";
import { labEnvironment } from "../lab/environment.js";
import { healFaults } from "../lab/faults/index.js";
import { up as labUp, presentHosts } from "../lab/hosts.js";
import { down as clusterDown } from "../lab/kubernetes/down.js";
import { currentLab, inventoryFile, type Lab } from "../lab/lab.js";
import { atSite } from "../ops/at-site.js";
import { cached, root } from "../ops/checkout.js";
import { exportState, placeOf, planOf, type StackPlace } from "../ops/place.js";
import { type Site, watched } from "../ops/site.js";
import type { StateExport } from "../ops/state.js";
import type { Operations } from "../steps/fabric/specs.js";
import { waitUntilFormed } from "../steps/gates/formed.js";
import { changed, containers, onHost, onHosts, type Seen } from "../test/e2e/support/hosts.js";
import { LabStack, summaryOf } from "../test/e2e/support/stack.js";
import type { Plan } from "../topology/model/plan.js";
import type { PlannedService } from "../topology/model/service.js";
import type { BedName } from "./beds.js";
import { dialledFromOutside, healCluster, newCluster, untilClusterEmpty } from "./cluster.js";
import type { Edit } from "./edits.js";
import { type Shape, shapes } from "./shapes.js";

/** Size of a host's own disk: as much as the lab's inventory says that every host has. */
const diskSize = "20GiB";

/** What the trials leave on this machine, not committed. */
export const recordFolder: string = cached("faults");

/** Lab hosts, or the lab's cluster, with a stack of the real program on them, driven by the real CLI. */
export class Bed {
  readonly lab: Lab;
  readonly stack: LabStack;
  readonly hosts: readonly string[];
  /** What stands on the hosts. `unsure`: a trial ended in an unforeseen way. */
  #stands: "nothing" | "network" | "unsure" = "nothing";
  /** How the bed's stack differs from the committed file. */
  readonly #own: Edit | undefined;
  /** What a trial has changed for good. */
  #changes: Edit[] = [];

  private constructor(lab: Lab, stack: LabStack, shape: Shape, own: Edit | undefined) {
    this.#own = own;
    this.lab = lab;
    this.stack = stack;
    this.hosts = shape.hosts;
  }

  /**
   * Makes hosts anew and a stack without any state.
   * @throws Error when another stack runs on hosts of these names
   */
  static async make(name: BedName, say: (line: string) => void): Promise<Bed> {
    const shape = shapes[name];
    const lab = currentLab();
    await (shape.nodes === undefined ? newHosts(lab, shape, say) : newCluster(shape.nodes, shape.stack, say));
    const own = await shape.prepare?.(say);
    Object.assign(process.env, await labEnvironment());
    await mkdir(recordFolder, { recursive: true });
    const old = await LabStack.create(shape.stack, shape.file);
    // A run of the faults that was cut off may have left its lock.
    await old.pulumi("cancel", "--yes", "--stack", shape.stack);
    await old.pulumi("stack", "rm", "--force", "--yes", shape.stack);
    const bed = new Bed(lab, await LabStack.create(shape.stack, shape.file), shape, own);
    await bed.configure();
    return bed;
  }

  get #onCluster(): boolean {
    return this.hosts.length === 0;
  }

  async #heal(): Promise<void> {
    await (this.#onCluster ? healCluster() : healFaults(this.lab, this.hosts));
  }

  /** Removes its hosts or its cluster. */
  async remove(): Promise<void> {
    await (this.#onCluster ? clusterDown(() => {}) : downHosts(this.lab, this.hosts, () => {}));
  }

  #place(): Promise<StackPlace> {
    return placeOf({ file: this.stack.file });
  }

  /** The plan of the stack's file as it is now. */
  async plan(): Promise<Plan> {
    return await planOf(await this.#place());
  }

  /** Does some work with connections to its servers. */
  async atSite<T>(work: (site: Site) => Promise<T>): Promise<T> {
    return atSite(await this.#place(), work);
  }

  /** The state, its secrets encrypted. */
  async state(): Promise<StateExport> {
    return exportState(await this.#place());
  }

  /** How many resources on servers the next run makes, changes or deletes. @throws Error when the preview fails */
  async toBeChanged(): Promise<number> {
    const preview = await this.stack.silently("preview", "--json", "--stack", this.stack.name);
    succeeded("pulumi preview", preview);
    type State = { readonly type: string };
    const { steps } = JSON.parse(preview.stdout) as {
      steps: { op: string; newState?: State; oldState?: State }[];
    };
    return steps.filter(
      ({ op, newState, oldState }) => op !== "same" && onServers((newState ?? oldState)?.type ?? ""),
    ).length;
  }

  /** What applications and day-2 commands need to act; secret. */
  async operations(): Promise<Operations> {
    const { stdout } = await this.stack.silently(
      ...["stack", "output", "--json", "--show-secrets", "--stack", this.stack.name],
    );
    const { operations, outside } = JSON.parse(stdout) as {
      operations: Operations;
      outside?: Record<string, string>;
    };
    return outside ? dialledFromOutside(operations, outside) : operations;
  }

  /** Containers of the stack by service name. */
  containers(): Promise<Record<string, Seen>> {
    return containers(this.stack.name, this.hosts);
  }

  /** A planned service. @throws Error for a name that is not planned */
  async service(name: string): Promise<PlannedService> {
    const found = (await this.plan()).services.find((service) => service.name === name);
    if (!found) throw new Error(`no service ${name}`);
    return found;
  }

  /** Kills a service's main process past Docker, so that the restart policy applies, as after a crash. */
  async kill({ server, container }: PlannedService): Promise<void> {
    await onHost(server, `kill -KILL "$(docker inspect --format '{{.State.Pid}}' ${container})"`);
  }

  /** Removes a service's container and its volumes. */
  async loseDisk(name: string): Promise<void> {
    const { server, container, volumes } = await this.service(name);
    await onHost(
      server,
      `docker rm -fv ${container} && docker volume rm ${volumes.map((volume) => volume.name).join(" ")}`,
    );
  }

  /** What a command of `pulumi` says as it fails; empty when it succeeds. */
  async refusal(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.stack.pulumi(
      ...args,
      "--suppress-outputs",
      "--non-interactive",
      "--stack",
      this.stack.name,
    );
    return code === 0 ? "" : stdout + stderr;
  }

  /** Sees to it that nothing stands on the hosts. @throws Error with what destroy left */
  async nothing(): Promise<void> {
    await this.#heal();
    if (this.#stands === "unsure") await this.stack.consortium("repair", "--yes");
    if (this.#stands !== "nothing") await this.destroy();
    this.#changes = [];
    await this.configure();
  }

  /** `pulumi destroy` of all that is not protected. @throws Error when it fails */
  async down(...args: string[]): Promise<void> {
    const kept = (await this.plan()).data === "keep" ? ["--exclude-protected"] : [];
    const options = ["--yes", "--skip-preview", "--non-interactive", "--stack", this.stack.name];
    succeeded("pulumi destroy", await this.stack.pulumi("destroy", ...options, ...kept, ...args));
  }

  /** Destroys the stack with its data. @throws Error when it fails, and with what it left on a host */
  async destroy(...args: string[]): Promise<void> {
    await this.down(...args);
    if ((await this.plan()).data === "keep")
      succeeded(
        "purge",
        await this.stack.verb("purge", "--yes", "--stack", this.stack.name, ...this.stack.chosen),
      );
    this.#stands = "nothing";
    if (this.#onCluster) return untilClusterEmpty();
    const left = await onHosts(
      "docker ps -aq; docker volume ls -q; docker network ls -q --filter type=custom; docker images -q",
      this.hosts,
    );
    const full = Object.entries(left).flatMap(([host, text]) => (text.trim() === "" ? [] : [host]));
    if (full.length === 0) return;
    // It is told once: the trials that follow need clean hosts.
    await onHosts("docker ps -aq | xargs -r docker rm -fv; docker system prune -af --volumes", full);
    throw new Error(`destroy left something on ${full.join(", ")}: ${JSON.stringify(left)}`);
  }

  /** Sees to it that the network runs as its file says and is whole. */
  async network(): Promise<void> {
    if (this.#changes.length > 0) await this.nothing();
    await this.#heal();
    if (this.#stands === "unsure") {
      await this.configure();
      await this.stack.consortium("repair", "--yes");
    }
    if (this.#stands !== "network") await this.up();
    await this.whole();
  }

  /** Says that nobody knows what stands on the hosts. */
  unsure(): void {
    this.#stands = "unsure";
  }

  /** `pulumi up`. @throws Error with the last lines when it fails */
  async up(...args: string[]): Promise<{ readonly text: string }> {
    const done = await this.stack.up("--suppress-outputs", ...args);
    this.#stands = "network";
    return done;
  }

  /**
   * Waits until every quorum is whole: its members serve, follow one leader, and have all copies in sync.
   * @returns seconds it took
   * @throws Error with what is missing when nothing moves for 300 s
   */
  async whole(): Promise<number> {
    const begun = Date.now();
    await this.atSite(async (site) => {
      for (const quorum of site.plan.quorums) await waitUntilFormed(watched(quorum, site), site.reach);
    });
    return (Date.now() - begun) / 1000;
  }

  /** The run after a fault, with a look at what is really there; tells what it changed. */
  async rerun(): Promise<string> {
    const before = await this.containers();
    const { text } = await this.up("--refresh");
    const made = changed(before, await this.containers());
    return `${summaryText(text)}; ${made.length === 0 ? "no container made anew" : `made anew: ${made.join(", ")}`}`;
  }

  /** Changes the configuration for good: the next trial gets a new network. */
  change(edit: Edit): Promise<void> {
    this.#changes.push(edit);
    return this.configure();
  }

  /** Changes the configuration until the next call. */
  configure(edit: Edit = () => {}): Promise<void> {
    return this.stack.configure((config) => {
      // Another lab than the usual one has its inventory elsewhere.
      if (!this.#onCluster) config["consortium:inventory"] = relative(root, inventoryFile);
      for (const one of [this.#own, ...this.#changes, edit]) one?.(config);
    });
  }
}

async function newHosts(lab: Lab, shape: Shape, say: (line: string) => void): Promise<void> {
  const { ownDisk = [] } = shape;
  Object.assign(process.env, await labEnvironment());
  const present = (await presentHosts(lab)).filter(({ name }) => shape.hosts.includes(name));
  const running = present.filter((host) => host.running).map(({ name }) => name);
  const found = await onHosts("docker ps -a --format '{{.Label \"consortium.stack\"}}'", running);
  const others = Object.values(found).flatMap((text) =>
    text.split("\n").filter((stack) => stack !== "" && stack !== shape.stack),
  );
  if (others.length > 0)
    throw new Error(`stack ${others[0]} runs on lab hosts ${running.join(", ")}: destroy it first`);
  if (present.length > 0)
    await downHosts(
      lab,
      present.map(({ name }) => name),
      say,
    );
  const shared = shape.hosts.filter((name) => !ownDisk.includes(name));
  await labUp(lab, { names: shared, disk: undefined, promise: undefined, say });
  if (ownDisk.length > 0) await labUp(lab, { names: ownDisk, disk: diskSize, promise: undefined, say });
}

/** The counts at the end of a run, e.g. `3 replaced, 150 unchanged`. */
export function summaryText(text: string): string {
  return Object.entries(summaryOf(text))
    .map(([what, count]) => `${count} ${what}`)
    .join(", ");
}

/** Whether resources of this type reach a server. */
export function onServers(type: string): boolean {
  return type.startsWith("docker:") || type.startsWith("command:");
}

function succeeded(what: string, { code, stdout, stderr }: Finished): void {
  if (code !== 0) throw new Error(`${what}: exit status ${code}\n${(stdout + stderr).slice(-2000)}`);
}

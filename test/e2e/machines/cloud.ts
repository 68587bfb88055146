/** A cloud API on loopback, whose machines are lab hosts. */

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { docker } from "../../../dev/lab/docker.js";
import { downHosts } from "../../../dev/lab/down.js";
import { injectFault } from "../../../dev/lab/faults/index.js";
import type { HostSettings } from "../../../dev/lab/host-settings.js";
import { up as labUp, presentHosts } from "../../../dev/lab/hosts.js";
import { containerOf, currentLab } from "../../../dev/lab/lab.js";
import { onHost } from "../support/hosts.js";

const lab = currentLab();

/** How long a new machine drops SSH packets. The SSH client's own retries end after 11 s. */
const bootSeconds = 15;

const rule = "INPUT -p tcp --dport 22 -j REJECT";

export class LabCloud {
  /** Each call, such as `create s1`, in order. */
  readonly calls: string[] = [];
  /** The ID of each server's machine. */
  readonly machines = new Map<string, string>();
  /** Whether a new machine gets an address that no earlier one had. */
  usesNewAddresses = false;
  /** Whether a new machine rejects SSH until {@link boot} is called. */
  hangsAtBoot = false;
  readonly #settings: Readonly<Record<string, HostSettings>>;
  /** The lab assigns addresses without a lock. */
  #queue: Promise<unknown> = Promise.resolve();
  readonly #server = createServer((request, response) => {
    const [, action = "", name = "", argument = ""] = (request.url ?? "").split("/");
    this.calls.push(`${action} ${name}`);
    const result = this.#queue.then(() => this.#handle(action, name, argument));
    this.#queue = result.catch(() => {});
    result.then(
      (machine) => response.end(JSON.stringify(machine)),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });

  private constructor(settings: Readonly<Record<string, HostSettings>>) {
    this.#settings = settings;
  }

  static async start(settings: Readonly<Record<string, HostSettings>>): Promise<LabCloud> {
    const cloud = new LabCloud(settings);
    await once(cloud.#server.listen(0, "127.0.0.1"), "listening");
    return cloud;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close();
  }

  /** Deletes a machine as the cloud's console would. */
  async delete(name: string): Promise<void> {
    if (this.machines.delete(name)) await downHosts(lab, [name], () => {});
  }

  async boot(name: string): Promise<void> {
    await onHost(name, `iptables -D ${rule}`);
  }

  async #handle(action: string, name: string, argument: string) {
    if (action === "delete") await this.delete(name);
    if (action === "create") await this.#create(name, argument);
    if (action === "resize") await docker(["restart", containerOf(lab, name)]);
    if (action === "resize" && argument === "elsewhere") await injectFault(lab, "new-address", [name], {});
    const host = (await presentHosts(lab)).find((one) => one.name === name);
    return { id: this.machines.get(name), address: host?.address };
  }

  async #create(name: string, memoryMiB: string): Promise<void> {
    if (this.machines.has(name)) throw new Error(`a machine named ${name} exists`);
    await labUp(lab, {
      names: [name],
      settings: { [name]: this.#settings[name] ?? {} },
      disk: undefined,
      promise: { cpus: 4, memory: `${memoryMiB}MiB`, disk: "300GiB" },
      logProgress: () => {},
    });
    this.machines.set(name, `i-${this.calls.length}-${name}`);
    if (this.usesNewAddresses) await injectFault(lab, "new-address", [name], {});
    await onHost(
      name,
      `iptables -I ${rule}; setsid sh -c 'sleep ${this.hangsAtBoot ? "infinity" : bootSeconds}; iptables -D ${rule}' >/dev/null 2>&1 &`,
    );
  }
}

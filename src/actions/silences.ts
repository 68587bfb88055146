import type { HostOrPod } from "../runtime/pod.js";
import { messageOf } from "../runtime/ssh/errors.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { PlannedService } from "../topology/plan/model/service.js";
import { evaluatingServer } from "../topology/plan/monitoring/roles.js";
import { affectedBy, announcing, maintenanceMs, signalName } from "../topology/plan/monitoring/signals.js";
import { serverOf } from "./gates/member.js";

/** A silence outlives a killed operation by this long at most, so that a lost quorum still notifies within 90 s. */
const expiryMs = 40_000;
const renewalMs = 10_000;
/** A server's silence is renewed for this long, so that a command that hangs there still raises an alert. */
const serverLimitMs = 3_600_000;

/** Signals to write on the servers of these services. Each has an effect only on its own service's server. */
export interface SignalsSpec {
  readonly stack: string;
  readonly members: readonly { readonly server: HostOrPod }[];
  readonly signals: Readonly<Record<string, number>>;
}

interface Silence {
  readonly service: PlannedService;
  /** Only `outage` silences a lost quorum. */
  readonly work: "maintenance" | "outage";
  readonly limitMs: number;
}

/** The silences of one operation. They expire unless its process renews them, so they end however it exits. */
export class Silences {
  readonly #plan: Plan;
  readonly #send: (spec: SignalsSpec) => Promise<void>;
  readonly #warn: (text: string) => void;
  readonly #active = new Map<string, Silence>();
  #server: { readonly name: string; readonly limitMs: number } | undefined;
  #timer: NodeJS.Timeout | undefined;
  #renewal: Promise<void> | undefined;

  constructor(plan: Plan, send: (spec: SignalsSpec) => Promise<void>, warn: (text: string) => void) {
    this.#plan = plan;
    this.#send = send;
    this.#warn = warn;
  }

  /** The services that the operation has stopped, and has not started again itself. */
  get outages(): PlannedService[] {
    return [...this.#active.values()].filter(({ work }) => work === "outage").map(({ service }) => service);
  }

  /** Silences a service's alerts. A failure is a warning, because monitoring must not block work. */
  async add(work: Silence["work"], service: PlannedService): Promise<void> {
    const silence = { service, work, limitMs: Date.now() + maintenanceMs };
    this.#active.set(service.name, silence);
    this.#timer ??= setTimeout(() => this.#renew(), renewalMs).unref();
    await this.#write([silence], () => Date.now() + expiryMs).catch((error: unknown) =>
      this.#warn(`alerts for ${service.name} are not silenced: ${messageOf(error)}`),
    );
  }

  /**
   * Silences one server with its services, also while it is off. The silence lasts {@link maintenanceMs} without a
   * renewal, because this machine reaches no server while a jump host reboots.
   */
  async addServer(name: string): Promise<void> {
    this.#server = { name, limitMs: Date.now() + serverLimitMs };
    this.#timer ??= setTimeout(() => this.#renew(), renewalMs).unref();
    await this.#writeServer(name, Date.now() + maintenanceMs).catch((error: unknown) =>
      this.#warn(`alerts for ${name} are not silenced: ${messageOf(error)}`),
    );
  }

  /** Ends the silence of {@link addServer}, if there is one. */
  async endServer(): Promise<void> {
    const name = this.#server?.name;
    this.#server = undefined;
    await this.#renewal;
    if (name !== undefined) await this.#writeServer(name, 0).catch(() => {});
  }

  /** Makes the silences that an earlier operation left for these services end with this one. */
  adopt(services: readonly PlannedService[]): void {
    for (const service of services.filter(({ name }) => !this.#active.has(name)))
      this.#active.set(service.name, { service, work: "maintenance", limitMs: 0 });
  }

  /** Ends the silences now. @param stopped services that stay stopped on purpose, whose silences last to their limit */
  async end(stopped: readonly PlannedService[]): Promise<void> {
    const silences = [...this.#active.values()];
    this.#active.clear();
    clearTimeout(this.#timer);
    this.#timer = undefined;
    await this.endServer();
    await this.#write(silences, ({ service, limitMs }) => (stopped.includes(service) ? limitMs : 0)).catch(
      () => {},
    );
  }

  #renew(): void {
    const now = Date.now();
    const current = [...this.#active.values()].filter(({ limitMs }) => limitMs > now);
    const server = this.#server;
    this.#renewal = Promise.allSettled([
      this.#write(current, ({ limitMs }) => Math.min(limitMs, now + expiryMs)),
      server && this.#writeServer(server.name, Math.min(server.limitMs, now + maintenanceMs)),
    ]).then(() => void this.#timer?.refresh());
  }

  async #writeServer(name: string, until: number): Promise<void> {
    const { stack, servers } = this.#plan;
    const members = servers.flatMap((server) =>
      server.name === evaluatingServer(this.#plan) ? { server } : [],
    );
    await this.#send({ stack, members, signals: { [signalName.server(name)]: until } });
  }

  async #write(silences: readonly Silence[], untilOf: (silence: Silence) => number): Promise<void> {
    if (silences.length === 0) return;
    // A sidecar's silence also covers its member. Of two values, the later time applies.
    const signals = silences
      .flatMap((one) => Object.entries(announcing(one.work, affectedBy(one.service), untilOf(one))))
      .sort(([, a], [, b]) => a - b);
    const members = silences.map(({ service }) => ({ server: serverOf(this.#plan, service) }));
    await this.#send({ stack: this.#plan.stack, members, signals: Object.fromEntries(signals) });
  }
}

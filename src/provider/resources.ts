/**
 * The lifecycle of all resource types. Create and update run the type's action; delete changes nothing on the network.
 *
 * Inputs: `spec`, as an object or as JSON, and `secrets`, as secret JSON.
 * Outputs: `result`; `applied`, the compressed spec; and after a refresh, `observed`.
 */

import { setMaxListeners } from "node:events";
import { isDeepStrictEqual } from "node:util";
import { asCommand } from "../actions/records/audit.js";
import { loadAction } from "../actions/registry.js";
import { acceptedIn } from "../actions/risks.js";
import { scaled } from "../runtime/limits.js";
import { sanitize, sanitizeLines } from "../runtime/sanitize.js";
import { inScope, type Scope } from "../runtime/scope.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { SshPool } from "../runtime/ssh/pool.js";
import { waitingIn } from "../state/actions.js";
import { appliedOutput } from "../state/applied.js";

/** A resource's inputs or outputs in the engine's wire form. */
export type Properties = Readonly<Record<string, unknown>>;

/** Logs a message on a resource. */
export type Log = (urn: string, ...message: Parameters<Scope["log"]>) => void;

/** The wire form of a secret and of an unknown value (sdk/go/common/resource/plugin/rpc.go). */
const secretKey = "4dabf18193072939515e22adb298388d";
const unknownValue = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

/** Recovery commands refresh while servers are down, so a read must end soon. A healthy one takes under a second. */
const readSeconds = scaled(20);

const actionOf = (urn: string) =>
  loadAction(/(?:^|\$)consortium:([^$]+)$/.exec(urn.split("::")[2] ?? "")?.[1] ?? urn);

const specJson = ({ spec }: Properties) => (typeof spec === "string" ? spec : JSON.stringify(spec));

const secretsIn = ({ secrets }: Properties): unknown => JSON.parse(Object(secrets).value ?? "{}");

/** Serves the resources of one run of the engine, with one SSH login for each server. */
export class Resources {
  readonly #log: Log;
  readonly #ssh = new SshPool();
  readonly #cancelled = new AbortController();
  /** Whether a read has changed `observed`, by URN. The entry lasts until the program registers the resource. */
  readonly #refreshed = new Map<string, boolean>();

  constructor(log: Log) {
    this.#log = log;
    setMaxListeners(0, this.#cancelled.signal);
  }

  /** @throws Error if the spec has a secret, which `applied` would store in plain text */
  check(urn: string, inputs: Properties): void {
    this.#refreshed.delete(urn);
    if (specJson(inputs).includes(`"${secretKey}":`))
      throw new Error("its spec contains a secret. This is a bug in consortium; please report it");
  }

  /** Checks whether a resource differs even if its inputs are unchanged. The engine compares those itself. */
  differs(urn: string, outputs: Properties): boolean {
    return this.#refreshed.get(urn) ?? waitingIn(outputs) !== undefined;
  }

  /** Returns the outputs that are known in a preview. */
  preview(inputs: Properties): Properties {
    const json = specJson(inputs);
    return json.includes(unknownValue) ? {} : { applied: appliedOutput(json) };
  }

  /** Creates or updates a resource. @param previous its outputs before an update @throws the action's error */
  async apply(urn: string, inputs: Properties, previous: Properties = {}): Promise<Properties> {
    const action = await actionOf(urn);
    const json = specJson(inputs);
    const result = await this.#inScope(urn, this.#cancelled.signal, () =>
      asCommand("pulumi up", () =>
        action.run(JSON.parse(json), secretsIn(inputs), previous.result, acceptedIn),
      ),
    );
    return { applied: appliedOutput(json), result: JSON.parse(JSON.stringify(result ?? {})) };
  }

  /**
   * Returns the outputs with a new `observed`, or undefined if the resource is gone. If the network cannot be read, warns
   * and returns them unchanged.
   */
  async read(urn: string, inputs: Properties, outputs: Properties): Promise<Properties | undefined> {
    const { observed: before = {}, ...rest } = outputs;
    const timeout = AbortSignal.timeout(readSeconds * 1000);
    this.#refreshed.set(urn, false);
    try {
      const { observe, isGone } = await actionOf(urn);
      const signal = AbortSignal.any([this.#cancelled.signal, timeout]);
      if (isGone && (await this.#inScope(urn, signal, () => isGone(JSON.parse(specJson(inputs))))))
        return undefined;
      if (!observe) return outputs;
      const found = await this.#inScope(urn, signal, () =>
        observe(JSON.parse(specJson(inputs)), secretsIn(inputs)),
      );
      const observed = Object.fromEntries(Object.entries(found).map((entry) => entry.map(sanitize)));
      this.#refreshed.set(urn, !isDeepStrictEqual(observed, before));
      return Object.keys(observed).length > 0 ? { ...rest, observed } : rest;
    } catch (error) {
      const reason = timeout.aborted ? `no response within ${readSeconds} s` : messageOf(error);
      this.#log(urn, "warning", sanitizeLines(`not refreshed: ${reason}`));
      return outputs;
    }
  }

  /** Aborts all actions, and waits until their commands on the servers are terminated. */
  cancel(): Promise<void> {
    this.#cancelled.abort(new Error("cancelled. Run pulumi up again to continue"));
    return this.#ssh.close();
  }

  #inScope<T>(urn: string, signal: AbortSignal, work: () => Promise<T>): Promise<T> {
    return inScope({ signal, ssh: this.#ssh, log: (level, text) => this.#log(urn, level, text) }, work);
  }
}

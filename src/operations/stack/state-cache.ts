import type { StateExport } from "../../state/export.js";

/** An encrypted state may be stored, so it is never taken from a decrypted one. */
export type Secrets = "encrypted" | "decrypted";

/** The exports of one command, until it starts to change something. */
export class StateCache {
  #exports: Map<Secrets, Promise<StateExport>> | undefined = new Map();

  /** Returns the earlier export. A failed one is repeated, because this reader may wait longer. */
  read(secrets: Secrets, run: () => Promise<StateExport>): Promise<StateExport> {
    const state = this.#exports?.get(secrets)?.catch(run) ?? run();
    this.#exports?.set(secrets, state);
    return state;
  }

  /** Makes every later read start Pulumi. */
  end(): void {
    this.#exports = undefined;
  }
}

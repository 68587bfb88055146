import type { SshTarget } from "./ssh/target.js";

/** A server's name in the plan, its network address, and its SSH endpoint. */
export interface Host {
  readonly name: string;
  readonly address: string;
  readonly ssh: SshTarget;
}

import type { SshTarget } from "./ssh/target.js";

/** A server's name in the plan, its network address, and its SSH endpoint. */
export interface Host {
  readonly name: string;
  readonly address: string;
  readonly ssh: SshTarget;
}

/** The part of a server that is needed to connect to it. */
export type SshHost = Pick<Host, "name" | "ssh">;

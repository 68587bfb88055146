import type { SshTarget } from "../../runtime/ssh/index.js";

/** The result of probing a server's last known address. */
export type ServerProbeResult =
  /** The address does not respond, but another server of the stack does. */
  | { readonly kind: "nothing" }
  /** A machine with a different host key responds. */
  | { readonly kind: "another machine" }
  /** The original server responds, whether or not the login succeeds. */
  | { readonly kind: "the server" }
  /** Inconclusive, e.g. because no server responds. */
  | { readonly kind: "unknown"; readonly reason: string };

/** The inputs for deciding whether a server may be forgotten. */
export interface ForgetRequest {
  readonly server: string;
  /** Its last known SSH target; undefined if it is not in the state. */
  readonly known: SshTarget | undefined;
  /** The address of a server of this name in the stack file, if it has services. */
  readonly named: SshTarget | undefined;
  readonly answering: ServerProbeResult;
  /** Names of protected resources that would be removed. */
  readonly protectedNames: readonly string[];
  readonly protectedToo: "yes" | "no";
}

/** Returns all reasons why a server may not be forgotten, each with a remedy. */
export function forgetRefusals(question: ForgetRequest): string[] {
  const { server, known, named, answering, protectedNames, protectedToo } = question;
  if (!known) return [`server ${server} is not in the state`];
  const reasons: string[] = [];
  if (answering.kind === "the server")
    reasons.push(
      `${server} is reachable: remove its services from the stack file and run pulumi up to delete them`,
    );
  if (answering.kind === "unknown")
    reasons.push(`cannot determine whether ${server} is lost: ${answering.reason}`);
  if (named && keyOf(named) === keyOf(known))
    reasons.push(
      `the stack file still assigns services to ${server} with the lost machine's host key: move them to another server, ` +
        "or set hostKey to the new machine's key",
    );
  if (protectedNames.length > 0 && protectedToo === "no")
    reasons.push(
      `protected resources on the server: ${protectedNames.join(", ")}. Pass --with-volumes if their data is permanently lost`,
    );
  return reasons;
}

/** Returns the host key without its comment. */
function keyOf({ hostKey }: SshTarget): string {
  return hostKey.split(" ").slice(0, 2).join(" ");
}

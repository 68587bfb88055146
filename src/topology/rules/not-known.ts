import { suggestion } from "../../config/findings.js";

/** Returns the violation for an unknown server name. */
export function unknownServerViolation(server: string, known: readonly string[]) {
  return {
    message: "unknown server",
    found: server,
    allowed: known.length > 0 ? known.join(", ") : "none: the stack defines no servers",
    remedy: suggestion(server, known) ?? "correct the name, or add the server",
  };
}

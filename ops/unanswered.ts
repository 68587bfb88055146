import { shown } from "../hosts/shown.js";
import type { Finish } from "./verb.js";

/**
 * Reports unreachable servers on stderr and sets exit status 2, because the output is correct but incomplete.
 * @param away the errors by server
 */
export function reportUnanswered(away: Readonly<Record<string, string>>, finish: Finish): void {
  const servers = Object.entries(away);
  for (const [server, reason] of servers) {
    const line = reason.replaceAll(/\s*\n\s*/g, ": ");
    process.stderr.write(`${shown(`${server} did not respond: ${line}`)}\n`);
  }
  if (servers.length > 0) finish(2);
}

import { sanitize } from "../../runtime/sanitize.js";
import type { SetExitStatus } from "../cli-command.js";

/**
 * Reports unreachable servers on stderr and sets exit status 2, because the output is correct but incomplete.
 * @param away the errors by server
 */
export function reportUnanswered(unreachable: Readonly<Record<string, string>>, finish: SetExitStatus): void {
  const servers = Object.entries(unreachable);
  for (const [server, reason] of servers) {
    const line = reason.replaceAll(/\s*\n\s*/g, ": ");
    process.stderr.write(`${sanitize(`${server} did not respond: ${line}`)}\n`);
  }
  if (servers.length > 0) finish(2);
}

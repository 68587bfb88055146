import { sanitize } from "../../runtime/sanitize.js";
import type { Outcome } from "../command.js";

/** Lists the errors of unreachable servers with exit status 2, because the output is correct but incomplete. */
export function reportUnanswered(unreachable: Readonly<Record<string, string>>): Outcome {
  const lines = Object.entries(unreachable).map(([server, reason]) =>
    sanitize(`${server} did not respond: ${reason.replaceAll(/\s*\n\s*/g, ": ")}`),
  );
  return lines.length === 0 ? {} : { notice: `${lines.join("\n")}\n`, status: 2 };
}

import type { Outcome } from "../../operations/outcome.js";
import { onOneLine } from "../../operations/text/lines.js";
import { sanitize } from "../../runtime/sanitize.js";

/** Reports unreachable servers and sets exit status 2, because the command's output is incomplete. */
export function reportUnanswered(unreachable: Readonly<Record<string, string>>): Outcome {
  const lines = Object.entries(unreachable).map(([server, reason]) =>
    sanitize(`${server} did not respond: ${onOneLine(reason)}`),
  );
  return lines.length === 0 ? {} : { notice: `${lines.join("\n")}\n`, status: 2 };
}

import { platformOf } from "../../runtime/create-runtime.js";
import type { AdminContext, FabricNode } from "./specs.js";

/** A failed admin operation. The message names the organisation, server, operation, observed state and remedy. */
export class AdminError extends Error {
  constructor(
    place: Pick<AdminContext, "organization" | "server">,
    what: string,
    details: readonly string[],
  ) {
    const lines = [
      `${place.organization.name} on ${platformOf(place.server).unit} ${place.server.name}: ${what}`,
      ...details,
    ];
    super(lines.join("\n  "));
    this.name = "AdminError";
  }
}

/** Returns a hint with the command that shows a node's log. */
export function logsHint(
  { stack, server }: Pick<AdminContext, "stack" | "server">,
  node: FabricNode,
): string {
  return platformOf(server).logHint(stack, node);
}

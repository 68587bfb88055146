import { platformOf } from "../../runtime/create-runtime.js";
import { isPod } from "../../runtime/pod.js";
import type { AdminContext, FabricNode } from "./specs.js";

/** A failed admin operation: the organisation, server, operation, observed state and remedy. */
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
  if (isPod(server)) return `see: ./consortium logs --stack ${stack} ${node.name}`;
  return `see on server ${node.server}: docker logs --tail 50 ${stack}-${node.name}`;
}

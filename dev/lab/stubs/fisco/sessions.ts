/** A node's decision on a connection after the handshake. */
export type ConnectionDecision = "keep" | "self" | "duplicate" | "turned away" | "full";

/**
 * Decides whether to keep a new connection to the node `id`, in either direction. Like upstream, a node keeps an
 * existing session and drops the new one (DuplicatePeer). If two nodes dial each other simultaneously, each drops the
 * connection that the other one keeps, so both connections are lost on every attempt (WeFe deployment manual, 7.4).
 */
export function evaluateConnection(
  own: string,
  id: string,
  sessions: ReadonlySet<string>,
  limits: {
    readonly maxNodes: number;
    readonly blacklist: readonly string[];
    readonly whitelist: readonly string[];
  },
): ConnectionDecision {
  if (id === own) return "self";
  if (limits.blacklist.includes(id)) return "turned away";
  if (limits.whitelist.length > 0 && !limits.whitelist.includes(id)) return "turned away";
  if (sessions.has(id)) return "duplicate";
  return sessions.size >= limits.maxNodes ? "full" : "keep";
}

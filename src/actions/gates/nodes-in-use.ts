import { failFast } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import type { Runtime } from "../../runtime/runtime.js";
import { messageOf, SshError } from "../../runtime/ssh/errors.js";
import type { Action } from "../action.js";
import type { WatchedQuorum } from "../specs.js";
import { observe } from "./observe.js";

/**
 * Returns the members that run with a key that is being revoked, and the unreachable members of a quorum that does not work
 * without them. These may be unreachable only from this machine.
 */
export const nodesInUse = {
  run: ({ quorums }) =>
    withRuntime(async (runtime) => {
      // A compromised server may have another host key, or reject the login.
      const to: Runtime["to"] = (node) =>
        runtime
          .to(node)
          .catch((error: unknown) => Promise.reject(new SshError("unreachable", messageOf(error))));
      const names = quorums.map(async (quorum) => {
        const health = await observe(quorum, { ...runtime, to });
        const isLost =
          !health.rules.refillsExternally && (health.rules.tolerance?.(quorum, health).failures ?? 0) < 0;
        const inUse = isLost ? ["running", "unknown"] : ["running"];
        return Object.entries(health.members).flatMap(([name, { container, isRevoked = true }]) =>
          inUse.includes(container.status) && isRevoked ? name : [],
        );
      });
      return (await Promise.all(names)).flat();
    }, failFast),
} satisfies Action<{ readonly quorums: readonly WatchedQuorum[] }, Record<string, never>, string[]>;

/** Checks the isolated copies of WeFe's databases. Its other services need each other, and are never started. */

import { exchange, shortReason } from "../../runtime/exchange.js";
import { startCopy } from "../backup/start-copy.js";
import type { Rehearsal } from "../command-hooks.js";

/** By their names in the package. Nacos is not among them, because it may keep its data in MySQL. */
const databases = ["mysql", "mongo", "clickhouse", "redis"];

/**
 * Each of them replies to this once it has recovered its files, if only with a greeting or an error. So no password is
 * needed. With a `Host` header, Redis would close the connection.
 */
const request = "GET / HTTP/1.0\r\n\r\n";

export const wefeRehearsal: Rehearsal = {
  covers: ({ name, owner, ports }) => ports.length > 0 && databases.some((one) => name === `${owner}-${one}`),
  async check(node) {
    const [port = 0] = node.copy.ports.map((one) => one.target ?? one.port);
    const query = async () => {
      const reply = await exchange(await node.service.dial("127.0.0.1", port), request, () => 1);
      return reply.length > 0 ? undefined : "closed the connection without a response";
    };
    const failure = await startCopy(node, () => query().catch(shortReason));
    return failure === undefined ? [] : [failure];
  },
  conclude: async () => ({ problems: [], unchecked: [] }),
};

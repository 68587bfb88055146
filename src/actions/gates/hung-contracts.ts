/** Finds the contract servers whose process hangs. Their container runs, and the kernel still accepts connections for them. */

import type { Duplex } from "node:stream";
import { limits } from "../../runtime/limits.js";
import type { Runtime } from "../../runtime/runtime.js";
import type { Channel, Fault } from "../../topology/plan/model/channel.js";
import type { GateMember } from "../specs.js";

/** A client's preface with empty settings, which a gRPC server answers at once (RFC 9113, 3.4). */
const preface = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0");

function staysSilent(socket: Duplex): Promise<boolean> {
  let timer: NodeJS.Timeout;
  return new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, limits.answerSeconds * 1000, true);
    for (const event of ["data", "end", "close", "error"]) socket.on(event, () => resolve(false));
    socket.write(preface);
  }).finally(() => {
    clearTimeout(timer);
    socket.destroy();
  });
}

/**
 * Returns a fault for each such service of these nodes. A refused connection is none, because an update may be yet to
 * create the service, and the node's own probe reports a stopped one.
 */
export async function hungContracts(
  channels: readonly Channel[],
  nodes: readonly GateMember[],
  runtime: Runtime,
): Promise<Map<string, Fault>> {
  const contracts = new Set(
    channels.flatMap((one) => one.requirements.flatMap(({ contract }) => contract ?? [])),
  );
  const probes = [...contracts].flatMap(({ services, addresses = {} }) =>
    nodes.map(async (node): Promise<[string, Fault][]> => {
      const { host, port = 0 } = addresses[node.name] ?? {};
      const service = services[node.name];
      if (host === undefined || service === undefined) return [];
      const isHung = await runtime
        .to(node)
        .then((handle) => handle.dial(host, port))
        .then(staysSilent, () => false);
      return isHung ? [[service, { state: "down", reason: "accepts connections, but does not answer" }]] : [];
    }),
  );
  return new Map((await Promise.all(probes)).flat());
}

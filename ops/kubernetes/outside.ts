import { once } from "node:events";
import { connect } from "node:tls";
import { shortReason } from "../../hosts/exchange.js";
import { limits } from "../../hosts/limits.js";
import type { PlannedService } from "../../topology/model/service.js";
import type { StatusFinding } from "../../topology/status/report.js";

/** Dials running services from this machine, as applications outside do. @param outside `host:port` by service */
export async function outsideFindings(
  running: readonly PlannedService[],
  outside: Readonly<Record<string, string>> = {},
): Promise<StatusFinding[]> {
  const found = running.map(async ({ name }): Promise<StatusFinding[]> => {
    const address = outside[name];
    const problem = address && (await problemAt(address, name));
    return problem
      ? [
          {
            level: "warn",
            subject: name,
            says: `not reached at ${address}: ${problem}`,
            alarm: "outside-address",
          },
        ]
      : [];
  });
  return (await Promise.all(found)).flat();
}

async function problemAt(address: string, name: string): Promise<string | undefined> {
  const { hostname, port } = new URL(`tcp://${address}`);
  const host = hostname.replaceAll(/[[\]]/g, "");
  // Nothing is sent. The certificate only tells who has answered.
  const socket = connect({
    host,
    port: Number(port),
    servername: name,
    ALPNProtocols: ["h2"],
    rejectUnauthorized: false,
  });
  socket.setTimeout(limits.answerSeconds * 1000, () => socket.destroy(new Error("no answer")));
  try {
    await once(socket, "secureConnect");
    return socket.getPeerX509Certificate()?.checkHost(name) ? undefined : "somebody else answers there";
  } catch (error) {
    return shortReason(error);
  } finally {
    socket.destroy();
  }
}

import { once } from "node:events";
import { connect } from "node:tls";
import { shortReason } from "../../runtime/exchange.js";
import { limits } from "../../runtime/limits.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import type { PlannedService } from "../../topology/plan/model/service.js";

/** Connects to running services from this machine, like an external client. @param outside `host:port` by service */
export async function externalAccessFindings(
  running: readonly PlannedService[],
  outside: Readonly<Record<string, string>> = {},
): Promise<StatusFinding[]> {
  const found = running.map(async ({ name }): Promise<StatusFinding[]> => {
    const address = outside[name];
    const problem = address && (await probeExternalAddress(address, name));
    if (!problem) return [];
    const message = `unreachable at ${address}: ${problem}`;
    return [{ level: "warn", subject: name, message, alarm: "outside-address" }];
  });
  return (await Promise.all(found)).flat();
}

async function probeExternalAddress(address: string, name: string): Promise<string | undefined> {
  const { hostname, port } = new URL(`tcp://${address}`);
  const host = hostname.replaceAll(/[[\]]/g, "");
  // No data is sent. The certificate is used only to identify the responder.
  const socket = connect({
    host,
    port: Number(port),
    servername: name,
    ALPNProtocols: ["h2"],
    rejectUnauthorized: false,
  });
  socket.setTimeout(limits.answerSeconds * 1000, () => socket.destroy(new Error("no response")));
  try {
    await once(socket, "secureConnect");
    return socket.getPeerX509Certificate()?.checkHost(name)
      ? undefined
      : "a different service responds at this address";
  } catch (error) {
    return shortReason(error);
  } finally {
    socket.destroy();
  }
}

import type { ChannelOrderer } from "../../topology/fabric/state/specs.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import { serverOf } from "../gates/member.js";

/**
 * Returns the orderers in plan order, with their connection details.
 * @param tlsCaCertificate the certificates of the orderers' TLS CAs, as PEM
 */
export function ordererConnections(
  { members }: PlannedQuorum,
  plan: Plan,
  tlsCaCertificate: string,
): ChannelOrderer[] {
  return members.map((orderer) => {
    const port = orderer.ports.find(({ name }) => name === "grpc");
    if (!port) throw new Error(`${orderer.name} has no grpc port`);
    return {
      name: orderer.name,
      organization: orderer.owner ?? "",
      container: orderer.container,
      server: serverOf(plan, orderer),
      host: port.address,
      port: port.port,
      tlsCaCertificate,
    };
  });
}

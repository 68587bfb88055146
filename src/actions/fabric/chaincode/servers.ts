import type { Plan } from "../../../topology/plan/model/plan.js";
import type { PlannedService } from "../../../topology/plan/model/service.js";
import { serverOf } from "../../gates/member.js";
import type { ChaincodeServer } from "../specs.js";

/** Returns the connection details of a chaincode service. */
export function chaincodeServer(plan: Plan, service: PlannedService): ChaincodeServer {
  const { name, container, ports } = service;
  const { address: host = "", port = 0 } = ports[0] ?? {};
  return { name, container, server: serverOf(plan, service), host, port };
}

import { operationsClient } from "../../../runtime/kubernetes/operations-port.js";
import { traitsOf } from "../../networks.js";
import type { PlannedFile, PlannedService } from "../model/service.js";

/** Makes a service in a pod require the operations client on its operations port, if it has one. */
export function withOperationsTls(service: PlannedService): PlannedService {
  const env = traitsOf(service.role).operationsTls?.(service.env, operationsClient.path);
  if (!env) return service;
  const trusted: PlannedFile = {
    path: operationsClient.path,
    mode: "0600",
    source: { kind: "material", name: operationsClient.material.certificate },
  };
  return { ...service, env: { ...service.env, ...env }, files: [...service.files, trusted] };
}

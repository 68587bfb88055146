/**
 * The kubelet probes a pod from outside, so an operations port cannot listen on loopback as it does on a server. It uses
 * TLS instead, and serves only health checks to a caller without the stack's operations client certificate.
 */

import type { V1Pod } from "@kubernetes/client-node";

/** The names under which the operations client is stored. */
export const operationsClient = {
  /** Begins the names of its resources in the state. */
  resource: "operations-client",
  /** The Secret from which gates and commands read it. */
  secret: "consortium-operations",
  /** The file of the certificate in a container that trusts it. */
  path: "/etc/consortium/operations-client.crt",
  material: { certificate: "operations-client/certificate", key: "operations-client/key" },
} as const;

/** Checks whether a port of a running pod is an operations port with TLS. During a rolling update, pods may differ. */
export function usesOperationsTls({ spec }: V1Pod, port: number): boolean {
  return (spec?.containers ?? []).some(
    ({ ports = [], volumeMounts = [] }) =>
      ports.some(({ name, containerPort }) => name === "operations" && containerPort === port) &&
      volumeMounts.some(({ mountPath }) => mountPath === operationsClient.path),
  );
}

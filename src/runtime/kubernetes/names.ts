/** Names shared by the Kubernetes objects and the code that reads them. */

/** Converts a name to a Kubernetes object name: `peer0.org1.example.com` becomes `peer0-org1-example-com`. */
export function objectName(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z0-9]/g, "-");
}

/** Labels of the stack's objects. */
export const label = {
  stack: "consortium.stack",
  /** Random id of the network. */
  network: "consortium.network",
  /** Name of the workload that a pod belongs to. */
  pod: "consortium.pod",
  /** Name of the only workload that a pod serves. */
  serves: "consortium.serves",
  role: "consortium.role",
  quorum: "consortium.quorum",
} as const;

/** Annotation of a pod: the hash of everything that defines it. */
export const specAnnotation = "consortium.spec";

/** The ConfigMap for the claim, markers and leases, which servers store in files. Pulumi does not manage it. */
export const recordsName = "consortium-records";

/** Returns the key of the record that marks a volume as having held data. */
export const filledKey = (claim: string): string => `filled.${claim}`;

/** Returns the name of the init container that prepares a container's directories. */
export const initContainerName = (container: string): string => `prepare-${container}`;

/** Its exit status when a volume that has held data is empty. */
export const emptiedStatus = 3;

/** What the objects in a cluster and the programs that read them agree on. */

/** Labels of our objects. */
export const label = {
  stack: "consortium.stack",
  /** Random id of the network. */
  network: "consortium.network",
  /** Name of the workload that a pod belongs to. */
  pod: "consortium.pod",
  /** Name of the only workload that a pod works for. */
  serves: "consortium.serves",
  role: "consortium.role",
  quorum: "consortium.quorum",
} as const;

/** Annotation of a pod: the hash of everything that defines it. */
export const specAnnotation = "consortium.spec";

/** The ConfigMap that holds what servers keep in files: claim, stamps, leases. Pulumi does not manage it. */
export const recordsName = "consortium-records";

/** Key of the record which says that a volume has held data. */
export const filledKey = (claim: string): string => `filled.${claim}`;

/** The init container that prepares a container's folders. */
export const preparerOf = (container: string): string => `prepare-${container}`;

/** Its exit status when a volume that has held data is empty. */
export const emptiedStatus = 3;

/** Names shared by the Kubernetes objects and the code that reads them. */

import { labelKey } from "../stored-names.js";

/** Converts a name to a Kubernetes object name: `peer0.org1.example.com` becomes `peer0-org1-example-com`. */
export function objectName(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z0-9]/g, "-");
}

/** The pod annotation that holds the hash of the pod's specification. */
export const specAnnotation = labelKey.spec;

/** The ConfigMap that holds the ownership record, volume markers and leases. Pulumi does not manage it. */
export const recordsName = "consortium-records";

/** Returns the key of the record that marks a volume as having held data. */
export const filledKey = (claim: string): string => `volume.${claim}`;

/** Returns the name of the init container that prepares a container's directories. */
export const initContainerName = (container: string): string => `prepare-${container}`;

/** The init container's exit status when a volume that previously held data is now empty. */
export const emptiedStatus = 3;

/** Returns the key of the record with the time until which a backup keeps a pod from starting, in seconds since 1970. */
export const pausedKey = (pod: string): string => `paused.${pod}`;

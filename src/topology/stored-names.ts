/**
 * Network-specific strings that generic code needs, because they are stored in existing states or
 * container labels. Changing one replaces resources.
 */

/**
 * Matches the URN of the resource that holds the network ID. If the resource has a parent, its name starts with the
 * parent's name.
 */
export const networkIdUrn = /::(fabric|network)-id$/;

/**
 * Role-specific serialisation rules for the container spec (version 1). The `consortium.spec` label is a hash of this
 * spec.
 */
export const specV1 = {
  /** Optional role-specific fields, in serialisation order. */
  roleFields: ["clientPort", "organization", "grpcPort", "operationsPort", "chaincodeHost", "httpPort"],
  /** The role whose spec omits the member ID, because the service's files already contain the ID. */
  roleWithoutId: "fisco-node",
  /** The role whose spec serialises `ready` before `options`. All other roles serialise `ready` after `options`. */
  roleWithReadyFirst: "fisco-console",
} as const;

/**
 * Network-specific strings that generic code needs, because they are stored in existing states or
 * container labels. Changing one replaces resources.
 */

/** Matches the URN of the resource that holds the network ID. Its name starts with that of its parent, if it has one. */
export const networkIdUrn = /::(fabric|network)-id$/;

/** The role-specific parts of version 1 of the text that is hashed into the container label `consortium.spec`. */
export const specV1 = {
  /** Fields of the services that have them, in hash order. */
  roleFields: ["clientPort", "organization", "grpcPort", "operationsPort", "chaincodeHost", "httpPort"],
  /** Its member ID is omitted, because its files contain it. */
  roleWithoutId: "fisco-node",
  /** Its `ready` field precedes `options`. For all other roles it follows them. */
  roleWithReadyFirst: "fisco-console",
} as const;

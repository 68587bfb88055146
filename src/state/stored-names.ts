/**
 * Network-specific strings that generic code needs, because they are stored in existing states or
 * container labels. Changing one replaces resources.
 */

/**
 * Matches the URN of the resource that holds the network ID. If the resource has a parent, its name starts with the
 * parent's name.
 */
export const networkIdUrn = /::(fabric|network)-id$/;

/** The phases of `channel delete`, as journals store them. */
export const channelDeletionPhases = { peers: {}, orderers: {}, verify: {}, forget: {} };

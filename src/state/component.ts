/** The Pulumi type of the `Consortium` component. It is part of the URN of every resource in the component. */
export const componentType = "consortium:index:Consortium";

/** Checks whether a resource is the `Consortium` component or a part of it. */
export function inComponent({ urn }: { readonly urn?: string }): boolean {
  return urn?.includes(componentType) === true;
}

/** Returns the network's resources in a state. A user's program has others, which may have the same types and names. */
export function ownResources<T extends { readonly urn?: string }>(resources: readonly T[]): readonly T[] {
  return resources.some(inComponent) ? resources.filter(inComponent) : resources;
}

/** Checks whether a resource belongs to one of this package's components, at any depth of a user's program. */
export function hasOwnParent({ urn }: { readonly urn: string }): boolean {
  return /(^|\$)consortium:/.test(urn.split("::")[2] ?? "");
}

/** The CLI sets this variable to a path, to which `Consortium.create` writes its settings during a preview. */
export const settingsFileVariable = "CONSORTIUM_SETTINGS_FILE";

import type { Labelled } from "../inspect/labelled.js";

/** The decision about a stack's data. */
export type PurgeDecision =
  | { readonly kind: "refuse"; readonly reasons: readonly string[] }
  | {
      readonly kind: "purge";
      readonly volumes: readonly Labelled[];
      /** Docker networks labelled with the network ID in the state. */
      readonly bridges: readonly Labelled[];
      /** Volumes with the same stack name but another network ID. They must not be removed. */
      readonly others: readonly Labelled[];
    };

/**
 * Decides whether a stack's volumes and Docker networks may be removed. Nothing is removed while a container of the
 * stack exists. Only objects labelled with the network ID in the state are removed.
 * @param inState containers or workloads in the state, which block the purge even if the servers report none
 */
export function decidePurge(
  network: string | undefined,
  containers: readonly Labelled[],
  volumes: readonly Labelled[],
  bridges: readonly Labelled[],
  inState: readonly string[] = [],
): PurgeDecision {
  const reasons = [
    ...(network === undefined ? ["the state has no network ID, so its volumes cannot be identified"] : []),
    ...containers.map(({ server, name }) => `container ${name} exists on ${server}`),
    ...(containers.length === 0 ? inState.map((name) => `${name} is still in the state`) : []),
  ];
  if (reasons.length > 0) return { kind: "refuse", reasons };
  const own = (one: Labelled) => one.network === network;
  return {
    kind: "purge",
    volumes: volumes.filter(own),
    bridges: bridges.filter(own),
    others: volumes.filter((volume) => !own(volume)),
  };
}

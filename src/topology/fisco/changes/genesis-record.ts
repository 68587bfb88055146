import { isOlder, knownCompatibility } from "../../../protocols/fisco/release.js";
import type { FiscoPlan } from "../plan/types.js";

/** A chain's immutable genesis settings. Stored with the keys, so that a change is detected during preview. */
export interface FiscoGenesisSettings extends Pick<FiscoPlan, "crypto" | "chainId" | "groupId" | "genesis"> {
  /** The version that created the chain: `supported_version` in 2.9 and `compatibility_version` in 3.x. */
  readonly version: string;
  /** The nodes at the time of block 0. Later changes of membership are not recorded here. */
  readonly nodes: Readonly<Record<string, GenesisNode>>;
  /** The address of the admin account. Absent for a 2.9 chain that was created without one. */
  readonly admin?: string;
  /** Set if the stack joins another owner's chain. Block 0 then comes from the invitation. */
  readonly joins?: true;
}

/** A node as recorded at genesis. */
export interface GenesisNode {
  readonly agency: string;
  readonly server: string;
  /** Its public key, 128 hex digits. */
  readonly id: string;
  /** Its weight in block 0, or 0 if it was not a sealer. Default: 1. */
  readonly weight?: number;
  /** Set if its key was rotated, and therefore need not be the one in block 0. */
  readonly rekeyed?: true;
}

/** The desired genesis settings. A node's key, and therefore its ID, may not exist yet. */
export interface DesiredFiscoGenesis extends Omit<FiscoGenesisSettings, "nodes"> {
  readonly nodes: Readonly<Record<string, Omit<GenesisNode, "id"> & { readonly id?: string }>>;
}

/** Returns the genesis settings of a plan that are known before any key is generated. */
export function desiredFiscoGenesis(plan: FiscoPlan): DesiredFiscoGenesis {
  const { chainId, groupId, genesis } = plan;
  const known = knownCompatibility(plan.version);
  const { compatibility_version: desired = known } = plan.systemConfig ?? {};
  // A later value is set by a transaction, after the nodes have shown that they support it.
  const version = isOlder(desired, known) ? desired : known;

  const nodes = plan.nodes.map(({ name, agency, server, weight }) => [
    name,
    {
      agency,
      server,
      ...(weight === 1 ? {} : { weight }),
      ...(plan.rotatedKeys?.[name] ? { rekeyed: true } : {}),
    },
  ]);
  return {
    version,
    ...(plan.crypto && { crypto: plan.crypto }),
    chainId,
    groupId,
    genesis,
    nodes: Object.fromEntries(nodes),
    ...(plan.invitation ? { joins: true } : {}),
  };
}

/**
 * Adds the node IDs of the generated keys to the desired genesis settings.
 * @throws Error on a duplicate ID, which the chain would count as one node
 */
export function withNodeIds(
  { nodes, ...desired }: DesiredFiscoGenesis,
  ids: Readonly<Record<string, string>>,
): FiscoGenesisSettings {
  const withIds = Object.entries(nodes).map(([name, node]) => {
    const id = ids[name];
    if (id === undefined) throw new Error(`node ${name} has no id`);
    const first = Object.keys(nodes).find((other) => ids[other] === id);
    if (first !== name)
      throw new Error(
        `nodes ${first} and ${name} have the same key in the state; restore the state from a backup taken before it was edited`,
      );
    return [name, { ...node, id }];
  });
  return { ...desired, nodes: Object.fromEntries(withIds) };
}

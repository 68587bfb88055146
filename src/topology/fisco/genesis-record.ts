import type { FiscoPlan } from "./types.js";

/** A chain's immutable genesis settings. Stored with the keys, so that a change is detected during preview. */
export interface FiscoGenesisSettings {
  /** `supported_version`, which must never change. */
  readonly version: string;
  readonly chainId: number;
  readonly groupId: number;
  readonly genesis: FiscoPlan["genesis"];
  /** Each node's server and identity. */
  readonly nodes: Readonly<Record<string, GenesisNode>>;
}

/** A node as recorded at genesis. */
export interface GenesisNode {
  readonly agency: string;
  readonly server: string;
  /** Its public key, 128 hex digits. Part of the genesis block. */
  readonly id: string;
}

/** The desired genesis settings. A node's key, and therefore its ID, may not exist yet. */
export interface DesiredFiscoGenesis extends Omit<FiscoGenesisSettings, "nodes"> {
  readonly nodes: Readonly<Record<string, Omit<GenesisNode, "id"> & { readonly id?: string }>>;
}

/** Returns the genesis settings of a plan that are known before any key is generated. */
export function desiredFiscoGenesis(plan: FiscoPlan): DesiredFiscoGenesis {
  const { version, chainId, groupId, genesis } = plan;
  const nodes = Object.fromEntries(plan.nodes.map(({ name, agency, server }) => [name, { agency, server }]));
  return { version, chainId, groupId, genesis, nodes };
}

/** Adds the node IDs of the generated keys to the desired genesis settings. */
export function withNodeIds(
  { nodes, ...wanted }: DesiredFiscoGenesis,
  ids: Readonly<Record<string, string>>,
): FiscoGenesisSettings {
  return {
    ...wanted,
    nodes: Object.fromEntries(
      Object.entries(nodes).map(([name, node]) => {
        const id = ids[name];
        if (id === undefined) throw new Error(`node ${name} has no id`);
        return [name, { ...node, id }];
      }),
    ),
  };
}

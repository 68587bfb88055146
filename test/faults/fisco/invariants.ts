import { isDeepStrictEqual } from "node:util";
import { connectToChain, requireOneChain } from "../../support/load/fisco.js";
import { retryUntil } from "../../support/load/load.js";
import type { TestEnvironment } from "../test-environment.js";

/**
 * Queries every sealer and observer directly.
 * @returns the number of a recent block
 * @throws Error unless all have the same hash for that block, and the version and membership of the stack file
 */
export async function requireDeclaredChain(testEnv: TestEnvironment): Promise<number> {
  const chain = await testEnv.chain();
  const { nodes, version } = chain.plan;
  const idOf = ({ name }: { readonly name: string }) => chain.nodeIds[name];
  const withRole = (role: string) => nodes.filter((node) => node.role === role);
  const declared = {
    version,
    sealers: Object.fromEntries(withRole("sealer").map((node) => [idOf(node), node.weight])),
    observers: withRole("observer").map(idOf).sort(),
  };
  const connections = connectToChain(chain);
  try {
    const block = await requireOneChain(connections, Date.now() + 120_000);
    for (const node of connections)
      await retryUntil(Date.now() + 10_000, async () => {
        const { nodeId, version, sealers, observers } = await node.state();
        const found = { nodeId, version, sealers, observers: observers.toSorted() };
        const expected = { nodeId: idOf(node), ...declared };
        if (!isDeepStrictEqual(found, expected))
          throw new Error(
            `${node.name} reports ${JSON.stringify(found)}, expected ${JSON.stringify(expected)}`,
          );
      });
    return block;
  } finally {
    for (const connection of connections) connection.close();
  }
}

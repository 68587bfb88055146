import type { Curve } from "../../../src/protocols/fisco/keys.js";
import { chainKey, curveOf, nodeId } from "../../../src/protocols/fisco/keys.js";
import { nameIn, resourcesOf, revealSecrets } from "../../../src/state/resources.js";
import { connectToChain } from "../../support/load/fisco.js";
import { duplicateMembers, quorumLosses, type RequiredMembers } from "../random/quorum-history.js";
import { watchContainers } from "../random/watch.js";
import type { TestEnvironment } from "../test-environment.js";

/** Interval at which the sealers are read from the chain. */
const sampleMs = 1500;

/** Reads the node IDs from the state, because an update that was interrupted has not updated the stack's outputs. */
async function nodeIds(
  { stack }: TestEnvironment,
  curve: Curve,
): Promise<(readonly [name: string, id: string])[]> {
  const { stdout } = await stack.pulumiUnlogged("stack", "export", "--show-secrets", "--stack", stack.name);
  return resourcesOf(JSON.parse(stdout)).flatMap(({ urn, outputs }) => {
    const [, name] = /^\w+-keys-node-(node\d+)(@\d+)?$/.exec(nameIn(urn)) ?? [];
    const id = () => nodeId(chainKey(Buffer.from(String(revealSecrets(outputs?.hex)), "hex"), curve));
    return name ? [[name, id()] as const] : [];
  });
}

/** What commands did to a chain's containers. */
export interface ChainHistory {
  /** The nodes that were started or stopped, sorted. */
  readonly touched: readonly string[];
  /** Stops that broke the quorum of that moment, and nodes that ran in two containers. */
  readonly violations: string[];
}

/** Runs commands, and compares the hosts' Docker events with the sealers that the chain had at the time. */
export async function watchChain(
  testEnv: TestEnvironment,
  commands: () => Promise<unknown>,
): Promise<ChainHistory> {
  const chain = await testEnv.chain();
  const nodes = connectToChain(chain);
  const samples: Promise<
    { readonly timeMs: number; readonly sealers: Readonly<Record<string, number>> }[]
  >[] = [];
  const sample = () => {
    const timeMs = Date.now();
    samples.push(
      Promise.allSettled(nodes.map((node) => node.state())).then((results) =>
        results
          .flatMap((result) => (result.status === "fulfilled" ? result.value : []))
          .sort((a, b) => b.height - a.height)
          .slice(0, 1)
          .map(({ sealers }) => ({ timeMs, sealers })),
      ),
    );
  };
  const timer = setInterval(sample, sampleMs);
  try {
    const { running, events } = await watchContainers(testEnv, commands);
    sample();
    const observed = (await Promise.all(samples)).flat();
    const ids = await nodeIds(testEnv, curveOf(chain.plan));
    // A chain that has lost its quorum cannot change its sealers, so the next sample is the relevant one.
    const quorumsAt = (timeMs: number): RequiredMembers[] => {
      const { sealers } = observed.find((one) => one.timeMs >= timeMs) ?? {};
      if (!sealers) throw new Error("no node responded after a container was stopped");
      const total = Object.values(sealers).reduce((sum, weight) => sum + weight, 0);
      // A node whose key was rotated has several IDs.
      const weights: Record<string, number> = {};
      for (const [name, id] of ids) weights[name] = Math.max(weights[name] ?? 0, sealers[id] ?? 0);
      const unknown = Object.keys(sealers).find((id) => ids.every(([, own]) => own !== id));
      if (unknown) throw new Error(`the state has no key for sealer ${unknown}`);
      return [
        {
          name: "the chain",
          members: Object.keys(weights),
          weights,
          needed: Math.floor((2 * total) / 3) + 1,
        },
      ];
    };
    const touched = new Set(events.map(({ member }) => member).filter((name) => /^node\d+$/.test(name)));
    return {
      touched: [...touched].sort(),
      violations: [...quorumLosses(quorumsAt, running, events), ...duplicateMembers(running, events)],
    };
  } finally {
    clearInterval(timer);
    for (const node of nodes) node.close();
  }
}

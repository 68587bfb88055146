/** Compares large networks with another checkout, one dimension at a time. The hosts are simulated. */

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { generatedNetwork } from "../../test/support/simulated/network.js";
import type { SimulatedStack } from "../../test/support/simulated/stack.js";
import { compare, type Figures } from "./comparison.js";
import { timed } from "./measure.js";
import { checkoutsWith } from "./network-project.js";

const usual = { organizations: 2, channels: 1, users: 0, chaincodes: 1 };

/** The large sizes by their names on the command line. */
export const largeSizes = {
  organizations: { ...usual, organizations: 20 },
  channels: { ...usual, channels: 50 },
  users: { ...usual, users: 500 },
  chaincodes: { ...usual, chaincodes: 100 },
};

export type Dimension = keyof typeof largeSizes;

const named = <T>(prefix: string, count: number, entry: (nth: number) => T) =>
  Object.fromEntries(Array.from({ length: count }, (_, nth) => [`${prefix}${nth}`, entry(nth)]));

/** Three orderers and three peer servers. All organisations are in all channels, and the first channel has the chaincodes. */
function settingsOf({ organizations, channels, users, chaincodes }: typeof usual): object {
  // The trial tier needs no `backup`, and 0.3.0 does not accept its value.
  const {
    servers,
    fabric,
    backup: _,
    ...rest
  } = generatedNetwork({ servers: 6, organizations: 1, channels: 1 });
  const members = named("Org", organizations, (nth) => ({
    domain: `org${nth}.example.com`,
    anchors: ["peer0"],
    peers: { peer0: `s${3 + (nth % 3)}`, ...(nth === 1 && { peer1: "s5" }) },
    ...(users > 0 && { users: Object.keys(named("u", users / organizations, String)) }),
  }));
  const deployed = named("cc", chaincodes, (nth) => ({ image: "basic", sequence: 1, port: 19_000 + nth }));
  const large = { cpus: 128, memory: "512GiB", disk: "4000GiB" };
  return {
    ...rest,
    tier: "trial",
    servers: Object.fromEntries(Object.entries(servers).map(([name, one]) => [name, { ...one, ...large }])),
    fabric: {
      ...fabric,
      organizations: members,
      channels: named("ch", channels, (nth) => ({
        organizations: Object.keys(members),
        ...(nth === 0 && { chaincodes: deployed }),
      })),
    },
  };
}

/** The engine writes all earlier resources before and after each step. Writing them here would take minutes. */
function checkpointBytes(resources: readonly object[]): number {
  let state = 0;
  let written = 0;
  // The outputs of the stack, which is the first resource, are stored last.
  for (const resource of resources.slice(1)) {
    state += JSON.stringify(resource, null, 4).length;
    written += 2 * state;
  }
  return written;
}

async function measureSize(checkout: string, dimension: Dimension): Promise<Figures> {
  const module = pathToFileURL(join(checkout, "test/support/simulated/stack.ts")).href;
  const { SimulatedStack: Stack } = (await import(module)) as { SimulatedStack: typeof SimulatedStack };
  const stack = await Stack.create(dimension, { PULUMI_SKIP_CHECKPOINTS: "true" });
  await stack.configure(settingsOf(largeSizes[dimension]));
  const first = await timed(() => stack.up());
  const second = await timed(() => stack.up("--expect-no-changes"));
  const state = await readFile(join(stack.folder, ".pulumi/stacks/consortium/sim.json"), "utf8");
  const { resources } = JSON.parse(state).checkpoint.latest as { resources: object[] };
  const size = `${largeSizes[dimension][dimension]} ${dimension}`;
  return {
    [`${size}: resources`]: resources.length,
    [`${size}: state, MB`]: state.length / 1e6,
    [`${size}: checkpoints of a first \`up\`, computed, GB`]: checkpointBytes(resources) / 1e9,
    [`${size}: first \`up\` without checkpoints, CPU s`]: first.cpuSeconds,
    [`${size}: first \`up\`, peak MiB`]: first.peakMiB,
    [`${size}: \`up\` without changes, CPU s`]: second.cpuSeconds,
    [`${size}: \`plan\`, CPU s`]: (await timed(() => stack.consortium("plan"))).cpuSeconds,
  };
}

/** Returns the report. @param baseline another checkout, after `npm ci` and `npm run setup` */
export async function benchSizes(
  dimensions: readonly Dimension[],
  baseline: string | undefined,
): Promise<string> {
  const contenders = (await checkoutsWith(baseline)).map(({ title, path }) => ({
    title,
    async run() {
      const figures: Figures = {};
      for (const dimension of dimensions) Object.assign(figures, await measureSize(path, dimension));
      return figures;
    },
  }));
  return compare(contenders, 1);
}

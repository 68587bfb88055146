/**
 * The steps of a network on simulated hosts. They are real processes that read their input like the real steps. Those
 * that need no server are the real ones, and the others are stubs that return a result of the real size.
 */
import { appendFileSync } from "node:fs";
import { lastResult, readInput } from "../../../src/steps/input.js";
import { sha256 } from "../../../src/topology/sha256.js";

interface Spec {
  readonly servers: readonly { readonly server: { readonly name: string } }[];
  readonly managed: { readonly revisions: unknown };
}

const name = process.argv.at(-1) ?? "";
const input = await readInput();
const spec = input.spec as Spec;

const steps: Record<string, () => unknown> = {
  genesis: async () =>
    (await import("../../../src/steps/fabric/first-block.js")).genesis.run(spec as never, {}),
  managed: async () => (await import("../../../src/steps/fabric/managed.js")).managed.run(spec as never, {}),
  preflight: () => ({
    passed: Object.fromEntries(
      spec.servers.map((one) => [one.server.name, sha256(JSON.stringify(one)).slice(0, 16)]),
    ),
  }),
  "genesis-hash": () => ({ hash: sha256("block 0") }),
  "configure-channel": () => ({ revisions: spec.managed.revisions }),
};

const variableBytes = Math.max(...Object.values(process.env).map((value = "") => Buffer.byteLength(value)));
const run = {
  name,
  variableBytes,
  specBytes: JSON.stringify(spec).length,
  hasLastResult: Boolean(lastResult()),
};
appendFileSync("steps.jsonl", `${JSON.stringify(run)}\n`);
if (name === process.env.FAILING_STEP) throw new Error("simulated failure");
console.log(JSON.stringify((await steps[name]?.()) ?? {}));

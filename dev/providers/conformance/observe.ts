import { execFileSync } from "node:child_process";
import type { EngineClient, Failed } from "../rpc/harness.js";
import type { Props } from "../rpc/values.js";
import type { Case, ObservedResults } from "./case.js";

/** A resource's recorded id, inputs and outputs. */
interface Recorded {
  readonly id: string;
  readonly inputs: Props;
  readonly outputs: Props;
}

/** Runs a case: check, create, plan, refresh, input changes, out-of-band changes and delete. */
export async function observe(engine: EngineClient, one: Case): Promise<ObservedResults> {
  const { type, changes = {}, meddling = {} } = one;
  const { inputs, failures } = await engine.check(type, one.inputs);
  if (failures.length > 0) return { check: `refused: ${failures.length}` };
  let created: Recorded;
  try {
    created = { inputs, ...(await engine.create(type, inputs)) };
  } catch (error) {
    const { init } = error as Failed;
    if (init) await engine.remove(type, init.id, inputs, init.properties);
    return { check: "good", create: init ? "failed to initialise" : "failed" };
  }
  try {
    const observed: Record<string, string> = { check: "good", create: "good" };
    observed.again = await plan(engine, type, created, one.inputs);
    const fresh = await read(engine, type, created);
    observed.refreshed = fresh ? await plan(engine, type, fresh, one.inputs) : "gone";
    for (const [name, change] of Object.entries(changes))
      observed[name] = await plan(engine, type, fresh ?? created, { ...one.inputs, ...change });
    for (const [name, command] of Object.entries(meddling)) {
      execFileSync("sh", ["-c", command], { stdio: "ignore" });
      const found = await read(engine, type, created);
      observed[name] = found ? await plan(engine, type, found, one.inputs) : "gone";
    }
    return observed;
  } finally {
    await engine.remove(type, created.id, created.inputs, created.outputs);
  }
}

async function plan(
  engine: EngineClient,
  type: string,
  { id, inputs, outputs }: Recorded,
  desired: Props,
): Promise<string> {
  const news = await engine.check(type, withoutNulls(desired), inputs);
  if (news.failures.length > 0) return `refused: ${news.failures.length}`;
  const { changes, replaces } = await engine.diff(type, inputs, news.inputs, outputs, id);
  const listed = (keys: readonly string[]) =>
    [...new Set(keys.map((key) => key.split(/[.[]/)[0]))].sort().join(", ");
  if (replaces.length > 0) return `replace ${listed(replaces)}`;
  return changes.length > 0 ? `update ${listed(changes)}` : "same";
}

async function read(
  engine: EngineClient,
  type: string,
  { id, inputs, outputs }: Recorded,
): Promise<Recorded | undefined> {
  const found = await engine.read(type, id, inputs, outputs);
  return found && { id, ...found };
}

function withoutNulls(inputs: Props): Props {
  return Object.fromEntries(Object.entries(inputs).filter(([, value]) => value !== null));
}

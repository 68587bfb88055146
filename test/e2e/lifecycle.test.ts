/**
 * One Raft network, deployed from the installed package, goes through every feature while a Gateway client uses both
 * of its channels. See "The lifecycle test" in CONTRIBUTING.md.
 */
import { randomInt } from "node:crypto";
import { afterAll, beforeAll, expect, onTestFailed, test } from "vitest";
import { z } from "zod";
import { isFullRun } from "../support/full.js";
import { operateComponent } from "./lifecycle/component.js";
import { createEnvironment } from "./lifecycle/environment.js";
import { createNetwork, runStage, type StageResult } from "./lifecycle/run-stage.js";
import type { Network } from "./lifecycle/stage.js";
import { allStages } from "./lifecycle/stages.js";
import { destroyNetwork } from "./lifecycle/teardown.js";
import { onHost } from "./support/hosts.js";

const seed = z.coerce
  .number()
  .int()
  .parse(process.env.CONSORTIUM_SEED ?? randomInt(1_000_000));
const stages = allStages.filter(({ isFullOnly }) => isFullRun() || !isFullOnly);
const names = stages.map(({ name }) => name);
const results: Record<string, Omit<StageResult, "problems">> = {};
const cleanUps: (() => unknown)[] = [];
let network: Network;

beforeAll(async () => {
  console.log(`CONSORTIUM_SEED=${seed}`);
  network = createNetwork(await createEnvironment((cleanUp) => cleanUps.unshift(cleanUp)), seed);
  cleanUps.unshift(() => Promise.all(network.clients.map((client) => client.stop())));
});

afterAll(async () => {
  console.log(`CONSORTIUM_SEED=${seed}`);
  console.table(results);
  for (const cleanUp of cleanUps) await cleanUp();
  expect(Object.keys(results), "every stage must run").toEqual(names);
});

for (const [index, stage] of stages.entries())
  test(`${stage.name} (seed ${seed})`, async () => {
    const unfinished = names.slice(0, index).find((name) => !(name in results));
    if (unfinished) throw new Error(`not run, because "${unfinished}" did not finish`);
    // Vitest prints errors only after the last file, and CI may end the run before that.
    onTestFailed(({ task }) =>
      console.error(task.result?.errors?.map(({ stack, diff }) => `${stack}\n${diff ?? ""}`).join("\n")),
    );
    const { problems, ...figures } = await runStage(stage, network);
    results[stage.name] = figures;
    console.log(JSON.stringify(figures));
    if (problems.length > 0) throw new Error(problems.join("\n"));
  });

test("destroy leaves no stack resources on any server", () => destroyNetwork(network));

test("no command has connected directly to the server behind the jump host", async () => {
  expect(await onHost("s4", "iptables -t mangle -nvxL PREROUTING | awk '/lab-operator/ { print $1 }'")).toBe(
    "0\n",
  );
});

// Not the tag `full`, because CI's summary fails if a test of this file is skipped.
if (isFullRun())
  test("commands operate a component, and leave the program's other resources alone", () =>
    operateComponent(network));

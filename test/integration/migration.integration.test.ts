/** The update after a migration, with the real engine on simulated hosts. Pulumi's mocks ignore a change of URN. */
import { expect, test } from "vitest";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";

test("a network leaves Kafka only after its migration, and keeps its genesis record", {
  timeout: 600_000,
}, async () => {
  const raft = { ...generatedNetwork({ servers: 4, organizations: 1, channels: 1 }), tier: "trial" as const };
  const members = (role: string, ...ids: number[]) =>
    Object.fromEntries(ids.map((id) => [`${role}${id}`, { server: `s${id - 1}`, id }]));
  const kafka = structuredClone(raft);
  Object.assign(kafka.fabric.ordering, {
    type: "kafka",
    zookeeper: members("zookeeper", 1, 2, 3),
    kafka: members("kafka", 1, 2, 3, 4),
  });
  for (const name of ["fabric-kafka", "fabric-zookeeper"])
    kafka.images.references[name] = `198.51.100.254:5000/${name}@sha256:${sha256(name)}`;
  const stack = await SimulatedStack.create("migration", { PULUMI_SKIP_CHECKPOINTS: "true" });
  await stack.configure(kafka);
  await stack.up();

  const renamed = structuredClone(kafka);
  Object.assign(renamed.fabric.ordering, { systemChannel: "other" });
  await stack.configure(renamed);
  expect(await stack.plan()).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("fixed by the genesis block"),
  });

  await stack.configure(raft);
  expect(await stack.plan()).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("[migration-required]"),
  });
  const up = ["pulumi", "up", "--yes", "--skip-preview", "--stack", "sim", "--non-interactive"];
  const { stdout } = await stack.run(["env", "FAILING_STEP=gate:Migration", ...up]);
  expect(stdout).toContain("simulated failure");
  expect(stdout).not.toMatch(/docker:\S+ \S+ (creating|updating|deleting)/);

  const { text } = await stack.up();
  expect(text).toContain("fabric-no-system-channel created");
  expect(text).not.toMatch(/ fabric-genesis (creating|updating|deleting)/);
});

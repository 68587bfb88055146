import { expect, test } from "vitest";
import { serversOf } from "../../../../test/support/topology/fisco/chain.js";
import { planOf, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import type { StackInput } from "../../../config/schema.js";
import { runRules } from "../../rules/rule.js";
import { serverFits } from "../../rules/servers.js";
import { memoryFits, memorySettingsIn } from "./memory-settings.js";

test.each([
  ["java -Xms1g -Xmx3072m -jar gateway.jar", [3072]],
  ["#java -Xmx3072m\njava -jar gateway.jar # -Xmx2g", []],
  ["innodb_buffer_pool_size = 2G", [2048]],
  ["--innodb-buffer-pool-size=134217728", [128]],
  ["maxmemory 512mb\nmaxmemory-samples 5", [512]],
  ["mongod --wiredTigerCacheSizeGB 1.5", [1536]],
  ["    cacheSizeGB: 2", [2048]],
  ["<max_server_memory_usage>1073741824</max_server_memory_usage>", [1024]],
  ["<!-- <max_server_memory_usage>1073741824</max_server_memory_usage> -->", []],
  ["flow.spark.submit.default.driver.memory=15g\nSPARK_DRIVER_MEMORY=15g", [15_360, 15_360]],
])("%j configures %j MiB", (text, sizes) => {
  expect(memorySettingsIn(text).map(({ memoryMiB }) => memoryMiB)).toEqual(sizes);
});

/** Plans a member on a server of exactly the trial size. */
async function trialMember(overrides: StackInput["overrides"] = {}) {
  const all = serversOf({ u1: undefined, m1: undefined }) ?? {};
  const servers = { ...all, m1: { ...all.m1, memory: "32GiB", externalAddress: "203.0.113.7" } };
  const { plan, wefe } = await planOf(wefeStack({}, { servers, overrides } as StackInput));
  const flow = plan.services.find(({ name }) => name === "alpha-wefe-flow") ?? expect.unreachable();
  return { wefe, flow, findings: runRules([serverFits, memoryFits], plan) };
}

test.each([
  { flow: "18GiB", mysql: undefined, rules: [] },
  { flow: "21GiB", mysql: undefined, rules: ["server-fits"] },
  { flow: "6GiB", mysql: "5GiB", rules: ["server-fits"] },
  { flow: "5GiB", mysql: "5GiB", rules: [] },
])(
  "only flow's reservation counts against the server: flow $flow, MySQL $mysql",
  async ({ flow, mysql, rules }) => {
    const overrides = {
      "alpha-wefe-flow": { memory: flow },
      ...(mysql && { "alpha-mysql": { memory: mysql } }),
    };
    expect((await trialMember(overrides)).findings.map(({ rule }) => rule)).toEqual(rules);
  },
);

test.each([
  {
    name: "alpha-mysql",
    override: { memory: "64MiB" },
    words: "innodb_buffer_pool_size = 64M, which is set in mysql/conf/wefe.cnf",
  },
  { name: "alpha-welab-gateway", override: { memory: "1GiB" }, words: "-Xmx1024m" },
  {
    name: "alpha-welab-gateway",
    override: { memory: "1GiB", env: { JAVA_OPTS: "-Xmx1100m" } },
    words: "-Xmx1100m",
  },
])("$words exceeds the limit, and the remedy fits", async ({ name, override, words }) => {
  const { findings } = await trialMember({ [name]: override });
  expect(findings).toMatchObject([
    { path: `overrides.${name}.memory`, message: expect.stringContaining(words) },
  ]);
  const memory = /set it to (\w+)/.exec(findings[0]?.remedy ?? "")?.[1];
  expect((await trialMember({ [name]: { ...override, memory } })).findings).toEqual([]);
});

test("flow may use 20 of 32 GiB, and its health check still runs the vendor's", async () => {
  const { flow, findings } = await trialMember();
  expect([flow.limits.memoryMiB, findings]).toEqual([20_480, []]);
  expect(flow.healthcheck?.test.slice(-3)).toEqual(["sh", "-c", expect.stringContaining("/service/alive")]);
});

test("other members are told the gateway's external address", async () => {
  const { wefe } = await trialMember();
  expect(wefe.byHand.find(({ what }) => what.includes("Gateway Uri"))?.value).toBe("203.0.113.7:50052");
});

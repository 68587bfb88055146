import { expect, test } from "vitest";
import { fabricWith, pathsOf, settingsWith } from "../../../../../test/support/topology/rules/stack.js";
import { planNetwork } from "../../../plan/plan.js";
import { runRules } from "../../../rules/rule.js";
import { kafkaProperties } from "./kafka-properties.js";

test.each([
  { property: "num.io.threads", refused: false },
  { property: "num.network.threads", refused: false },
  { property: "broker.id", refused: true },
  { property: "jmx.opts", refused: true },
  { property: "heap.opts", refused: true },
  { property: "log.dirs", refused: true },
  { property: "log.retention.bytes", refused: true },
  { property: "unclean.leader.election.enable", refused: true },
  { property: "ssl.endpoint.identification.algorithm", refused: true },
  { property: "zookeeper.ssl.truststore.location", refused: true },
  { property: "ssl.enabled.protocols", refused: false },
])("the broker property $property is validated (refused: $refused)", ({ property, refused }) => {
  const { ordering } = fabricWith({ "fabric.ordering.kafkaProperties": { [property]: 8 } });
  expect(pathsOf(kafkaProperties, ordering)).toEqual(refused ? [`kafkaProperties["${property}"]`] : []);
});

test.each([
  { property: "listener.name.x.ssl.keystore.password", value: "hunter2" },
  { property: "listener.name.x.plain.sasl.jaas.config", value: "hunter2" },
  { property: "password.encoder.secret", value: "hunter2" },
  { property: "delegation.token.master.key", value: "hunter2" },
  { property: "sasl.oauthbearer.token.endpoint.url", value: "https://x" },
  { property: "metrics.url", value: "https://reader:hunter2@10.0.0.9/" },
])("$property is refused as a secret, and its value is not shown", ({ property, value }) => {
  const { ordering } = fabricWith({ "fabric.ordering.kafkaProperties": { [property]: value } });
  const findings = runRules([kafkaProperties], ordering, []);
  expect(findings).toMatchObject([{ path: `kafkaProperties["${property}"]`, found: "(not shown)" }]);
  expect(JSON.stringify(findings)).not.toContain("hunter2");
});

test.each([
  { key: "KAFKA_NUM_IO_THREADS", remedy: 'rename it to "num.io.threads"' },
  { key: "KAFKA_LOG_RETENTION_MS", remedy: "remove the property" },
])("the environment variable $key gives the remedy: $remedy", ({ key, remedy }) => {
  const { ordering } = fabricWith({ "fabric.ordering.kafkaProperties": { [key]: 8 } });
  expect(runRules([kafkaProperties], ordering)).toMatchObject([{ path: `kafkaProperties.${key}`, remedy }]);
});

test.each([
  { value: 3, remedies: ['write "3.0"'] },
  { value: "3.0", remedies: [] },
  { value: 2.8, remedies: [] },
])("the version $value gives the remedies $remedies", ({ value, remedies }) => {
  const { ordering } = fabricWith({
    "fabric.ordering.kafkaProperties": { "inter.broker.protocol.version": value },
  });
  expect(runRules([kafkaProperties], ordering).map(({ remedy }) => remedy)).toEqual(remedies);
});

test("the user cannot override any property that the plan sets on a broker", () => {
  const [broker] = planNetwork(settingsWith(), { stack: "test" }).services.filter(
    ({ role }) => role === "kafka",
  );
  const properties = Object.keys(broker?.properties ?? {}).map((key) => key.toLowerCase());
  const { ordering } = fabricWith({
    "fabric.ordering.kafkaProperties": Object.fromEntries(properties.map((property) => [property, 1])),
  });
  expect(properties).toContain("broker.id");
  expect(pathsOf(kafkaProperties, ordering)).toHaveLength(properties.length);
});

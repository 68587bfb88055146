import { expect, test } from "vitest";
import { referenceStack } from "../../../../../test/support/topology/stack.js";
import { ordering } from "../../../../config/fabric/ordering.js";
import { linesToChange, orderingAfter } from "./stack-file.js";

test("a migrated Kafka ordering section is a valid Raft section with the same orderers", () => {
  const onKafka = { ...referenceStack().fabric?.ordering, tls: true, systemChannel: "sys" };
  const onRaft = ordering.parse(orderingAfter("to raft", onKafka));
  expect(onRaft.type).toBe("etcdraft");
  expect(onRaft.orderers).toEqual(ordering.parse(onKafka).orderers);
});

const file = `config:
  consortium:fabric:
    ordering:
      type: kafka
      zookeeper:
        zookeeper1: {server: b1, id: 1}
        zookeeper2: {server: b2, id: 2}
      # Four brokers.
      kafka: {kafka1: b1}
      orderers: {orderer0: b1}
    organizations: {}
`;

test("the instructions name the lines to change", () => {
  expect(linesToChange("to raft", file)).toEqual([
    "line 4: set type: etcdraft",
    "lines 5 to 7: remove zookeeper",
    "line 9: remove kafka",
  ]);
});

test("the instructions have no line numbers if the settings are JSON", () => {
  expect(linesToChange("to raft", `config: {"consortium:fabric": '{"ordering":{}}'}`)).toEqual([
    "in fabric.ordering: set type: etcdraft",
    "remove any of zookeeper, kafka, replicas, minInSync, kafkaProperties, tls, systemChannel",
  ]);
});

test("migration to BFT removes the Raft options", () => {
  const onRaft = { type: "etcdraft", orderers: { orderer0: "o1" }, options: { electionTick: 20 } };
  expect(orderingAfter("to bft", onRaft)).toEqual({ type: "BFT", orderers: { orderer0: "o1" } });
  const text =
    "config:\n  consortium:fabric:\n    ordering:\n      type: etcdraft\n      options: {electionTick: 20}\n";
  expect(linesToChange("to bft", text)).toEqual(["line 4: set type: BFT", "line 5: remove options"]);
});

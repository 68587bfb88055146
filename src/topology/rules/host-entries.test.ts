import { expect, test } from "vitest";
import { hostEntries } from "./host-entries.js";
import { runRules } from "./rule.js";
import { planWith } from "./testing/plan.js";

/** Returns a plan with one host entry changed, or removed if `address` is undefined. */
const entry = (service: string, name: string, address: string | undefined) =>
  planWith(service, ({ hosts }) => ({
    hosts: Object.fromEntries(
      Object.entries({ ...hosts, [name]: address ?? "" }).filter(([, value]) => value !== ""),
    ),
  }));

test.each([
  {
    service: "zookeeper1",
    name: "zookeeper3",
    address: undefined,
    says: ["zookeeper1 cannot resolve zookeeper3: no host entry"],
  },
  {
    service: "kafka1",
    name: "kafka4",
    address: undefined,
    says: ["kafka1 cannot resolve kafka4: no host entry"],
  },
  {
    service: "kafka1",
    name: "zookeeper1",
    address: "10.9.9.9",
    says: ["kafka1 cannot resolve zookeeper1: 10.9.9.9"],
  },
  {
    service: "orderer0.example.com",
    name: "kafka2",
    address: undefined,
    says: ["orderer0.example.com cannot resolve kafka2: no host entry"],
  },
  { service: "orderer0.example.com", name: "kafka2", address: "198.51.100.15", says: [] },
  // The entry is not needed, but it is still wrong.
  {
    service: "zookeeper1",
    name: "kafka1",
    address: "10.9.9.9",
    says: ["zookeeper1 cannot resolve kafka1: 10.9.9.9"],
  },
])("$service resolves $name to $address: $says", ({ service, name, address, says }) => {
  const found = runRules([hostEntries], entry(service, name, address));
  expect(found.map((finding) => `${finding.message}: ${finding.found}`)).toEqual(says);
});

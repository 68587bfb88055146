import { expect, test } from "vitest";
import { companionsOf, withCompanions, withMembers } from "./companions.js";
import { planNetwork } from "./plan.js";
import { manualStack, settingsOf, withCouchdb } from "./testing/stack.js";

const { services } = planNetwork(settingsOf(withCouchdb(manualStack())), { stack: "prod" });
const peer = "peer0.org1.example.com";
const database = `couchdb-${peer}`;
const alone = "bar.org5.example.com";

test("a peer's state database is its sidecar, but its chaincode is not", () => {
  const companions = services.flatMap((service) =>
    companionsOf(service, services).map(({ name }) => [service.name, name]),
  );
  expect(companions).toEqual([[peer, database]]);
});

test.each([
  { chosen: [database], stop: [database, peer], start: [database] },
  { chosen: [peer], stop: [peer], start: [database, peer] },
  { chosen: [alone], stop: [alone], start: [alone] },
])("selecting $chosen stops $stop and starts $start", ({ chosen, stop, start }) => {
  const selected = services.filter(({ name }) => chosen.includes(name));
  expect(withMembers(selected, services).map(({ name }) => name)).toEqual(stop);
  expect(withCompanions(selected, services).map(({ name }) => name)).toEqual(start);
});

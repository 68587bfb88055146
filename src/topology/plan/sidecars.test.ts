import { expect, test } from "vitest";
import { referenceStack, settingsOf, withCouchdb } from "../../../test/support/topology/stack.js";
import { planNetwork } from "./plan.js";
import { sidecarsOf, withMembers, withSidecars } from "./sidecars.js";

const { services } = planNetwork(settingsOf(withCouchdb(referenceStack())), { stack: "prod" });
const peer = "peer0.org1.example.com";
const database = `couchdb-${peer}`;
const alone = "bar.org5.example.com";

test("a peer's state database is its sidecar, but its chaincode is not", () => {
  const sidecars = services.flatMap((service) =>
    sidecarsOf(service, services).map(({ name }) => [service.name, name]),
  );
  expect(sidecars).toEqual([[peer, database]]);
});

test.each([
  { chosen: [database], stop: [database, peer], start: [database] },
  { chosen: [peer], stop: [peer], start: [database, peer] },
  { chosen: [alone], stop: [alone], start: [alone] },
])("selecting $chosen stops $stop and starts $start", ({ chosen, stop, start }) => {
  const selected = services.filter(({ name }) => chosen.includes(name));
  expect(withMembers(selected, services).map(({ name }) => name)).toEqual(stop);
  expect(withSidecars(selected, services).map(({ name }) => name)).toEqual(start);
});

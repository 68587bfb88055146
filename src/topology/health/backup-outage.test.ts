import { expect, test } from "vitest";
import { stacks } from "../../../test/operations/support/stacks.js";
import { settingsOf } from "../../../test/support/topology/stack.js";
import { planNetwork } from "../plan/plan.js";
import { indispensableInBackup } from "./backup-outage.js";

const { raft, kafka, fisco } = stacks;

/** Two organisations with one peer each. */
const withPolicy = (policy: string, orderers: object = raft.fabric.ordering.orderers) => ({
  ...raft,
  fabric: {
    ...raft.fabric,
    ordering: { ...raft.fabric.ordering, orderers },
    organizations: {
      Org1: { domain: "org1.example.com", peers: { peer0: "p1" } },
      Org2: { domain: "org2.example.com", peers: { peer0: "p2" } },
    },
    channels: { trade: { organizations: ["Org1", "Org2"], chaincodes: { cc: { image: "cc", policy } } } },
  },
});

test.each([
  { name: "either peer endorses", input: withPolicy("OR('Org1MSP.peer','Org2MSP.peer')"), needed: /^$/ },
  {
    name: "both must endorse",
    input: withPolicy("AND('Org1MSP.peer','Org2MSP.peer')"),
    needed: /^peer0\S+ peer0\S+$/,
  },
  {
    name: "there is one orderer",
    input: withPolicy("OR('Org1MSP.peer','Org2MSP.peer')", { orderer0: "o1" }),
    needed: /^orderer0\S+$/,
  },
  { name: "Kafka orders", input: kafka, needed: /kafka/ },
  { name: "FISCO BCOS has four sealers", input: fisco, needed: /^$/ },
])("if $name, a backup's outage is that of $needed", ({ input, needed }) => {
  const plan = planNetwork(settingsOf(input as typeof raft), { stack: "dev" });
  expect(indispensableInBackup(plan).join(" ")).toMatch(needed);
});

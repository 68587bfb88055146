import { expect, test } from "vitest";
import { pathsOf } from "../../../test/support/topology/rules/stack.js";
import { fabricPlanOf, referenceStack, withCouchdb } from "../../../test/support/topology/stack.js";
import { planOf as wefePlanOf, wefeStack } from "../../../test/support/topology/wefe/stack.js";
import { backup as backupSchema } from "../../config/backup-schema.js";
import type { StackInput } from "../../config/schema.js";
import { backupComplete, backupCredentials, backupRestDepth } from "../rules/backup.js";
import { backupStages, repositoryOf, savedServices } from "./backup.js";
import { neededImages } from "./images/needed.js";

const backup = { repository: "s3:https://s3.example.com/ledger", password: "0123456789abcdef" };

function planOf(type: "kafka" | "etcdraft", settings: Partial<StackInput> = { backup }) {
  const stack = withCouchdb(referenceStack());
  const { organization, orderers } = stack.fabric.ordering;
  const ordering = type === "kafka" ? stack.fabric.ordering : { type, organization, orderers };
  return fabricPlanOf({ ...stack, ...settings, fabric: { ...stack.fabric, ordering } }, "dev");
}

const peers = ["each member: bar", "each member: foo27", "each member: peer0"];

test.each([
  { type: "etcdraft", last: "one member: orderer0 orderer1 orderer2" },
  {
    type: "kafka",
    last: "together: orderer0 orderer1 orderer2 kafka1 kafka2 kafka3 kafka4 zookeeper1 zookeeper2 zookeeper3",
  },
] as const)(
  "on $type, the peers are saved before the ordering service, and CouchDB has no stage of its own",
  ({ type, last }) => {
    const stages = backupStages(planOf(type)).map(
      ({ method, services }) => `${method}: ${services.map(({ name }) => name.split(".")[0]).join(" ")}`,
    );
    expect(stages).toEqual([...peers, last]);
  },
);

test("one peer of each organisation is saved just before the ordering service", () => {
  const plan = planOf("etcdraft");
  const services = plan.services.flatMap((one) =>
    one.name === "peer0.org1.example.com" ? [one, { ...one, name: "peer1.org1.example.com" }] : one,
  );
  const quorums = plan.quorums.map((quorum) => ({
    ...quorum,
    members: services.filter(({ name }) =>
      quorum.members.some((one) => one.name === name.replace("peer1", "peer0")),
    ),
  }));
  const owners = backupStages({ quorums, services }).map(({ services: [first] }) => first?.owner);
  expect(owners.slice(0, 4)).toEqual(["Org5", "Org1", "Org5", "Org1"]);
});

test("each organisation's peers have their own repository", () => {
  const plan = planOf("etcdraft");
  expect(Object.fromEntries(savedServices(plan).map((one) => [one.name, repositoryOf(plan, one)]))).toEqual({
    "orderer0.example.com": "shared",
    "orderer1.example.com": "shared",
    "orderer2.example.com": "shared",
    "bar.org5.example.com": "owner-Org5",
    "foo27.org5.example.com": "owner-Org5",
    "peer0.org1.example.com": "owner-Org1",
  });
});

test("restic is delivered only with backup settings, and only to servers with data", () => {
  const serversOf = (plan: ReturnType<typeof planOf>) =>
    neededImages(plan)
      .find(({ name }) => name === "restic")
      ?.servers.map(({ name }) => name);
  expect(serversOf(planOf("etcdraft"))).toEqual(["o1", "o2", "o3", "p1", "p2", "p3"]);
  expect(serversOf(planOf("etcdraft", {}))).toBeUndefined();
});

test("backup settings are rejected if a volume would not be saved", () => {
  const withDatabase = (plan: ReturnType<typeof planOf>) => ({
    ...plan,
    services: plan.services.map((one) => (one.role === "couchdb" ? { ...one, role: "chaincode" } : one)),
  });
  expect(pathsOf(backupComplete, planOf("kafka"))).toEqual([]);
  expect(pathsOf(backupComplete, withDatabase(planOf("kafka")))).toEqual(["backup"]);
  expect(pathsOf(backupComplete, withDatabase(planOf("kafka", {})))).toEqual([]);
});

const sftp = "sftp:backup@files.example.com:/srv/ledger";
const both = { key: "KEY", hostKey: "ssh-ed25519 KEY" };

test.each([
  { repository: sftp, given: both, errors: [] },
  {
    repository: "sftp://backup@[fd00::1]:2222//srv/ledger",
    given: {},
    errors: ["backup.key", "backup.hostKey"],
  },
  { repository: sftp, given: both, cluster: {}, errors: ["backup.repository"] },
  { repository: "gs:bucket:/ledger", given: {}, errors: [] },
  { repository: "gs:bucket:/ledger", given: both, errors: ["backup.hostKey"] },
  { repository: backup.repository, given: { key: "KEY" }, errors: ["backup.key"] },
])("$repository with $given has the errors $errors", ({ repository, given, cluster, errors }) => {
  const settings = { backup: { ...backupSchema.parse({ ...backup, repository }), ...given } };
  expect(pathsOf(backupCredentials, { ...settings, cluster: cluster as undefined })).toEqual(errors);
});

test.each([
  { repository: "rest:https://backup.example.com:8000/ledger/prod", paths: ["backup.repository"] },
  { repository: "rest:https://backup.example.com:8000/ledger-prod/", paths: [] },
  { repository: "s3:https://backup.example.com/ledger/prod", paths: [] },
])("the depth of $repository is reported at $paths", ({ repository, paths }) => {
  expect(pathsOf(backupRestDepth, { backup: backupSchema.parse({ ...backup, repository }) })).toEqual(paths);
});

test("in a federation, the member is saved before the union, and the union before its chain", async () => {
  const { plan } = await wefePlanOf(wefeStack({}, { backup }));
  const stages = backupStages(plan).map(({ method, services }) =>
    method === "with owner"
      ? [...new Set(services.map(({ owner }) => owner))]
      : services.map(({ name }) => name),
  );
  expect(stages).toEqual([["alpha"], ["union"], ["fisco-console"], ["node0"], ["node1"]]);
});

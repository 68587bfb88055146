import { buildFabricImageSet } from "../../../dev/lab/images/build.js";
import { couchdbImage } from "../../../dev/lab/images/couchdb/image.js";
import { onHost } from "../../e2e/support/hosts.js";
import { applyChange } from "../changes.js";
import { organizationOf, redefineChaincode, useArchives } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import type { Scenario } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";

/** One of Org5's two peers. `database` is its CouchDB. */
const peer = "bar.org5.example.com";
const database = `couchdb-${peer}`;

/** Queries the peer's CouchDB with the peer's credentials, which never leave the host. */
export async function queryCouchdb(
  testEnv: TestEnvironment,
  method: "GET" | "PUT" | "DELETE",
  path: string,
): Promise<string> {
  const { server, container } = await testEnv.service(peer);
  const login = `docker cp ${container}:/etc/hyperledger/peer/couchdb-password - | tar -xO | sed 's/^/user=fabric:/'`;
  return onHost(
    server,
    `${login} | curl --silent --fail --config - --request ${method} 127.0.0.1:5984${path}`,
  );
}

const accessRestricted: Episode = {
  title: "CouchDB listens on loopback only and requires a password",
  async run({ testEnv, findings }) {
    const { server } = await testEnv.service(database);
    const listens = await onHost(server, "ss -Hltnp | awk '/beam|epmd/ { print $4 }'");
    findings.expect(listens.trim() === "127.0.0.1:5984", `CouchDB listens on ${listens}`);
    findings.expectOutput(
      await onHost(server, "curl --silent 127.0.0.1:5984/mychannel_mycc"),
      "unauthorized",
    );
    findings.expect((await testEnv.stack.tryConsortium("drift")).code === 0, "a new network has drift");
  },
};

const upgraded: Episode = {
  title: "CouchDB is upgraded from 3.2.2 to 3.3.1",
  async run({ testEnv, findings }) {
    const archives = await buildFabricImageSet("couchdb-3.3", [couchdbImage("3.3.1")], findings.logProgress);
    await testEnv.configurePermanently((config) => useArchives(config, archives));
    await testEnv.up();
    findings.expectOutput(await queryCouchdb(testEnv, "GET", "/"), '"version":"3.3.1"');
  },
};

const indexed: Episode = {
  title: "an index is added to the chaincode",
  async run({ testEnv, findings }) {
    await testEnv.configurePermanently((config) =>
      redefineChaincode(config, { indexes: { byOwner: { fields: ["owner"] } } }),
    );
    await testEnv.up();
    findings.expectOutput(await queryCouchdb(testEnv, "GET", "/mychannel_mycc/_index"), '"name":"byOwner"');
  },
};

const restarted: Episode = {
  title: "every CouchDB is restarted",
  run: ({ testEnv }) => testEnv.stack.consortium("service", "restart", "role:couchdb", "--yes"),
};

const volumeLost: Episode = {
  title: "a CouchDB loses its volume while its peer runs",
  interrupts: true,
  async run({ testEnv, findings }) {
    await testEnv.loseDisk(database);
    findings.expect(
      (await testEnv.stack.tryConsortium("status")).code === 1,
      "status does not report the lost volume",
    );
    await testEnv.up("--refresh");
  },
};

const unknownDatabase: Episode = {
  title: "a CouchDB with an unknown database is rejected, then emptied as the error advises",
  async run({ testEnv, findings }) {
    const { server, container } = await testEnv.service(database);
    await testEnv.stack.consortium("service", "stop", peer, "--yes");
    await queryCouchdb(testEnv, "DELETE", "/fabric__internal");
    await queryCouchdb(testEnv, "PUT", "/orders");
    await onHost(server, `docker rm -f ${container}`);
    const refusal = await testEnv.pulumiError("up", "--skip-preview", "--refresh");
    findings.expectOutput(refusal, "holds databases that its peer did not create");
    await onHost(server, /docker rm -f \S+ && docker volume rm \S+/.exec(refusal)?.[0] ?? "false");
    await testEnv.up("--refresh");
  },
};

/** This scenario requires micromamba. */
export const couchdbChanged: Scenario = episodeScenario(
  {
    name: "couchdb-changed",
    title: "real CouchDB instances are upgraded, restarted, lost and added under load",
    holds: "nothing is lost, and no call fails unless a running peer loses or rebuilds its database",
    testEnv: "couchdb",
  },
  [
    accessRestricted,
    upgraded,
    indexed,
    restarted,
    volumeLost,
    unknownDatabase,
    ...(["goleveldb", "couchdb"] as const).map((stateDatabase) =>
      applyChange({
        title: `the organisations switch to ${stateDatabase}`,
        interrupts: true,
        edit(config) {
          for (const name of ["Org1", "Org5"]) organizationOf(config, name).stateDatabase = stateDatabase;
          // LevelDB has no indexes.
          if (stateDatabase === "goleveldb") redefineChaincode(config, { indexes: {} });
        },
      }),
    ),
  ],
);

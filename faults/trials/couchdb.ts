import { fabricImagesWith } from "../../lab/images/build.js";
import { couchdbImage } from "../../lab/images/couchdb/image.js";
import { onHost } from "../../test/e2e/support/hosts.js";
import type { Bed } from "../bed.js";
import { applied, peerAdded } from "../changes.js";
import { organizationOf, redefine, useArchives } from "../edits.js";
import { type Episode, inEpisodes } from "../episodes.js";
import type { Trial } from "../trial.js";

/** A peer of the organisation with two peers, and its CouchDB. */
const peer = "bar.org5.example.com";
const database = `couchdb-${peer}`;

/** Queries that CouchDB with its peer's credentials, which stay on the host. */
async function ask(bed: Bed, method: "GET" | "PUT" | "DELETE", path: string): Promise<string> {
  const { server, container } = await bed.service(peer);
  const login = `docker cp ${container}:/etc/hyperledger/peer/couchdb-password - | tar -xO | sed 's/^/user=fabric:/'`;
  return onHost(
    server,
    `${login} | curl --silent --fail --config - --request ${method} 127.0.0.1:5984${path}`,
  );
}

const closed: Episode = {
  title: "CouchDB listens on loopback only and requires a password",
  async run({ bed, findings }) {
    const { server } = await bed.service(database);
    const listens = await onHost(server, "ss -Hltnp | awk '/beam|epmd/ { print $4 }'");
    findings.expect(listens.trim() === "127.0.0.1:5984", `CouchDB listens on ${listens}`);
    findings.expectSaid(await onHost(server, "curl --silent 127.0.0.1:5984/mychannel_mycc"), "unauthorized");
    findings.expect((await bed.stack.ask("drift")).code === 0, "a new network has drift");
  },
};

const upgraded: Episode = {
  title: "CouchDB is upgraded from 3.2.2 to 3.3.1",
  async run({ bed, findings }) {
    const archives = await fabricImagesWith("couchdb-3.3", [couchdbImage("3.3.1")], findings.say);
    await bed.change((config) => useArchives(config, archives));
    await bed.up();
    findings.expectSaid(await ask(bed, "GET", "/"), '"version":"3.3.1"');
  },
};

const indexed: Episode = {
  title: "an index is added to the chaincode",
  async run({ bed, findings }) {
    await bed.change((config) => redefine(config, { indexes: { byOwner: { fields: ["owner"] } } }));
    await bed.up();
    findings.expectSaid(await ask(bed, "GET", "/mychannel_mycc/_index"), '"name":"byOwner"');
  },
};

const restarted: Episode = {
  title: "every CouchDB is restarted",
  run: ({ bed }) => bed.stack.consortium("restart", "role:couchdb", "--yes"),
};

/** A peer that is rebuilding its state database accepts connections before it is ready, so calls may time out. */
const rebuilt: Episode = {
  title: "a state database is rebuilt from the blocks",
  interrupts: true,
  run: ({ bed }) => bed.stack.consortium("restart", peer, "--rebuild-state", "--yes"),
};

const volumeLost: Episode = {
  title: "a CouchDB loses its volume while its peer runs",
  interrupts: true,
  async run({ bed, findings }) {
    await bed.loseDisk(database);
    findings.expect((await bed.stack.ask("status")).code === 1, "status does not report the lost volume");
    await bed.up("--refresh");
  },
};

const foreign: Episode = {
  title: "a CouchDB with an unknown database is rejected, then emptied as the error advises",
  async run({ bed, findings }) {
    const { server, container } = await bed.service(database);
    await bed.stack.consortium("stop", peer, "--yes");
    await ask(bed, "DELETE", "/fabric__internal");
    await ask(bed, "PUT", "/orders");
    await onHost(server, `docker rm -f ${container}`);
    const refusal = await bed.refusal("up", "--skip-preview", "--refresh");
    findings.expectSaid(refusal, "holds databases that its peer did not make");
    await onHost(server, /docker rm -f \S+ && docker volume rm \S+/.exec(refusal)?.[0] ?? "false");
    await bed.up("--refresh");
  },
};

/** Requires micromamba. */
export const couchdbChanged: Trial = inEpisodes(
  {
    name: "couchdb-changed",
    title: "real CouchDB instances are upgraded, restarted, rebuilt, lost and added under load",
    holds: "nothing is lost, and no call fails unless a running peer loses or rebuilds its database",
    bed: "couchdb",
  },
  [
    closed,
    upgraded,
    indexed,
    restarted,
    rebuilt,
    volumeLost,
    foreign,
    applied({
      title: "an organisation switches from LevelDB to CouchDB",
      interrupts: true,
      edit(config) {
        organizationOf(config, "Org1").stateDatabase = "couchdb";
      },
    }),
    applied(peerAdded),
  ],
);

import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { planNetwork } from "../../topology/plan.js";
import { referenceStack, settingsOf, withCouchdb } from "../../topology/testing/stack.js";
import { dropDatabases } from "./rebuild-state.js";

const { services } = planNetwork(settingsOf(withCouchdb(referenceStack())), { stack: "dev" });

/** A Docker stub that prints its arguments. `inspect` returns the peer's image and environment. */
const docker = `
docker() {
  case "$1" in
    inspect) case "$3" in *Image*) echo sha256:aaa ;; *) printf 'A={"b":"c d"}\\n\\n' ;; esac ;;
    create) echo "$*" >&2; cat >&2 ;;
    cp) if [ "$3" = - ]; then echo files; else cat >/dev/null; echo "$*" >&2; fi ;;
    *) echo "$*" >&2; [ "$1" != start ] || return "$STATUS" ;;
  esac
}
`;

test.each([
  {
    peer: "peer0.org1.example.com",
    command:
      "sh -c CORE_LEDGER_STATE_COUCHDBCONFIG_PASSWORD=$(cat /etc/hyperledger/peer/couchdb-password) exec peer node rebuild-dbs",
    status: 0,
  },
  { peer: "bar.org5.example.com", command: "peer node rebuild-dbs", status: 3 },
])(
  "the databases of $peer are dropped by rebuild-dbs in a temporary container, status $status",
  ({ peer, command, status }) => {
    const service = services.find(({ name }) => name === peer);
    if (!service) throw new Error(`no ${peer}`);
    const done = spawnSync("sh", ["-s"], {
      input: `${docker}${dropDatabases("dev", service)}`,
      env: { ...process.env, STATUS: String(status) },
      encoding: "utf8",
    });
    const work = `dev-${peer}-rebuild`;
    expect(done.stderr.split("\n")).toEqual([
      `create --name ${work} --env-file /dev/stdin --volumes-from dev-${peer} --network host --log-driver none --label consortium.stack=dev --label consortium.role=admin --cap-drop ALL --security-opt no-new-privileges sha256:aaa ${command}`,
      'A={"b":"c d"}',
      "",
      `cp - ${work}:/etc/hyperledger`,
      `start --attach ${work}`,
      `rm -f ${work}`,
      "",
    ]);
    expect(done.status).toBe(status);
  },
);

import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { referenceStack, settingsOf, withCouchdb } from "../../../test/support/topology/stack.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { chaincodesToCall, lostReleases, offlineCommand, probeChaincodes } from "./command-hooks.js";

describe("rebuild state", () => {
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
    "rebuild-dbs drops the databases of $peer in a temporary container, and the script exits with $status",
    ({ peer, command, status }) => {
      const service = services.find(({ name }) => name === peer);
      if (!service) throw new Error(`no ${peer}`);
      const done = spawnSync("sh", ["-s"], {
        input: `${docker}${offlineCommand("dev", service, "rebuild-dbs").script}`,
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
});

describe("call chaincodes", () => {
  const plan = planNetwork(settingsOf(referenceStack()), { stack: "test" });
  const stackRef = { stack: "test", label: "test", folder: "/nowhere", file: "/nowhere/Pulumi.test.yaml" };

  test("each chaincode's health check is called on each peer of its channel", () => {
    const check = { function: "query", args: ["A"] };
    expect(chaincodesToCall(plan)).toEqual(
      ["bar.org5.example.com", "foo27.org5.example.com", "peer0.org1.example.com"].map((peer) => ({
        service: `mycc-mychannel-${peer}`,
        peer,
        channel: "mychannel",
        name: "mycc",
        check,
        packageId: expect.stringMatching(/^mycc_/),
        server: expect.objectContaining({ name: `mycc-mychannel-${peer}` }),
      })),
    );
  });

  test.each([
    {
      running: plan.services,
      skippedChecks: ["chaincode health: the stack's secret outputs could not be read"],
    },
    { running: [], skippedChecks: [] },
  ])(
    "without the stack outputs, the skipped checks are reported as $skippedChecks",
    async ({ running, skippedChecks }) => {
      const called = await probeChaincodes(stackRef, chaincodesToCall(plan), Promise.resolve(running));
      expect(called).toEqual({ answered: [], unanswered: {}, skippedChecks });
    },
  );
});

test.each([
  { outdated: ["a"], next: [] },
  { outdated: ["a", "b"], next: ["pulumi up --replace '**::ch-cc-install-*' --replace '**::ch-cc-commit'"] },
])("if $outdated of the peers a and b lack a release, the remedies are $next", ({ outdated, next }) => {
  const called = ["a", "b"].map((service) => ({ service, channel: "ch", name: "cc" }));
  expect(lostReleases(called, outdated).map((one) => one.next)).toEqual(next);
});

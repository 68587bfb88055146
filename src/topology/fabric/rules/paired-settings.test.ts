import { expect, test } from "vitest";
import type { Plan } from "../../plan/model/plan.js";
import { runRules } from "../../rules/rule.js";
import { pairedOverrides } from "./paired-settings.js";

const execute = (value: string) => ({ CORE_CHAINCODE_EXECUTETIMEOUT: value });
const endorse = (value: string) => ({ CORE_PEER_GATEWAY_ENDORSEMENTTIMEOUT: value });
const cache = (MiB: string, database = "CouchDB") => ({
  CORE_LEDGER_STATE_COUCHDBCONFIG_CACHESIZE: MiB,
  CORE_LEDGER_STATE_STATEDATABASE: database,
});

test.each<[object[], string[]]>([
  [[{}], []],
  [[execute("10s")], []],
  [[execute("300")], ["add a unit, as in 300s"]],
  [[execute("5m")], ["set CORE_PEER_GATEWAY_ENDORSEMENTTIMEOUT: 300s for all peers"]],
  [[{ ...execute("1m30s"), ...endorse("90s") }], []],
  [
    [{ ...execute("90s"), ...endorse("90s") }, {}],
    ["set CORE_PEER_GATEWAY_ENDORSEMENTTIMEOUT: 90s for all peers"],
  ],
  [[endorse("2m")], ["set CORE_CHAINCODE_EXECUTETIMEOUT: 120s for all peers"]],
  [[cache("128", "goleveldb")], ["set stateDatabase: couchdb, or remove the variable"]],
  [[cache("128"), cache("2048", "goleveldb")], []],
  [[cache("1024")], ["raise the peers' memory to at least twice the cache"]],
])("peers with %j get the remedies %j", (envs, remedies) => {
  const services = envs.map((env, nth) => ({
    name: `peer${nth}`,
    role: "peer",
    env,
    limits: { memoryMiB: 1024 },
  }));
  expect(runRules([pairedOverrides], { services } as unknown as Plan).map(({ remedy }) => remedy)).toEqual(
    remedies,
  );
});

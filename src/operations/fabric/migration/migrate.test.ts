import { describe, expect, test } from "vitest";
import type { StateExport } from "../../../state/export.js";
import { unprotectKafka } from "../../../topology/fabric/state/edits.js";

describe("unprotect kafka", () => {
  const urn = (types: string, name: string) =>
    `urn:pulumi:prod::consortium::consortium:fabric:FabricNetwork$${types}::${name}`;
  const resource = (types: string, name: string, protect = true) => ({
    urn: urn(types, name),
    type: types.split("$").at(-1) ?? "",
    protect,
  });
  const zookeeper = resource("consortium:fabric:ZooKeeper$docker:index/volume:Volume", "zookeeper1-data");
  const broker = resource("consortium:fabric:Kafka$docker:index/volume:Volume", "kafka1-data");
  const key = resource(
    "consortium:pki:MessagingPki$consortium:pki:Authority$tls:index/privateKey:PrivateKey",
    "messaging-kafka-ca-key",
  );
  const ledger = resource("consortium:fabric:Orderers$docker:index/volume:Volume", "orderer0-ledger");
  const genesis = resource("consortium:fabric:Genesis$command:local:Command", "fabric-genesis");

  test("ZooKeeper, Kafka and their keys are unprotected; ledgers and genesis settings stay protected", () => {
    const state: StateExport = { deployment: { resources: [zookeeper, broker, key, ledger, genesis] } };
    const after = unprotectKafka(state)?.deployment?.resources ?? [];
    expect(after.map(({ protect }) => protect)).toEqual([false, false, false, true, true]);
    expect(unprotectKafka({ deployment: { resources: after } })).toBeUndefined();
  });
});

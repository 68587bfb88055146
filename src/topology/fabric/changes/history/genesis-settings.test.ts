import { describe, expect, test } from "vitest";
import {
  fabricPlanOf,
  type ReferenceStack,
  referenceStack,
} from "../../../../../test/support/topology/stack.js";
import type { StackInput } from "../../../../config/schema.js";
import { genesisSettingsOf } from "./genesis-record.js";
import { compareGenesisSettings } from "./genesis-settings.js";

const recordOf = (input: StackInput) => genesisSettingsOf(fabricPlanOf(input, "prod"));
const initialSettings = recordOf(referenceStack());

type Fabric = ReferenceStack["fabric"];

describe("changes to a running network", () => {
  test.each<{ change: string; edit: (fabric: Fabric) => void; refused: string[] }>([
    { change: "an unchanged stack is allowed", edit: () => {}, refused: [] },
    {
      change: "adding a peer is allowed",
      edit: (fabric) => {
        const org = fabric.organizations.Org1;
        if (org) org.peers = { ...org.peers, peer1: "zk1" };
      },
      refused: [],
    },
    {
      change: "adding an organisation is allowed",
      edit: (fabric) => {
        fabric.organizations.Org6 = {
          domain: "org6.example.com",
          peers: { peer0: "zk2" },
          anchors: ["peer0"],
        };
      },
      refused: [],
    },
    {
      change: "adding a channel is allowed",
      edit: (fabric) => {
        if (fabric.channels) fabric.channels.second = { organizations: ["Org1"] };
      },
      refused: [],
    },
    {
      change: "adding an orderer is allowed",
      edit: (fabric) => {
        fabric.ordering.orderers.orderer3 = "zk1";
      },
      refused: [],
    },
    {
      change: "removing an organisation from a channel and the network is allowed",
      edit: (fabric) => {
        delete fabric.organizations.Org5;
        const { mychannel } = fabric.channels ?? {};
        if (mychannel) mychannel.organizations = ["Org1"];
      },
      refused: [],
    },
    {
      change: "removing a channel is allowed",
      edit: (fabric) => {
        fabric.channels = {};
      },
      refused: [],
    },
    {
      change: "adding a broker is allowed",
      edit: (fabric) => {
        if (fabric.ordering.kafka) fabric.ordering.kafka.kafka5 = { server: "zk1", id: 5 };
      },
      refused: [],
    },
    {
      change: "changing a broker id is refused",
      edit: (fabric) => {
        if (fabric.ordering.kafka) fabric.ordering.kafka.kafka4 = { server: "k4", id: 9 };
      },
      refused: ["fabric.ordering.kafka.kafka4"],
    },
    {
      change: "moving a peer to another server is refused",
      edit: (fabric) => {
        const org = fabric.organizations.Org1;
        if (org) org.peers = { peer0: "zk1" };
      },
      refused: ["fabric.organizations.*.peers.peer0.org1.example.com"],
    },
    {
      change: "changing the state database is allowed",
      edit: (fabric) => {
        const org = fabric.organizations.Org1;
        if (org) org.stateDatabase = "couchdb";
      },
      refused: [],
    },
    {
      change: "stating the deployed value of `tls` is allowed",
      edit: (fabric) => {
        fabric.ordering.tls = false;
      },
      refused: [],
    },
    {
      change: "enabling TLS for Kafka and ZooKeeper is refused",
      edit: (fabric) => {
        fabric.ordering.tls = true;
      },
      refused: ["fabric.ordering.tls"],
    },
    {
      change: "changing the batch timeout and size is allowed",
      edit: (fabric) => {
        fabric.ordering.batch = { timeout: "1s", maxMessageCount: 20 };
      },
      refused: [],
    },
  ])("$change", ({ edit, refused }) => {
    const input = referenceStack();
    if (input.fabric) edit(input.fabric);
    const findings = compareGenesisSettings(initialSettings, recordOf(input));
    expect(findings.map((finding) => finding.path).sort()).toEqual([...refused].sort());
    for (const finding of findings) expect(finding.remedy).toMatch(/^(restore|remove) /);
  });
});

describe("plain or TLS between orderers, brokers and ZooKeeper", () => {
  const production = { ...referenceStack(), tier: "production" as const };
  delete production.fabric.ordering.tls;
  const asFounded = (record: typeof initialSettings) => compareGenesisSettings(record, recordOf(production));

  test("a network that was created with TLS cannot disable it", () => {
    expect(recordOf(production).messaging).toBe("mutual TLS");
    expect(asFounded(recordOf(production))).toEqual([]);
  });

  test("a network that predates the TLS option must stay on plaintext", () => {
    const { messaging: _unsaid, ...record } = recordOf(production);
    expect(
      asFounded(record).map(({ path, found, allowed, remedy }) => [path, found, allowed, remedy]),
    ).toEqual([
      [
        "fabric.ordering.tls",
        "mutual TLS",
        "plain",
        "restore tls: false; changing it requires stopping ZooKeeper, the brokers and the orderers together, which is not supported. Only a new network can use the other setting (docs/networks/fabric.md#kafka)",
      ],
    ]);
  });
});

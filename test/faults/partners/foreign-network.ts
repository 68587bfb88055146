import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { configDiff } from "../../../src/protocols/fabric/blocks/changes/config-diff.js";
import { configOf, mspsOf } from "../../../src/protocols/fabric/blocks/index.js";
import { checkoutPath } from "../../../src/runtime/checkout.js";
import type { Scenario } from "../scenario.js";
import { auditor, CliOwner } from "./cli-owner.js";
import {
  createOwner,
  expectDestroyRefused,
  expectNoChanges,
  fromGuide,
  reviewAndSign,
  trusting,
} from "./steps.js";

const signature = (rule: string) => ({ Type: "Signature", Rule: rule });
const meta = (rule: string) => ({ Type: "ImplicitMeta", Rule: rule });
const collective = {
  Readers: meta("ANY Readers"),
  Writers: meta("ANY Writers"),
  Admins: meta("MAJORITY Admins"),
};

/** As in test-network, a group's name is not its MSP ID. */
function organization(Name: string, ID: string, MSPDir: string) {
  const member = signature(`OR('${ID}.member')`);
  const Policies = {
    Readers: member,
    Writers: member,
    Admins: signature(`OR('${ID}.admin')`),
    Endorsement: member,
  };
  return { Name, ID, MSPDir, Policies };
}

const ordererTls = `${auditor.ordererCrypto}/orderers/${auditor.orderer}/tls`;
const ordererFlags = `-o ${auditor.orderer}:7050 --tls --cafile /work/${ordererTls}/ca.crt`;

const guide = await readFile(checkoutPath("docs/guides/partners.md"), "utf8");
const documentedPolicies: object = parse(/^Policies:[^`]+/m.exec(guide)?.[0] ?? "");

const configtx = {
  Organizations: [{ ...organization("InsurerOrg", "InsurerMSP", "insurer-msp"), ...documentedPolicies }],
  Profiles: {
    Trade: {
      Policies: collective,
      Capabilities: { V2_0: true },
      Orderer: {
        OrdererType: "etcdraft",
        BatchTimeout: "700ms",
        BatchSize: { MaxMessageCount: 17, AbsoluteMaxBytes: "99 MB", PreferredMaxBytes: "300 KB" },
        EtcdRaft: {
          Consenters: [
            {
              Host: auditor.orderer,
              Port: 7050,
              ClientTLSCert: `${ordererTls}/server.crt`,
              ServerTLSCert: `${ordererTls}/server.crt`,
            },
          ],
        },
        Organizations: [
          {
            ...organization("OrdererOrg", "NotaryMSP", `${auditor.ordererCrypto}/msp`),
            OrdererEndpoints: [`${auditor.orderer}:7050`],
          },
        ],
        Policies: { ...collective, BlockValidation: meta("ANY Writers") },
        Capabilities: { V2_0: true },
      },
      Application: {
        Organizations: [organization("AuditorOrg", auditor.mspId, `${auditor.crypto}/msp`)],
        Policies: {
          ...collective,
          LifecycleEndorsement: meta("MAJORITY Endorsement"),
          Endorsement: meta("MAJORITY Endorsement"),
        },
        Capabilities: { V2_5: true },
      },
    },
  },
};

type Group = { groups: Record<string, Group>; values: Record<string, unknown> };

/** Writes `update.pb` as Fabric's tutorial on channel updates does. */
async function computeUpdate(
  cli: CliOwner,
  edit: (application: Group) => Promise<void> | void,
): Promise<void> {
  await cli.retry(`peer channel fetch config config.block -c trade ${ordererFlags}`);
  await cli.run("configtxlator proto_decode --type common.Block --input config.block --output block.json");
  const { config } = JSON.parse(await cli.read("block.json")).data.data[0].payload.data;
  await cli.write("from.json", JSON.stringify(config));
  await edit(config.channel_group.groups.Application);
  await cli.write("to.json", JSON.stringify(config));
  await cli.run(`for side in from to; do configtxlator proto_encode --type common.Config --input $side.json --output $side.pb; done
configtxlator compute_update --channel_id trade --original from.pb --updated to.pb --output delta.pb
configtxlator proto_decode --type common.ConfigUpdate --input delta.pb --output delta.json
echo '{"payload":{"header":{"channel_header":{"channel_id":"trade","type":2}},"data":{"config_update":'"$(cat delta.json)"'}}}' >update.json
configtxlator proto_encode --type common.Envelope --input update.json --output update.pb`);
}

export const foreignNetwork: Scenario = {
  name: "foreign-network",
  title:
    "a stack without orderers joins a channel from cryptogen and configtxgen, signs an update, revokes a user, and leaves",
  holds: "the stack changes only its own group; its proposals and signatures work with Fabric's CLI",
  starts: "nothing",
  testEnv: "partners",
  async run({ findings }) {
    const insurer = await createOwner("insurer");
    const cli = new CliOwner();
    await insurer.set("organizations.Insurer.users", ["User1", "Eve"]);
    await Promise.all([insurer.up(), cli.prepare()]);
    await fromGuide(insurer, /^org export Insurer --msp-dir/);
    await cli.put(join(insurer.folder, "insurer-msp"), "insurer-msp");
    await cli.write("configtx.yaml", stringify(configtx));
    await cli.run("configtxgen -configPath . -profile Trade -channelID trade -outputBlock 0.block");
    await Promise.all([cli.startOrderer(), cli.startPeer()]);
    await cli.retry(
      "osnadmin channel join -o 127.0.0.1:7053 --channelID trade --config-block 0.block | grep 201",
    );
    await cli.run(
      "peer channel join -b 0.block; configtxgen -configPath . -printOrg InsurerOrg >insurer.json",
    );
    await computeUpdate(cli, async ({ groups }) => {
      groups.InsurerOrg = JSON.parse(await cli.read("insurer.json"));
    });
    await cli.run(`peer channel update -f update.pb -c trade ${ordererFlags}`);
    const fetchConfig = async (number: number) => {
      await cli.retry(
        `peer channel fetch config config.block -c trade ${ordererFlags} 2>&1 | grep 'last config block: ${number}$'`,
      );
      await cli.send("config.block", insurer);
      return configOf(await readFile(join(insurer.folder, "config.block"))).root;
    };
    const before = await fetchConfig(1);

    await cli.send("0.block", insurer);
    const alias = { "orderer.notary.example.com=192.0.2.30": `${auditor.orderer}=${cli.address}` };
    await trusting((...more) => fromGuide(insurer, /^channel accept config.block/, alias, ...more));
    await insurer.up();
    await insurer.run("consortium", "certs", "revoke", "Eve@insurer.example.com", "--yes");
    await insurer.up();
    const changes = configDiff(before, await fetchConfig(3));
    findings.note(`changes: ${changes.map((line) => line.split(":")[0]).join("; ")}`);
    findings.expect(
      changes.every((line) => /^\+ Channel\/Application\/InsurerOrg\/(AnchorPeers\.|MSP\.rev)/.test(line)),
      "the stack changed more than its anchor peers and CRLs",
    );

    await computeUpdate(cli, ({ values }) => {
      values.ACLs = {
        mod_policy: "Admins",
        value: {
          acls: { "event/Block": { policy_ref: "Readers" }, "peer/Propose": { policy_ref: "Writers" } },
        },
      };
    });
    await cli.send("update.pb", insurer);
    const signed = await reviewAndSign(insurer, "update.pb");
    findings.expectOutput(signed, "+ Channel/Application/ACLs.acls[event/Block].policyRef: Readers");
    await cli.put(join(insurer.folder, "update.pb"), "update.pb");
    await cli.run(`peer channel update -f update.pb -c trade ${ordererFlags}`);
    await fetchConfig(4);
    await expectNoChanges([insurer], findings);
    for (const command of ["status", "drift", "ledger verify"])
      await insurer.run("consortium", ...command.split(" "));
    await expectDestroyRefused(insurer, findings);

    const leaving = await fromGuide(insurer, /^channel remove/, { AuditorMSP: "InsurerMSP" }, "--yes");
    await cli.put(join(insurer.folder, /proposals\/\S+\.pb/.exec(leaving)?.[0] ?? ""), "update.pb");
    await cli.run(`peer channel update -f update.pb -c trade ${ordererFlags}`);
    findings.expect(!mspsOf(await fetchConfig(5)).has("InsurerMSP"), "the insurer is still a member");
    // A later revocation must not fail on the channel that the stack has left.
    await insurer.set("channels", undefined);
    await insurer.run("consortium", "certs", "revoke", "User1@insurer.example.com", "--yes");
    await insurer.up();
    await insurer.run("pulumi", "destroy", "--yes", "--skip-preview");
    await cli.remove();
  },
};

import { X509Certificate } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { common } from "@hyperledger/fabric-protos";
import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  describe,
  expect,
  onTestFinished,
  test,
  vi,
} from "vitest";
import { direct, LoopbackOrderers } from "../../../../test/support/actions/fabric/loopback-orderers.js";
import { TestChannel } from "../../../../test/support/actions/fabric/test-channel.js";
import { type Edit, editMsp, forged, groupAt } from "../../../../test/support/protocols/blocks/edits.js";
import { withAnchors } from "../../../protocols/fabric/blocks/anchors.js";
import { batchValues } from "../../../protocols/fabric/blocks/batch.js";
import { configValue } from "../../../protocols/fabric/blocks/group.js";
import {
  authorizeUpdate,
  membershipIn,
  settingsOf,
  signedUpdate,
} from "../../../protocols/fabric/blocks/index.js";
import { policyOf } from "../../../protocols/fabric/blocks/policy/policies.js";
import { inScope } from "../../../runtime/scope.js";
import { OrdererClient } from "../orderer-client.js";
import { ChannelOrderers } from "./channel-orderers.js";
import { publishMissing } from "./missing-crls.js";
import { adminPortOf } from "./participation.js";
import { addCrls } from "./publish-crls.js";
import { revalidatePeers } from "./revalidate-peers.js";

describe("against real orderers", () => {
  let network: LoopbackOrderers;
  let logged = "";
  beforeAll(() => {
    network = new LoopbackOrderers();
    return network.start();
  });
  afterAll(() => network.stop());
  beforeEach(() => {
    logged = "";
    vi.spyOn(process.stderr, "write").mockImplementation((text) => {
      logged += text;
      return true;
    });
  });
  afterEach(() => vi.restoreAllMocks());

  const created = (orderers = 1) => new TestChannel(network, orderers).up();
  const org1 = (name: string) => network.identity("Org1", name);
  const settings = async (channel: TestChannel) => settingsOf((await channel.config()).root);
  const revoking = (name: string) => ({
    organizations: [
      { ...network.organization("Org1"), crls: [network.crl(name)] },
      network.organization("Org2"),
    ],
  });
  const addCrl = (crl: string) => editMsp((msp) => msp.addRevocationList(Buffer.from(crl)));
  const addForeignCa = editMsp((msp) =>
    msp.addRootCerts(Buffer.from(network.organization("Org3").caCertificate)),
  );
  const mspValue = (root: common.ConfigGroup) =>
    groupAt(root, "Application/Org1MSP").getValuesMap().get("MSP");

  test("revocations persist after unrelated updates, new CRLs, a revert, a reset and an organisation's removal", async () => {
    const channel = await created();
    const readers = () => Promise.all(["User1", "User2"].map((name) => channel.canRead(org1(name))));
    await channel.updateManually(addCrl(network.crl("User1")));
    await channel.up(channel.batch({ timeoutMs: 500 }));
    expect(await readers()).toEqual([false, true]);
    await channel.up(revoking("User2"));
    await channel.up();
    channel.applied = undefined;
    await channel.up();
    expect(await readers()).toEqual([false, false]);
    await channel.up({ organizations: [network.organization("Org2")] });
    await channel.up();
    expect([...(await readers()), await channel.canRead(org1("Admin"))]).toEqual([false, false, true]);
  });

  test("a channel that was removed from the stack file still receives CRLs", async () => {
    const channel = await created();
    const spec = { channel: channel.name, orderers: network.orderers.slice(0, 1), deadlineSeconds: 50 };
    await addCrls(new ChannelOrderers(spec, network.secrets, direct), revoking("User1").organizations);
    expect([await channel.canRead(org1("User1")), await channel.canRead(org1("User2"))]).toEqual([
      false,
      true,
    ]);
  });

  test.each([
    { revocation: "new", wasEnforced: false, record: "fails", records: [], isPublished: true },
    { revocation: "lost", wasEnforced: true, record: "succeeds", records: [true], isPublished: true },
    { revocation: "lost", wasEnforced: true, record: "fails", records: [true], isPublished: false },
  ])("a $revocation revocation, if the record of heights $record: published $isPublished", async (row) => {
    const channel = await created();
    const { mspId, certificate } = org1("User1");
    const serial = new X509Certificate(certificate).serialNumber.toLowerCase().replace(/^0+/, "");
    const revoked = [{ identity: "User1", mspId, serial, cas: [], wasEnforced: row.wasEnforced }];
    const secrets = { ...network.secrets, crlsOf: async () => revoking("User1").organizations[0] };
    const spec = {
      revoked,
      orderers: network.orderers.slice(0, 1),
      genesisHashes: { [channel.name]: channel.genesisHash },
      deadlineSeconds: 50,
    };
    const acceptedAtRecords: boolean[] = [];
    const record = async () => {
      acceptedAtRecords.push(await channel.canRead(org1("User1")));
      if (row.record === "fails") throw new Error("killed");
    };
    const records = { lost: record, async published() {} };
    expect(await publishMissing(channel.name, spec, records, secrets, direct)).toEqual({
      channel: channel.name,
      published: row.isPublished ? revoked : [],
      accepted: row.isPublished ? [] : revoked,
      error: row.isPublished ? undefined : "killed",
    });
    expect(acceptedAtRecords).toEqual(row.records);
    expect(await channel.canRead(org1("User1"))).toBe(!row.isPublished);
  });

  test.each([
    { listed: 1, blocks: 2, after: 1 },
    { listed: 2, blocks: 2, after: 1 },
    { listed: 0, blocks: 0, after: 0 },
  ])("with an anchor peer listed $listed times, a revalidation takes $blocks blocks", async (row) => {
    const channel = await created();
    const spec = { channel: channel.name, orderers: network.orderers.slice(0, 1), deadlineSeconds: 50 };
    const orderers = new ChannelOrderers(spec, network.secrets, direct);
    const { mspId } = org1("Admin");
    const listing = async (count: number) =>
      withAnchors((await channel.config()).root, mspId, () =>
        Array(count).fill({ host: "peer0", port: 7051 }),
      );
    const to = await listing(row.listed);
    if (to) await orderers.change((await channel.config()).config, { what: "anchors", to });
    const before = (await channel.config()).number;
    await revalidatePeers(orderers, mspId);
    expect([(await channel.config()).number - before, await listing(row.after)]).toEqual([
      row.blocks,
      undefined,
    ]);
  });

  test("a revocation does not need the signer of the ordering organisation", async () => {
    const channel = await created();
    const spec = { channel: channel.name, orderers: network.orderers.slice(0, 1), deadlineSeconds: 50 };
    const { certificate, privateKey } = network.identity("Orderer", "orderer0");
    const key = { organization: "Orderer", name: "admin", signer: { command: ["false"], timeout: 10_000 } };
    const sender = {
      ...network.secrets.sender,
      privateKey: { ...key, monitor: { certificate, privateKey: String(privateKey) } },
    };
    const secrets = { ...network.secrets, sender, admins: [sender, org1("Admin")] };
    await addCrls(new ChannelOrderers(spec, secrets, direct), revoking("User1").organizations);
    expect(await channel.canRead(org1("User1"))).toBe(false);
  });

  test("an update carries only the signatures that it needs", async () => {
    const channel = await created();
    const batch = channel.batch({ timeoutMs: 500 });
    await channel.up(batch);
    expect(await channel.lastSigners()).toEqual(["OrdererMSP"]);
    await channel.up({ ...batch, ...revoking("User1") });
    expect(await channel.lastSigners()).toEqual(["Org1MSP"]);
    await channel.up({
      ...batch,
      organizations: [...channel.genesis.organizations, network.organization("Org3")],
    });
    await channel.up(batch);
    expect(await channel.lastSigners()).toEqual(["Org1MSP", "Org2MSP"]);
  });

  test("a manually changed value is retained, with a warning, until the step is replaced", async () => {
    const channel = await created();
    await channel.updateManually((root) => {
      for (const [name, value] of Object.entries(
        batchValues({ ...channel.genesis.ordering.batch, maxMessageCount: 77 }),
      ))
        groupAt(root, "Orderer").getValuesMap().set(name, configValue(value, "Admins"));
    });
    await channel.up(channel.batch({ preferredMaxBytes: 4096 }));
    expect(logged).toContain("maxMessageCount is left unchanged: 77 (stack file: 10)");
    expect(await settings(channel)).toMatchObject({
      "Orderer/BatchSize/maxMessageCount": "77",
      "Orderer/BatchSize/preferredMaxBytes": "4096",
    });
    channel.applied = undefined;
    await channel.up();
    expect((await settings(channel))["Orderer/BatchSize/maxMessageCount"]).toBe("10");
  });

  test("reverting the stack file undoes a change whose run was killed after the update was committed", async () => {
    const channel = await created();
    const before = await settings(channel);
    const { applied } = channel;
    await channel.up({
      ...channel.batch({ timeoutMs: 500 }),
      organizations: [...channel.genesis.organizations, network.organization("Org3")],
      agreement: { policies: { Endorsement: "ANY Endorsement" }, acls: { "event/Block": "Writers" } },
    });
    channel.applied = applied;
    await channel.up();
    expect(await settings(channel)).toEqual({ ...before, "Application/ACLs": "only those listed" });
  });

  test.each<{ title: string; edit: () => Edit; reason: string }>([
    {
      title: "a CRL without an Authority Key Identifier",
      edit: () => addCrl(network.openssl(org1("User1"), "ca -revoke own.pem", "ca -gencrl")),
      reason: "no Authority Key Identifier",
    },
    {
      title: "a CRL that revokes the admin",
      edit: () => addCrl(network.crl("Admin")),
      reason: "it is revoked",
    },
    {
      title: "an intermediate CA below the issuing root",
      edit() {
        const ca = network.openssl(
          org1("User1"),
          "req -new -key own.key -subj /CN=sub -out csr",
          "ca -in csr -extensions sub",
        );
        return editMsp((msp) => msp.addIntermediateCerts(Buffer.from(ca)));
      },
      reason: "not a leaf of the MSP's CA hierarchy",
    },
    {
      title: "a root certificate reissued with a later start date",
      edit() {
        const ca = network.openssl(org1("User1"), "x509 -in ca.pem -signkey ca.key -days 9");
        return editMsp((msp) => msp.setRootCertsList([Buffer.from(ca)]));
      },
      reason: "newer than the certificate",
    },
    {
      title: "another admin OU",
      edit: () =>
        editMsp((msp) =>
          msp.getFabricNodeOus()?.getAdminOuIdentifier()?.setOrganizationalUnitIdentifier("boss"),
        ),
      reason: "matches 0 NodeOUs",
    },
    ...["OR('Org1MSP.peer')", "AND('Org1MSP.admin','Org1MSP.admin')"].map((text) => ({
      title: `Admins: ${text}`,
      edit: (): Edit => (root) =>
        groupAt(root, "Application").getPoliciesMap().get("Admins")?.setPolicy(policyOf(text)),
      reason: "admins could not satisfy",
    })),
  ])(
    "$title is rejected, because Fabric would accept the update but reject any update that reverts it",
    async ({ edit, reason }) => {
      const channel = await created();
      const { root } = await channel.config();
      const to = root.cloneMessage();
      const change = edit();
      change(to);
      expect(authorizeUpdate(channel.name, root, to, network.secrets)).toEqual({
        refused: expect.stringContaining(reason),
      });
      await channel.updateManually(change);
      const undo: Edit = (now) => now.getGroupsMap().set("Application", groupAt(root, "Application"));
      await expect(channel.updateManually(undo)).rejects.toThrow("not satisfied");
    },
  );

  test("no part of a stack file is applied when one part would cause a lockout", async () => {
    const channel = await created();
    const policies = (text: string) => ({ agreement: { policies: { Endorsement: text } } });
    await expect(channel.up(policies("AND('Org1MSP.peer','Org1MSP.peer')"))).rejects.toThrow(
      "peers could not satisfy",
    );
    await expect(channel.up({ ...policies("ANY Endorsement"), ...revoking("peer0") })).rejects.toThrow(
      "peer0.org1 of Org1MSP would be invalid: it is revoked",
    );
    await channel.up();
    expect((await channel.config()).number).toBe(0);
  });

  /** Causes the first orderer to tamper with every block that it delivers. */
  function lie(
    change: (root: common.ConfigGroup, number: number, content: common.ConfigEnvelope) => unknown,
  ) {
    const honest = OrdererClient.prototype.block;
    return vi.spyOn(OrdererClient.prototype, "block").mockImplementation(async function (
      this: OrdererClient,
      ...args
    ) {
      const response = await honest.apply(this, args);
      if (this.orderer !== network.orderers[0] || !(response instanceof Uint8Array)) return response;
      return forged(response, (content, number) =>
        change(content.getConfig()?.getChannelGroup() ?? new common.ConfigGroup(), number, content),
      );
    });
  }
  const takeOver: Edit = (root) => {
    addForeignCa(root);
    mspValue(root)?.setModPolicy("/Channel/Orderer/Writers");
  };

  test("nothing is signed when a sole orderer forges blocks", async () => {
    const channel = await created();
    const first = (await channel.config()).root;
    const batch = channel.batch({ timeoutMs: 500 });
    await channel.up(batch);
    const sent = vi
      .spyOn(OrdererClient.prototype, "update")
      .mockResolvedValue({ status: "BAD_REQUEST", info: "it was signed" });
    const ownUpdate: Parameters<typeof lie>[0] = (_root, number, content) => {
      if (number === 0) return;
      const created = channel.signed(first, takeOver, [network.identity("Orderer", "orderer0")]);
      const update = common.ConfigUpdate.deserializeBinary(created.getConfigUpdate_asU8());
      content.setLastUpdate(
        common.Envelope.deserializeBinary(
          signedUpdate(update, created.getSignaturesList(), { timestamp: new Date() }),
        ),
      );
      const root = first.cloneMessage();
      takeOver(root);
      mspValue(root)?.setVersion(1);
      content.getConfig()?.setChannelGroup(root);
    };
    for (const [change, reason] of [
      [(root, number) => number > 0 && takeOver(root), "it is not the result of its update"],
      [takeOver, "the delivered genesis block is not the one in the stack's state"],
      [ownUpdate, "its signatures do not satisfy /Channel/Application/Org1MSP/Admins"],
    ] satisfies [typeof ownUpdate, string][]) {
      const liar = lie(change);
      await expect(channel.up({ ...batch, ...revoking("User1") })).rejects.toThrow(reason);
      liar.mockRestore();
    }
    expect(sent).not.toHaveBeenCalled();
  });

  test("one malicious orderer of three is outvoted", async () => {
    const channel = await created(3);
    const liar = lie(takeOver);
    await channel.up(revoking("User1"));
    liar.mockRestore();
    expect(mspValue((await channel.config(1)).root)?.getModPolicy()).toBe("Admins");
    expect(await channel.canRead(org1("User1"))).toBe(false);
    await expect(
      channel.updateManually(addForeignCa, [network.identity("Orderer", "orderer0")]),
    ).rejects.toThrow("not satisfied");
  });

  test("the configuration history can still be verified after the signing certificates have expired", async () => {
    const channel = await created();
    const end = Date.now() + 4000;
    const enddate = new Date(end).toISOString().replace(/[-:T]|\.\d+/g, "");
    const certificate = network.openssl(
      org1("Admin"),
      "req -new -key own.key -subj /CN=Admin/OU=admin -out csr",
      `ca -in csr -extensions aki -enddate ${enddate}`,
    );
    const shortLived = { ...org1("Admin"), certificate };
    await channel.updateManually(addForeignCa, [shortLived]);
    await sleep(Math.max(0, end + 1000 - Date.now()));
    expect(await channel.canRead(shortLived)).toBe(false);
    await channel.up(revoking("User1"));
    expect(await channel.canRead(org1("User1"))).toBe(false);
    expect(logged).toContain("foreign CA ca.org3");
  });

  test("a block of 45 MiB does not prevent an update", async () => {
    const channel = await created();
    await channel.order(45 * 1024 ** 2);
    await vi.waitUntil(async () => (await channel.client().block(channel.name, 1)) instanceof Uint8Array, {
      timeout: 30_000,
      interval: 500,
    });
    await channel.up(channel.batch({ timeoutMs: 500 }));
    expect((await channel.config()).number).toBe(2);
  });

  test("after scaling from one orderer to three, an update succeeds while one orderer is down", {
    timeout: 150_000,
  }, async () => {
    const channel = await created();
    const { ordering } = network.genesis(channel.name, 3);
    await channel.up({ ordering });
    network.processes[2]?.kill("SIGKILL");
    await channel.up({ ordering, ...revoking("User1") });
    expect(await channel.canRead(org1("User1"))).toBe(false);
  });
});

test("an exchange that is interrupted and retried changes no consenter before the new orderer has the ledger", {
  timeout: 180_000,
}, async () => {
  const network = new LoopbackOrderers();
  const blocks = 100;
  onTestFinished(() => network.stop());
  await network.start(2e6);
  const channel = new TestChannel(network, 2);
  const batch = { ...channel.genesis.ordering.batch, preferredMaxBytes: 65_536 };
  await channel.up(channel.batch(batch));
  for (let block = 0; block < blocks; block++) await channel.order(100_000);
  const newcomer = adminPortOf(network.orderers[2] ?? expect.unreachable(), network.secrets.clients, direct);
  const height = async () => (await newcomer.channel(channel.name))?.height ?? 0;
  const heightsAtUpdates: number[] = [];
  const { submit } = ChannelOrderers.prototype;
  const spy = vi.spyOn(ChannelOrderers.prototype, "submit").mockImplementation(async function (
    this: ChannelOrderers,
    ...args
  ) {
    heightsAtUpdates.push(await height());
    return submit.apply(this, args);
  });
  onTestFinished(() => spy.mockRestore());
  const ordering = { ...network.genesis(channel.name, 3, 1).ordering, batch };

  const kill = new AbortController();
  const first = inScope({ signal: kill.signal, log() {}, ssh: undefined as never }, () =>
    channel.up({ ordering }),
  );
  // The orderer is active from the last configuration block, which is block 1.
  await vi.waitUntil(async () => (await height()) > 10, { timeout: 60_000 });
  kill.abort(new Error("killed"));
  await expect(first).rejects.toThrow("killed");
  await channel.up({ ordering });

  expect(Math.min(...heightsAtUpdates)).toBeGreaterThan(blocks);
  const { root } = await channel.config();
  expect(membershipIn(root)?.of(root)).toEqual(ordering.organizations[0]?.endpoints);
});

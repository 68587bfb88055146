import { createPublicKey } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { parse, parseDocument } from "yaml";
import { Participation } from "../../src/actions/fabric/channel/participation.js";
import { publishCrls } from "../../src/actions/fabric/channel/publish-crls.js";
import { rotateConsenter } from "../../src/actions/fabric/channel/rotate-consenter.js";
import { ordererProbe } from "../../src/actions/fabric/probes/ledger.js";
import { watchedQuorum } from "../../src/actions/gates/member.js";
import { asCommand } from "../../src/actions/records/audit.js";
import { commonName } from "../../src/protocols/fabric/blocks/policy/identity.js";
import type { ChannelOrderer } from "../../src/topology/fabric/state/specs.js";
import { fabricPlanOf } from "../support/topology/stack.js";
import {
  administrators,
  certificate,
  consenters,
  FakeChannels,
  ordererOrg,
  org1,
} from "./support/channels.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

describe("in the channels", () => {
  /** The stack file does not have the last one. */
  const names = ["trade", "audit", "unlisted"];
  const orderers = consenters.slice(0, 3).map(
    ({ host, port }) =>
      ({
        name: host,
        host,
        port,
        server: { name: host },
        organization: "Orderer",
        admin: { host, port: 9443 },
      }) as ChannelOrderer,
  );
  const spec = { orderers, deadlineSeconds: 5, genesisHashes: { trade: "00", audit: "00" } };
  const secrets = {
    ...administrators,
    stack: "dev",
    clients: { Orderer: { ca: "", certificate: "", key: "" } },
  };
  const newCertificate = certificate("orderer1.example.com", ordererOrg.ca).pem;
  const newCa = certificate("ca-2").pem;
  let stack: FakeStack;
  let channels: FakeChannels;
  /** The TLS certificate with which orderer1 runs. */
  let inUse: string;

  const channelsWith = (pem = "") =>
    names.filter((name) => Buffer.from(channels.root(name).serializeBinary()).includes(pem.trim()));
  const rotate = () =>
    rotateConsenter.run({ ...spec, name: "orderer1.example.com", certificate: newCertificate }, secrets);
  const trustNewCa = () => {
    const plan = fabricPlanOf(stacks.raft, "dev");
    const [quorum] = plan.quorums.map((one) => watchedQuorum(plan, one));
    const organizations = [{ ...org1.msp, otherCas: { caCertificate: newCa, tlsCaCertificate: newCa } }];
    return publishCrls.run(
      { ...spec, ...(quorum && { quorum }), managed: ["trade", "audit"], organizations, serials: [] },
      secrets,
    );
  };

  beforeEach(() => {
    stack = new FakeStack();
    channels = new FakeChannels(stack.effects);
    inUse = newCertificate;
    vi.spyOn(ordererProbe, "query").mockResolvedValue({ serves: true, heights: { trade: 1, unlisted: 1 } });
    vi.spyOn(ordererProbe, "certificate").mockResolvedValue(undefined);
    vi.spyOn(Participation.prototype, "channels").mockResolvedValue({ system: undefined, others: names });
    vi.spyOn(Participation.prototype, "channel").mockImplementation(async (name) => ({
      name,
      status: "active",
      height: 1,
      consensusRelation: channelsWith(inUse).includes(name) ? "consenter" : "follower",
    }));
  });

  test("the signers of each channel update are recorded", async () => {
    await asCommand("pulumi up", trustNewCa);
    expect(stack.events).toMatchObject(
      names.map((channel) => ({
        kind: "signature",
        command: "pulumi up",
        arguments: { channel, signers: [commonName(org1.admin.certificate)] },
      })),
    );
  });

  test("a channel is updated even if no server can record that", async () => {
    stack.events = undefined;
    await asCommand("pulumi up", trustNewCa);
    expect(channelsWith(newCa)).toEqual(names);
  });

  test("a consenter's certificate is replaced everywhere, and those of the others stay", async () => {
    await rotate();
    expect(channelsWith(newCertificate)).toEqual(names);
    expect(consenters.slice(0, 3).map((one) => channelsWith(one.certificate))).toEqual([names, [], names]);
  });

  test("nothing changes while the consenter still votes with its old key", async () => {
    inUse = consenters[1]?.certificate ?? "";
    await expect(rotate()).rejects.toThrow("still uses its old TLS key");
    expect(stack.effects.all).toEqual([]);
  });

  test("a failed rotation of a consenter resumes with the remaining channels", async () => {
    channels.rejecting.add("audit");
    await expect(rotate()).rejects.toThrow("rejected the update");
    channels.rejecting.clear();
    stack.effects.clear();
    await rotate();
    expect(stack.effects.all).toEqual(["update audit", "update unlisted"]);
  });

  test("a new CA is trusted everywhere, in addition to the old one", async () => {
    await trustNewCa();
    expect([channelsWith(newCa), channelsWith(org1.ca.pem)]).toEqual([names, names]);
  });

  test("a rejection of a new CA fails the phase, after the other channels were updated", async () => {
    channels.rejecting.add("trade");
    await expect(trustNewCa()).rejects.toThrow("trade may still accept");
    expect(channelsWith(newCa)).toEqual(["audit", "unlisted"]);
  });
});

describe("in the stack file", () => {
  const settingsIn = ({ file }: FakeStack, key: string) =>
    parse(readFileSync(file, "utf8")).config[`consortium:${key}`];
  const date = "2026-01-01T00:00:00Z";

  function deployedStack() {
    const stack = new FakeStack();
    const publicKeyPem = createPublicKey(org1.admin.privateKey).export({ type: "spki", format: "pem" });
    stack.store("Admin@org1.example.com-key", "consortium:pki:Authority$tls:index:PrivateKey", {
      publicKeyPem,
    });
    return stack;
  }

  /** Simulates an update, and returns Org1's entry. */
  function applyPhase(stack: FakeStack) {
    const { caRotations } = settingsIn(stack, "fabric");
    stack.store("fabric-ca-database", "pulumi:index:Stash", {
      input: { certificates: [], revoked: [], caRotations },
    });
    stack.storeStep("fabric:Revocations", { serials: [], caRotations });
    return caRotations.Org1;
  }

  test.each(["before", "during"])(
    "a client CA that is added %s a rotation needs an acceptance, which ends with it",
    async (when) => {
      const stack = deployedStack();
      const rotate = "certs rotate-ca Org1";
      const remedy = `${rotate} --accept client-ca-roles`;
      if (when === "during") {
        await stack.expectSuccess(rotate);
        applyPhase(stack);
      }
      const certificateFile = resolve("test/support/protocols/blocks/certificates/Org5MSP-ca.pem");
      const file = parseDocument(readFileSync(stack.file, "utf8"));
      file.setIn(
        ["config", "consortium:fabric", "organizations", "Org1", "clientCas"],
        [{ certificateFile }],
      );
      writeFileSync(stack.file, String(file));
      await stack.expectRefusal(rotate, remedy);
      await stack.expectSuccess(remedy);
      expect(applyPhase(stack)).toMatchObject({ phase: "trust", unrestrictedClientCas: true });
      await stack.expectSuccess(rotate);
      expect(applyPhase(stack)).toMatchObject({ phase: "reissue", unrestrictedClientCas: true });
      await stack.expectSuccess(rotate);
      expect(applyPhase(stack)).toEqual({ phase: "complete", generation: 2, date: expect.any(String) });
      await stack.expectRefusal(rotate, remedy);
      expect(stack.events).toMatchObject([
        { kind: "override", arguments: { accepted: ["client-ca-roles"] } },
      ]);
    },
  );

  test("the next phase of a CA rotation is recorded only after every channel has the current one", async () => {
    const stack = deployedStack();
    for (const phase of ["trust", "reissue", "complete"]) {
      await stack.expectSuccess("certs rotate-ca Org1");
      const { caRotations } = settingsIn(stack, "fabric");
      expect(caRotations).toMatchObject({ Org1: { generation: 2, phase } });
      stack.store("fabric-ca-database", "pulumi:index:Stash", {
        input: { certificates: [], revoked: [], caRotations },
      });
      expect(await stack.expectSuccess("certs rotate-ca Org1")).toContain("Already recorded");
      expect(settingsIn(stack, "fabric").caRotations).toEqual(caRotations);
      stack.storeStep("fabric:Revocations", { serials: [], caRotations });
    }
  });

  test("a CA rotation that skips a phase is refused", async () => {
    const caRotation = { generation: 2, phase: "reissue", date } as const;
    const stack = new FakeStack({ ...stacks.fisco, fisco: { ...stacks.fisco.fisco, caRotation } });
    await stack.expectRefusal("certs rotate-ca", "each phase of a CA rotation needs its own update");
    expect(settingsIn(stack, "fisco").caRotation).toEqual(caRotation);
  });

  test("a node's key rotation is recorded once, and a refused one is not recorded", async () => {
    const stack = new FakeStack(stacks.fisco);
    await stack.expectRefusal("certs rotate admin", "was not rotated");
    for (const node of ["node0", "node1", "node0"]) await stack.expectSuccess(`certs rotate ${node}`);
    expect(settingsIn(stack, "fisco").rotatedKeys).toEqual({ node0: 2, node1: 2 });
  });
});

/** `certs publish` with client CAs. The deployed Fabric CA is a stub. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { CaClient } from "../../src/actions/fabric/ca/client.js";
import { checkRevision } from "../../src/actions/revision.js";
import * as tls from "../../src/actions/tls-over.js";
import * as currentState from "../../src/operations/stack/current-state.js";
import { openStack } from "../../src/operations/stack/open.js";
import { mspConfig, mspsOf } from "../../src/protocols/fabric/blocks/msp.js";
import { revokedSerials, serialsInCrl } from "../../src/protocols/fabric/blocks/policy/identity.js";
import { signWithKey } from "../../src/protocols/fabric/pki/certificate.js";
import { crlOf } from "../../src/protocols/fabric/pki/crl.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { knownRevocations } from "../../src/topology/fabric/changes/pki/known-revocations.js";
import { unrecordedRevocations } from "../../src/topology/fabric/health/drift/revocations.js";
import { mergeCaDatabases } from "../../src/topology/fabric/state/edits.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { clientCa, newKey } from "../support/fabric-ca/keys.js";
import { StubCa } from "../support/fabric-ca/stub.js";
import { storedStatus } from "../support/state/stored.js";
import { stored } from "../support/test-ca.js";
import { org1 } from "./support/channels.js";
import { withKeys } from "./support/revocations.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const deployed = clientCa();
/** Its CRLs have expired, like the CA. */
const external = clientCa("users", new Date("2021-01-01"));

function network() {
  const input = structuredClone(stacks.raft);
  const clientCas = [{ certificateFile: "users.pem", crlFile: "users.crl" }];
  Object.assign(input.fabric.organizations.Org1, { fabricCa: "p1", clientCas });
  const stack = new FakeStack(input);
  const writeCrl = ({ certificate, key }: typeof external, ...serials: string[]) =>
    writeFileSync(
      join(stack.folder, "users.crl"),
      signWithKey(crlOf(certificate, [{ serials, date: "2020-06-01T00:00:00Z" }]), key),
    );
  writeFileSync(join(stack.folder, "users.pem"), external.certificate);
  writeCrl(external);
  const { channels } = withKeys(stack);
  stack.resources.push(
    stored("Org1-clientca-key", { privateKeyPem: deployed.key, publicKeyPem: deployed.key }),
    stored("Org1-clientca-cert", { certPem: deployed.certificate }),
  );
  stack.store("fabric-ca-database", "pulumi:index:Stash", { input: { certificates: [], revoked: [] } });
  const roots = [deployed.certificate, external.certificate];
  const msp = mspConfig({ ...org1.msp, clientCas: { roots, intermediates: [], crls: [] } }).serializeBinary();
  /** Gives a channel the configuration from before any revocation. */
  const reset = (channel: string) => {
    const root = channels.root(channel);
    root
      .getGroupsMap()
      .get("Application")
      ?.getGroupsMap()
      .get("Org1MSP")
      ?.getValuesMap()
      .get("MSP")
      ?.setValue(msp);
    channels.commit(channel, root);
  };
  for (const channel of ["trade", "audit"]) reset(channel);

  const ca = new StubCa(deployed);
  stack.nodes.get("fabric-ca").stdout = "open";
  vi.spyOn(tls, "tlsOver").mockResolvedValue(undefined as never);
  vi.spyOn(CaClient, "enroll").mockResolvedValue(ca as never);
  const secrets = new Map<string, string>();
  const enroll = async (id: string) => {
    if (!secrets.has(id)) secrets.set(id, await ca.register(id));
    return summarize(ca.enroll(id, secrets.get(id) ?? "", newKey())).serial;
  };
  const mspOf = (channel: string) => mspsOf(channels.root(channel)).get("Org1MSP") ?? expect.unreachable();
  const serialsIn = (channel: string) => revokedSerials(mspOf(channel)).sort();
  const recorded = () => issuedIn(storedStatus(stack.resources)).fabricCaRevocations;
  return { stack, channels, ca, enroll, mspOf, serialsIn, recorded, reset, writeCrl };
}

async function withRevoked(id = "ann") {
  const all = network();
  const serial = await all.enroll(id);
  await all.ca.revoke({ id });
  return { ...all, serial };
}

test("a revocation reaches each channel once, and then the state", async () => {
  const { stack, ca, enroll, serialsIn, recorded } = network();
  const serials = [await enroll("ann"), await enroll("ann"), await enroll("ann")].sort();
  await enroll("bob");
  expect(await stack.expectSuccess("certs publish")).toContain("nothing to publish");
  await ca.revoke({ id: "ann" });
  expect((await stack.run("certs publish", ["--dry-run"])).output).toContain("ann of Org1: 3 certificates");
  expect(stack.effects.all).toEqual([]);

  const output = await stack.expectSuccess("certs publish");
  expect(output).toContain("trade has the revocations of clients of fabric-ca.org1.example.com");
  expect(output).not.toContain("pulumi up");
  expect([stack.effects.all.slice(0, 2).sort(), stack.effects.all.slice(2)]).toEqual([
    ["update audit", "update trade"],
    ["import state"],
  ]);
  expect(["trade", "audit"].map(serialsIn)).toEqual([serials, serials]);
  expect(recorded()).toMatchObject([{ organization: "Org1", identity: "ann", serials, endsIdentity: true }]);
  expect(await stack.expectSuccess("certs publish")).toContain("check the earlier revocations");
  expect(stack.effects.all).toEqual([]);
});

test("each CRL has only the entries that its channel lacks", async () => {
  const { stack, ca, enroll, mspOf, serial } = await withRevoked();
  await stack.expectSuccess("certs publish");
  const second = await enroll("bob");
  await ca.revoke({ id: "bob" });
  await stack.expectSuccess("certs publish");
  const crls = mspOf("trade").getRevocationListList_asU8();
  expect(crls.map((crl) => serialsInCrl(Buffer.from(crl).toString(), deployed.certificate))).toEqual([
    [serial],
    [second],
  ]);
});

test("a CA that has returned to older data removes no entry, and the certificate that it has issued meanwhile is revoked", async () => {
  const { stack, ca, enroll, serialsIn } = network();
  const first = await enroll("ann");
  const snapshot = structuredClone(ca.database);
  await ca.revoke({ id: "ann" });
  await stack.expectSuccess("certs publish");
  ca.database = snapshot;
  const meanwhile = await enroll("ann");
  await stack.expectSuccess("certs publish");
  expect(serialsIn("trade")).toEqual([first, meanwhile].sort());
  await expect(enroll("ann")).rejects.toThrow("Authentication failure");
});

test("a channel that has returned to older data gets the revocations while the CA is stopped", async () => {
  const { stack, serial, serialsIn, reset } = await withRevoked();
  await stack.expectSuccess("certs publish");
  reset("trade");
  stack.nodes.get("fabric-ca").status = "exited";
  await stack.expectFailure("certs publish", "cannot be read: its container is exited");
  expect(serialsIn("trade")).toEqual([serial]);
});

test("a revocation is pending until every channel has it", async () => {
  const { stack, channels, recorded } = await withRevoked();
  channels.rejecting.add("audit");
  await stack.expectFailure("certs publish", "is not in force in audit");
  expect(recorded()?.map(({ isPending }) => isPending)).toEqual([true]);
  channels.rejecting.clear();
  await stack.expectSuccess("certs publish");
  expect(recorded()?.map(({ isPending }) => isPending)).toEqual([undefined]);
});

test("during an update, the channels get the revocation, and the next run records it", async () => {
  const { stack, serial, serialsIn, recorded } = await withRevoked();
  stack.pendingOperations.push({ type: "creating", resource: { urn: "container" } });
  await stack.expectFailure("certs publish", "because they are not recorded");
  expect([serialsIn("trade"), recorded()]).toEqual([[serial], undefined]);
  stack.pendingOperations.length = 0;
  await stack.expectSuccess("certs publish");
  expect(recorded()).toHaveLength(1);
});

test("a stale state opens no CA", async () => {
  const { stack } = network();
  stack.nodes.get("fabric-ca").stdout = "closed";
  vi.spyOn(currentState, "refuseStaleComparison").mockRejectedValue(new Error("the state is out of date"));
  await stack.expectRefusal("certs publish", "out of date");
});

test("a restore in place neither loses nor refuses the revocations", async () => {
  const { stack, serial } = await withRevoked();
  const saved = { deployment: { resources: stack.resources } };
  await stack.expectSuccess("certs publish");
  const merged = mergeCaDatabases(saved, { deployment: { resources: stack.resources } });
  const refused = [saved, merged].map(({ deployment }) =>
    unrecordedRevocations(stack.plan.networks.fabric, issuedIn(storedStatus(deployment.resources)), [
      `MSP/Org1MSP/CRL/${serial}`,
    ]),
  );
  expect(refused).toEqual([[expect.stringContaining(serial)], []]);
});

test.each<{ fault: string; arrange(all: ReturnType<typeof network>): unknown; error: string }>([
  {
    fault: "is unreachable",
    arrange: ({ stack }) => Object.assign(stack.nodes.get("fabric-ca"), { isUnreachable: true }),
    error:
      "the revocations of fabric-ca.org1.example.com cannot be read: no route to host. Run npx consortium status",
  },
  {
    fault: "signs its CRL with another key",
    arrange: ({ ca }) => Object.assign(ca, { ca: clientCa() }),
    error:
      "its CRL is not signed by clientca.org1.example.com. Its files have changed, so run npx consortium drift",
  },
])(
  "a CA that $fault gives one error, and an expired CRL of another CA is published",
  async ({ arrange, error }) => {
    const all = await withRevoked();
    const { stack, writeCrl, serialsIn } = all;
    arrange(all);
    await stack.expectFailure("certs publish", error);
    writeCrl(external, "4a");
    const { status, report } = await stack.run("certs publish --json");
    expect([status, report.failures]).toEqual([
      1,
      [{ organization: "Org1", text: expect.stringContaining(error) }],
    ]);
    expect([serialsIn("trade"), stack.effects.all.toSorted()]).toEqual([
      ["4a"],
      ["update audit", "update trade"],
    ]);
  },
);

test.each([
  { origin: "last update", result: "passes" },
  { origin: "stack file", result: "Put the newest CRL of the clients of users" },
] as const)(
  "a plan from the $origin that lacks a published CRL gives: $result",
  async ({ origin, result }) => {
    const { stack, writeCrl } = network();
    const { file, folder } = stack;
    const { networks, servers } = (await openStack({ stack: "dev", label: "dev", file, folder }).desired())
      .plan;
    writeCrl(external, "a1");
    await stack.expectSuccess("certs publish");
    const revocations = knownRevocations("dev", networks.fabric, storedStatus(stack.resources), origin);
    const spec = { stack: "dev", servers, network: "3f9a", journalSerial: 0, revocations };
    expect(await checkRevision.run(spec, {}, undefined, () => []).then(() => "passes", String)).toContain(
      result,
    );
  },
);

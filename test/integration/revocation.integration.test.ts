import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { planRevocation } from "../../src/cli/fabric/certs-revoke.js";
import { listCertificates } from "../../src/cli/fabric/certs-rotate.js";
import { withSetting } from "../../src/cli/stack-file/edit-stack-file.js";
import type { Revocation } from "../../src/config/fabric/certificates.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { plainUpdate } from "../../src/topology/changes/update-conditions.js";
import { planPki } from "../../src/topology/fabric/changes/pki/plan.js";
import { reconcileRevocations } from "../../src/topology/fabric/changes/pki/revocation.js";
import { unrecordedRevocations } from "../../src/topology/fabric/health/drift/revocations.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { issueCrl } from "../support/protocols/blocks/signed.js";
import { storedAction, storedRecord, storedStatus } from "../support/state/stored.js";
import { testCa } from "../support/test-ca.js";
import { fabricPlanOf, referenceStack } from "../support/topology/stack.js";

const identity = "Eve@org1.example.com";
const date = "2026-01-02T03:04:05Z";
const ca = await testCa();
const eve = await ca.issue(identity);
const renewed = await ca.issue(identity, 24, eve.keyObject);
const rekeyed = await ca.issue(identity);
const admin = await ca.issue("Admin@org1.example.com");
const entry = { identity, key: summarize(eve.certificate).key, date, serials: [eve.serial] };
const database = (certificates: string[], revoked: Revocation[]) =>
  storedRecord("fabric-ca-database", { certificates, revoked });

function planWith(users: string[], revoked: Revocation[]) {
  const stack = referenceStack();
  Object.assign(stack.fabric.organizations.Org1 ?? {}, { users });
  return fabricPlanOf({ ...stack, fabric: { ...stack.fabric, revoked } }, "prod");
}

describe("the revocations that only a channel records", () => {
  const guide = readFileSync("docs/guides/disaster-recovery.md", "utf8");
  const bySerial = parse(/```yaml\n( +- identity:[^`]+)/.exec(guide)?.[1] ?? "") as Revocation[];
  const command = `Run npx consortium certs revoke ${identity} --key ${entry.key.slice(0, 19)}`;
  test.each([
    { at: "nowhere else", serial: eve.serial, file: [], state: [], remedy: command },
    { at: "in the stack file", serial: eve.serial, file: [entry], state: [] },
    { at: "in the state", serial: eve.serial, file: [], state: [entry] },
    { at: "for another certificate of the key", serial: renewed.serial, file: [entry], state: [] },
    {
      at: "nowhere, like its certificate",
      serial: "5f3a9c",
      file: [],
      state: [],
      remedy: "Restore in place",
    },
    { at: "as the documented entry", serial: "5f3a9c", file: bySerial, state: [] },
  ])("a revocation that is recorded $at", ({ serial, file, state, remedy }) => {
    const plan = planWith(["Eve"], file);
    const issued = issuedIn(storedStatus([...eve.state, database([renewed.certificate], state)]));
    const settings = [`MSP/Org1MSP/CRL/${serial}`, "MSP/ForeignMSP/CRL/1", "MSP/Org1MSP/NodeOUs"];
    expect(reconcileRevocations(plan, issued).findings).toEqual([]);
    expect(unrecordedRevocations(plan.networks.fabric, issued, settings)).toEqual(
      remedy ? [expect.stringContaining(remedy)] : [],
    );
  });
});

describe("validating the stack file against the state", () => {
  test.each([
    { change: "none", users: ["Eve"], revoked: [], rules: [] },
    { change: "user removed", users: [], revoked: [], rules: ["user-not-revoked"] },
    { change: "user renamed", users: ["eve"], revoked: [], rules: ["user-not-revoked"] },
    { change: "user revoked and removed", users: [], revoked: [entry], rules: [] },
    {
      change: "another identity's serial",
      users: [],
      revoked: [{ ...entry, serials: [admin.serial] }],
      rules: ["revocation-mismatch"],
    },
    {
      change: "mistyped key",
      users: ["Eve"],
      revoked: [{ ...entry, key: `sha256:${"0".repeat(64)}` }],
      rules: ["revocation-mismatch"],
    },
    {
      change: "mistyped identity",
      users: ["Eve"],
      revoked: [{ ...entry, identity: "Eve@org5.example.com" }],
      rules: ["revocation-mismatch"],
    },
  ])("reports the rules $rules for the change $change", ({ users, revoked, rules }) => {
    const { findings } = reconcileRevocations(
      planWith(users, revoked),
      issuedIn(storedStatus([...eve.state, ...admin.state])),
    );
    expect(findings.map(({ rule }) => rule)).toEqual(rules);
  });

  test("revoking only a user's previous key does not allow the user to be removed", () => {
    const issued = issuedIn(storedStatus([...rekeyed.state, database([eve.certificate], [entry])]));
    expect(reconcileRevocations(planWith([], [entry]), issued).findings).toMatchObject([
      { rule: "user-not-revoked" },
    ]);
  });

  test("a certificate that is renewed after `certs revoke` has run is also revoked", () => {
    const { plan } = reconcileRevocations(planWith([], [entry]), issuedIn(storedStatus(renewed.state)));
    expect(plan.networks.fabric.revoked[0]?.serials).toEqual([eve.serial, renewed.serial].sort());
  });

  test("deleting an applied revocation from the stack file changes nothing", () => {
    const issued = issuedIn(storedStatus([database([eve.certificate], [entry])]));
    const { plan } = reconcileRevocations(planWith([], []), issued);
    expect(plan).toEqual(reconcileRevocations(planWith([], [entry]), issued).plan);
  });

  const ofAdmin = { ...entry, identity: "Admin@org1.example.com", key: "sha256:a", serials: ["a"] };
  const ofPeer = { ...entry, identity: "peer9.org1.example.com", key: "sha256:b", serials: ["b"] };
  test.each([
    { of: "a user", recorded: {}, added: [entry], listed: [] },
    { of: "an admin", recorded: {}, added: [ofAdmin], listed: [ofAdmin] },
    { of: "a node and a user", recorded: {}, added: [entry, ofPeer], listed: [ofPeer] },
    { of: "a user, after an admin", recorded: { revoked: [ofAdmin] }, added: [entry], listed: [ofAdmin] },
    { of: "a user, by 0.3.0", recorded: { revoked: [entry] }, added: [], listed: [entry] },
  ])("the revocation of $of: only the organisation's nodes list $listed.length", (row) => {
    const update = (input: object, added: Revocation[]) => {
      const status = storedStatus([storedRecord("fabric-ca-database", input)]);
      const written = planWith([], []);
      const networks = { fabric: { ...written.networks.fabric, revoked: added } };
      const { plan } = reconcileRevocations({ ...written, networks }, issuedIn(status));
      const { organizations, database } = planPki(
        plan,
        status,
        plainUpdate(new Date(date), () => false),
      );
      const crls = organizations.find(({ organization }) => organization.name === "Org1")?.crls;
      const holders = plan.quorums
        .flatMap(({ members }) => members)
        .filter(({ files }) => files.some(({ path }) => path.endsWith("/msp/crls/crl.pem")));
      return { database, crls, holders: holders.map(({ name }) => name) };
    };
    const first = update({ certificates: [], revoked: [], ...row.recorded }, row.added);
    expect(first.crls).toEqual({
      local: row.listed,
      published: [...(row.recorded.revoked ?? []), ...row.added],
    });
    expect(first.holders).toEqual(row.listed.length > 0 ? ["peer0.org1.example.com"] : []);
    expect(update(first.database, [])).toEqual(first);
  });

  test.each([
    { type: "etcdraft", node: "orderer0", rules: [] },
    { type: "BFT", node: "orderer0", rules: ["revoked-consenter"] },
    { type: "BFT", node: "leaving", rules: ["revoked-consenter"] },
    { type: "BFT", node: "removed", rules: [] },
  ] as const)(
    "revoking orderer $node with consensus type $type reports the rules $rules",
    async ({ type, node, rules }) => {
      const orderer = await ca.issue(`${node}.example.com`);
      const applied = storedAction("fabric:ChannelConfig", { orderers: [{ name: "leaving.example.com" }] });
      const { name, key, serial } = summarize(orderer.certificate);
      const stack = referenceStack();
      const { organization, orderers } = stack.fabric.ordering;
      const revoked = [{ identity: name, key, date, serials: [serial] }];
      const plan = fabricPlanOf(
        {
          ...stack,
          fabric: { ...stack.fabric, version: "3.1", ordering: { type, organization, orderers }, revoked },
        },
        "prod",
      );
      expect(
        reconcileRevocations(plan, issuedIn(storedStatus([...orderer.state, applied]))).findings.map(
          ({ rule }) => rule,
        ),
      ).toEqual(rules);
    },
  );
});

describe("certs revoke", () => {
  const issued = issuedIn(
    storedStatus([...renewed.state, ...admin.state, database([eve.certificate, rekeyed.certificate], [])]),
  );
  const inventory = {
    fabric: planWith([], []).networks.fabric,
    issued,
    current: [],
    identities: issued.certificates.map(summarize),
    created: new Map(),
  };

  test.each([
    { key: "", serials: [eve.serial, renewed.serial, rekeyed.serial] },
    { key: entry.key.slice(0, 19), serials: [eve.serial, renewed.serial] },
  ])("revokes every certificate of the selected keys (%#)", ({ key, serials }) => {
    const { revoked, warnings } = planRevocation(inventory, identity, key, new Date());
    expect(revoked.flatMap((one) => one.serials).sort()).toEqual(serials.sort());
    expect(warnings).toEqual([]);
  });

  test.each([
    { name: "Eve", key: "", message: 'did you mean "Eve@org1.example.com"?' },
    { name: "Eva@org1.example.com", key: "", message: 'did you mean "Eve@org1.example.com"?' },
    { name: "kafka1", key: "", message: "no such user" },
    { name: identity, key: "sha256:", message: "must match one of its keys" },
  ])("fails for identity $name with key $key", ({ name, key, message }) => {
    expect(planRevocation(inventory, name, key, new Date())).toMatchObject({
      refused: expect.stringContaining(message),
      revoked: [],
    });
  });

  test.each([
    { steps: [], status: "pending" },
    { steps: [storedAction("fabric:Revocations", { serials: [eve.serial] })], status: "revoked" },
  ])(
    "certs list shows the status $status, because a revocation is pending until its last step succeeds",
    ({ steps, status }) => {
      const rows = listCertificates(
        { ...inventory, issued: issuedIn(storedStatus([database([eve.certificate], [entry]), ...steps])) },
        new Date(),
      );
      expect(rows.find(({ serial }) => serial === eve.serial)?.status).toBe(status);
    },
  );

  test("warns when a key is older than its known certificates", () => {
    const created = new Map([[`${identity}-key`, "2020-01-01T00:00:00Z"]]);
    expect(planRevocation({ ...inventory, created }, identity, "", new Date()).warnings).toEqual([
      expect.stringContaining("Earlier certificates are NOT revoked"),
    ]);
  });

  test.each(["Pulumi.dev.yaml", "Pulumi.prod.yaml"])("only adds lines to %s", (file) => {
    const text = readFileSync(file, "utf8");
    const edited = withSetting(text, "fabric", "revoked", [entry]);
    expect(edited.replace(/^ {4}revoked:\n( {6}.*\n)+/m, "")).toBe(text);
    expect(parse(edited, { version: "1.1" }).config["consortium:fabric"].revoked).toEqual([entry]);
  });

  test.each([
    "{ version: a }",
    "\n    version: a # why\n    # more",
    "\n    revoked: [] # none\n    version: a",
    "\r\n    revoked:\r\n    - old\r\n    # why\r\n    version: a\r",
  ])("replaces the revocation list when it edits the YAML %j a second time", (fabric) => {
    const once = withSetting(`config:\n  consortium:fabric: ${fabric}\n  other: b\n`, "fabric", "revoked", [
      { ...entry, serials: ["1"] },
    ]);
    expect(parse(withSetting(once, "fabric", "revoked", [entry])).config).toEqual({
      "consortium:fabric": { version: "a", revoked: [entry] },
      other: "b",
    });
  });

  test("edits settings that pulumi config set stored as JSON", () => {
    const edited = withSetting(`config:\n  consortium:fabric: '{"version":"2.5"}'\n`, "fabric", "revoked", [
      entry,
    ]);
    expect(JSON.parse(parse(edited).config["consortium:fabric"])).toEqual({
      version: "2.5",
      revoked: [entry],
    });
  });
});

test("the CRL is deterministic, and OpenSSL enforces it", () => {
  const revoked = [{ ...entry, serials: [eve.serial, "ff01", "abc"] }];
  const crl = issueCrl(ca, revoked);
  expect(issueCrl(ca, revoked)).toBe(crl);
  const trusted = join(mkdtempSync(join(tmpdir(), "crl-")), "ca.pem");
  writeFileSync(trusted, ca.certificate + crl);
  const openssl = (input: string, ...args: string[]) => spawnSync("openssl", args, { input }).output.join("");
  expect(openssl(eve.certificate, "verify", "-crl_check", "-CAfile", trusted)).toContain(
    "certificate revoked",
  );
  expect(openssl(admin.certificate, "verify", "-crl_check", "-CAfile", trusted)).toContain("OK");
  expect(openssl(crl, "crl", "-text")).toMatch(
    /Authority Key Identifier.*Serial Number: FF01.*Serial Number: 0ABC/s,
  );
});

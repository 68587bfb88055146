import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { readerOf } from "../../src/actions/fabric/reader.js";
import { checkRevision } from "../../src/actions/revision.js";
import { SignerError } from "../../src/actions/signer-error.js";
import * as prompts from "../../src/cli/output/prompt.js";
import { readOperations } from "../../src/operations/fabric/operations.js";
import * as currentState from "../../src/operations/stack/current-state.js";
import { openStack } from "../../src/operations/stack/open.js";
import * as crls from "../../src/protocols/fabric/pki/crl.js";
import { formatRecord } from "../../src/state/records.js";
import { settingsOutput, settingsType } from "../../src/state/settings.js";
import { knownRevocations } from "../../src/topology/fabric/changes/pki/known-revocations.js";
import { storedJournal, storedStatus } from "../support/state/stored.js";
import { ordererOrg } from "./support/channels.js";
import { certificates, withKeys } from "./support/revocations.js";
import { FakeStack } from "./support/stack.js";

const user = "User1@org1.example.com";
const admin = "Admin@org1.example.com";
const peer = "peer0.org1.example.com";

async function revoking(...identities: string[]) {
  const stack = new FakeStack();
  const network = withKeys(stack);
  for (const identity of identities) await stack.expectSuccess(`certs revoke ${identity}`);
  return { stack, ...network };
}

test("without a terminal, certs revoke only edits the file, and certs publish updates each channel once", async () => {
  const { stack, revokedIn } = await revoking(user);
  expect(stack.effects.all).toEqual([]);
  expect(await stack.expectSuccess("certs publish")).toContain(`trade has the revocations of ${user}`);
  expect(stack.effects.all.toSorted()).toEqual(["update audit", "update trade"]);
  expect(["trade", "audit"].map(revokedIn)).toEqual([[user], [user]]);
  expect(await stack.expectSuccess("certs publish")).toContain("every channel has the revocations already");
  expect(stack.effects.all).toEqual([]);
});

test.each([
  { answer: "yes", revoked: [user] },
  { answer: "", revoked: [] },
])("in a terminal, the answer '$answer' to certs revoke publishes $revoked", async ({ answer, revoked }) => {
  const { stack, revokedIn } = await revoking();
  const { isTTY } = process.stdin;
  process.stdin.isTTY = true;
  onTestFinished(() => void Object.assign(process.stdin, { isTTY }));
  const question = vi.fn().mockResolvedValueOnce(user).mockResolvedValueOnce(answer);
  vi.spyOn(prompts, "createPrompt").mockReturnValue({ question, [Symbol.dispose]() {} } as never);
  expect(await stack.run(`certs revoke ${user}`, [])).toMatchObject({ status: 0 });
  expect(question).toHaveBeenLastCalledWith(expect.stringContaining("Publish the revocation now?"));
  expect(revokedIn("trade")).toEqual(revoked);
});

test.each<[string, (stack: FakeStack) => unknown]>([
  ["a server is off", ({ nodes }) => Object.assign(nodes.get("peer1"), { isUnreachable: true })],
  ["another operator holds the lease", (stack) => Object.assign(stack, { isLeased: true })],
  ["a rebuild is unfinished", ({ resources }) => resources.push(storedJournal("recover node", "waiting"))],
  ["the image archives are missing", ({ images }) => images.mockRestore()],
])("a revocation is published although %s", async (_, arrange) => {
  const { stack, revokedIn } = await revoking(user);
  arrange(stack);
  await stack.expectSuccess("certs publish");
  expect(revokedIn("trade")).toEqual([user]);
});

test("a key that is in use is left to the update, until its node is stopped", async () => {
  const { stack, revokedIn } = await revoking(user, admin, peer);
  const { status, output } = await stack.run("certs publish");
  expect([status, revokedIn("trade")]).toEqual([3, [user]]);
  for (const identity of [admin, peer]) expect(output).toContain(`the key of ${identity} still works until`);
  stack.nodes.get("peer0").status = "exited";
  await stack.run("certs publish");
  expect(revokedIn("trade")).toEqual([user, peer]);
});

test("a channel that fails delays no other, and the command converges when it is repeated", async () => {
  const { stack, channels, revokedIn } = await revoking(user);
  channels.rejecting.add("audit");
  await stack.expectFailure("certs publish", `the revocation of ${user} is not in force in audit`);
  expect(["trade", "audit"].map(revokedIn)).toEqual([[user], []]);
  channels.rejecting.clear();
  await stack.expectSuccess("certs publish");
  expect(stack.effects.all).toEqual(["update audit"]);
});

test("a signer that fails delays no other organisation, and the output says whose key works", async () => {
  const { stack, revokedIn } = await revoking(user, "User1@example.com");
  const { crlOf } = crls;
  vi.spyOn(crls, "crlOf").mockImplementation((certificate, entries) => {
    if (certificate === ordererOrg.ca.pem) throw new SignerError("the signer failed");
    return crlOf(certificate, entries);
  });
  const { status, output } = await stack.run("certs publish");
  expect([status, revokedIn("trade")]).toEqual([1, [user]]);
  expect(output).toContain(`trade has the revocations of ${user}\n`);
  expect(output).toContain("the revocation of User1@example.com is not in force in trade");
});

test.each([
  { revoked: [], reader: "User1" },
  { revoked: [user], reader: "Admin" },
])("with $revoked revoked in the stack file, commands read as $reader", async ({ revoked, reader }) => {
  const { stack } = await revoking(...revoked);
  const identities = [admin, user].map((name) => [
    name.split("@")[0],
    { certificate: certificates.get(name)?.pem, key: "key" },
  ]);
  stack.outputs.operations = { organizations: [{ identities: Object.fromEntries(identities) }] };
  const { organizations } = await readOperations({
    stack: "dev",
    label: "dev",
    file: stack.file,
    folder: stack.folder,
  });
  expect(organizations.map(readerOf)).toEqual([reader]);
});

test("an entry with the key of another identity publishes nothing", async () => {
  const { stack } = await revoking(peer);
  writeFileSync(stack.file, readFileSync(stack.file, "utf8").replace(peer, user));
  await stack.expectRefusal("certs publish", "fabric.revoked");
});

test("unlike other commands, certs publish does not warn that the stack file has changes", async () => {
  const { stack } = await revoking(user);
  const gzip = settingsOutput({ plan: stack.plan, written: {}, settings: {} });
  stack.store("settings", settingsType, { gzip });
  stack.store(formatRecord.name, "pulumi:index:Stash", { input: formatRecord.input });
  stack.resources = stack.resources.filter(({ urn }) => !urn.endsWith("::container"));
  const warning = "the local settings differ";
  expect((await stack.run("service list")).output).toContain(warning);
  expect(await stack.expectSuccess("certs publish")).not.toContain(warning);
});

test("a stale state publishes nothing", async () => {
  const { stack } = await revoking(user);
  vi.spyOn(currentState, "refuseStaleComparison").mockRejectedValue(new Error("the state is out of date"));
  await stack.expectRefusal("certs publish", "out of date");
});

describe("after a published entry was deleted from the stack file,", () => {
  async function forgetting() {
    const { stack } = await revoking();
    const before = readFileSync(stack.file, "utf8");
    await stack.expectSuccess(`certs revoke ${user}`);
    await stack.expectSuccess("certs publish");
    writeFileSync(stack.file, before);
    const check = async (...accepted: string[]) => {
      const { file, folder } = stack;
      const { plan } = await openStack({ stack: "dev", label: "dev", file, folder }).desired();
      const revocations = knownRevocations(
        "dev",
        plan.networks.fabric,
        storedStatus(stack.resources),
        "stack file",
      );
      const spec = { stack: "dev", servers: plan.servers, network: "3f9a", journalSerial: 0, revocations };
      return checkRevision.run(spec, {}, undefined, () => accepted).then(() => "passes", String);
    };
    return { stack, check };
  }

  test("an update is refused until the command that it names has run", async () => {
    const { stack, check } = await forgetting();
    const [, remedy] = /Run: npx consortium (certs revoke User1@org1\S+ --key \S+)/.exec(await check()) ?? [];
    await stack.expectSuccess(remedy);
    expect(await check()).toBe("passes");
  });

  test("only the acceptance that the refusal names deletes the record", async () => {
    const { check } = await forgetting();
    expect(await check("revoked-keys")).toContain("CONSORTIUM_ACCEPT=dev:dropped-revocations");
    expect([await check("dropped-revocations"), await check()]).toEqual(["passes", "passes"]);
  });

  test.each([
    { record: [{ identity: user, serial: "1234" }], result: `Put the entry of ${user} back` },
    { record: [{ identity: "Eve@gone.example.com", serial: "1234" }], result: "passes" },
    { record: [{ identity: "constructor", serial: "__proto__" }], result: "passes" },
    { record: { not: "a list" }, result: "passes" },
  ])("the record $record gives: $result", async ({ record, result }) => {
    const { stack, check } = await forgetting();
    for (const name of stack.records.keys()) stack.records.set(name, record);
    expect(await check()).toContain(result);
  });
});

const recorded = (stack: FakeStack) => stack.records.get("o1 revocations");

test("a revocation is recorded before it is submitted, and again by a run that finds it in force", async () => {
  const { stack } = await revoking(user);
  let atSubmission: unknown;
  stack.effects.before("update trade", () => {
    atSubmission = recorded(stack);
  });
  await stack.expectSuccess("certs publish");
  expect(atSubmission).toMatchObject([{ identity: user }]);
  stack.records.clear();
  await stack.expectSuccess("certs publish");
  expect(recorded(stack)).toMatchObject([{ identity: user }]);
});

test("a revocation that cannot be signed is not recorded, so its entry can be withdrawn", async () => {
  const { stack } = await revoking(user);
  vi.spyOn(crls, "crlOf").mockImplementation(() => {
    throw new SignerError("the signer failed");
  });
  await stack.expectFailure("certs publish", "is not in force in trade");
  expect(recorded(stack)).toBeUndefined();
});

test.each([
  "requires that key [Value] MSP be at version 1, but it is currently at version 2",
  "attempt to set key [Value] MSP to version 2, but key is at version 2",
])("two publications at once succeed if the orderer says: %s", async (conflict) => {
  const { stack, channels, revokedIn } = await revoking(user);
  channels.conflict = conflict;
  const both = await Promise.all([stack.run("certs publish"), stack.run("certs publish")]);
  expect([...both.map(({ status }) => status), revokedIn("trade")]).toEqual([0, 0, [user]]);
});

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Revocation } from "../../../src/config/fabric/certificates.js";
import { fingerprintOf, summarize } from "../../../src/protocols/formats/certificate-summary.js";
import { statusIn } from "../../../src/state/status.js";
import { isClient } from "../../../src/topology/fabric/changes/pki/issued.js";
import { changedContainers } from "../../e2e/support/hosts.js";
import { GatewayPeer, peersOf, type UserCredentials } from "../../support/load/gateway-peer.js";
import { type Edit, organizationOf, redefineChaincode } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";

const eve = "Eve@org5.example.com";
const admin = "Admin@org5.example.com";
/** This peer restarts second, when the organisation's other peer already rejects this peer's revoked certificate. */
const peer = "foo27.org5.example.com";

const withoutEve: Edit = (config) => {
  organizationOf(config, "Org5").users = ["User1"];
};

const withLaterChannel: Edit = (config) => {
  const fabric = config["consortium:fabric"];
  fabric.channels = { ...fabric.channels, later: { organizations: ["Org1", "Org5"] } };
};

export const revoked: Scenario = {
  name: "revoked",
  title:
    "a user with a renewed certificate, two admins, a peer and an orderer are revoked; then the stack file is reverted and a channel is added",
  holds:
    "both channels reject the stolen certificates, and the local MSPs those of admins and nodes; revoking the user restarts nothing; nothing is lost",
  starts: "network",
  testEnv: "raftKept",
  async run(stage) {
    const { testEnv, findings } = stage;
    const stolen = await steal(testEnv, [eve, admin, `${peer}-identity`]);

    await testEnv.configure(withoutEve);
    const remedy = /npx consortium (certs revoke .*)/.exec(await testEnv.pulumiError("preview"))?.[1];
    if (remedy === undefined) throw new Error("the preview allowed the removal of a user who is not revoked");
    const recorded = await testEnv.stack.consortium<{ revoked: Revocation[] }>(
      ...remedy.trim().split(" "),
      "--yes",
    );

    // Meanwhile, another operator, whose stack file lacks the revocation, renews the certificate.
    await testEnv.configure();
    await testEnv.up("--replace", `**::${eve}-cert`);
    stolen.push(...(await steal(testEnv, [eve])));
    findings.expect(stolen[0]?.certificate !== stolen.at(-1)?.certificate, "the certificate was not renewed");
    await expectAccess(stage, stolen, ["mychannel"], "granted");

    await testEnv.configure((config) => {
      withoutEve(config);
      config["consortium:fabric"].revoked = recorded.revoked;
    });
    const running = await testEnv.containers();
    await testEnv.up("--skip-preview=false");
    const forUser = changedContainers(running, await testEnv.containers());
    findings.expect(forUser.length === 0, `the revocation of a user replaced ${forUser.join(", ")}`);
    const ofEve = stolen.filter(({ name }) => name === eve);
    await expectAccess(stage, ofEve, ["mychannel"], "denied");
    // docs/reference/revocations.md states that the key can still list a peer's channels.
    await expectAccess(stage, ofEve, [], "granted");

    for (const identity of [admin, peer, "Admin@example.com", "orderer1.example.com"])
      await testEnv.stack.consortium("certs", "revoke", identity, "--yes");
    await underLoad("revoked", stage, async () => {
      await testEnv.up("--skip-preview=false");
    });
    await expectAccess(stage, stolen, ["mychannel"], "denied");
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));

    const before = await testEnv.containers();
    await testEnv.configurePermanently(withLaterChannel);
    await testEnv.up();
    const restarted = changedContainers(before, await testEnv.containers());
    findings.expect(restarted.length === 0, `reverting the file replaced ${restarted.join(", ")}`);
    await expectAccess(stage, stolen, ["mychannel", "later"], "denied");
    await expectAccess(stage, await steal(testEnv, [eve, admin]), ["mychannel", "later"], "granted");
    await testEnv.stack.consortium("drift");

    const old = join(testEnv.stack.temporary, "old-state.json");
    await writeFile(old, JSON.stringify(await testEnv.state()));
    const key = recorded.revoked[0]?.key.slice(0, 19) ?? "";
    await testEnv.stack.consortium("certs", "revoke", eve, "--key", key, "--from", old, "--yes");
    const listed = await testEnv.stack.consortium<{ name: string; status: string }[]>("certs", "list");
    const statuses = listed
      .filter(({ name }) => name === eve)
      .map(({ status }) => status)
      .join();
    findings.expect(statuses.endsWith("revoked,revoked,valid"), `certs list shows ${eve} as ${statuses}`);
  },
};

export const revokedDespiteCollections: Scenario = {
  name: "revoked-despite-collections",
  title:
    "users are revoked while a collections file is malformed, names a foreign organisation, or drops a collection",
  holds:
    "the stolen certificates are rejected; no container changes; the update succeeds with the deployed file",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    const collectionsFile = join(testEnv.stack.folder, "collections.json");
    const write = (text: string) => writeFile(collectionsFile, text);
    const sharedWith = (mspId: string) =>
      JSON.stringify([
        {
          name: "prices",
          policy: `OR('Org1MSP.member','${mspId}.member')`,
          memberOnlyRead: true,
          memberOnlyWrite: true,
        },
      ]);
    const mistakes = { Ann: "[", Bob: sharedWith("NoMSP"), Eve: "[]" };
    await write(sharedWith("Org5MSP"));
    await testEnv.configurePermanently((config) => {
      organizationOf(config, "Org5").users = ["User1", ...Object.keys(mistakes)];
      redefineChaincode(config, { sequence: 1, collectionsFile });
    });
    await testEnv.up();
    const before = await testEnv.containers();
    for (const [user, text] of Object.entries(mistakes)) {
      const identity = `${user}@org5.example.com`;
      const stolen = await steal(testEnv, [identity]);
      await expectAccess(stage, stolen, ["mychannel"], "granted");
      await write(text);
      await testEnv.stack.consortium("certs", "revoke", identity, "--yes");
      findings.expectOutput(await testEnv.pulumiError("preview"), "npx consortium certs publish");
      await testEnv.stack.consortium("certs", "publish", "--yes");
      await expectAccess(stage, stolen, ["mychannel"], "denied", false);
    }
    const changed = changedContainers(before, await testEnv.containers());
    findings.expect(changed.length === 0, `the refused updates replaced ${changed.join(", ")}`);
    await write(sharedWith("Org5MSP"));
    await testEnv.up();
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

export const kafkaRevoked: Scenario = {
  name: "kafka-revoked",
  title:
    "two admins and a peer are revoked, and a channel is added; then a user is revoked while that channel is removed from the stack file",
  holds: "both channels reject the stolen certificates, and the local MSPs those of admins and nodes",
  starts: "network",
  testEnv: "kafkaTls",
  async run(stage) {
    const { testEnv } = stage;
    const stolen = await steal(testEnv, [admin, `${peer}-identity`]);
    await expectAccess(stage, stolen, ["mychannel"], "granted");
    await testEnv.configurePermanently(withLaterChannel);
    for (const identity of [admin, peer, "Admin@example.com"])
      await testEnv.stack.consortium("certs", "revoke", identity, "--yes");
    await testEnv.up();
    await expectAccess(stage, stolen, ["mychannel", "later"], "denied");
    const user = await steal(testEnv, ["User1@org5.example.com"]);
    await expectAccess(stage, user, ["mychannel", "later"], "granted");

    await testEnv.configure((config) => {
      delete config["consortium:fabric"].channels?.later;
    });
    await testEnv.stack.consortium("certs", "revoke", "User1@org5.example.com", "--yes");
    await testEnv.up();
    await expectAccess(stage, user, ["mychannel", "later"], "denied");
    await testEnv.up("--expect-no-changes");
  },
};

export type Credentials = UserCredentials & { readonly name: string; readonly isRetired?: true };

/** Marks credentials whose CA a rotation removes. */
export const retired = (all: readonly Credentials[]): Credentials[] =>
  all.map((one) => ({ ...one, isRetired: true }));

/** Reads the current certificates and keys of Org5 identities, by resource name prefix. */
export async function steal({ stack }: TestEnvironment, names: readonly string[]): Promise<Credentials[]> {
  const { stdout } = await stack.pulumiUnlogged("stack", "export", "--show-secrets", "--stack", stack.name);
  const { keyResources } = statusIn(JSON.parse(stdout));
  return names.map((name) => {
    const certificate = String(keyResources.get(`${name}-cert`)?.certificate);
    const key = [...keyResources.values()].find(
      ({ publicKey }) => publicKey && fingerprintOf(publicKey) === summarize(certificate).key,
    );
    return { name, mspId: "Org5MSP", certificate, key: String(key?.privateKey()) };
  });
}

/**
 * Queries every peer on each channel. With `localMsp`, also queries Org5's peers without a channel. That query is left out
 * for a revoked user, whom no local CRL lists.
 */
export async function expectAccess(
  { testEnv, findings }: ScenarioContext,
  identities: readonly Credentials[],
  channels: readonly string[],
  expected: "granted" | "denied",
  localMsp = true,
): Promise<void> {
  const targets = (await testEnv.operations()).organizations.flatMap((organization) =>
    peersOf(organization).flatMap((node) =>
      [...channels, ...(localMsp && organization.name === "Org5" ? [""] : [])].map((channel) => ({
        node,
        channel,
      })),
    ),
  );
  let queries = 0;
  for (const identity of identities)
    for (const { node, channel } of targets) {
      if (!channel && expected === "denied" && isClient(identity.name) && !identity.isRetired) continue;
      queries += 1;
      const connection = new GatewayPeer(node, identity);
      const query = channel
        ? connection.query(channel, "qscc", ["GetChainInfo", channel])
        : connection.query("", "cscc", ["GetChannels"]);
      const result = await query.then(
        (response) => ("refused" in response ? response.refused : "access granted"),
        String,
      );
      connection.close();
      findings.expect(
        result.includes(`access ${expected}`),
        `${identity.name} at ${node.name}, ${channel || "local MSP"}: ${result}`,
      );
    }
  findings.note(`ran ${queries} queries for which access must be ${expected}`);
}

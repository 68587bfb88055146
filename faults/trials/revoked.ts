import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Revocation } from "../../config/fabric/certificates.js";
import { revealed } from "../../ops/revealed.js";
import { nameIn, type StateExport } from "../../ops/state.js";
import { changed } from "../../test/e2e/support/hosts.js";
import { GatewayPeer, type Person, peersOf } from "../../test/load/gateway-peer.js";
import { type Bed, summaryText } from "../bed.js";
import { type Edit, organizationOf } from "../edits.js";
import type { Stage, Trial } from "../trial.js";
import { underLoad } from "../under-load.js";

const eve = "Eve@org5.example.com";
const admin = "Admin@org5.example.com";
/** Restarts after its sibling, which by then rejects it. */
const peer = "foo27.org5.example.com";

const withoutEve: Edit = (config) => {
  organizationOf(config, "Org5").users = ["User1"];
};

const withLaterChannel: Edit = (config) => {
  const fabric = config["consortium:fabric"];
  fabric.channels = { ...fabric.channels, later: { organizations: ["Org1", "Org5"] } };
};

export const revoked: Trial = {
  name: "revoked",
  title:
    "a renewed user, two admins, a peer and an orderer are revoked; then the stack file is reverted and a channel added",
  holds: "the stolen certificates are rejected by both channels and the local MSPs; nothing is lost",
  starts: "network",
  bed: "raftKept",
  async run(stage) {
    const { bed, findings } = stage;
    const stolen = await steal(bed, [eve, admin, `${peer}-identity`]);

    await bed.configure(withoutEve);
    const remedy = /\.\/consortium (certs revoke .*)/.exec(await bed.refusal("preview"))?.[1];
    if (remedy === undefined) throw new Error("removing a user who is not revoked was not refused");
    const recorded = await bed.stack.consortium<{ revoked: Revocation[] }>(
      ...remedy.trim().split(" "),
      "--yes",
    );

    // A colleague, whose stack file lacks the entry, renews the certificate meanwhile.
    await bed.configure();
    await bed.up("--replace", `**::${eve}-cert`);
    stolen.push(...(await steal(bed, [eve])));
    findings.expect(stolen[0]?.certificate !== stolen.at(-1)?.certificate, "the certificate was not renewed");
    await expectAccess(stage, stolen, ["mychannel"], "granted");

    await bed.configure((config) => {
      withoutEve(config);
      config["consortium:fabric"].revoked = recorded.revoked;
    });
    for (const identity of [admin, peer, "Admin@example.com", "orderer1.example.com"])
      await bed.stack.consortium("certs", "revoke", identity, "--yes");
    await underLoad("revoked", stage, async () => {
      await bed.up("--skip-preview=false");
    });
    await expectAccess(stage, stolen, ["mychannel"], "denied");
    findings.rerun(summaryText((await bed.up("--expect-no-changes")).text));

    const before = await bed.containers();
    await bed.change(withLaterChannel);
    await bed.up();
    const restarted = changed(before, await bed.containers());
    findings.expect(restarted.length === 0, `reverting the file replaced ${restarted.join(", ")}`);
    await expectAccess(stage, stolen, ["mychannel", "later"], "denied");
    await expectAccess(stage, await steal(bed, [eve, admin]), ["mychannel", "later"], "granted");
    await bed.stack.consortium("drift");

    const old = join(bed.stack.temporary, "old-state.json");
    await writeFile(old, JSON.stringify(await bed.state()));
    const key = recorded.revoked[0]?.key.slice(0, 19) ?? "";
    await bed.stack.consortium("certs", "revoke", eve, "--key", key, "--from", old, "--yes");
    const listed = await bed.stack.consortium<{ name: string; status: string }[]>("certs", "list");
    const statuses = listed
      .filter(({ name }) => name === eve)
      .map(({ status }) => status)
      .join();
    findings.expect(statuses.endsWith("revoked,revoked,valid"), `certs list shows ${eve} as ${statuses}`);
  },
};

export const kafkaRevoked: Trial = {
  name: "kafka-revoked",
  title:
    "two admins and a peer are revoked, and a channel is added; then a user is revoked while that channel is removed from the stack file",
  holds: "the stolen certificates are rejected by both channels and the local MSPs",
  starts: "network",
  bed: "kafkaTls",
  async run(stage) {
    const { bed } = stage;
    const stolen = await steal(bed, [admin, `${peer}-identity`]);
    await expectAccess(stage, stolen, ["mychannel"], "granted");
    await bed.change(withLaterChannel);
    for (const identity of [admin, peer, "Admin@example.com"])
      await bed.stack.consortium("certs", "revoke", identity, "--yes");
    await bed.up();
    await expectAccess(stage, stolen, ["mychannel", "later"], "denied");
    const user = await steal(bed, ["User1@org5.example.com"]);
    await expectAccess(stage, user, ["mychannel", "later"], "granted");

    await bed.configure((config) => {
      delete config["consortium:fabric"].channels?.later;
    });
    await bed.stack.consortium("certs", "revoke", "User1@org5.example.com", "--yes");
    await bed.up();
    await expectAccess(stage, user, ["mychannel", "later"], "denied");
    await bed.up("--expect-no-changes");
  },
};

type Credentials = Person & { readonly name: string };

/** Reads the current certificates and keys of Org5 identities, by resource name prefix. */
async function steal({ stack }: Bed, names: readonly string[]): Promise<Credentials[]> {
  const { stdout } = await stack.silently("stack", "export", "--show-secrets", "--stack", stack.name);
  const resources = (JSON.parse(stdout) as StateExport).deployment?.resources ?? [];
  const find = (name: string) => resources.find(({ urn }) => nameIn(urn) === name);
  return names.map((name) => ({
    name,
    mspId: "Org5MSP",
    certificate: String(find(`${name}-cert`)?.outputs?.certPem),
    key: String(revealed(find(`${name}-request`)?.inputs?.privateKeyPem)),
  }));
}

/** Queries every peer on each channel, and Org5's peers without a channel, which tests the local MSP. */
async function expectAccess(
  { bed, findings }: Stage,
  identities: readonly Credentials[],
  channels: readonly string[],
  expected: "granted" | "denied",
): Promise<void> {
  const targets = (await bed.operations()).organizations.flatMap((organization) =>
    peersOf(organization).flatMap((node) =>
      [...channels, ...(organization.name === "Org5" ? [""] : [])].map((channel) => ({ node, channel })),
    ),
  );
  for (const identity of identities)
    for (const { node, channel } of targets) {
      const connection = new GatewayPeer(node, identity);
      const query = channel
        ? connection.query(channel, "qscc", ["GetChainInfo", channel])
        : connection.query("", "cscc", ["GetChannels"]);
      const result = await query.then(
        (answer) => ("refused" in answer ? answer.refused : "access granted"),
        String,
      );
      connection.close();
      findings.expect(
        result.includes(`access ${expected}`),
        `${identity.name} at ${node.name}, ${channel || "local MSP"}: ${result}`,
      );
    }
  findings.note(`${identities.length * targets.length} queries that must be ${expected}`);
}

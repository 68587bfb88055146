import { isIP } from "node:net";
import { bundleCommand } from "../../health/exports.js";
import type { PlannedExport } from "../../network-type.js";
import { mspCaFiles, nodeOUs } from "./material.js";
import { monitorUser } from "./organizations.js";
import { type ConnectionProfile, type ProfileIdentity, withUrls } from "./profile.js";
import type { FabricPlan } from "./types.js";

/** One identity of an organisation, with its connection details. `key` is empty if the user holds its own. */
export interface Application extends ProfileIdentity {
  readonly user: string;
  readonly key: string;
  /** The organisation's profile, without keys. */
  readonly profile: ConnectionProfile;
  /** Certificate of the organisation's identity CA, PEM. */
  readonly caCertificate: string;
  /** Names of the chaincodes, by channel. */
  readonly chaincodes: Readonly<Record<string, readonly string[]>>;
}

/** The only secret file of a bundle. */
export const keyFile = "msp/keystore/key.pem";

/** The only file of a bundle that a renewal changes. */
export const certificateFile = "msp/signcerts/cert.pem";

/** Returns the admins and users of the organisations that have a bundle. */
export function exportableUsers({ organizations, revoked }: FabricPlan): PlannedExport[] {
  return organizations.flatMap(({ name, domain, users, signer }) =>
    [...(signer ? [] : ["Admin"]), ...users].map((user) => {
      const certificate = `${user}@${domain}`;
      const isListed = user !== "Admin" && !(signer && user === monitorUser);
      return {
        certificate,
        command: bundleCommand(`${name} --user ${user}`),
        revokedKeys: revoked.filter(({ identity }) => identity === certificate).map(({ key }) => key),
        ...(isListed && { resource: `${certificate}-cert` }),
      };
    }),
  );
}

/** Returns an application's files by path. Peer and orderer certificates are separate (Huawei BCS guide, 2.8). */
export function sdkBundle(application: Application): Record<string, string> {
  const { profile, certificate, key, caCertificate } = application;
  return {
    "README.md": readme(application),
    ...connectionFiles(profile),
    "msp/config.yaml": nodeOUs,
    ...mspCaFiles(caCertificate),
    [certificateFile]: certificate,
    ...(key === "" ? {} : { [keyFile]: key }),
  };
}

/** Returns the files with which any identity of an organisation connects. */
export function connectionFiles(profile: ConnectionProfile): Record<string, string> {
  const json = (value: ConnectionProfile) => `${JSON.stringify(value, undefined, 2)}\n`;
  const inside = withUrls(profile, (_name, { url, insideUrl = url }) => ({ url: insideUrl }));
  const [ownPeer = ""] = profile.organizations[profile.client.organization]?.peers ?? [];
  const caTls = Object.values(profile.certificateAuthorities ?? {}).flatMap((one) => one.tlsCACerts.pem);
  return {
    "connection.json": json(profile),
    ...(hasInside(profile) ? { "connection-inside.json": json(inside) } : {}),
    hosts: hostsFile(profile),
    ...(caTls.length > 0 ? { "ca/tlsca.pem": [...new Set(caTls)].join("") } : {}),
    "peers/tlsca.pem": profile.peers[ownPeer]?.tlsCACerts.pem ?? "",
    "orderers/tlsca.pem": [...new Set(Object.values(profile.orderers).map((one) => one.tlsCACerts.pem))].join(
      "",
    ),
  };
}

/** Service discovery returns nodes by the names in the channel's configuration, which may be in no DNS. */
function hostsFile({ orderers, peers, certificateAuthorities = {} }: ConnectionProfile): string {
  const lines = Object.values({ ...orderers, ...peers }).flatMap(
    ({ url, grpcOptions: { hostnameOverride } }) => {
      const { hostname } = new URL(url);
      return isIP(hostname) && !isIP(hostnameOverride) ? `${hostname} ${hostnameOverride}\n` : [];
    },
  );
  const cas = Object.entries(certificateAuthorities).flatMap(([name, { address = "" }]) =>
    isIP(address) ? `${address} ${name}\n` : [],
  );
  return [...new Set([...lines, ...cas])].join("");
}

function hasInside({ peers, orderers, certificateAuthorities }: ConnectionProfile): boolean {
  return Object.values({ ...peers, ...orderers, ...certificateAuthorities }).some(
    ({ insideUrl }) => insideUrl !== undefined,
  );
}

function readme({ user, key, profile, chaincodes }: Application): string {
  const { organization } = profile.client;
  const channels = Object.keys(profile.channels).map(
    (name) => `- ${name}: ${chaincodes[name]?.join(", ") || "no chaincode"}`,
  );
  const inside =
    "| `connection-inside.json` | the connection profile for applications inside the cluster or the servers' network. On a cluster, service discovery works only there |\n";
  const ca = "| `ca/tlsca.pem` | the TLS CA certificates of the Fabric CA servers in `connection.json` |\n";
  return `# ${user} of ${organization}

${key === "" ? `Copy the private key of your CSR to \`${keyFile}\`. ` : ""}Anyone with \`${keyFile}\` can act as ${user} of ${profile.organizations[organization]?.mspid}. Keep it secret.

| File | Description |
|-|-|
| \`connection.json\` | the connection profile: addresses of the peers and orderers. It holds no key |
${hasInside(profile) ? inside : ""}| \`hosts\` | lines for /etc/hosts. fabric-network needs them for service discovery, and fabric-gateway-java 2.2 and fabric-sdk-go always. The Gateway SDKs do not |
| \`msp/\` | the identity, in the layout for \`CORE_PEER_MSPCONFIGPATH\` |
| \`peers/tlsca.pem\` | the TLS CA certificate of the organisation's peers |
| \`orderers/tlsca.pem\` | the TLS CA certificate of the orderers. Fabric Gateway clients do not need it |
${profile.certificateAuthorities ? ca : ""}
Channels and their chaincodes:

${channels.join("\n") || "- none"}

## A first transaction

Connect to a peer's \`url\` with the peer's name as the TLS server name (SNI). Save this as \`call.mjs\` in this directory:

\`\`\`js
import { createPrivateKey } from "node:crypto";
import { readFileSync } from "node:fs";
import grpc from "@grpc/grpc-js";
import { connect, signers } from "@hyperledger/fabric-gateway";

const [channel, chaincode, ...call] = process.argv.slice(2);
const profile = JSON.parse(readFileSync("connection.json"));
const tls = grpc.credentials.createSsl(readFileSync("peers/tlsca.pem"));
// Use the first peer that accepts a connection.
let client;
for (const [peer, { eventSource }] of Object.entries(profile.channels[channel].peers)) {
  if (!eventSource) continue; // another organisation's peer
  client = new grpc.Client(new URL(profile.peers[peer].url).host, tls, { "grpc.ssl_target_name_override": peer });
  if (await new Promise((resolve) => client.waitForReady(Date.now() + 5000, (error) => resolve(!error)))) break;
  client.close();
  client = undefined;
}
if (!client) throw new Error("no peer of the channel is reachable");
const { mspid } = profile.organizations[profile.client.organization];
const gateway = connect({
  client,
  identity: { mspId: mspid, credentials: readFileSync("msp/signcerts/cert.pem") },
  signer: signers.newPrivateKeySigner(createPrivateKey(readFileSync("${keyFile}"))),
});
const answer = await gateway.getNetwork(channel).getContract(chaincode).submitTransaction(...call);
console.log("committed", Buffer.from(answer).toString());
client.close();
\`\`\`

\`\`\`sh
npm install @hyperledger/fabric-gateway@1.10 @grpc/grpc-js
node call.mjs CHANNEL CHAINCODE FUNCTION ARGUMENT...
\`\`\`
`;
}

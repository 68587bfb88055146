import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { ConfigureChannelSecrets } from "../../../../src/actions/fabric/specs.js";
import type { Genesis, SigningIdentity } from "../../../../src/protocols/fabric/blocks/index.js";
import { cachePath } from "../../../../src/runtime/checkout.js";
import type { Runtime } from "../../../../src/runtime/runtime.js";
import type { ChannelOrderer } from "../../../../src/topology/fabric/state/specs.js";
import { raftChannel } from "../../protocols/blocks/network.js";
import { freePorts } from "../../runtime/ports.js";

const host = "127.0.0.1";
type Organization = "Orderer" | "Org1" | "Org2" | "Org3";

/** A runtime that opens TCP connections directly from this machine, without SSH. */
export const direct = {
  to: async () => ({
    async dial(address: string, port: number) {
      const socket = connect(port, address).setNoDelay();
      await once(socket, "connect");
      return socket;
    },
  }),
} as unknown as Runtime;

/** Three real Raft orderers as local processes, with certificates from `cryptogen` and OpenSSL. */
export class LoopbackOrderers {
  readonly orderers: ChannelOrderer[] = [];
  readonly processes: ChildProcess[] = [];
  readonly #folder = mkdtempSync(join(tmpdir(), "orderers-"));

  readonly #links: Server[] = [];

  /** @param bytesPerSecond limits what an orderer sends on each connection to its client port, as on a slow link */
  async start(bytesPerSecond?: number): Promise<void> {
    const organization = (Name: string, Count: number) => ({
      Name,
      Domain: Name.toLowerCase(),
      EnableNodeOUs: true,
      Template: { Count, SANS: [host] },
      Users: { Count: 2 },
    });
    const PeerOrgs = ["Org1", "Org2", "Org3"].map((name) => organization(name, 1));
    const config = join(this.#folder, "crypto.yaml");
    writeFileSync(config, JSON.stringify({ OrdererOrgs: [organization("Orderer", 3)], PeerOrgs }));
    execFileSync(cachePath("tools", "bin", "cryptogen"), [
      "generate",
      `--config=${config}`,
      `--output=${this.#folder}`,
    ]);
    const ports = await freePorts(9);
    for (const index of [0, 1, 2]) {
      const name = `orderer${index}.orderer`;
      const [ListenPort = 0, admin = 0, throttled = 0] = ports.slice(index * 3);
      if (bytesPerSecond) this.#links.push(slowLink(ListenPort, bytesPerSecond).listen(throttled, host));
      const port = bytesPerSecond ? throttled : ListenPort;
      const at = this.#path("Orderer", "orderers", name);
      const TLS = {
        Enabled: true,
        PrivateKey: `${at}/tls/server.key`,
        Certificate: `${at}/tls/server.crt`,
        RootCAs: [`${at}/tls/ca.crt`],
      };
      const settings = {
        General: {
          ListenAddress: host,
          ListenPort,
          TLS,
          BootstrapMethod: "none",
          LocalMSPDir: `${at}/msp`,
          LocalMSPID: "OrdererMSP",
          Cluster: { SendBufferSize: 100, ReplicationBufferSize: 1 },
        },
        FileLedger: { Location: `${at}/ledger` },
        Consensus: { WALDir: `${at}/wal`, SnapDir: `${at}/snapshots` },
        Admin: {
          ListenAddress: `${host}:${admin}`,
          TLS: { ...TLS, ClientAuthRequired: true, ClientRootCAs: TLS.RootCAs },
        },
        Operations: { ListenAddress: `${host}:0` },
        Metrics: { Provider: "disabled" },
        ChannelParticipation: { Enabled: true, MaxRequestBodySize: "1 MB" },
      };
      writeFileSync(`${at}/orderer.yaml`, JSON.stringify(settings));
      const env = { FABRIC_CFG_PATH: at, FABRIC_LOGGING_SPEC: "panic" };
      this.processes.push(
        spawn(cachePath("tools", "bin", "orderer"), { env, stdio: ["ignore", "ignore", "inherit"] }),
      );
      const { tlsCaCertificate } = this.organization("Orderer");
      this.orderers.push({
        name,
        host,
        port,
        tlsCaCertificate,
        organization: "Orderer",
        admin: { host, port: admin },
      } as ChannelOrderer);
    }
  }

  stop(): void {
    for (const link of this.#links) link.close();
    for (const process of this.processes) process.kill("SIGKILL");
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  organization(name: Organization) {
    const pem = (kind: string) => this.#read(name, kind, `${kind}.${name.toLowerCase()}-cert.pem`);
    return { mspId: `${name}MSP`, caCertificate: pem("ca"), tlsCaCertificate: pem("tlsca") };
  }

  /** @param name `Admin`, `User1`, `User2`, `peer0` or `orderer0` */
  identity(organization: Organization, name: string): SigningIdentity {
    const node = /^(peer|orderer)/.exec(name)?.[0];
    const full = `${name}${node ? "." : "@"}${organization.toLowerCase()}`;
    const file = (path: string) => this.#read(organization, `${node ?? "user"}s`, full, "msp", path);
    return {
      mspId: `${organization}MSP`,
      certificate: file(`signcerts/${full}-cert.pem`),
      privateKey: file("keystore/priv_sk"),
    };
  }

  get secrets(): ConfigureChannelSecrets {
    const members = ["Org1", "Org2", "Org3"] as const;
    const sender = this.identity("Orderer", "Admin");
    const tls = (file: string) => this.#read("Orderer", "users/Admin@orderer/tls", file);
    return {
      stack: "test",
      sender,
      admins: [sender, ...members.map((one) => this.identity(one, "Admin"))],
      nodes: [this.identity("Orderer", "orderer0"), ...members.map((one) => this.identity(one, "peer0"))],
      clients: { Orderer: { ca: tls("ca.crt"), certificate: tls("client.crt"), key: tls("client.key") } },
    };
  }

  /** Returns the genesis settings of a channel of Org1 and Org2 that uses the first `count` orderers, without `except`. */
  genesis(channel: string, count: number, except?: number): Genesis {
    const consenters = this.orderers
      .filter((_, index) => index < count && index !== except)
      .map(({ name, port }) => ({
        host,
        port,
        certificate: this.#read("Orderer", "orderers", name, "tls/server.crt"),
      }));
    const options = {
      tickInterval: 100,
      electionTick: 20,
      heartbeatTick: 1,
      maxInflightBlocks: 5,
      snapshotIntervalSize: 2 ** 27,
    };
    return {
      version: "2.5",
      channel,
      ordering: {
        organizations: [
          { ...this.organization("Orderer"), endpoints: consenters.map(({ port }) => `${host}:${port}`) },
        ],
        consensus: { type: "etcdraft", consenters, options },
        batch: { ...raftChannel.ordering.batch, absoluteMaxBytes: 49_000_000 },
      },
      organizations: [this.organization("Org1"), this.organization("Org2")],
    };
  }

  /** Runs OpenSSL in a directory with an identity's `own.pem` and `own.key`, and its organisation's `ca.pem` and `ca.key`. */
  openssl({ mspId, certificate, privateKey }: SigningIdentity, ...commands: readonly string[]): string {
    const organization = mspId.replace("MSP", "") as Organization;
    const cwd = mkdtempSync(join(this.#folder, "openssl-"));
    const files = {
      "ca.pem": this.organization(organization).caCertificate,
      "ca.key": this.#read(organization, "ca/priv_sk"),
      "own.pem": certificate,
      "own.key": String(privateKey),
      index: "",
      "ca.cnf": [
        "[ca]\ndefault_ca=own\n[req]\ndistinguished_name=any",
        "[own]\ndatabase=index\nnew_certs_dir=.\nrand_serial=yes\ncertificate=ca.pem\nprivate_key=ca.key",
        "default_md=sha256\ndefault_crl_days=1\ndefault_days=1\npolicy=any",
        "[any]\ncommonName=supplied\norganizationalUnitName=optional",
        "[aki]\nauthorityKeyIdentifier=keyid",
        "[sub]\nbasicConstraints=critical,CA:true\nsubjectKeyIdentifier=hash\nkeyUsage=keyCertSign,cRLSign\n",
      ].join("\n"),
    };
    for (const [name, content] of Object.entries(files)) writeFileSync(join(cwd, name), content);
    const run = (command: string) =>
      execFileSync("openssl", command.replace(/^ca /, "ca -config ca.cnf -batch -notext ").split(" "), {
        cwd,
        stdio: "pipe",
      });
    return String(commands.map(run).at(-1));
  }

  /** Returns a CRL that revokes an identity. */
  crl(name: string, organization: Organization = "Org1"): string {
    return this.openssl(this.identity(organization, name), "ca -revoke own.pem", "ca -gencrl -crlexts aki");
  }

  #path(organization: Organization, ...below: readonly string[]): string {
    const kind = organization === "Orderer" ? "ordererOrganizations" : "peerOrganizations";
    return join(this.#folder, kind, organization.toLowerCase(), ...below);
  }

  #read(organization: Organization, ...below: readonly string[]): string {
    return readFileSync(this.#path(organization, ...below), "utf8");
  }
}

function slowLink(port: number, bytesPerSecond: number): Server {
  async function* throttle(chunks: AsyncIterable<Buffer>) {
    for await (const chunk of chunks) yield await sleep((1000 * chunk.length) / bytesPerSecond, chunk);
  }
  return createServer({ noDelay: true }, (client) => {
    const orderer = connect(port, host).setNoDelay();
    pipeline(client, orderer, () => {});
    pipeline(orderer, throttle, client, () => {});
  });
}

/** An owner that has only Fabric's own tools and Docker, on one lab host. Its keys never leave that host. */
import { join } from "node:path";
import { stringify } from "yaml";
import { docker } from "../../../dev/lab/docker.js";
import { containerOf, currentLab } from "../../../dev/lab/lab.js";
import { cachePath } from "../../../src/runtime/checkout.js";
import { commandLine, quote } from "../../../src/runtime/ssh/index.js";
import { onHost } from "../../e2e/support/hosts.js";

export const cliHost = "n3";
const directory = "/opt/auditor";
const container = containerOf(currentLab(), cliHost);

export const auditor = {
  mspId: "AuditorMSP",
  peer: "peer0.auditor.example.com",
  crypto: "crypto/peerOrganizations/auditor.example.com",
  ordererCrypto: "crypto/ordererOrganizations/notary.example.com",
  orderer: "orderer.notary.example.com",
};

const peerEnv = {
  CORE_PEER_LOCALMSPID: auditor.mspId,
  CORE_PEER_ADDRESS: `${auditor.peer}:7051`,
  CORE_PEER_TLS_ENABLED: "true",
  CORE_PEER_TLS_ROOTCERT_FILE: `/work/${auditor.crypto}/peers/${auditor.peer}/tls/ca.crt`,
};

export class CliOwner {
  /** The addresses of the names that are not in DNS. */
  readonly hosts: Record<string, string> = {};
  address = "";

  /** Loads the images and generates the keys. */
  async prepare(): Promise<void> {
    await onHost(cliHost, `mkdir -p ${directory}`);
    for (const image of ["fabric-tools", "fabric-peer", "fabric-orderer"]) {
      await this.put(cachePath("images", `${image}.tar`), "image.tar");
      await onHost(cliHost, `docker load -i ${directory}/image.tar; rm ${directory}/image.tar`);
    }
    this.address = (await onHost(cliHost, "hostname -i")).trim().split(" ")[0] ?? "";
    Object.assign(this.hosts, { [auditor.peer]: this.address, [auditor.orderer]: this.address });
    await this.write(
      "crypto.yaml",
      stringify({
        OrdererOrgs: [
          {
            Name: "Notary",
            Domain: "notary.example.com",
            EnableNodeOUs: true,
            Specs: [{ Hostname: "orderer" }],
          },
        ],
        PeerOrgs: [
          { Name: "Auditor", Domain: "auditor.example.com", EnableNodeOUs: true, Template: { Count: 1 } },
        ],
      }),
    );
    await this.run("cryptogen generate --config crypto.yaml --output crypto");
  }

  #dockerRun(options: readonly string[], env: Readonly<Record<string, string>>, ...command: string[]) {
    const words = [
      ...["docker", "run", "--network=host", `--volume=${directory}:/work`, ...options],
      ...Object.entries(this.hosts).map(([name, address]) => `--add-host=${name}:${address}`),
      ...Object.entries(env).map(([key, value]) => `--env=${key}=${value}`),
    ];
    return onHost(cliHost, `${commandLine([...words, ...command])} 2>&1`);
  }

  /** Runs a script with Fabric's tools, as the auditor's admin. */
  run(script: string): Promise<string> {
    const env = {
      ...peerEnv,
      CORE_PEER_MSPCONFIGPATH: `/work/${auditor.crypto}/users/Admin@auditor.example.com/msp`,
    };
    return this.#dockerRun(["--rm", "--workdir=/work"], env, "fabric-tools:2.5", "sh", "-ec", script);
  }

  /** Starts the peer, and waits until it responds. */
  async startPeer(): Promise<void> {
    const own = `/work/${auditor.crypto}/peers/${auditor.peer}`;
    const env = {
      ...peerEnv,
      CORE_PEER_ID: auditor.peer,
      CORE_PEER_MSPCONFIGPATH: `${own}/msp`,
      CORE_PEER_TLS_CERT_FILE: `${own}/tls/server.crt`,
      CORE_PEER_TLS_KEY_FILE: `${own}/tls/server.key`,
      CORE_PEER_GOSSIP_BOOTSTRAP: peerEnv.CORE_PEER_ADDRESS,
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: peerEnv.CORE_PEER_ADDRESS,
    };
    await this.#dockerRun(["--detach", "--name=peer"], env, "fabric-peer:2.5");
    await this.retry("peer channel list");
  }

  /** Starts an orderer without a channel, as test-network does. */
  async startOrderer(): Promise<void> {
    const own = `/work/${auditor.ordererCrypto}/orderers/${auditor.orderer}`;
    const env = {
      ORDERER_GENERAL_LISTENADDRESS: "0.0.0.0",
      ORDERER_GENERAL_LOCALMSPID: "NotaryMSP",
      ORDERER_GENERAL_LOCALMSPDIR: `${own}/msp`,
      ORDERER_GENERAL_TLS_ENABLED: "true",
      ORDERER_GENERAL_TLS_PRIVATEKEY: `${own}/tls/server.key`,
      ORDERER_GENERAL_TLS_CERTIFICATE: `${own}/tls/server.crt`,
      ORDERER_GENERAL_TLS_ROOTCAS: `[${own}/tls/ca.crt]`,
      ORDERER_GENERAL_BOOTSTRAPMETHOD: "none",
      ORDERER_CHANNELPARTICIPATION_ENABLED: "true",
      ORDERER_ADMIN_LISTENADDRESS: "127.0.0.1:7053",
    };
    await this.#dockerRun(["--detach", "--name=orderer"], env, "fabric-orderer:2.5");
  }

  /** Runs a script until it succeeds, for at most a minute. */
  retry(script: string): Promise<string> {
    return this.run(`for turn in $(seq 30); do if ${script}; then exit; fi; sleep 2; done; exit 1`);
  }

  async write(name: string, text: string): Promise<void> {
    await onHost(cliHost, `printf %s ${quote(text)} >${directory}/${name}`);
  }

  read(name: string): Promise<string> {
    return onHost(cliHost, `cat ${directory}/${name}`);
  }

  /** Receives a file of this machine. */
  async put(path: string, name: string): Promise<void> {
    await docker(["cp", path, `${container}:${directory}/${name}`]);
  }

  /** Sends a file or directory to another owner's project directory. */
  async send(name: string, to: { readonly folder: string }, as = name): Promise<void> {
    await docker(["cp", `${container}:${directory}/${name}`, join(to.folder, as)]);
  }

  /** Removes the containers, images and files. */
  async remove(): Promise<void> {
    await onHost(
      cliHost,
      `docker ps -aq | xargs -r docker rm -fv; docker system prune -af --volumes; rm -rf ${directory}`,
    );
  }
}

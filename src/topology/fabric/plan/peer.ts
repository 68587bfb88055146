import { containerOf, dataVolume, inDirectory, limitsOf } from "../../plan/context.js";
import type { PlannedService } from "../../plan/model/service.js";
import { defaultMspId, nodeName, sortedEntries } from "../../plan/names.js";
import { secondaryPort } from "../../plan/ports.js";
import { indexBy } from "../../plan/services-on.js";
import type { AddressOverride } from "./address-overrides.js";
import type { FabricContext } from "./context.js";
import { type CouchDB, couchdbUser } from "./couchdb.js";
import { endpointText, externalEndpointOf, hostOf, nameResolution } from "./endpoints.js";
import { material, nodeFiles, publicFile, secretFile, textFile } from "./material.js";
import { type OrdererMember, ordererQuorum } from "./ordering/orderer.js";
import { peerDataPath } from "./peer-start.js";
import { rolePorts } from "./roles.js";
import { tuning } from "./tuning.js";
import type { PeerOnServer } from "./types.js";
import { isFabric3 } from "./versions.js";

/** One peer as planned. */
export interface PeerMember extends PlannedService {
  readonly organization: string;
  readonly grpcPort: number;
  /** The host of its chaincodes. It is unique per peer, so all peers can use the same chaincode ports. */
  readonly chaincodeHost: string;
}

const directory = "/etc/hyperledger/peer";
const passwordPath = `${directory}/couchdb-password`;

/**
 * Returns a `peer node` command for the peer's container. With CouchDB, the process reads the password from a file,
 * which keeps it out of the container definition.
 */
export function peerCommand(
  action: "start" | "rebuild-dbs" | `unjoin -c ${string}`,
  withCouchdb: boolean,
): string[] {
  return withCouchdb
    ? ["sh", "-c", `CORE_LEDGER_STATE_COUCHDBCONFIG_PASSWORD=$(cat ${passwordPath}) exec peer node ${action}`]
    : ["peer", "node", ...action.split(" ")];
}

/** Assigns addresses and ports to all peers, sorted by organisation, then name. */
export function placePeers(context: FabricContext): PeerOnServer[] {
  return sortedEntries(context.fabric.organizations).flatMap(([organization, { domain, peers, anchors }]) =>
    sortedEntries(peers).map(([short, placed]): PeerOnServer => {
      const own = rolePorts.peer;
      const allocateSecondary = (other: number) =>
        context.ports.allocate(placed.server, secondaryPort(placed.port, own.grpc, other));
      const grpc = placed.port ?? context.ports.allocate(placed.server, own.grpc);
      const name = nodeName(short, domain);
      const address = context.placement.addressOf(placed.server);
      const external = externalEndpointOf(context, placed, grpc);
      return {
        name,
        shortName: short,
        organization,
        server: placed.server,
        host: hostOf(context, { name, server: placed.server }),
        published: external ?? { host: address, port: grpc },
        logLevel: placed.logLevel,
        dataDirectory: placed.dataDirectory,
        grpc,
        chaincode: allocateSecondary(own.chaincode),
        operations: allocateSecondary(own.operations),
        chaincodeHost: context.placement.guests.baseOf(placed.server, addressNumber(grpc)),
        anchor: anchors?.includes(short) ?? true,
        // By default, peers find each other in the channel, so that adding or removing one restarts no other.
        // The channel has only the external endpoint, though, which may not be reachable from inside.
        bootstrap: anchors?.includes(short) ?? external !== undefined,
      };
    }),
  );
}

/**
 * Returns the index of the loopback address that a peer uses for its chaincodes. It derives from the peer's port and
 * must be stable, because a peer stores the address when a chaincode is installed. The default ports are 1000 apart
 * and map to the indexes 1, 2, 3 …
 */
function addressNumber(grpc: number): number {
  const steps = (grpc - rolePorts.peer.grpc) / 1000;
  return Number.isInteger(steps) && steps >= 0 ? steps + 1 : grpc;
}

/** Returns those of the peers that belong to an organisation. */
export const peersOf = indexBy(({ organization }: Pick<PeerOnServer, "organization">) => organization);

/** Returns a peer's gossip bootstrap list. It is the peer itself if there is no other entry. */
function bootstrapOf(peer: PeerOnServer, all: readonly PeerOnServer[]): string {
  const others = peersOf(all, peer.organization).filter((p) => p.bootstrap && p.name !== peer.name);
  return (others.length > 0 ? others : [peer]).map((p) => `${p.host}:${p.grpc}`).join(" ");
}

/**
 * Returns a start command and files that give a peer these overrides. Before 2.5.15, Fabric reads them only from
 * core.yaml, so the command starts the peer with an edited copy of the image's file.
 */
function withOverrides(command: readonly string[], overrides: readonly AddressOverride[]) {
  if (overrides.length === 0) return { command, files: [] };
  const caPath = (organization: string) => `${directory}/orderer-tlsca/${organization}.pem`;
  const list = overrides.map(({ from, to, organization }) => ({
    from,
    to,
    caCertsFile: caPath(organization),
  }));
  const script = [
    "mkdir -p /tmp/config",
    `sed 's|^\\( *addressOverrides:\\) *$|\\1 ${JSON.stringify(list)}|' "$FABRIC_CFG_PATH/core.yaml" >/tmp/config/core.yaml`,
    'FABRIC_CFG_PATH=/tmp/config exec "$@"',
  ].join(" && ");
  return {
    command: ["sh", "-c", script, "sh", ...command],
    files: [...new Map(overrides.map(({ organization, ca }) => [organization, ca]))].map(
      ([organization, ca]) =>
        ca
          ? textFile(caPath(organization), ca)
          : publicFile(caPath(organization), material.tlsCa(organization)),
    ),
  };
}

/** Plans one peer. Gossip needs no host entries for other peers, so a new peer changes no other container. */
export function planPeer(
  context: FabricContext,
  peer: PeerOnServer,
  all: readonly PeerOnServer[],
  orderers: {
    readonly names: readonly string[];
    readonly dialled: readonly OrdererMember[];
    readonly overrides: readonly AddressOverride[];
  },
  couchdb: CouchDB | undefined,
): PeerMember {
  const { placement } = context;
  const own = placement.ownAddress();
  const organization = context.fabric.organizations[peer.organization];
  if (!organization)
    throw new Error(`peer ${peer.name} references the unknown organisation ${peer.organization}`);
  const mspId = organization.mspId ?? defaultMspId(peer.organization);
  const password = couchdb ? [secretFile(passwordPath, material.couchdbPassword(peer.name))] : [];
  const start = withOverrides(peerCommand("start", couchdb !== undefined), orderers.overrides);
  return {
    name: peer.name,
    container: containerOf(context, peer.name),
    owner: peer.organization,
    after: [...(orderers.names.length > 0 ? [ordererQuorum] : []), ...(couchdb ? [couchdb.name] : [])],
    role: "peer",
    phase: "peer",
    server: peer.server,
    image: "fabric-peer",
    command: start.command,
    env: {
      FABRIC_LOGGING_SPEC: peer.logLevel,
      CORE_PEER_ID: peer.name,
      CORE_PEER_ADDRESS: `${placement.nameOf(peer)}:${peer.grpc}`,
      CORE_PEER_LISTENADDRESS: `${placement.listenAddress(peer.server)}:${peer.grpc}`,
      CORE_PEER_CHAINCODEADDRESS: `${own}:${peer.chaincode}`,
      CORE_PEER_CHAINCODELISTENADDRESS: `${own}:${peer.chaincode}`,
      CORE_PEER_LOCALMSPID: mspId,
      CORE_PEER_MSPCONFIGPATH: `${directory}/msp`,
      CORE_PEER_TLS_ENABLED: "true",
      CORE_PEER_TLS_CERT_FILE: `${directory}/tls/server.crt`,
      CORE_PEER_TLS_KEY_FILE: `${directory}/tls/server.key`,
      CORE_PEER_TLS_ROOTCERT_FILE: `${directory}/tls/ca.crt`,
      CORE_PEER_GOSSIP_BOOTSTRAP: bootstrapOf(peer, all),
      CORE_PEER_GOSSIP_ENDPOINT: `${peer.host}:${peer.grpc}`,
      CORE_PEER_GOSSIP_EXTERNALENDPOINT: endpointText(peer.published),
      CORE_PEER_GOSSIP_USELEADERELECTION: "false",
      CORE_PEER_GOSSIP_ORGLEADER: "true",
      CORE_PEER_GOSSIP_STATE_ENABLED: "false",
      // A block waits this long for private data that no peer has, as after a restore or the rebuild of an only peer. With
      // Fabric's 60 s, joining another channel meanwhile times out. Reconciliation fetches what becomes available later.
      CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD: "5s",
      ...(isFabric3(context.fabric.version) ? { CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED: "false" } : {}),
      ...tuning(context, { name: peer.name, role: "peer" }, organization.peers[peer.shortName]),
      CORE_OPERATIONS_LISTENADDRESS: `${placement.probedAddress}:${peer.operations}`,
      CORE_METRICS_PROVIDER: "prometheus",
      CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG: JSON.stringify({ chaincodeHost: peer.chaincodeHost }),
      ...(couchdb
        ? {
            CORE_LEDGER_STATE_STATEDATABASE: "CouchDB",
            CORE_LEDGER_STATE_COUCHDBCONFIG_COUCHDBADDRESS: `${own}:${couchdb.httpPort}`,
            CORE_LEDGER_STATE_COUCHDBCONFIG_USERNAME: couchdbUser,
          }
        : {}),
    },
    ...nameResolution(context, [peer, ...orderers.dialled]),
    volumes: [
      inDirectory(
        dataVolume(context, peer.name, "ledger", peerDataPath, {
          mspId,
          stateDatabase: organization.stateDatabase,
        }),
        peer.dataDirectory,
      ),
    ],
    files: [...nodeFiles(directory, peer.organization, peer.name), ...password, ...start.files],
    ports: [
      placement.sharedPort("grpc", peer.server, peer.grpc),
      placement.ownPort("chaincode", peer.chaincode),
      placement.ownPort("operations", peer.operations),
    ],
    limits: limitsOf(context, "peer"),
    stopSeconds: 30,
    organization: peer.organization,
    grpcPort: peer.grpc,
    chaincodeHost: peer.chaincodeHost,
  };
}

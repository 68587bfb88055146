import { definitionsIn, type FabricSettings } from "../../config/fabric/schema.js";
import { hasErrors } from "../../config/findings.js";
import type { Status } from "../../state/status.js";
import type {
  CertificateRules,
  CheckedUpdate,
  ExitReason,
  HistoryRules,
  NetworkType,
} from "../network-type.js";
import { oldestEngine } from "../plan/engine-range.js";
import { placedOn } from "../plan/placed-on.js";
import { type Named, named, type RequiredImage, referenced } from "../rules/rule.js";
import { deployedValues } from "./changes/history/deployed-values.js";
import { addedBeforeRemoval, endpointChanges, endpointHistory } from "./changes/history/endpoint-history.js";
import { fabricGenesisSettings } from "./changes/history/genesis-settings.js";
import { fabricIdentities } from "./changes/history/identities.js";
import {
  channelIdentityErrors,
  checkFormerChannels,
  droppedPartners,
} from "./changes/history/known-channels.js";
import { unsupportedMoves } from "./changes/history/moves.js";
import { fabricRefusals } from "./changes/history/refusals.js";
import { knownRevocations } from "./changes/pki/known-revocations.js";
import { planPki } from "./changes/pki/plan.js";
import {
  checkIntermediateCas,
  reconcileRevocations,
  requestsOf,
  revocationOf,
} from "./changes/pki/revocation.js";
import { unenforcedIdentities, writtenRevocations } from "./changes/pki/trust.js";
import { deliveredIn } from "./changes/pki/unnamed-keys.js";
import { rebuiltStates } from "./changes/state-database.js";
import { fabricSources } from "./changes/summary/material.js";
import { predictFabric } from "./changes/summary/predict.js";
import { fabricAvailability } from "./health/availability.js";
import { bftRules } from "./health/quorums/bft.js";
import { brokerRules } from "./health/quorums/brokers.js";
import { ordererRules, peerRules } from "./health/quorums/ledgers.js";
import { raftRules } from "./health/quorums/raft.js";
import { zookeeperRules } from "./health/quorums/zookeeper.js";
import { fabricStatus } from "./health/status/status.js";
import { chaincodeImages } from "./plan/chaincode/chaincode-build.js";
import { approvedBuilds, replacedInPlace, uncheckedBuilds } from "./plan/chaincode/chaincode-port.js";
import { material } from "./plan/material.js";
import { clustersOf } from "./plan/ordering/clusters.js";
import { exporterClient } from "./plan/ordering/kafka/messaging.js";
import { sourceVerifiers } from "./plan/ordering/kafka/zookeeper.js";
import { everyOrderer, everyOrganization, monitorUser, writtenServices } from "./plan/organizations.js";
import { movedTo, placementsOf, withNodes } from "./plan/placements.js";
import { fabricPlanner } from "./plan/plan.js";
import { fabricRoles } from "./plan/roles.js";
import { exportableUsers } from "./plan/sdk-bundle.js";
import type { PlanWithFabric } from "./plan/types.js";
import { hasFabric } from "./plan/types.js";
import { publishedImage } from "./plan/versions.js";
import { fabricRules } from "./rules/index.js";
import { distinctOrganizations } from "./rules/names.js";
import { issuedIn, storedOrganizations } from "./state/pki.js";
import {
  channelBeingDeleted,
  channelPeersIn,
  deletedChannelsIn,
  deployedFabric,
  requireFabricRecords,
} from "./state/status.js";

/** Peer log messages about CouchDB failures (Fabric 2.4 to 3.1), with explanations. */
const couchdbReasons: readonly ExitReason[] = [
  {
    pattern: /unexpected format\. db info = \[CouchDB for state database\]/,
    explanation:
      "the peer's CouchDB contains databases that the peer did not create. A peer needs a dedicated CouchDB that is empty at first start; running peer node upgrade-dbs does not help",
  },
  {
    pattern: /Check the admin username and password|Status Code:401/,
    explanation: "CouchDB rejects the peer's password",
  },
  {
    pattern:
      /unable to connect to CouchDB, check the hostname and port|error during commit to txmgr.*connection refused/,
    explanation: "the peer's CouchDB did not respond",
  },
];

/** Exit messages of chaincodes that do not start as a server (fabric-chaincode-go, shim/; fabric-chaincode-node, lib/server.js). */
const chaincodeReasons: readonly ExitReason[] = [
  {
    pattern: /flag 'peer\.address' must be set/,
    explanation:
      "the chaincode calls shim.Start, which connects to a peer. It must run as a server: if a variable selects that mode, set it in `env`. Otherwise, use the contract API 1.2.0 or later, or start a shim.ChaincodeServer with CHAINCODE_ID and CHAINCODE_SERVER_ADDRESS",
  },
  {
    pattern: /\b(ccid|address) must be specified|Missing required property in serverOpts: (ccid|address)/,
    explanation:
      "the chaincode's server reads a variable that is not set. It must take its package ID from CHAINCODE_ID, and its address from CHAINCODE_SERVER_ADDRESS",
  },
];

/** The Docker provider never repeats an upload, and after a refresh it starts a container whose upload failed. */
const missingFiles: ExitReason = {
  pattern: /stat \/etc\/hyperledger\/(peer|orderer)\/msp\S*: no such file or directory/,
  explanation:
    "its container lacks files, as after an interrupted update. Remove the container on its server with docker rm --force, and run pulumi up --refresh",
};

const fabricHistory: HistoryRules = {
  genesis: fabricGenesisSettings,
  identities: ({ fabric }, plan) => (fabric ? fabricIdentities(fabric, plan) : []),
  storedIdentities: storedOrganizations,
  servingBuilds: approvedBuilds,
  ignoredLedger: channelBeingDeleted,
  revocationOf: (service, status) => revocationOf(service, issuedIn(status).revoked),
  planningInputs: (status) => ({
    fabric: endpointHistory(status),
    channelPeers: channelPeersIn(status),
    deletedChannels: deletedChannelsIn(status),
    ...deployedValues(status),
  }),
  checkUpdate: (plan, status, now) =>
    hasFabric(plan) ? checkFabricUpdate(plan, status, now) : { plan, findings: [] },
  rebuiltData: rebuiltStates,
  predict: (plan, status, update) => (hasFabric(plan) ? predictFabric(plan, status, update) : undefined),
};

/** Stops after the first stage with an error, because a later stage would report the same mistake in other words. */
function checkFabricUpdate(plan: PlanWithFabric, status: Status, now: Date): CheckedUpdate {
  const { fabric } = plan.networks;
  const chaincodes = fabric.channels.flatMap((channel) => channel.chaincodes);
  requireFabricRecords(status);
  const findings = [
    ...endpointChanges(plan, status),
    ...addedBeforeRemoval(plan, status),
    ...channelIdentityErrors(plan, status),
    ...unsupportedMoves(plan, status),
    ...droppedPartners(plan, status),
    ...replacedInPlace(chaincodes, status),
    ...uncheckedBuilds(chaincodes, status),
  ];
  if (!hasErrors(findings)) findings.push(...fabricRefusals(fabric, deployedFabric(status)));
  if (hasErrors(findings)) return { plan, findings };
  const issued = issuedIn(status);
  const reconciled = reconcileRevocations(plan, deliveredIn(fabric, status));
  findings.push(
    ...reconciled.findings,
    ...checkIntermediateCas(plan, issued, now),
    ...checkFormerChannels(plan, status),
  );
  return { plan: reconciled.plan, findings };
}

const purposes: Readonly<Record<string, string>> = { "msp/cert": "identity", "tls/cert": "tls" };

const fabricCertificates: CertificateRules = {
  sources: (plan, status, conditions) =>
    hasFabric(plan)
      ? fabricSources(plan.networks.fabric, planPki(plan, status, conditions), status)
      : undefined,
  outputName(name) {
    const [, owner, file = ""] = /^(.+?)\/(.+)$/.exec(name) ?? [];
    return Object.hasOwn(purposes, file) ? `${owner} ${purposes[file]}` : undefined;
  },
  renewal: (certificate) =>
    certificate.endsWith(" intermediate")
      ? "add a new CA to fabric.intermediateCas, then run npx consortium certs rotate-ca; see docs/guides/certificates.md"
      : /^(tls)?ca(-\d+)?\.\S+$/.test(certificate)
        ? "run npx consortium certs rotate-ca; see docs/guides/certificates.md"
        : undefined,
  probeClient: (_networks, member) => exporterClient(member),
  lifetime: ({ networks: { fabric } }) => fabric?.certificates,
  exportables: ({ networks: { fabric } }) => (fabric ? exportableUsers(fabric) : []),
  checksums: ({ networks: { fabric } }) =>
    Object.fromEntries(
      (fabric ? requestsOf(fabric) : []).map(({ identity, key }) => [`key in the CSR of ${identity}`, key]),
    ),
  unenforcedRevocations: (raw, status) =>
    issuedIn(status).keys.length > 0 ? unenforcedIdentities(writtenRevocations(raw), issuedIn(status)) : [],
  knownRevocations: ({ stack, networks: { fabric } }, status, origin) =>
    fabric && knownRevocations(stack, fabric, status, origin),
  trustRequests: ({ role, owner = "" }) => (role === "peer" ? material.trustRequests(owner) : undefined),
};

/** Hyperledger Fabric. */
export const fabricNetworkType: NetworkType = {
  key: "fabric",
  rules: fabricRules,
  servers: ({ fabric }) =>
    fabric ? placementsOf(fabric).map(({ server, path }) => ({ server, path: [...path, "server"] })) : [],
  names: ({ fabric }) => (fabric ? nameSpaces(fabric) : []),
  images: ({ fabric }) => (fabric ? imagesOf(fabric) : []),
  onKnownServers: ({ servers, fabric }) =>
    fabric ? { fabric: withNodes(fabric, (nodes) => placedOn(servers, nodes)) } : {},
  planner(context) {
    const { fabric } = context.settings;
    return fabric && fabricPlanner({ ...context, fabric });
  },
  roles: fabricRoles,
  phases: ["zookeeper", "kafka", "orderer", "couchdb", "peer", "chaincode", "fabric-ca"],
  quorums: [zookeeperRules, brokerRules, ordererRules, raftRules, bftRules, peerRules],
  exitReasons: [...couchdbReasons, ...chaincodeReasons, missingFiles],
  history: fabricHistory,
  certificates: fabricCertificates,
  kubernetes: {
    reassignServers: ({ fabric }, serverOf) => (fabric ? { fabric: movedTo(fabric, serverOf) } : {}),
  },
  requirements: {
    // Chaincode as a service does not use the Docker API, so there is no upper limit (hyperledger/fabric#5350).
    engines: ({ networks: { fabric } }) =>
      fabric && { minimum: oldestEngine, reason: `Fabric ${fabric.version}, chaincode as a service` },
    preflight({ services }, server) {
      const verifiedBy = sourceVerifiers(services, server);
      return verifiedBy.length > 0 ? { verifiedBy } : {};
    },
  },
  availability: fabricAvailability,
  status: fabricStatus,
};

/** Returns the images that a Fabric network needs. */
function imagesOf(fabric: FabricSettings): RequiredImage[] {
  const { ordering, organizations } = fabric;
  const peers = Object.values(organizations).filter(
    (organization) => Object.keys(organization.peers).length > 0,
  );
  const roles = [
    ...clustersOf(ordering).map(([role, members]) => ({
      name: `fabric-${role}`,
      used: Object.keys(members).length > 0,
    })),
    { name: "fabric-orderer", used: everyOrderer(fabric).length > 0 },
    { name: "fabric-peer", used: peers.length > 0 },
    { name: "fabric-ca", used: Object.values(organizations).some(({ fabricCa }) => fabricCa) },
    { name: "couchdb", used: peers.some(({ stateDatabase }) => stateDatabase === "couchdb") },
  ];
  return [
    ...roles
      .filter(({ used }) => used)
      .map(({ name }) => referenced(name, publishedImage(name, fabric.version))),
    ...definitionsIn(fabric).flatMap((one) => chaincodeImages(one, one.settings)),
  ];
}

/** Returns the names in a Fabric network, in groups within which they must be unique. */
function nameSpaces(fabric: FabricSettings): Named[][] {
  const organizations = everyOrganization(fabric);
  return [
    clustersOf(fabric.ordering).flatMap(([role, members]) => named(["fabric", "ordering", role], members)),
    distinctOrganizations(fabric).map(({ name, path: [base = "", own = ""] }) => ({
      name,
      path: ["fabric", base, own, ...(base === "ordering" ? ["name"] : [])],
    })),
    named(["fabric", "channels"], fabric.channels),
    ...organizations.map((one) =>
      writtenServices(one).map(({ name, path }) => ({ name, path: ["fabric", ...path] })),
    ),
    ...organizations.map(({ users, path, signer }) => [
      { name: "Admin", path: [] },
      ...(signer ? [{ name: monitorUser, path: [] }] : []),
      ...users.map((user, index) => ({ name: user, path: ["fabric", ...path, "users", index] })),
    ]),
  ];
}

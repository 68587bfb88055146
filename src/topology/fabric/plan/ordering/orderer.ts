import { containerOf, dataVolume, inDirectory, limitsOf } from "../../../plan/context.js";
import type { PlannedFile, PlannedService } from "../../../plan/model/service.js";
import { nodeName } from "../../../plan/names.js";
import { secondaryPort } from "../../../plan/ports.js";
import type { FabricContext } from "../context.js";
import { hostOf, nameResolution } from "../endpoints.js";
import { material, nodeFiles } from "../material.js";
import { everyOrganization, type WrittenNode, type WrittenOrganization } from "../organizations.js";
import { rolePorts } from "../roles.js";
import { tuning } from "../tuning.js";
import type { OrderingPlan } from "../types.js";
import { isFabric3 } from "../versions.js";
import type { Consensus } from "./consensus.js";

/** Name of the orderers' quorum. */
export const ordererQuorum = "orderers";

/** One orderer as planned. */
export interface OrdererMember extends PlannedService {
  readonly grpcPort: number;
}

const directory = "/etc/hyperledger/orderer";
const genesisPath = `${directory}/genesis.block`;
const genesisFile: PlannedFile = {
  path: genesisPath,
  mode: "0644",
  source: { kind: "block", name: material.genesisBlock },
};
const data = "/var/hyperledger/production/orderer";

/** Plans the orderers, sorted by organisation, then name. */
export function planOrderers(context: FabricContext, consensus: Consensus): OrdererMember[] {
  return everyOrganization(context.fabric).flatMap((organization) =>
    organization.nodes
      .filter(({ role }) => role === "orderer")
      .map((node) => planOrderer(context, consensus, organization, node)),
  );
}

function planOrderer(
  context: FabricContext,
  consensus: Consensus,
  organization: WrittenOrganization,
  { name: short, server, port, logLevel, dataDirectory, env }: WrittenNode,
): OrdererMember {
  const { placement } = context;
  const name = nodeName(short, organization.domain);
  const address = placement.listenAddress(server);
  const own = rolePorts.orderer;
  const allocateSecondary = (other: number) =>
    context.ports.allocate(server, secondaryPort(port, own.grpc, other));
  const grpc = port ?? context.ports.allocate(server, own.grpc);
  const admin = allocateSecondary(own.admin);
  const operations = allocateSecondary(own.operations);
  const part = consensus.orderer({ name, organization: organization.name, directory, data, logLevel });
  return {
    name,
    container: containerOf(context, name),
    owner: organization.name,
    after: consensus.after,
    role: "orderer",
    phase: "orderer",
    server,
    image: "fabric-orderer",
    command: part.command ?? [],
    env: {
      FABRIC_LOGGING_SPEC: logLevel,
      ORDERER_GENERAL_LISTENADDRESS: address,
      ORDERER_GENERAL_LISTENPORT: String(grpc),
      ORDERER_GENERAL_LOCALMSPID: organization.mspId,
      ORDERER_GENERAL_LOCALMSPDIR: `${directory}/msp`,
      ORDERER_GENERAL_TLS_ENABLED: "true",
      ORDERER_GENERAL_TLS_PRIVATEKEY: `${directory}/tls/server.key`,
      ORDERER_GENERAL_TLS_CERTIFICATE: `${directory}/tls/server.crt`,
      ORDERER_GENERAL_TLS_ROOTCAS: `[${directory}/tls/ca.crt]`,
      ...tuning(context, { name, role: "orderer" }, { env }),
      ...bootstrapFrom(consensus, context.fabric.version),
      ORDERER_FILELEDGER_LOCATION: data,
      ...part.env,
      // An orderer always listens on this port, whose default collides with the peer's operations port.
      ORDERER_ADMIN_LISTENADDRESS: `${placement.ownAddress()}:${admin}`,
      ORDERER_OPERATIONS_LISTENADDRESS: `${placement.probedAddress}:${operations}`,
      ORDERER_METRICS_PROVIDER: "prometheus",
      ...part.lastEnv,
    },
    ...nameResolution(context, [{ name, server }, ...consensus.dialled]),
    volumes: [
      inDirectory(
        dataVolume(context, name, "ledger", data, { mspId: organization.mspId, ...consensus.frozen }),
        dataDirectory,
      ),
    ],
    files: [
      ...nodeFiles(directory, organization.name, name),
      ...(consensus.systemChannel ? [genesisFile] : []),
      ...part.files,
    ],
    ports: [
      {
        ...placement.sharedPort("grpc", server, grpc),
        ...(consensus.orderersDialEachOther ? { callers: ["orderer"] } : {}),
      },
      placement.ownPort("admin", admin),
      placement.ownPort("operations", operations),
    ],
    limits: limitsOf(context, "orderer"),
    stopSeconds: 30,
    grpcPort: grpc,
  };
}

/** Returns an orderer's bootstrap variables. Before Fabric 3.0, the system channel must be disabled explicitly. */
function bootstrapFrom({ systemChannel }: Consensus, version: string): Record<string, string> {
  if (systemChannel)
    return { ORDERER_GENERAL_BOOTSTRAPMETHOD: "file", ORDERER_GENERAL_BOOTSTRAPFILE: genesisPath };
  return isFabric3(version) ? {} : { ORDERER_GENERAL_BOOTSTRAPMETHOD: "none" };
}

/** Returns the endpoints at which peers and other orderers reach the orderers. */
export function ordererEndpoints(
  context: FabricContext,
  { orderersDialEachOther }: Consensus,
  orderers: readonly OrdererMember[],
): OrderingPlan["endpoints"] {
  return Object.fromEntries(
    orderers.map(({ name, server, grpcPort }) => [
      name,
      {
        host: orderersDialEachOther
          ? hostOf(context, { name, server })
          : context.placement.nameOf({ name, server }),
        port: grpcPort,
      },
    ]),
  );
}

import type { common } from "@hyperledger/fabric-protos";
import { tlsOver } from "../../../actions/tls-over.js";
import { type ChannelChange, type Consenter, commonName } from "../../../protocols/fabric/blocks/index.js";
import {
  observedConsensus,
  raftCertificates,
  typeChange,
} from "../../../topology/fabric/changes/migration/changes.js";
import { listedEndpoints } from "../../../topology/fabric/plan/endpoints.js";
import type { ChannelOrderer } from "../../../topology/fabric/state/specs.js";
import { type Migration, ordererQuorumOf, orderersOf } from "./migration.js";

/**
 * Builds the channel update that switches the consensus type. Reads the consenter certificates from the running
 * orderers, because Fabric would not detect a wrong certificate until the orderers restart.
 */
export async function consensusChange(
  migration: Migration,
): Promise<(present: common.ConfigGroup) => ChannelChange | undefined> {
  const { consensus, endpoints, organizations, batch } = migration.target.networks.fabric.ordering;
  const address = (name: string) => required(endpoints[name], `the plan has no address for ${name}`);
  const members = organizations.flatMap(({ mspId, orderers }) => orderers.map((name) => ({ name, mspId })));
  const addresses = Object.fromEntries(
    organizations.map(({ mspId, orderers }) => [
      mspId,
      listedEndpoints(migration.target.networks.fabric, orderers),
    ]),
  );
  const known = (certificates: ReadonlyMap<string, string>, key: string) =>
    required(certificates.get(key), `no certificate for ${key}`);
  if (consensus.type === "kafka") throw new Error("migration to Kafka is not supported");
  if (consensus.type === "etcdraft") {
    const presented = await queryEachOrderer(migration, presentedCertificate);
    const consenters = members.map(
      ({ name }): Consenter => ({ ...address(name), certificate: known(presented, name) }),
    );
    return (present) =>
      typeChange(present, { consensus: { ...consensus, consenters }, batch, endpoints: addresses });
  }
  const identities = await queryEachOrderer(migration, readOrdererIdentity);
  return (present) => {
    // After an interrupted run the channel may already be migrated and have no Raft consenters.
    if (observedConsensus(present).type === consensus.type) return undefined;
    const certificates = raftCertificates(present);
    const consenters = members.map(({ name, mspId }, index) => {
      const { host, port } = address(name);
      const certificate = known(certificates, `${host}:${port}`);
      return { id: index + 1, host, port, mspId, certificate, identity: known(identities, name) };
    });
    return typeChange(present, { consensus: { ...consensus, consenters }, batch, endpoints: addresses });
  };
}

/** Queries every orderer and returns the results by name. */
async function queryEachOrderer(
  migration: Migration,
  query: (migration: Migration, orderer: ChannelOrderer) => Promise<string>,
): Promise<ReadonlyMap<string, string>> {
  const results = orderersOf(migration).map(async (one) => [one.name, await query(migration, one)] as const);
  return new Map(await Promise.all(results));
}

function required<T>(value: T | undefined, message: string): T {
  if (value === undefined) throw new Error(message);
  return value;
}

/** Fetches the TLS certificate that an orderer presents, as PEM. */
async function presentedCertificate({ context }: Migration, orderer: ChannelOrderer): Promise<string> {
  const service = await context.runtime.to(orderer);
  const socket = await service.dial(orderer.host, orderer.port);
  const secure = await tlsOver(socket, orderer.name, { ca: orderer.tlsCaCertificate }, "h2");
  const certificate = secure.getPeerX509Certificate()?.toString();
  secure.destroy();
  return required(certificate, `${orderer.name} presents no certificate`);
}

/** Reads the certificate with which an orderer signs blocks, as PEM. */
async function readOrdererIdentity(migration: Migration, orderer: ChannelOrderer): Promise<string> {
  const planned = ordererQuorumOf(migration).members.find(({ name }) => name === orderer.name);
  const file = planned?.files.find(({ path }) => path.includes("/signcerts/"));
  if (!file) throw new Error(`${orderer.name} has no identity`);
  const service = await migration.context.runtime.to(orderer);
  const { code, stdout, stderr } = await service.run(["cat", file.path]);
  if (code !== 0) throw new Error(`cannot read the identity of ${orderer.name}: ${stderr.trim()}`);
  // The issuer is verified against the organisation's CA before the update is signed.
  if (commonName(stdout) !== orderer.name)
    throw new Error(
      `the signing certificate on ${orderer.name} was issued to ${commonName(stdout)}; run npx consortium drift to find modified files`,
    );
  return stdout;
}

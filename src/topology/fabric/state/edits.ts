/** The edits that Fabric's operations make to a state. */

import { forgetResources } from "../../../state/edits.js";
import type { StateExport } from "../../../state/export.js";
import { readRecords } from "../../../state/read.js";
import { recordName } from "../../../state/records.js";
import type { StateResource } from "../../../state/resources.js";
import { nameIn, resourcesOf, withChanges } from "../../../state/resources.js";
import { statusIn } from "../../../state/status.js";
import {
  chaincodeRecord,
  chaincodeSubject,
  channelRecord,
  formerChannelsName,
  sequenceRecord,
  sharingRecord,
} from "../changes/history/records.js";
import { mergeFabricCaRevocations } from "../changes/pki/fabric-ca.js";
import type { CaDatabase } from "../changes/pki/issued.js";
import { caDatabaseName } from "../changes/pki/issued.js";
import type { FabricCaRevocation } from "../plan/types.js";
import { deployedFabric } from "./status.js";

/**
 * Adds the certificates and revocations of the current state to the CA database of a backup. Revoked keys then stay
 * revoked, and certificates that were issued after the backup can still be revoked.
 */
export function mergeCaDatabases(saved: StateExport, current: StateExport): StateExport {
  const old = resourcesOf(saved).find(({ urn }) => nameIn(urn) === caDatabaseName);
  const now = resourcesOf(current).find(({ urn }) => nameIn(urn) === caDatabaseName);
  if (!old || !now) return saved;
  const both = [old, now].map(({ outputs }) => outputs?.input as CaDatabase);
  const clientCrls = [...new Set(both.flatMap((one) => one.clientCrls ?? []))];
  const channelOnly = [...new Set(both.flatMap((one) => one.channelOnly ?? []))];
  const fabricCaRevocations = mergeFabricCaRevocations(...both.map((one) => one.fabricCaRevocations));
  const input = {
    ...both[0],
    certificates: [...new Set(both.flatMap(({ certificates }) => certificates))].sort(),
    // The next update merges the entries of one key.
    revoked: both.flatMap(({ revoked }) => revoked),
    ...(channelOnly.length > 0 ? { channelOnly } : {}),
    ...(clientCrls.length > 0 ? { clientCrls } : {}),
    ...(fabricCaRevocations.length > 0 ? { fabricCaRevocations } : {}),
  };
  return withDatabase(saved, old, input);
}

const withDatabase = (state: StateExport, record: StateResource, input: CaDatabase) =>
  withChanges(state, [record], {
    inputs: { ...record.inputs, input },
    outputs: { ...record.outputs, input },
  });

/** Adds revocations of the deployed Fabric CAs to the CA database. @throws Error if the state has none */
export function withFabricCaRevocations(
  state: StateExport,
  added: readonly FabricCaRevocation[],
): StateExport {
  const record = resourcesOf(state).find(({ urn }) => nameIn(urn) === caDatabaseName);
  if (!record) throw new Error(`the state has no ${caDatabaseName}`);
  const database = record.outputs?.input as CaDatabase;
  const fabricCaRevocations = mergeFabricCaRevocations(database.fabricCaRevocations, added);
  return withDatabase(state, record, { ...database, fabricCaRevocations });
}

/** Adds the keys that users and admins got after the backup, so that a restore does not replace what applications hold. */
export function withLaterUserKeys(saved: StateExport, current: StateExport): StateExport {
  const resources = saved.deployment?.resources ?? [];
  const has = (urn = "") => resources.some((one) => one.urn === urn);
  const hasProvider = (reference = "") => resources.some(({ urn, id }) => `${urn}::${id}` === reference);
  const later = resourcesOf(current).filter(
    ({ urn, parent, provider }) =>
      /@.+-key-\d+$/.test(nameIn(urn)) && !has(urn) && has(parent) && hasProvider(provider),
  );
  return { ...saved, deployment: { ...saved.deployment, resources: [...resources, ...later] } };
}

/** Returns the CAs of a backup that the current state no longer has. */
export function removedCas(saved: StateExport, current: StateExport): string[] {
  const urns = new Set(resourcesOf(current).map(({ urn }) => urn));
  return resourcesOf(saved)
    .filter(({ inputs }) => inputs?.isCaCertificate || Object(inputs?.spec).profile?.includes("cert_signing"))
    .filter(({ urn }) => !urns.has(urn))
    .map(({ urn }) => nameIn(urn).replace(/-cert$/, ""));
}

/** Removes a channel's records, so that it restricts no later change. Only its name stays. */
export function withoutChannel(state: StateExport, channel: string): StateExport {
  const { [channel]: _deleted, ...input } = deployedFabric(statusIn(state)).formerChannels;
  const names = [sharingRecord, chaincodeRecord, sequenceRecord].flatMap((kind) =>
    [...readRecords<unknown>(resourcesOf(state), kind).keys()]
      .filter((subject) => subject === channel || subject.startsWith(chaincodeSubject(channel, "")))
      .map((subject) => recordName(kind, subject)),
  );
  if (Object.keys(input).length === 0) names.push(formerChannelsName);
  const changed = new Map<string, object>([
    [formerChannelsName, input],
    [recordName(channelRecord, channel), { removed: true, deleted: true }],
  ]);
  const edit = (one: StateResource) => {
    const input = changed.get(nameIn(one.urn));
    return input ? { ...one, inputs: { ...one.inputs, input }, outputs: { ...one.outputs, input } } : one;
  };
  return forgetResources(state, ({ urn }) => names.includes(nameIn(urn)), edit).state;
}

/** Matches the URNs of components that exist only with Kafka ordering. */
const onlyKafka = /consortium:(fabric:(ZooKeeper|Kafka)|pki:MessagingPki)\$/;

/**
 * Unprotects the ZooKeeper and Kafka resources, so that `pulumi up` can delete them. Returns undefined if none is
 * protected. Their volumes are retained on the servers.
 */
export function unprotectKafka(state: StateExport): StateExport | undefined {
  const held = resourcesOf(state).filter(({ urn, protect }) => protect && onlyKafka.test(urn));
  return held.length === 0 ? undefined : withChanges(state, held, { protect: false });
}

import {
  readBuilds,
  readGenesis,
  readNamespace,
  readNetworkId,
  readPartnerCheck,
  readPreflight,
  readPreparations,
  readResticImages,
  readRevision,
  readServers,
  readTeardown,
  readWaiting,
} from "./deployment.js";
import { outputsOf, type StateExport } from "./export.js";
import { readForgotten } from "./forgotten.js";
import { readStoredJournal } from "./journal.js";
import { readKeyResources, readPrivateKeys } from "./keys.js";
import { readMachines } from "./machines.js";
import { readDeployedMembers, readQuorums, readServicesWithData, readUsedVolumes } from "./quorums.js";
import type { State, StateResource } from "./resources.js";
import { isLeftOutside, nameIn, ofType, resourcesOf } from "./resources.js";
import { readAppliedSecrets, readSettingsRecord, settingsType } from "./settings.js";
import { upgrade } from "./upgrade.js";
import {
  readBridges,
  readClusterObjects,
  readDeclaredContainers,
  readImages,
  readVolumes,
  readWorkloads,
} from "./workloads.js";

/** A function that reads one part of the status. It gets the network's resources, followed by the forgotten actions. */
type Reader<Part> = (state: State) => Part;

/** What the engine knows about a resource. The program gets only its URN. */
export type ResourceFacts = Pick<StateResource, "urn" | "protect" | "taint" | "created" | "modified">;

/**
 * What is deployed, and what has ever been. Each part is parsed and validated when it is first used, and only then, so a
 * damaged record stops only the commands that depend on it. The parts throw `StatusError`.
 */
export class Status {
  readonly #resources: State;
  readonly #parts = new Map<Reader<unknown>, unknown>();
  #withForgotten: State | undefined;

  /** Use {@link statusIn}. */
  constructor(state: StateExport) {
    this.#resources = upgrade(resourcesOf(state));
  }

  /** Returns a part. A network type defines its own in its `state` module. */
  part<Part>(read: Reader<Part>): Part {
    this.#withForgotten ??= [...this.#resources, ...readForgotten(this.#resources).steps];
    if (!this.#parts.has(read)) this.#parts.set(read, read(this.#withForgotten));
    return this.#parts.get(read) as Part;
  }

  /** The resources by name. */
  get resources() {
    return this.part(readResources);
  }

  /** The name of the Pulumi project. Undefined if the state is empty. */
  get project() {
    return this.#resources[0]?.urn.split("::")[1];
  }

  /** The random ID of the network. Undefined until the first update has created it. */
  get networkId() {
    return this.part(readNetworkId);
  }

  get journal() {
    return this.part(readStoredJournal);
  }

  /** The settings and the plan of the last update that passed the preflight. */
  get settings() {
    return this.part(readSettingsRecord);
  }

  /** The secrets of that update. Undefined unless the state is decrypted. */
  get secrets() {
    return this.part(readAppliedSecrets);
  }

  /** The record and the number of that update. */
  get revision() {
    return this.part(readRevision);
  }

  get genesis() {
    return this.part(readGenesis);
  }

  get preflight() {
    return this.part(readPreflight);
  }

  /** The names of the servers that have resources. */
  get servers() {
    return this.part(readServers);
  }

  /** The machines that the user's program has supplied and that have booted, by server. */
  get machines() {
    return this.part(readMachines);
  }

  /** Whether resources that were deployed from a stack file are outside the `Consortium` component. */
  get isOutsideComponent(): boolean {
    return this.#resources.some(isLeftOutside);
  }

  /** The outputs of the last complete update. Encrypted secrets are undefined. */
  get outputs() {
    return outputsOf({ deployment: { resources: this.#resources } });
  }

  /** The servers that `recover server` has removed since the last complete update. */
  get forgottenServers() {
    return this.part(readForgotten).servers;
  }

  get preparations() {
    return this.part(readPreparations);
  }

  get quorums() {
    return this.part(readQuorums);
  }

  get deployedMembers() {
    return this.part(readDeployedMembers);
  }

  get servicesWithData() {
    return this.part(readServicesWithData);
  }

  get usedVolumes() {
    return this.part(readUsedVolumes);
  }

  get workloads() {
    return this.part(readWorkloads);
  }

  get volumes() {
    return this.part(readVolumes);
  }

  get bridges() {
    return this.part(readBridges);
  }

  get images() {
    return this.part(readImages);
  }

  get builds() {
    return this.part(readBuilds);
  }

  get resticImages() {
    return this.part(readResticImages);
  }

  get declaredContainers() {
    return this.part(readDeclaredContainers);
  }

  get clusterObjects() {
    return this.part(readClusterObjects);
  }

  get keyResources() {
    return this.part(readKeyResources);
  }

  get privateKeys() {
    return this.part(readPrivateKeys);
  }

  /** The servers that the stack has ever used, and what a destroy removes there. */
  get teardown() {
    return this.part(readTeardown);
  }

  get namespace() {
    return this.part(readNamespace);
  }

  get partnerCheck() {
    return this.part(readPartnerCheck);
  }

  get waiting() {
    return this.part(readWaiting);
  }

  /** Whether no update has passed the preflight. A destroy that keeps the data does not make a stack new. */
  get isNew(): boolean {
    return (this.settings ?? this.teardown ?? this.namespace) === undefined;
  }

  /** Whether an interrupted destroy may have removed keys or genesis blocks. */
  get isPartlyDestroyed(): boolean {
    // The engine deletes the preflight before the keys and genesis blocks, and the settings last. After a failed deletion,
    // `--continue-on-error` may keep the preflight, but not the settings. An update creates the settings resource first,
    // and stores its outputs and the teardown only after the preflight. With `data: keep`, a finished destroy leaves the
    // teardown without the settings.
    const deletesData = (this.teardown ?? this.namespace)?.data === "delete";
    if (deletesData && ofType(this.#resources, settingsType).length === 0) return true;
    return this.preflight === undefined && this.settings !== undefined;
  }
}

function readResources(state: State): ReadonlyMap<string, ResourceFacts> {
  return new Map(state.filter((one) => !one.delete && !one.isForgotten).map((one) => [nameIn(one.urn), one]));
}

const statuses = new WeakMap<StateExport, Status>();

/** Returns the status in a state. Each state is parsed only once. */
export function statusIn(state: StateExport): Status {
  const status = statuses.get(state) ?? new Status(state);
  statuses.set(state, status);
  return status;
}

/** The status of a stack that was never deployed. */
export const emptyStatus = statusIn({});

/** Returns the random ID of the network in a state, or undefined if none was created. */
export const networkOf = (state: StateExport) => statusIn(state).networkId;

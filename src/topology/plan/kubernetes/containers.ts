import {
  emptiedStatus,
  filledKey,
  initContainerName,
  objectName,
  pausedKey,
  recordsName,
} from "../../../runtime/kubernetes/names.js";
import { quote } from "../../../runtime/ssh/quote.js";
import { traitsOf } from "../../networks.js";
import { persistentVolumes } from "../../rules/data-volume.js";
import type { PlannedFile, PlannedService, PlannedVolume } from "../model/service.js";
import { signalsDirectory } from "../monitoring/signals.js";
import { sortedEntries } from "../names.js";
import { cpuQuantity, sizeQuantity } from "./quantity.js";

/** A container's image and pull policy. */
export interface PodImage {
  readonly image: string;
  readonly imagePullPolicy: "IfNotPresent" | "Never";
}

/** Returns the key of a file in its pod's Secret. */
export function fileKey({ path }: PlannedFile): string {
  return path.slice(1).replaceAll("/", "_");
}

/** Returns the name of a data volume within its pod. */
export function mountName({ container, volumes }: PlannedService, volume: PlannedVolume): string {
  return `${container}-${volumes.indexOf(volume)}`;
}

/** Returns the key of a secret environment variable in its pod's Secret. */
export function envKey({ container }: PlannedService, variable: string): string {
  return `env.${container}.${variable}`;
}

/** Requests the full memory limit, because memory cannot be reclaimed from a running service. */
function resourcesOf({ limits: { cpus, cpuLimit, memoryMiB } }: PlannedService) {
  const memory = sizeQuantity(memoryMiB);
  return {
    requests: { cpu: cpuQuantity(cpus), memory },
    limits: { ...(cpuLimit === undefined ? {} : { cpu: cpuQuantity(cpuLimit) }), memory },
  };
}

/** Returns the container spec of a service. */
export function containerOf(service: PlannedService, image: PodImage) {
  const { writes = [], podEnv, readsSignals } = traitsOf(service.role);
  return {
    ...common(service, image),
    name: service.container,
    ...(service.options?.entrypoint ? { command: service.options.entrypoint.map(escapeDollars) } : {}),
    ...(service.command.length > 0 ? { args: service.command.map(escapeDollars) } : {}),
    // The pod's user has no home directory in the image.
    env: [
      ...sortedEntries({ HOME: "/tmp", ...service.env, ...podEnv }).map(([name, value]) =>
        value === "" ? { name } : { name, value: escapeDollars(value) },
      ),
      ...Object.keys(service.secrets?.env ?? {}).map((name) => ({
        name,
        valueFrom: { secretKeyRef: { name: service.server, key: envKey(service, name) } },
      })),
    ],
    ports: service.ports.map(({ name, port }) => ({ name, containerPort: port })),
    ...probesOf(service),
    volumeMounts: [
      ...dataMounts(service),
      ...["/tmp", ...writes].map((path) => ({
        name: "scratch",
        mountPath: path,
        subPath: service.container + path,
      })),
      ...(readsSignals ? [{ name: "records", mountPath: signalsDirectory, readOnly: true }] : []),
      // subPath mounts keep their content until the container exits, even if the Secret changes.
      ...service.files
        .filter((file) => !isWritten(service, file))
        .map((file) => ({ name: "files", mountPath: file.path, subPath: fileKey(file), readOnly: true })),
    ],
  };
}

/**
 * Returns the init container of a service with data. Kubernetes starts pods without running the gates, so the init
 * container fails if a volume has lost its data. It also copies the image directories that the service writes to, and
 * the planned files in those directories, to the scratch volume. It waits while a backup saves the volumes.
 */
export function initContainerFor(service: PlannedService, image: PodImage) {
  const { writes = [] } = traitsOf(service.role);
  const guarded = persistentVolumes(service);
  const copied = service.files.filter((file) => isWritten(service, file));
  const copy = (path: string) => quote(`/scratch/${service.container}${path}`);
  const script = [
    "set -e",
    'while [ -n "$PAUSED" ] && [ "$(date +%s)" -lt "$PAUSED" ]; do trap "exit 1" TERM; sleep 1; done',
    ...guarded.map(
      ({ path }, index) =>
        `[ -z "$FILLED_${index}" ] || ls -A ${quote(path)} | grep -q . || { echo ${quote(`${path} has held data and is empty`)}; exit ${emptiedStatus}; }`,
    ),
    ...writes.map(
      (path) => `mkdir -p ${copy(path)}; [ ! -d ${quote(path)} ] || cp -Rf ${quote(path)}/. ${copy(path)}`,
    ),
    ...copied.map(
      (file) =>
        `mkdir -p ${copy(file.path.replace(/\/[^/]+$/, ""))}; cat /files/${fileKey(file)} > ${copy(file.path)}`,
    ),
  ];
  return {
    ...common(service, image),
    name: initContainerName(service.container),
    command: ["sh", "-c", script.join("\n")],
    env: [
      ...guarded.map(({ name }, index) => [`FILLED_${index}`, filledKey(objectName(name))] as const),
      ["PAUSED", pausedKey(service.server)] as const,
    ].map(([name, key]) => ({
      name,
      valueFrom: { configMapKeyRef: { name: recordsName, key, optional: true } },
    })),
    volumeMounts: [
      ...dataMounts(service),
      { name: "scratch", mountPath: "/scratch" },
      ...copied
        .map(fileKey)
        .map((key) => ({ name: "files", mountPath: `/files/${key}`, subPath: key, readOnly: true })),
    ],
  };
}

function common(service: PlannedService, image: PodImage) {
  return {
    ...image,
    resources: resourcesOf(service),
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    },
  };
}

/** Mounts a subdirectory of each volume, because a `lost+found` in the root would count as data and breaks Kafka. */
function dataMounts(service: PlannedService) {
  return service.volumes.map((volume) => ({
    name: mountName(service, volume),
    mountPath: volume.path,
    subPath: "data",
  }));
}

function isWritten({ role }: PlannedService, { path }: PlannedFile): boolean {
  return (traitsOf(role).writes ?? []).some((folder) => path.startsWith(`${folder}/`));
}

/** Returns only a readiness probe, because a liveness probe could kill a node that is replaying its ledger. */
function probesOf({ role, ports }: PlannedService) {
  const { health, operationsTls } = traitsOf(role);
  const dialled = ports.find(({ exposure }) => exposure !== "loopback");
  if (!dialled) return {};
  const scheme = operationsTls && { scheme: "HTTPS" };
  const requested = health ? { httpGet: { ...health, ...scheme } } : { tcpSocket: { port: dialled.name } };
  return { readinessProbe: { ...requested, periodSeconds: 3, timeoutSeconds: 3 } };
}

/** Escapes `$`. Kubernetes expands `$(NAME)` in arguments and variables, and reads `$$` as `$`. */
export function escapeDollars(text: string): string {
  return text.split("$").join("$$");
}

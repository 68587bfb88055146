import { emptiedStatus, filledKey, preparerOf, recordsName } from "../../hosts/kubernetes/names.js";
import { quote } from "../../hosts/ssh/quote.js";
import type { PlannedFile, PlannedService, PlannedVolume } from "../model/service.js";
import { sortedEntries } from "../names.js";
import { traitsOf } from "../networks.js";
import { objectName } from "../placement/kubernetes.js";
import { keptVolumes } from "../rules/data-volume.js";
import { cpuQuantity, sizeQuantity } from "./quantity.js";

/** Where a container's image comes from. */
export interface PodImage {
  readonly image: string;
  readonly imagePullPolicy: "IfNotPresent" | "Never";
}

/**
 * Seconds before a pod with data counts as ready. A drain takes the next member then, and no probe sees whether this one
 * has caught up. Twice the longest election of Raft by default.
 */
export const catchUpSeconds = 20;

/** Key of a file in its pod's Secret. */
export function fileKey({ path }: PlannedFile): string {
  return path.slice(1).replaceAll("/", "_");
}

/** Name of a data volume within its pod. */
export function mountName({ container, volumes }: PlannedService, volume: PlannedVolume): string {
  return `${container}-${volumes.indexOf(volume)}`;
}

/** Requests all of the memory and half of the processors: a lack of processors only slows a pod down. */
function resourcesOf({ limits: { cpus, memoryMiB } }: PlannedService) {
  const memory = sizeQuantity(memoryMiB);
  return { requests: { cpu: cpuQuantity(cpus / 2), memory }, limits: { cpu: cpuQuantity(cpus), memory } };
}

/** The container of a service. */
export function containerOf(service: PlannedService, image: PodImage) {
  const { writes = [], podEnv } = traitsOf(service.role);
  return {
    ...common(service, image),
    name: service.container,
    ...(service.options?.entrypoint ? { command: service.options.entrypoint.map(literal) } : {}),
    ...(service.command.length > 0 ? { args: service.command.map(literal) } : {}),
    // Its user has no home in the image.
    env: sortedEntries({ HOME: "/tmp", ...service.env, ...podEnv }).map(([name, value]) =>
      value === "" ? { name } : { name, value: literal(value) },
    ),
    ports: service.ports.map(({ name, port }) => ({ name, containerPort: port })),
    ...probesOf(service),
    volumeMounts: [
      ...dataMounts(service),
      ...["/tmp", ...writes].map((path) => ({
        name: "scratch",
        mountPath: path,
        subPath: service.container + path,
      })),
      // One by one: such files keep their content until the container ends, whatever becomes of the Secret.
      ...service.files
        .filter((file) => !isWritten(service, file))
        .map((file) => ({ name: "files", mountPath: file.path, subPath: fileKey(file), readOnly: true })),
    ],
  };
}

/**
 * The init container of a service with data. Kubernetes starts pods without asking our gates, so this refuses a volume
 * that has lost its data. It also copies what the service writes to: folders of the image, and our files in them.
 */
export function preparerFor(service: PlannedService, image: PodImage) {
  const { writes = [] } = traitsOf(service.role);
  const guarded = keptVolumes(service);
  const copied = service.files.filter((file) => isWritten(service, file));
  const copy = (path: string) => quote(`/scratch/${service.container}${path}`);
  const script = [
    "set -e",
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
    name: preparerOf(service.container),
    command: ["sh", "-c", script.join("\n")],
    env: guarded.map(({ name }, index) => ({
      name: `FILLED_${index}`,
      valueFrom: { configMapKeyRef: { name: recordsName, key: filledKey(objectName(name)), optional: true } },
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

/** In a folder of the volume: its root may hold `lost+found`, which looks like data, and with which Kafka does not start. */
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

/** No probe ends a container: a node that reads its ledger again for an hour must not be killed for it. */
function probesOf({ role, ports, volumes }: PlannedService) {
  const { health } = traitsOf(role);
  const dialled = ports.find(({ exposure }) => exposure !== "loopback");
  if (!dialled) return {};
  const asked = health ? { httpGet: health } : { tcpSocket: { port: dialled.name } };
  return {
    readinessProbe: {
      ...asked,
      ...(volumes.length > 0 ? { initialDelaySeconds: catchUpSeconds } : {}),
      periodSeconds: 3,
      timeoutSeconds: 3,
    },
  };
}

/** Kubernetes replaces `$(NAME)` in arguments and variables, and reads `$$` as `$`. */
export function literal(text: string): string {
  return text.split("$").join("$$");
}

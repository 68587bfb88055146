import { finished } from "node:stream/promises";
import { limits } from "../../../src/runtime/limits.js";
import type { Fields } from "../rpc/fields.js";
import { Fields as FieldsOf } from "../rpc/fields.js";
import type { Created, Kind, Operation, Recorded } from "../rpc/kind.js";
import type { Props } from "../rpc/values.js";
import { type Engine, query } from "./engine.js";
import { parseImageName, type RegistryLogins } from "./registry.js";

/** The parts of `GET /images/x/json` that are used. */
interface InspectedImage {
  readonly Id: string;
  readonly RepoDigests: readonly string[] | null;
}

/** Implements docker.RemoteImage for one daemon. Pulls only missing images. */
export function imageKind(engine: () => Engine, registry: () => RegistryLogins): Kind {
  return {
    required: ["name"],
    optional: ["forceRemove", "keepLocally", "platform", "pullTriggers", "triggers"],
    refused: { build: "build the image beforehand and push it to a registry or load it" },
    computed: ["imageId", "repoDigest"],
    replaces: (key) => ["name", "platform", "pullTriggers", "triggers"].includes(key),
    sets: ["pullTriggers"],
    create: (operation, inputs) => create(engine(), registry(), operation, inputs),
    read: (operation, recorded) => read(engine(), operation, recorded),
    delete: (operation, recorded) => remove(engine(), operation, recorded),
  };
}

async function create(
  engine: Engine,
  registry: RegistryLogins,
  operation: Operation,
  inputs: Fields,
): Promise<Created> {
  const name = inputs.requiredText("name");
  let image = await inspectImage(engine, name, operation.signal);
  if (image === undefined) {
    await pullImage(engine, registry, operation, name, inputs.text("platform"));
    image = await inspectImage(engine, name, operation.signal);
  }
  if (image === undefined) throw new Error(`unable to find or pull image ${name}`);
  return { id: image.Id + name, outputs: outputsOf(image, name) };
}

async function read(engine: Engine, operation: Operation, { inputs }: Recorded) {
  const name = new FieldsOf(inputs).requiredText("name");
  const image = await inspectImage(engine, name, operation.signal);
  return image === undefined ? undefined : { inputs: {}, outputs: outputsOf(image, name) };
}

async function remove(engine: Engine, operation: Operation, { inputs }: Recorded): Promise<void> {
  const desired = new FieldsOf(inputs);
  if (desired.flag("keepLocally") === true) return;
  const name = desired.requiredText("name");
  await engine.json({
    what: `remove image ${name}`,
    method: "DELETE",
    path: `/images/${encodeURIComponent(name)}${query({ force: desired.flag("forceRemove") })}`,
    allowed: [404],
    signal: operation.signal,
  });
}

async function inspectImage(
  engine: Engine,
  name: string,
  signal: AbortSignal,
): Promise<InspectedImage | undefined> {
  const { status, body } = await engine.json<InspectedImage>({
    what: `inspect image ${name}`,
    method: "GET",
    path: `/images/${encodeURIComponent(name)}/json`,
    allowed: [404],
    signal,
  });
  return status === 404 ? undefined : body;
}

/** Pulls an image with its registry's credentials. Like the official provider, it discards the response with its errors. */
export async function pullImage(
  engine: Engine,
  registry: RegistryLogins,
  operation: Operation,
  name: string,
  platform: string | undefined,
): Promise<void> {
  const image = parseImageName(name);
  const response = await engine.raw({
    what: `pull image ${name}`,
    method: "POST",
    path: `/images/create${query({ fromImage: image.repository, tag: image.version, platform })}`,
    headers: registry.header(image),
    silenceSeconds: limits.pullSilenceSeconds,
    signal: operation.signal,
  });
  await finished(response.resume());
}

function outputsOf(image: InspectedImage, name: string): Props {
  const { repository } = parseImageName(name);
  const digests = image.RepoDigests ?? [];
  const own = digests.find((digest) => digest.startsWith(`${repository}@`)) ?? digests[0] ?? "";
  return { imageId: image.Id, repoDigest: own };
}

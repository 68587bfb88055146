import { readFile } from "node:fs/promises";
import { gunzipSync } from "node:zlib";
import { z } from "zod";
import { readArchive } from "../../../src/artifacts/images/archive.js";
import type { ImageConfig } from "./archive.js";

/** An image that the lab takes from a `docker save` archive instead of building it. */
export interface SavedImage {
  /** File name under `.cache/images/` and first part of the tag. */
  readonly name: string;
  readonly version: string;
  /** Paths that trigger a rebuild when they change. */
  readonly inputs: readonly string[];
  /** Path of the archive. */
  readonly archive: string;
}

const list = z
  .array(z.string())
  .nullish()
  .transform((values) => values ?? []);
const configFile = z.object({
  config: z.object({
    Env: list,
    Entrypoint: list,
    Cmd: list,
    User: z.string().default(""),
    WorkingDir: z.string().default(""),
    Volumes: z.record(z.string(), z.unknown()).nullish(),
    ExposedPorts: z.record(z.string(), z.unknown()).nullish(),
    Labels: z.record(z.string(), z.string()).nullish(),
  }),
});

/** Reads an archive's configuration and uncompressed layers. @throws ArchiveError if it is not exactly one image */
export async function readSavedImage(
  path: string,
): Promise<{ readonly config: ImageConfig; readonly layers: readonly Buffer[] }> {
  const image = await readArchive(path);
  const bytes = await readFile(path);
  const blob = ({ offset, size }: typeof image.config) => bytes.subarray(offset, offset + size);
  const { config } = configFile.parse(JSON.parse(blob(image.config).toString()));
  return {
    config: {
      env: config.Env,
      entrypoint: config.Entrypoint,
      command: config.Cmd,
      user: config.User,
      workingDir: config.WorkingDir,
      volumes: Object.keys(config.Volumes ?? {}),
      ports: Object.keys(config.ExposedPorts ?? {}),
      labels: config.Labels ?? {},
    },
    layers: image.layers.map((layer) =>
      layer.digest === layer.diffId ? blob(layer) : gunzipSync(blob(layer)),
    ),
  };
}

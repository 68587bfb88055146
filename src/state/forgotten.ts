/**
 * The record of `recover server`. That command removes every action that depends on the lost server, so that the next update
 * runs it again. The record keeps their last runs, so the status of the other servers stays as it was. The program does not
 * register it, so Pulumi deletes it at the end of the first update that completes.
 */

import { gzipSync } from "node:zlib";
import { z } from "zod";
import { readCompressed } from "./read.js";
import { formatRecord } from "./records.js";
import { type Deployment, nameIn, resourcesOf, type State, withComponent } from "./resources.js";

export const forgottenType = "consortium:index:Forgotten";

interface Forgotten {
  /** The lost servers. A new machine of the same name has no data yet. */
  readonly servers: readonly string[];
  readonly steps: State;
  /** The names of their volumes. Earlier releases did not record them. */
  readonly volumes: readonly string[];
}

const schema = z.object({
  servers: z.array(z.string()),
  steps: z.array(z.object({ urn: z.string(), type: z.string() })),
  volumes: z.array(z.string()).optional(),
});

/** Returns the record, without the actions that have run again since. @throws StatusError */
export function readForgotten(state: State): Forgotten {
  const {
    servers = [],
    steps = [],
    volumes = [],
  } = readCompressed<Forgotten>(state, forgottenType, schema) ?? {};
  const current = new Set(state.map(({ urn }) => urn));
  return { servers, volumes, steps: steps.filter(({ urn }) => !current.has(urn)) };
}

/** Returns a state whose record also has this server, these actions and these volumes. */
export function withForgotten(
  state: Deployment,
  server: string,
  removed: State,
  volumes: readonly string[],
): Deployment {
  const resources = resourcesOf(state);
  const earlier = readForgotten(resources);
  const steps = removed.map(({ urn, type, outputs: { applied, result } = {} }) => ({
    urn,
    type,
    outputs: { applied, result },
    isForgotten: true as const,
  }));
  const record: Forgotten = {
    servers: [...new Set([...earlier.servers, server])],
    steps: [...new Map([...earlier.steps, ...steps].map((one) => [one.urn, one])).values()],
    volumes: [...new Set([...earlier.volumes, ...volumes])],
  };
  if (record.steps.length + record.volumes.length === 0) return state;
  const format = resources.find(({ urn }) => nameIn(urn) === formatRecord.name);
  return withComponent(state, format, {
    type: forgottenType,
    name: "forgotten",
    outputs: { gzip: gzipSync(JSON.stringify(record)).toString("base64") },
  });
}

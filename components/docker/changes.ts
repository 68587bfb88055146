import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { labelKey } from "../../src/runtime/stored-names.js";
import type { PlannedService } from "../../src/topology/model/service.js";
import type { StoredResource } from "../../src/topology/model/stored-resource.js";
import { withoutDependency } from "../revision.js";
import type { DescribedContainer } from "../service/service.js";

type Fields = Readonly<Record<string, unknown>>;

/**
 * Names the settings for which a preview replaces a container. Pulumi names only the fields, such as `envs`. Values
 * are never shown, because the previous ones may be secrets.
 */
export async function announceChanges(
  service: PlannedService,
  { args, spec }: DescribedContainer,
  previous: readonly StoredResource[],
): Promise<void> {
  const before = previous.find(({ type, name }) => type.endsWith(":Container") && name === service.container);
  if (!before || !pulumi.runtime.isDryRun()) return;
  if (contains(before.outputs.labels, [{ label: labelKey.spec, value: await withoutDependency(spec) }]))
    return;
  const fields = Object.entries(args)
    .filter(([field, value]) => field !== "labels" && value !== undefined)
    .map(async ([field, value]) => [field, await withoutDependency(pulumi.output(value))]);
  const changed = changedSettings(before.outputs, Object.fromEntries(await Promise.all(fields)));
  if (changed.length > 0) await pulumi.log.info(`${service.name} restarts because of: ${changed.join(", ")}`);
}

/** Returns the name of an entry, for the fields whose entries are separate settings. */
const entryNames: Readonly<Record<string, (entry: never) => string>> = {
  envs: (entry: string) => `variable ${entry.split("=", 1)}`,
  uploads: ({ file }: { readonly file: string }) => `file ${file}`,
  hosts: ({ host }: { readonly host: string }) => `host entry ${host}`,
};

/**
 * Returns the names of the settings that differ.
 * @param before a container's outputs, which include the provider's defaults
 * @param after its new inputs; undefined for a value that is unknown until the update, such as a new certificate
 */
export function changedSettings(before: Fields, after: Fields): string[] {
  return Object.entries(after).flatMap(([field, value]) => {
    const nameOf = entryNames[field];
    if (!nameOf || value === undefined)
      return contains(before[field], value) ? [] : [field === "uploads" ? "files" : field];
    const byName = (entries: unknown) =>
      new Map(((entries ?? []) as never[]).map((one) => [nameOf(one), one]));
    const [was, is] = [byName(before[field]), byName(value)];
    return [...new Set([...was.keys(), ...is.keys()])].filter(
      (name) => !contains(was.get(name), is.get(name)),
    );
  });
}

/** Checks whether an output has the value of an input. It may have additional fields and objects. */
function contains(output: unknown, input: unknown): boolean {
  if (typeof input !== "object" || input === null) return input !== undefined && input === output;
  if (!Array.isArray(input))
    return Object.entries(input).every(([key, one]) => contains(Object(output)[key], one));
  const entries = Array.isArray(output) ? output : [];
  return typeof input[0] === "string"
    ? isDeepStrictEqual(entries, input)
    : input.every((one) => entries.some((entry) => contains(entry, one)));
}

import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { hasOwnParent } from "../../src/state/component.js";
import type { StoredResource } from "../../src/state/stored-resource.js";
import type { Plan } from "../../src/topology/model/plan.js";
import { withoutDependency } from "../outputs.js";
import { changes } from "../summary.js";
import { silenceHooks } from "./silence.js";

type Fields = Readonly<Record<string, unknown>>;

let own: readonly pulumi.ResourceHook[] = [];
/** The new inputs, by container name. */
const described = new Map<string, object>();

/**
 * Reports the containers that an update creates or replaces to the summary, and announces each replacement to
 * monitoring. The values of a container's
 * settings are never reported, because they may be secrets.
 */
export function reportContainers(plan: Plan, previous: readonly StoredResource[]): void {
  const stored = new Map(
    previous
      .filter(({ type, urn }) => type.endsWith(":Container") && hasOwnParent({ urn }))
      .map(({ name, outputs }) => [name, outputs]),
  );
  const planned = new Map(plan.services.map(({ container, name }) => [container, name]));
  const report = async ({ name: container }: pulumi.ResourceHookArgs) => {
    const [name = container, before] = [planned.get(container), stored.get(container)];
    if (!before) return void changes.created.add(name);
    const fields = Object.entries(described.get(container) ?? {})
      .filter(([field, value]) => field !== "labels" && value !== undefined)
      .map(async ([field, value]) => [field, await withoutDependency(pulumi.output(value))]);
    changes.restarted.set(name, changedSettings(before, Object.fromEntries(await Promise.all(fields))));
  };
  own = [
    ...silenceHooks(plan, (name, { container }) => name === container && stored.has(name)),
    new pulumi.ResourceHook("summary", report, { onDryRun: true }),
  ];
}

/** Adds the hooks of {@link reportContainers} to a container's hooks. They run last, so a refused change is not reported. */
export function withReport(
  container: string,
  args: object,
  hooks: pulumi.ResourceHookBinding,
): pulumi.ResourceHookBinding {
  described.set(container, args);
  return { ...hooks, beforeCreate: [...(hooks.beforeCreate ?? []), ...own] };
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

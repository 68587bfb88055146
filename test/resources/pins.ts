import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { expect } from "vitest";
import { stringify } from "yaml";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { byName } from "../../src/topology/plan/names.js";
import { isComponent, type Registration, revealed } from "./program.js";

const project = resolve(import.meta.dirname, "../..");

/** Pins are written only if this variable is 1. Vitest's `-u` does not update them, so every change is deliberate. */
const writePinsVariable = "CONSORTIUM_WRITE_PINS";

/** Compares pins (hashes of resource inputs) with a file in the project. */
export function expectPins(file: string, pins: string): void {
  const path = resolve(project, file);
  if (process.env[writePinsVariable] === "1") {
    writeFileSync(path, pins);
    return;
  }
  const advice = `The resource inputs differ from ${file}, so running networks would be updated or restarted. If that is intended, run: ${writePinsVariable}=1 npx vitest run --project program test/resources/golden`;
  expect(pins, advice).toBe(existsSync(path) ? readFileSync(path, "utf8") : "");
}

/**
 * Returns a hash of each resource's inputs and, for a container, its spec label. A changed hash means an update or a
 * rolling restart of running networks, so it must be deliberate.
 * @param temporary paths in the inputs that vary between runs or checkouts
 */
export function pinsOf(registered: readonly Registration[], temporary: readonly string[]): string {
  const created = registered.filter(
    ({ type, inputs }) => !isComponent({ type, inputs }) && !type.startsWith("pulumi:pulumi"),
  );
  const types = [...new Set(created.map(({ type }) => type))].sort(byName);
  const pins = types.map((type) => {
    const own = created.filter((one) => one.type === type).sort((a, b) => byName(a.name, b.name));
    return [type, Object.fromEntries(own.map((one) => [one.name, pinOf(one, temporary)]))];
  });
  return stringify(Object.fromEntries(pins), { lineWidth: 0 });
}

function pinOf({ name, inputs }: Registration, temporary: readonly string[]): string {
  const text = temporary.reduce(
    (known, path) => known.replaceAll(path, "TEMPORARY"),
    // Omit the revision's digest, which depends on temporary paths. The other pins still show what changed.
    canonical(revealed(inputs)).replace(name === "revision" ? /digest\W+\w+/ : "", ""),
  );
  expect(text, `${name} has a source path as input`).not.toMatch(
    /run\.mjs|dial\.sh|\b(components|src|dist)\/(server|steps)\//,
  );
  const spec = /\{"label":"consortium.spec","value":"([0-9a-f]+)"\}/.exec(text)?.[1];
  return [sha256(text).slice(0, 16), ...(spec === undefined ? [] : [`spec ${spec}`])].join(" ");
}

/** Serialises to JSON with sorted keys, because key order is not significant. */
function canonical(value: unknown): string {
  return JSON.stringify(value, (_, inner: unknown) =>
    typeof inner === "object" && inner !== null && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  );
}

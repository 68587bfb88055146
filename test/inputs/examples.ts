import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { valueAt } from "../../src/config/errors/issues.js";
import { secretPlaceholder } from "../../src/config/errors/redact.js";
import type { Finding, Path } from "../../src/config/findings.js";
import { loadStack, readStackFile } from "../../src/config/load.js";
import { checkStack } from "../../src/topology/rules/check.js";

const project = join(import.meta.dirname, "../..");

export type Raw = Readonly<Record<string, unknown>>;

/** Every example stack. The inventory that its plan is generated from becomes its `servers`. */
const committed = ["", "examples", "test/snapshots/stacks"].flatMap((folder) =>
  readdirSync(join(project, folder))
    .filter((name) => (!folder.startsWith("test") ? /^Pulumi\..+\.yaml$/ : /(?<!^bad)\.yaml$/).test(name))
    .flatMap((name): { readonly stack: string; readonly raw: Raw }[] => {
      const { stack, raw } = readStackFile(join(project, folder, name));
      const { inventory, ...rest } = raw;
      if (inventory === undefined) return [{ stack, raw }];
      const file = join(import.meta.dirname, "../snapshots/inventories", `${stack}.yaml`);
      return existsSync(file)
        ? [{ stack, raw: { ...rest, servers: parse(readFileSync(file, "utf8")) } }]
        : [];
    }),
);

/** A committed stack file cannot have backup settings, because their secrets are encrypted for one stack. */
const backup = {
  repository: "s3:https://s3.bank.internal/ledger",
  password: "0123456789abcdef",
  env: { AWS_ACCESS_KEY_ID: "backup" },
  retention: { daily: 14 },
};

const intermediateCas = { org1: { certificateFile: "ca/org1.pem", key: secretPlaceholder } };

/** Adds another owner to the demo. A committed stack file cannot have one, because its bundle expires. */
function withPartner(raw: Raw): Raw {
  const channel = ["fabric", "channels", "mychannel"];
  const mycc = Object(valueAt(raw, [...channel, "chaincodes", "mycc"]));
  const changes: [Path, unknown][] = [
    [["fabric", "partners"], { Org2: { bundle: "partners/Org2.json", sources: ["192.0.2.0/24"] } }],
    [["fabric", "trustedBlocks"], ["9d41".repeat(16)]],
    [["fabric", "unrevoked"], ["peer9.org1.example.com"]],
    [["fabric", "hostAliases"], { "peer0.org2.example.com": "192.0.2.7" }],
    [
      [...channel, "organizations"],
      ["Org1", "Org5", "Org2"],
    ],
    [[...channel, "chaincodes", "mycc", "next"], { ...mycc, version: "2.0", sequence: 2 }],
  ];
  return changes.reduce((changed, [path, value]) => withValue(changed, path, value), raw);
}

/** The committed examples, and the demo with the settings that need secrets or other owners. */
export const examples: typeof committed = [
  ...committed,
  ...committed
    .filter(({ stack }) => stack === "dev")
    .flatMap(({ raw }) => [
      { stack: "backup", raw: { ...raw, backup, fabric: { ...Object(raw.fabric), intermediateCas } } },
      { stack: "partners", raw: withPartner(raw) },
    ]),
];

/** Returns an example by its stack name. */
export function example(name: string): Raw {
  const found = examples.find(({ stack }) => stack === name);
  if (!found) throw new Error(`no example is named ${name}`);
  return found.raw;
}

/** Runs all offline checks. */
export const validate = (raw: Raw) => checkStack(loadStack(raw, { stack: "test", directory: project }));

export const errorsOf = (raw: Raw) => validate(raw).findings.filter(({ severity }) => severity === "error");

/** Returns every path in a value, including the root. */
export function pathsIn(value: unknown, path: Path = []): Path[] {
  if (typeof value !== "object" || value === null) return [path];
  const inner = Array.isArray(value) ? value.map((item, nth) => [nth, item] as const) : Object.entries(value);
  return [path, ...inner.flatMap(([key, item]) => pathsIn(item, [...path, key]))];
}

/** Returns a copy with a value at a path. `undefined` removes it. A shorthand on the way is expanded. */
export function withValue(raw: Raw, path: Path, value: unknown): Raw {
  const put = (within: unknown, [key, ...rest]: Path): unknown => {
    if (key === undefined) return value;
    const inner = put(valueAt(within, [key]), rest);
    if (typeof key === "number")
      return (Array.isArray(within) ? within : []).toSpliced(key, 1, ...(inner === undefined ? [] : [inner]));
    const map = typeof within === "string" ? { server: within } : Object(within);
    return Object.fromEntries(
      Object.entries({ ...map, [key]: inner }).filter(([, one]) => one !== undefined),
    );
  };
  return put(raw, path) as Raw;
}

/** Returns a copy with a value at another path. */
export const moved = (raw: Raw, from: Path, to: Path) =>
  withValue(withValue(raw, from, undefined), to, valueAt(raw, from));

/** Parses a path as `formatPath` formats it. */
export function keysOf(path: string): Path {
  return [...path.matchAll(/\["(?:[^"\\]|\\.)*"\]|\[(\d+)\]|[^.[\]]+/g)].map(([text, index]) =>
    index !== undefined ? Number(index) : text.startsWith("[") ? String(JSON.parse(text)[0]) : text,
  );
}

/** Does what a remedy says, as a user who reads it would. Returns undefined if it proposes nothing specific. */
export function applyRemedy(raw: Raw, { path, remedy, found }: Finding): Raw | undefined {
  const at = keysOf(path);
  const [, name] = /^rename it to "(.*)"$/.exec(remedy) ?? [];
  if (name !== undefined) return moved(raw, at, [...at.slice(0, -1), name]);
  if (remedy.startsWith("move it to ")) return moved(raw, at, keysOf(remedy.slice("move it to ".length)));
  if (remedy.startsWith("put the value in quotes")) return withValue(raw, at, String(valueAt(raw, at)));
  if (/^remove the (key|property|variable|entry)\b/.test(remedy) && !path.includes("(not shown)")) {
    const others = /^also at (.*)/.exec(found ?? "")?.[1]?.split(", ") ?? [];
    return [at, ...others.map(keysOf)].reduce((rest, one) => withValue(rest, one, undefined), raw);
  }
  const [, policy] = /^use a policy such as (.*)$/.exec(remedy) ?? [];
  if (policy !== undefined) return withValue(raw, at, policy);
  const [, json] =
    /^(?:write|use|did you mean|(?:use|add it, with) a value such as) ("(?:[^"\\]|\\.)*"|[[{].*[\]}]$|[\d.]+$|true$|false$)/.exec(
      remedy,
    ) ?? [];
  return json === undefined ? undefined : withValue(raw, at, JSON.parse(json));
}

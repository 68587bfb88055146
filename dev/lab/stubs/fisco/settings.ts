import type { Ini } from "./ini.js";

/** A validator for an INI value. Returns the problem, or undefined if the value is valid. */
export type Check = (value: string) => string | undefined;

/** A key's validator, and whether the key is required. */
export interface Setting {
  readonly check: Check;
  readonly presence: "required" | "optional";
}

/** Known keys of each section. A key ending in `.N` matches `….0`, `….1`, … */
export type Settings = Readonly<Record<string, Readonly<Record<string, Setting>>>>;

export const required = (check: Check): Setting => ({ check, presence: "required" });
export const optional = (check: Check): Setting => ({ check, presence: "optional" });

/** `true` or `false`. */
export const flag: Check = (value) => (/^(true|false)$/.test(value) ? undefined : "is not true or false");
/** Any non-empty value. */
export const text: Check = (value) => (value === "" ? "is empty" : undefined);
/** Any value, including an empty one. */
export const anything: Check = () => undefined;
/** One of the listed values. */
export const oneOf =
  (...words: readonly string[]): Check =>
  (value) =>
    words.includes(value) ? undefined : `must be one of: ${words.join(", ")}`;
/** An integer in a range. */
export const integerInRange =
  (least: number, most = Number.MAX_SAFE_INTEGER): Check =>
  (value) =>
    /^\d{1,16}$/.test(value) && Number(value) >= least && Number(value) <= most
      ? undefined
      : `is not an integer from ${least} to ${most}`;
/** A port. FISCO BCOS rejects 1024 and below (libinitializer/Common.h: isValidPort). */
export const port: Check = integerInRange(1025, 65535);
/** An IPv4 address. */
export const address: Check = (value) =>
  /^(\d{1,3})(\.\d{1,3}){3}$/.test(value) && value.split(".").every((part) => Number(part) < 256)
    ? undefined
    : "is not an IPv4 address";
/** `host:port` with a name or an address. */
export const endpoint: Check = (value) => {
  const [, , digits] = /^([A-Za-z0-9][A-Za-z0-9.-]*):(\d+)$/.exec(value) ?? [];
  return digits === undefined ? "is not host:port" : port(digits);
};
/** A node id: the public key, 128 hex digits. */
export const nodeId: Check = (value) =>
  /^[0-9a-f]{128}$/.test(value) ? undefined : "is not a node id of 128 hex digits";

/** Lists a file's unknown sections, unknown or missing keys, and invalid values. */
function findings(name: string, ini: Ini, settings: Settings): string[] {
  const found: string[] = [];
  for (const [section, keys] of ini) {
    const known = settings[section];
    if (!known) {
      found.push(`${name}: section [${section}] is unknown`);
      continue;
    }
    for (const [key, value] of keys) {
      const setting = known[key] ?? known[key.replace(/\.\d+$/, ".N")];
      const problem = setting ? setting.check(value) : "is unknown";
      if (problem !== undefined)
        found.push(`${name}: [${section}] ${key}${setting ? `=${value}` : ""} ${problem}`);
    }
  }
  for (const [section, keys] of Object.entries(settings))
    for (const [key, { presence }] of Object.entries(keys))
      if (presence === "required" && !ini.get(section)?.has(key))
        found.push(`${name}: [${section}] ${key} is missing`);
  return found;
}

/** Validates a file. @throws Error with one finding per line */
export function requireSettings(name: string, ini: Ini, settings: Settings): void {
  const found = findings(name, ini, settings);
  if (found.length > 0) throw new Error(found.join("\n"));
}

/** Returns a value or its default. Call after {@link requireSettings}. */
export function setting(ini: Ini, section: string, key: string, fallback = ""): string {
  return ini.get(section)?.get(key) ?? fallback;
}

/** Returns the values of `prefix.0`, `prefix.1`, … in numeric order. */
export function numbered(ini: Ini, section: string, prefix: string): string[] {
  return [...(ini.get(section) ?? [])]
    .filter(([key]) => key.startsWith(`${prefix}.`))
    .sort(([one], [other]) => Number(one.split(".").at(-1)) - Number(other.split(".").at(-1)))
    .map(([, value]) => value);
}

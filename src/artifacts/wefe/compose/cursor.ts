import { type Finding, showValue, suggestion } from "../../../config/findings.js";
import {
  keyFinding,
  type PackageProblem,
  type PackageRule,
} from "../../../topology/wefe/plan/package/findings.js";
import type { SourceLocation } from "../../../topology/wefe/plan/package/types.js";
import { composeKey, composeKeys, type MappedKey, type Section } from "./keys.js";
import type { Located, LocatedEntry } from "./located.js";

/** A value in a compose file, with its key path and the list that collects findings. */
export class Cursor {
  readonly value: Located;
  /** Key path: `services.mysql.healthcheck.interval`. */
  readonly key: string;
  /** The location of the value's key, or of the list item. */
  readonly at: SourceLocation;
  readonly findings: Finding[];

  constructor(value: Located, key: string, at: SourceLocation, findings: Finding[]) {
    this.value = value;
    this.key = key;
    this.at = at;
    this.findings = findings;
  }

  /** Adds a finding about this value. Returns undefined, so that a reader can return the result. */
  report(rule: PackageRule, complaint: PackageProblem): undefined {
    this.findings.push(keyFinding(rule, this.at, this.key, complaint));
    return undefined;
  }

  /** Reports the value as invalid or unsupported. */
  refuse(message: string, remedy: string, allowed?: string): undefined {
    return this.report("compose-value", {
      message,
      found: showValue(stripLocations(this.value)),
      ...(allowed === undefined ? {} : { allowed }),
      remedy,
    });
  }

  /** Whether the key has no value (`key:`). */
  get empty(): boolean {
    return this.value.kind === "scalar" && this.value.value === null;
  }

  /** Returns a map's entries. Reports any other type. */
  entries(): [string, Cursor][] {
    if (this.empty) return [];
    if (this.value.kind !== "map") {
      this.refuse("is not a map", "write it as `key: value` lines");
      return [];
    }
    return [...this.value.entries].map(([key, entry]) => [
      key,
      this.#below(entry.value, `.${key}`, entry.at),
    ]);
  }

  /** Returns a list's items. Reports any other type. */
  items(): Cursor[] {
    if (this.empty) return [];
    if (this.value.kind === "list")
      return this.value.items.map((item, at) => this.#below(item, `[${at}]`, item.at));
    this.refuse("is not a list", "write it as `- item` lines");
    return [];
  }

  /**
   * Returns the mapped keys of a section, and reports unsupported and unknown keys. Extension keys (`x-…`) are skipped
   * here, but not in maps with user-defined names, where a name may start with `x-`.
   */
  mappedKeys<S extends Section>(section: S): Partial<Record<MappedKey<S>, Cursor>> {
    const mapped: Record<string, Cursor> = {};
    for (const [key, cursor] of this.entries().filter(([name]) => !name.startsWith("x-"))) {
      const known = composeKey(section, key);
      if (known === undefined) {
        const near = suggestion(key, Object.keys(composeKeys[section]));
        cursor.report("compose-key", {
          message: `unknown key ${key}`,
          remedy: near ?? "remove or correct the key; see docs/reference/wefe-compose-keys.md",
        });
      } else if ("refused" in known)
        cursor.report("compose-key", {
          message: `${key} is not supported: ${known.refused}`,
          found: showValue(stripLocations(cursor.value)),
          remedy: known.remedy,
        });
      else if ("to" in known) mapped[key] = cursor;
    }
    return mapped as Partial<Record<MappedKey<S>, Cursor>>;
  }

  /** Returns a scalar as a string. Reports a list, a map or a missing value. */
  text(): string | undefined {
    if (this.value.kind === "scalar" && this.value.value !== null) return this.value.text;
    return this.refuse("is not a string", "write a single value");
  }

  /** Reads a string or a list of strings. */
  texts(): string[] {
    if (this.value.kind === "scalar") return this.empty ? [] : [this.value.text];
    return this.items().flatMap((item) => item.text() ?? []);
  }

  /** Reads a map or a list of `KEY=VALUE`. A missing value is null. */
  keyed(separators: readonly string[] = ["="]): [string, Cursor, string | null][] {
    if (this.value.kind === "map")
      return this.entries().map(([key, cursor]) => [
        key,
        cursor,
        cursor.empty ? null : (cursor.text() ?? ""),
      ]);
    return this.items().flatMap((item): [string, Cursor, string | null][] => {
      const text = item.text();
      if (text === undefined) return [];
      const separator = separators.find((one) => text.includes(one));
      if (separator === undefined) return [[text, item, null]];
      const end = text.indexOf(separator);
      return [[text.slice(0, end), item, text.slice(end + separator.length)]];
    });
  }

  /** Reads a boolean. Accepts the string `"true"` too, because interpolation yields strings. */
  flag(): boolean | undefined {
    if (this.value.kind === "scalar" && /^(true|false)$/.test(this.value.text))
      return this.value.text === "true";
    return this.refuse("is neither true nor false", "write true or false");
  }

  /** Reads a non-negative integer. */
  integer(): number | undefined {
    if (this.value.kind === "scalar" && /^\d+$/.test(this.value.text)) return Number(this.value.text);
    return this.refuse("is not an integer", "write a number");
  }

  /** Reads a non-negative number. */
  number(): number | undefined {
    if (this.value.kind === "scalar" && /^\d*\.?\d+$/.test(this.value.text)) return Number(this.value.text);
    return this.refuse("is not a number", "write a number");
  }

  /** Reads a size in bytes. */
  bytes(): number | undefined {
    const bytes = this.value.kind === "scalar" ? dockerBytes(this.value.text) : undefined;
    return bytes ?? this.refuse("is not a size", "write a size such as 512m or 2g");
  }

  /** Reads a size in MiB, rounded up. */
  mebibytes(): number | undefined {
    const bytes = this.bytes();
    return bytes === undefined ? undefined : Math.ceil(bytes / 1024 ** 2);
  }

  /** Reads a duration in seconds. */
  seconds(): number | undefined {
    const seconds = this.value.kind === "scalar" ? composeSeconds(this.value.text) : undefined;
    return seconds ?? this.refuse("is not a duration", "write a duration such as 30s or 1m30s");
  }

  /** Reads one of the given words. */
  oneOf<W extends string>(words: readonly W[], remedy: string): W | undefined {
    const text = this.value.kind === "scalar" ? this.value.text : undefined;
    return words.find((word) => word === text) ?? this.refuse("is not supported", remedy, words.join(", "));
  }

  /** Returns a cursor with the same key path for another value, whose findings use that value's location. */
  withValue({ value, at }: LocatedEntry): Cursor {
    return new Cursor(value, this.key, at, this.findings);
  }

  #below(value: Located, key: string, at: SourceLocation): Cursor {
    return new Cursor(value, `${this.key}${key}`.replace(/^\./, ""), at, this.findings);
  }
}

/** Strips the source locations from a value. */
function stripLocations(value: Located): unknown {
  if (value.kind === "scalar") return value.value;
  if (value.kind === "list") return value.items.map(stripLocations);
  return Object.fromEntries([...value.entries].map(([key, entry]) => [key, stripLocations(entry.value)]));
}

/** Sizes and durations in Docker and Go syntax. The stack file's units are in src/config/units.ts. */

const sizePrefixes = ["", "k", "m", "g", "t", "p"];

/** Parses `512m`, `1.5GB` or `1073741824` as bytes (docker/go-units, RAMInBytes: binary). Undefined if invalid. */
export function dockerBytes(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?) ?(?:([kmgtp])i?)?b?$/i.exec(text.trim());
  if (!match) return undefined;
  return Math.floor(Number(match[1]) * 1024 ** sizePrefixes.indexOf((match[2] ?? "").toLowerCase()));
}

const times: Readonly<Record<string, number>> = {
  ns: 1e-9,
  us: 1e-6,
  µs: 1e-6,
  ms: 1e-3,
  s: 1,
  m: 60,
  h: 3600,
  d: 86_400,
  w: 604_800,
};

/** Parses `1m30s`, `500ms` or `2h` as seconds (Compose specification, durations). Undefined if invalid. */
export function composeSeconds(text: string): number | undefined {
  if (text === "0") return 0;
  if (!/^(\d+(\.\d+)?(ns|us|µs|ms|s|m|h|d|w))+$/.test(text)) return undefined;
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(ns|us|µs|ms|s|m|h|d|w)/g)];
  const seconds = parts.reduce((sum, [, count, unit]) => sum + Number(count) * (times[unit ?? ""] ?? 0), 0);
  return Number(seconds.toFixed(9));
}

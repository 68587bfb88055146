import { isDeepStrictEqual } from "node:util";
import { safeParse } from "zod";
import { secretPlaceholder } from "../../../config/errors/redact.js";
import { formatPath, type Path } from "../../../config/findings.js";
import { isMap } from "../../../config/is-map.js";
import type { LoadedSettings } from "../../../config/load.js";
import { stackSchema } from "../../../config/schema.js";
import { defaultOf, schemaAt } from "../../../config/schema-walk.js";
import { withoutSecrets } from "../../../config/secrets.js";
import { sha256 } from "../../../protocols/formats/sha256.js";

/** Settings that are never shown, even if the stack file has them in plain text. */
export const credential =
  /^(images\.credentials\.password|backup\.(prune\.)?(password|key|env\..*)|monitoring\.alertmanagerConfig)$/;

const isScalar = (value: unknown) => typeof value !== "object" && value !== undefined;

/**
 * Returns the settings as the summary compares them: with defaults and the long form of every entry, in the units of
 * the stack file, and without secrets. A text of several lines, such as a certificate, is replaced by its digest.
 * @param written the values of the stack file, with placeholders for its secrets
 */
export function comparableSettings({ imageLock: _, ...settings }: LoadedSettings, written: unknown): unknown {
  function visit(value: unknown, given: unknown, path: Path): unknown {
    if (given === secretPlaceholder || credential.test(formatPath(path))) return secretPlaceholder;
    if (Array.isArray(value)) return value.map((one, at) => visit(one, Object(given)[at], [...path, at]));
    if (isMap(value)) {
      // What the loader has detected in a source is not a setting. The summary lists the changed files instead.
      const isSetting = (key: string) =>
        key !== "detected" || schemaAt(stackSchema, [...path, key], settings);
      const entries = Object.entries(value).filter(([key, one]) => one !== undefined && isSetting(key));
      const own = isMap(given) ? given : {};
      return Object.fromEntries(entries.map(([key, one]) => [key, visit(one, own[key], [...path, key])]));
    }
    if (typeof value === "string")
      return value.includes("\n") ? `sha256:${sha256(value).slice(0, 12)}` : value;
    if (isScalar(given)) return given;
    const field = schemaAt(stackSchema, path, settings);
    const fallback = field && defaultOf(field);
    // A value from another file, such as an inventory, need not be the default.
    return isScalar(fallback) && field && safeParse(field, fallback).data === value ? fallback : value;
  }
  return visit(settings, written, []);
}

/** The settings that say how the network is reached, and those that must never be undone. */
export const appliedInRecovery =
  /^(servers|inventory|cluster\.context|backup|\w+\.(revoked|unrevoked|rotatedKeys))$/;
/** The same, while a CA is rotated. */
export const appliedInRotation = new RegExp(`${appliedInRecovery.source}|^\\w+\\.caRotations?$`);

/** Values up to this length are shown. A longer map is only called added or removed. */
const shownCharacters = 80;

function show(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(show).join(", ")}]`;
  if (!isMap(value)) return value === undefined ? "unset" : String(value);
  const entries = Object.entries(value).map(([key, one]) => `${key}: ${show(one)}`);
  return `{${entries.join(", ")}}`;
}

/** Returns a line for each command in a new map, because it runs with the secrets of the update. */
function addedCommands(value: unknown, path: Path): SettingChange[] {
  if (/\.(signer\.command|proxyCommand)$/.test(formatPath(path)))
    return [{ name: formatPath(path), change: `unset → ${show(value)}` }];
  return isMap(value)
    ? Object.entries(value).flatMap(([key, one]) => addedCommands(one, [...path, key]))
    : [];
}

/**
 * Returns one line for each setting that differs, e.g. `fabric.ordering.batch.timeout: 2s → 500ms`. No line has a secret
 * that either side holds in plain text, as the record of an earlier release may.
 */
export function changedSettingLines(stored: unknown, desired: unknown): string[] {
  return changedSettings(stored, desired).map(({ name, change }) => `${name}: ${change}`);
}

interface SettingChange {
  readonly name: string;
  readonly change: string;
}

export function changedSettings(stored: unknown, desired: unknown, path: Path = []): SettingChange[] {
  if (isDeepStrictEqual(stored, desired)) return [];
  if (isMap(stored) && isMap(desired))
    return Object.keys({ ...stored, ...desired }).flatMap((key) =>
      changedSettings(stored[key], desired[key], [...path, key]),
    );
  const name = formatPath(path);
  const before = withoutSecrets(stored, path);
  const after = withoutSecrets(desired, path);
  if (isDeepStrictEqual(before, after)) return [{ name, change: "changed" }];
  const was = show(before);
  const is = show(after);
  if (Array.isArray(before) && Array.isArray(after) && Math.max(was.length, is.length) > shownCharacters) {
    if (before.length === after.length)
      return before.flatMap((one, at) => changedSettings(one, after[at], [...path, at]));
    const only = (command: string, list: unknown[], other: unknown[]) => {
      const others = new Set(other.map(show));
      const own = list.map(show).filter((one) => !others.has(one));
      return own.length > 0 ? [`${command} ${own.join(", ")}`] : [];
    };
    const changes = [...only("added", after, before), ...only("removed", before, after)];
    if (changes.length > 0) return [{ name, change: changes.join("; ") }];
  }
  // The plain side of a value that becomes a secret, or stops being one, may be that secret.
  if (before === secretPlaceholder || after === secretPlaceholder) return [{ name, change: "changed" }];
  if (before === undefined && isMap(after) && is.length > shownCharacters)
    return [{ name, change: "added" }, ...addedCommands(after, path)];
  if (after === undefined && isMap(before))
    return [{ name, change: `removed${was.length > shownCharacters ? "" : ` (it was ${was})`}` }];
  return [{ name, change: `${was} → ${is}` }];
}

/** Returns `after` with the values of `before` where they cannot be compared, because one is secret, or are ignored. */
export function withoutIgnoredChanges(
  before: unknown,
  after: unknown,
  ignored?: RegExp,
  path: Path = [],
): unknown {
  if ([before, after].includes(secretPlaceholder) || ignored?.test(formatPath(path))) return before;
  if (Array.isArray(before) && Array.isArray(after))
    return after.map((one, at) =>
      at < before.length ? withoutIgnoredChanges(before[at], one, ignored, [...path, at]) : one,
    );
  if (!isMap(before) || !isMap(after)) return after;
  const keys = Object.keys({ ...before, ...after });
  return Object.fromEntries(
    keys.map((key) => [key, withoutIgnoredChanges(before[key], after[key], ignored, [...path, key])]),
  );
}

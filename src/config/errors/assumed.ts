import type { Path } from "../findings.js";
import { valueAt } from "./issues.js";

/*
 * An invalid value is replaced by a placeholder, so that the rest of the file can be validated. A finding about a
 * placeholder would describe a mistake that the user did not make. Reading one therefore throws, which skips the rule.
 */

class AssumedValueError extends Error {
  override readonly name = "AssumedValueError";
}

/** Returns a copy of the settings in which reading one of the paths throws. Read it inside {@link unlessAssumed}. */
export function hideAssumed<Settings extends object>(settings: Settings, paths: readonly Path[]): Settings {
  const copy = clone(settings);
  const parents = paths.map((path) => {
    // A transform may have changed the structure below a key.
    const length = path.findLastIndex((_, depth) => isObject(valueAt(copy, path.slice(0, depth))));
    return { parent: valueAt(copy, path.slice(0, length)) as object, key: path[length] ?? "" };
  });
  for (const { parent, key } of parents)
    Object.defineProperty(parent, key, {
      configurable: true,
      enumerable: true,
      get() {
        throw new AssumedValueError();
      },
    });
  return copy;
}

/** Returns the results of a check, or none if it reads a value that {@link hideAssumed} hides. */
export function unlessAssumed<T>(check: () => T | readonly T[]): T | readonly T[] {
  try {
    return check();
  } catch (error) {
    if (error instanceof AssumedValueError) return [];
    throw error;
  }
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

/** Copies lists and plain maps. Unlike `structuredClone`, it gives a map no prototype. */
export function clone<T>(value: T): T {
  if (!isObject(value)) return value;
  if (Array.isArray(value)) return value.map(clone) as T;
  if (![null, Object.prototype].includes(Object.getPrototypeOf(value))) return value;
  const entries = Object.entries(value).map(([key, inner]) => [key, clone(inner)]);
  return Object.assign(Object.create(null), Object.fromEntries(entries));
}

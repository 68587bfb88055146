import { setField } from "../message.js";

/** A predicate that returns whether an update may change the named setting. `settingsOf` defines the names. */
export type Scope = (setting: string) => boolean;

/** Adds the desired items and removes the undesired ones, if they are in scope. Other items keep their order. */
export function mergeList<T>(
  present: readonly T[],
  desired: readonly T[],
  settingOf: (item: T) => string,
  inScope: Scope,
): T[] {
  const changing = (these: readonly T[], others: readonly T[]) => {
    const shared = others.map(settingOf);
    return these.filter((item) => !shared.includes(settingOf(item)) && inScope(settingOf(item)));
  };
  const removed = changing(present, desired);
  const merged = present.filter((item) => !removed.includes(item));
  for (const item of changing(desired, present)) merged.splice(desired.indexOf(item), 0, item);
  return merged;
}

/** Copies the in-scope fields of `desired` into `present` and returns `present`. All fields must be scalars. */
export function mergeFields<M extends { toObject(): object }>(present: M, desired: M, inScope: Scope): M {
  for (const [field, value] of Object.entries(desired.toObject()))
    if (inScope(field)) setField(present, field, value);
  return present;
}

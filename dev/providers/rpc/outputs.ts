import type { Kind, Recorded } from "./kind.js";
import { hasSecret, type Props, revealProps, secret, unknown } from "./values.js";

/** Returns the recorded state with secrets unwrapped. */
export function revealRecorded(id: string, inputs: Props, outputs: Props): Recorded {
  return { id, inputs: revealProps(inputs), outputs: revealProps(outputs) };
}

/** Checks for an unchanged explicit name, which forces delete-before-replace, as in bridged providers. */
export function keepsItsName(kind: Kind, olds: Props, news: Props): boolean {
  const { name, __defaults } = revealProps(news);
  const defaulted = Array.isArray(__defaults) && __defaults.includes("name");
  return kind.autonamed === true && !defaulted && revealProps(olds).name === name;
}

/** Marks these outputs as unknown. */
export function unknowns(keys: readonly string[]): Props {
  return Object.fromEntries(keys.map((key) => [key, unknown]));
}

/** Selects the named properties. */
export function pick(props: Props, keys: readonly string[]): Props {
  return Object.fromEntries(keys.flatMap((key) => (props[key] === undefined ? [] : [[key, props[key]]])));
}

/** Builds a resource's outputs from its inputs and computed values, and marks `secretOutputs` as secret. */
export function outputsOf(kind: Kind, inputs: Props, computed: Props): Props {
  const given = Object.fromEntries(Object.entries(inputs).filter(([, value]) => value !== null));
  const outputs: Record<string, Props[string]> = { ...kind.defaults, ...given, ...computed };
  delete outputs.__defaults;
  for (const key of kind.secretOutputs ?? [])
    if (outputs[key] !== undefined && outputs[key] !== null) outputs[key] = secret(outputs[key]);
  return outputs;
}

/**
 * Merges drifted values into the recorded properties. Recorded secrets stay wrapped, and a value that replaces a
 * secret is also secret.
 */
export function merge(recorded: Props, found: Props): Props {
  const changed = Object.entries(found)
    .filter(
      ([key, value]) =>
        JSON.stringify(value) !== JSON.stringify(revealProps({ key: recorded[key] ?? null }).key),
    )
    .map(([key, value]) => [key, hasSecret(recorded[key]) ? secret(value) : value]);
  return { ...recorded, ...Object.fromEntries(changed) };
}

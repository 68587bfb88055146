import { sortedEntries } from "../../plan/names.js";

/** A section of an INI file: its keys in order. A section may be empty. */
type IniSection = Readonly<Record<string, string | number | boolean>>;

/**
 * Renders an INI file for Boost's property tree, which requires unique sections and keys.
 * @param overrides values by `SECTION.KEY`
 */
export function iniText(sections: Readonly<Record<string, IniSection>>, overrides: IniSection = {}): string {
  const merged = { ...sections };
  for (const [path, value] of sortedEntries(overrides)) {
    const [section = "", key = ""] = path.split(/\.(.*)/);
    merged[section] = { ...merged[section], [key]: value };
  }
  return Object.entries(merged)
    .map(([name, keys]) => `[${name}]\n${Object.entries(keys).map(iniLine).join("")}`)
    .join("\n");
}

const iniLine = ([key, value]: [string, IniSection[string]]) => `${key}=${value}\n`;

/** Returns the keys `node.0`, `node.1` … with the given values. */
export function nodeKeys(values: readonly string[]): IniSection {
  return Object.fromEntries(values.map((value, index) => [`node.${index}`, value]));
}

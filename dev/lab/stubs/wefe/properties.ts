/** Values of a Java properties file. */
export type Properties = ReadonlyMap<string, string>;

/**
 * Parses a Java properties file: `key=value` or `key: value`, `#` and `!` comments, and backslash line continuations.
 * As in Java, the last duplicate key wins.
 */
export function parseProperties(text: string): Properties {
  const values = new Map<string, string>();
  const lines = text.replace(/\\\r?\n\s*/g, "").split(/\r?\n/);
  for (const raw of lines) {
    const line = raw.trim();
    if (line === "" || line.startsWith("#") || line.startsWith("!")) continue;
    const [, key = line, value = ""] = /^([^=:\s]+)\s*[=:\s]\s*(.*)$/.exec(line) ?? [];
    values.set(key, value);
  }
  return values;
}

/** Lists missing keys, empty values and Spring placeholders, which the stub does not resolve. */
export function missing(properties: Properties, keys: readonly string[]): string[] {
  return keys.flatMap((key) => {
    const value = properties.get(key);
    if (value === undefined) return [`${key} is missing`];
    if (value === "") return [`${key} is empty`];
    return value.includes("${") ? [`${key}=${value}: unresolved placeholder`] : [];
  });
}

/** A parsed INI file. Maps each section name to its keys and values, in file order. */
export type Ini = ReadonlyMap<string, ReadonlyMap<string, string>>;

/**
 * Parses an INI file as FISCO BCOS does (boost property_tree): `;` and `#` start a comment line, and duplicate
 * sections or keys are errors.
 * @param name the file name, for error messages
 * @throws Error that names the file and the line
 */
export function parseIni(name: string, text: string): Ini {
  const sections = new Map<string, Map<string, string>>();
  let current: Map<string, string> | undefined;
  for (const [index, raw] of text.split("\n").entries()) {
    const at = `${name}:${index + 1}`;
    const line = raw.trim();
    if (line === "" || line.startsWith(";") || line.startsWith("#")) continue;
    const section = /^\[([A-Za-z0-9_]+)\]$/.exec(line)?.[1];
    if (section !== undefined) {
      if (sections.has(section)) throw new Error(`${at}: duplicate section [${section}]`);
      current = new Map();
      sections.set(section, current);
      continue;
    }
    const [, key, value] = /^([A-Za-z0-9_.]+)\s*=\s*(.*)$/.exec(line) ?? [];
    if (key === undefined || value === undefined)
      throw new Error(`${at}: expected a section, key or comment: ${line}`);
    if (!current) throw new Error(`${at}: ${key} is outside any section`);
    if (current.has(key)) throw new Error(`${at}: duplicate key ${key}`);
    current.set(key, value);
  }
  return sections;
}

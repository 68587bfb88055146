const escapes: Readonly<Record<string, string>> = {
  "\\": "\\",
  " ": " ",
  "\t": "t",
  "\n": "n",
  "\r": "r",
  "\f": "f",
};

/**
 * Escapes a value of a `.properties` file, which Java reads as ISO 8859-1. `properties-file` is not used, because
 * it also escapes `:` and `=`. That would change the files of deployed services and replace their containers.
 */
export function propertyValue(value: string): string {
  return value.replace(
    /(?<=^ *) |\\|[^\x20-\x7e]/g,
    (unit) => `\\${escapes[unit] ?? `u${unit.charCodeAt(0).toString(16).padStart(4, "0").toUpperCase()}`}`,
  );
}

import { readFileSync, realpathSync, renameSync, statSync, writeFileSync } from "node:fs";
import { isAlias, isMap, isNode, isScalar, parseDocument, stringify } from "yaml";
import type { NetworkKey } from "../../config/networks.js";
import { UsageError } from "../../operations/errors.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";

/** A key of a network's settings, or the path to a nested one. */
type Setting = string | readonly string[];

/** Sets one key of a network's settings in the stack file, atomically. */
export function writeSetting(
  stackRef: StackRef,
  network: NetworkKey,
  setting: Setting,
  value: unknown,
): void {
  const file = realpathSync(stackRef.file);
  const text = withSetting(readFileSync(file, "utf8"), network, setting, value);
  writeFileSync(`${file}.${process.pid}`, text, { mode: statSync(file).mode });
  renameSync(`${file}.${process.pid}`, file);
}

/** Sets one key of a network's settings in the text of a stack file and preserves all other lines. */
export function withSetting(text: string, network: NetworkKey, path: Setting, given: unknown): string {
  const document = parseDocument(text);
  const node = document.getIn(["config", `consortium:${network}`], true);
  let section = isAlias(node) ? node.resolve(document) : node;
  const keys = [path].flat();
  while (keys.length > 1 && isMap(section) && isMap(section.get(keys[0], true)))
    section = section.get(keys.shift(), true);
  const [setting = "", ...below] = keys;
  const written = isScalar(section)
    ? JSON.parse(String(section.value))
    : isMap(section) && section.toJS(document);
  const nested = (present: unknown, [key, ...rest]: readonly string[]): unknown =>
    key === undefined ? given : { ...Object(present), [key]: nested(Object(present)[key], rest) };
  const value = nested(written?.[setting], below);
  const startOf = (part: unknown) => (isNode(part) ? part.range?.[0] : undefined);
  const endOf = (part: unknown) => text.slice(0, isNode(part) ? part.range?.[1] : undefined).trimEnd().length;
  const splice = (start: number, end: number, insert: string) =>
    text.slice(0, start) + insert + text.slice(end);
  const start = startOf(section) ?? 0;
  // `pulumi config set` stores a map as JSON text.
  if (isScalar(section))
    return splice(start, endOf(section), JSON.stringify(JSON.stringify({ ...written, [setting]: value })));
  const inline = `"${setting}": ${JSON.stringify(value)}`;
  if (!isMap(section)) throw new UsageError(`cannot edit consortium:${network}; add this to it: ${inline}`);

  const newline = `\n${" ".repeat(start - text.lastIndexOf("\n", start) - 1)}`;
  // Quote all strings. Otherwise Pulumi would read the date as a timestamp and some serials as numbers.
  const style = { defaultStringType: "QUOTE_DOUBLE", defaultKeyType: "PLAIN", lineWidth: 0 } as const;
  const pair = section.flow
    ? inline
    : stringify({ [setting]: value }, style)
        .trimEnd()
        .replaceAll("\n", newline);
  const present = section.items.find(({ key }) => isScalar(key) && key.value === setting);
  if (present) return splice(startOf(present.key) ?? start, endOf(present.value), pair);
  return section.flow
    ? splice(start + 1, start + 1, `${pair}, `)
    : splice(endOf(section), endOf(section), newline + pair);
}

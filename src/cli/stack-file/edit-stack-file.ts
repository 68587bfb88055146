import { existsSync, realpathSync, renameSync, statSync, writeFileSync } from "node:fs";
import { isAlias, isMap, isNode, isScalar, parseDocument } from "yaml";
import { valueAt } from "../../config/errors/issues.js";
import type { NetworkKey } from "../../config/networks.js";
import { settingOf } from "../../config/pulumi/keys.js";
import { readProject } from "../../config/pulumi/project.js";
import { providerOf } from "../../config/pulumi/shared.js";
import { readStackFile } from "../../config/stack-file.js";
import { yamlText } from "../../config/yaml/yaml-writer.js";
import { readText } from "../../files/read.js";
import { fromFile, UsageError } from "../../operations/errors.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { logWarning } from "../../runtime/scope.js";

/** A key of a network's settings, or the path to a nested one. */
type Setting = string | readonly string[];

/**
 * Sets one key of a network's settings in the stack file, atomically. Pulumi.yaml is never edited, because other stacks
 * read it. If the new value would hide one of its maps, the stack file gets a copy of that map.
 */
export function writeSetting(
  stackRef: Pick<StackRef, "file" | "folder">,
  network: NetworkKey,
  setting: Setting,
  value: unknown,
): void {
  const exists = existsSync(stackRef.file);
  const file = exists ? realpathSync(stackRef.file) : stackRef.file;
  const path = [network, setting].flat();
  const { raw, shared } = readStackFile(stackRef.file, stackRef.folder);
  const hidden = providerOf(shared, path.slice(0, -1));
  const depth = hidden?.path.length ?? path.length;
  const written = nested(valueAt(raw, path.slice(0, depth)), path.slice(depth), value);
  const before = exists ? fromFile(file, () => readText(file)) : file.endsWith(".json") ? "{}" : "";
  const text = withSetting(before, network, path.slice(1, depth), written, readProject(stackRef.folder));
  writeFileSync(`${file}.${process.pid}`, text, exists ? { mode: statSync(file).mode } : {});
  renameSync(`${file}.${process.pid}`, file);
  if (hidden)
    logWarning(
      `${stackRef.file} now has its own copy of ${hidden.key}, because Pulumi does not merge maps. Later changes of that key in Pulumi.yaml do not reach this stack`,
    );
}

function nested(present: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  return key === undefined ? value : { ...Object(present), [key]: nested(Object(present)[key], rest, value) };
}

/** Sets one key of a network's settings in the text of a stack file and preserves all other lines. */
export function withSetting(
  text: string,
  network: NetworkKey,
  path: Setting,
  given: unknown,
  project?: Parameters<typeof settingOf>[1],
): string {
  const document = parseDocument(text, { merge: true });
  const { config } = Object(document.toJS({ maxAliasCount: -1 }));
  const own = Object.keys(config ?? {}).find((key) => settingOf(key, project) === network);
  const keys = ["config", own ?? `consortium:${network}`, path].flat();
  let section: unknown = document.contents;
  for (let depth = 0; keys.length > 1 && isMap(section); depth++) {
    const node: unknown = section.get(keys[0], true);
    // Below a network, other keys may refer to the same anchor.
    const child = isAlias(node) && depth < 2 ? node.resolve(document) : node;
    if (!isMap(child) && !(depth === 1 && isScalar(child) && typeof child.value === "string")) break;
    section = child;
    keys.shift();
  }
  const [setting = "", ...below] = keys;
  const written = isScalar(section)
    ? JSON.parse(String(section.value))
    : isMap(section) && section.toJS(document);
  const value = nested(written?.[setting], below, given);
  const startOf = (part: unknown) => (isNode(part) ? part.range?.[0] : undefined);
  const endOf = (part: unknown) => text.slice(0, isNode(part) ? part.range?.[1] : undefined).trimEnd().length;
  const splice = (start: number, end: number, insert: string) =>
    text.slice(0, start) + insert + text.slice(end);
  const start = startOf(section) ?? 0;
  // `pulumi config set` stores a map as JSON text.
  if (isScalar(section))
    return splice(start, endOf(section), JSON.stringify(JSON.stringify({ ...written, [setting]: value })));
  const inline = `"${setting}": ${JSON.stringify(value)}`;
  // Quote all strings. Otherwise Pulumi would read the date as a timestamp and some serials as numbers.
  const style = { defaultStringType: "QUOTE_DOUBLE", defaultKeyType: "PLAIN" } as const;
  const block = yamlText({ [setting]: value }, style);
  if (section === null) return `${text.trimEnd()}\n${block}`.trimStart();
  if (!isMap(section)) throw new UsageError(`cannot edit consortium:${network}; add this to it: ${inline}`);

  const indentation = text.slice(text.lastIndexOf("\n", start) + 1, start);
  const newline = `${text.includes("\r\n") ? "\r\n" : "\n"}${" ".repeat(indentation.length)}`;
  const pair = section.flow ? inline : block.trimEnd().replaceAll("\n", newline);
  const present = section.items.find(({ key }) => isScalar(key) && key.value === setting);
  if (present) return splice(startOf(present.key) ?? start, endOf(present.value), pair);
  return section.flow
    ? splice(start + 1, start + 1, section.items.length > 0 ? `${pair}, ` : pair)
    : splice(endOf(section), endOf(section), newline + pair);
}

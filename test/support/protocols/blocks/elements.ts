import { createHash } from "node:crypto";
import type { common } from "@hyperledger/fabric-protos";
import { configOf } from "../../../../src/protocols/fabric/blocks/block.js";

/** Maximum length in bytes of a value that is written as hex. Longer values are written as a checksum. */
const longest = 120;

/**
 * Returns every value and policy of a configuration block by path, with its modification policy. The result does not
 * depend on when or by which tool the block was generated.
 */
export function elementsOf(block: Uint8Array): Record<string, string> {
  const root = configOf(block).config.getChannelGroup();
  return root ? Object.fromEntries(elements("Channel", root).sort()) : {};
}

function elements(path: string, group: common.ConfigGroup): [string, string][] {
  return [
    [path, `by ${group.getModPolicy()}`],
    ...[...group.getValuesMap().entries()].map(([name, value]): [string, string] => [
      `${path}/${name}`,
      `by ${value.getModPolicy()}: ${short(value.getValue_asU8())}`,
    ]),
    ...[...group.getPoliciesMap().entries()].map(([name, entry]): [string, string] => [
      `${path}/${name} policy`,
      `by ${entry.getModPolicy()}: ${short(entry.getPolicy()?.getValue_asU8() ?? new Uint8Array())}`,
    ]),
    ...[...group.getGroupsMap().entries()].flatMap(([name, child]) => elements(`${path}/${name}`, child)),
  ];
}

/** Formats bytes as hex or as a checksum. */
function short(bytes: Uint8Array): string {
  if (bytes.length > longest)
    return `${bytes.length} bytes, sha256 ${createHash("sha256").update(bytes).digest("hex")}`;
  return Buffer.from(bytes).toString("hex");
}

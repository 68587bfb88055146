import { isMap, isScalar, LineCounter, parseDocument } from "yaml";
import type { ForwardDirection } from "./phases.js";

/** Each target consensus: its type in a stack file, and the settings that it does not support. */
const targets: Record<ForwardDirection, { readonly type: string; readonly without: readonly string[] }> = {
  "to raft": {
    type: "etcdraft",
    without: ["zookeeper", "kafka", "replicas", "minInSync", "kafkaProperties", "tls", "systemChannel"],
  },
  // Raft and BFT options have no keys in common.
  "to bft": { type: "BFT", without: ["options"] },
};

/** The value of `fabric.ordering` as written in the stack file, without defaults. */
type Written = Readonly<Record<string, unknown>>;

/** Returns the ordering settings as they should be written after a migration. */
export function orderingAfter(direction: ForwardDirection, ordering: Written): Written {
  const { type, without } = targets[direction];
  const kept = Object.entries(ordering).filter(([key]) => !without.includes(key));
  return { ...Object.fromEntries(kept), type };
}

/** Returns line-by-line instructions for editing a stack file after a migration. @param text the stack file */
export function linesToChange(direction: ForwardDirection, text: string): string[] {
  const target = targets[direction];
  const lines = new LineCounter();
  const ordering = parseDocument(text, { lineCounter: lines }).getIn(
    ["config", "consortium:fabric", "ordering"],
    true,
  );
  // `pulumi config set` writes JSON in one line.
  const settings = isMap(ordering) ? ordering.items : [];
  const lineOf = (offset: number) => lines.linePos(offset).line;
  const found = settings.flatMap(({ key, value }) => {
    if (!isScalar(key) || !key.range) return [];
    const first = lineOf(key.range[0]);
    const end = (value as { readonly range?: readonly number[] } | null)?.range?.[1] ?? key.range[1];
    const last = lineOf(Math.max(key.range[0], end - 1));
    return [
      { name: String(key.value), where: first === last ? `line ${first}` : `lines ${first} to ${last}` },
    ];
  });
  const type = found.find(({ name }) => name === "type");
  return [
    `${type?.where ?? "in fabric.ordering"}: set type: ${target.type}`,
    ...(found.length === 0 ? [`remove any of ${target.without.join(", ")}`] : []),
    ...found
      .filter(({ name }) => target.without.includes(name))
      .map(({ name, where }) => `${where}: remove ${name}`),
  ];
}

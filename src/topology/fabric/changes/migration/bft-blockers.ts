import type { ChannelConfig } from "../../../../protocols/fabric/blocks/index.js";
import { compareVersions } from "../../../../protocols/formats/version.js";

/** Returns why a Raft channel cannot migrate to BFT. @param orderers `host:port` of the stack's orderers */
export function bftMigrationBlockers(
  { capabilities, ordering }: Pick<ChannelConfig, "capabilities" | "ordering">,
  orderers: readonly string[],
): string[] {
  const version = capabilities.channel.map((name) => name.slice(1).replaceAll("_", "."));
  const unknown = ordering.consenters.filter((address) => !orderers.includes(address));
  const missing = orderers.filter((address) => !ordering.consenters.includes(address));
  return [
    ...(version.some((one) => compareVersions(one, "3.0") >= 0)
      ? []
      : ['its capabilities are older than V3_0: set version: "3.1" and run pulumi up first']),
    ...(unknown.length > 0 ? [`it has consenters that are not in this stack: ${unknown.join(", ")}`] : []),
    ...(missing.length > 0
      ? [`these orderers are not its consenters: ${missing.join(", ")}; run pulumi up first`]
      : []),
  ];
}

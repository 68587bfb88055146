import { type Ignored, refuseIgnored } from "../../rules/refuse-ignored.js";
import type { UpdateRule } from "../../rules/rule.js";
import { everyChaincode } from "./stack.js";

export const fabricSettingIgnored: UpdateRule = {
  id: "fabric-setting-ignored",
  severity: "error",
  holds: "the settings of Fabric must have an effect on the stack's deployment target",
  source: "project rule",
  check(update, at) {
    const { fabric, cluster } = update.settings;
    if (!fabric) return [];
    const onCluster: Ignored[] = [
      { path: ["fabric", "chaincodeSubnet"], reason: "pods have no Docker network" },
      {
        path: ["fabric", "ordering", "endpoints"],
        reason: "on a cluster, channels name the orderers' Services",
      },
      ...Object.keys(fabric.partners).map((name) => ({
        path: ["fabric", "partners", name, "sources"],
        reason: "only servers have firewall rules",
      })),
    ];
    const onServers = everyChaincode(fabric).map(({ path }) => ({
      path: ["fabric", ...path, "build", "architecture"],
      reason: "each server gets an image for its own `arch`",
    }));
    return refuseIgnored(update, at, cluster ? onCluster : onServers);
  },
};

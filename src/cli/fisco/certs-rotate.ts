import { phaseOutOfOrder } from "../../topology/ca-rotation.js";
import { appliedRotation } from "../../topology/fisco/history.js";
import { isAir } from "../../topology/fisco/release.js";
import { UsageError } from "../cli-command.js";
import type { CaRotator } from "../command-extension.js";
import { exportState } from "../operations/stack-ref.js";
import { networkOf, resourcesOf } from "../operations/state.js";
import { loadChain } from "./load-chain.js";

export const fiscoCaRotator: CaRotator = {
  key: "fisco",
  title: "FISCO BCOS",
  help: `
Replaces the CAs of a 3.x chain and of all its agencies, so it takes no organisation. Nodes and SDKs get new TLS keys.
Node IDs and the admin account stay.`,
  examples: ["certs rotate-ca --stack chain"],
  options: [],
  async read(place, organization) {
    const { chain } = await loadChain(place);
    if (!isAir(chain))
      throw new UsageError(`the CAs of FISCO BCOS ${chain.version} cannot be rotated; only those of 3.x can`);
    if (organization !== undefined)
      throw new UsageError(
        `nodes trust the chain's CA, so one agency cannot be rotated alone; omit ${organization}`,
      );
    const state = await exportState(place);
    if (networkOf(state) === undefined)
      throw new UsageError(`the chain is not deployed yet; run pulumi up --stack ${place.stack}`);
    const applied = appliedRotation(resourcesOf(state));
    return {
      owner: "the chain",
      written: chain.caRotation,
      applied,
      setting: "caRotation",
      valueFor: async (rotation) => rotation,
      refusal: (rotation) => phaseOutOfOrder(rotation, applied),
    };
  },
};

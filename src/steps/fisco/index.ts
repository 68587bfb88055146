import { watchedQuorum } from "../gates/member.js";
import type { NetworkSteps } from "../network-type.js";

/** The steps of a FISCO BCOS network. */
export const fiscoSteps: NetworkSteps = {
  steps: {
    "fisco-founding": async () => (await import("./genesis-settings.js")).fiscoGenesisStep,
    "fisco-contracts": async () => (await import("./contracts.js")).fiscoContracts,
    "fisco-start-check": async () => (await import("./start-check.js")).fiscoStartCheck,
  },
  async prepareStart(plan, services, recorded) {
    const chain = plan.networks.fisco;
    const quorum = plan.quorums.find(({ members }) =>
      members.some(({ name, role }) => role === "fisco-node" && services.some((one) => one.name === name)),
    );
    if (!chain || !quorum) return;
    const { prepareStart } = await import("./start-check.js");
    await prepareStart({ chain, quorum: { ...watchedQuorum(plan, quorum), stack: plan.stack }, recorded });
  },
  quorums: { sealer: async () => (await import("./sealer.js")).sealerProbe },
};

import { watchedQuorum } from "../gates/member.js";
import type { KindSteps } from "../kind.js";

/** The steps of a FISCO BCOS network. */
export const fiscoSteps: KindSteps = {
  steps: {
    "fisco-founding": async () => (await import("./founding.js")).fiscoFounding,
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
  quorums: { sealer: async () => (await import("./sealer.js")).sealerAsker },
};

import type { ChainRecord } from "../../topology/fisco/state.js";
import type { NetworkActions } from "../network-type.js";

/** The actions of a FISCO BCOS network. */
export const fiscoActions = {
  actions: {
    "fisco:GenesisRecord": async () => (await import("./genesis-settings.js")).fiscoGenesisAction,
    "fisco:Contracts": async () => (await import("./contracts.js")).fiscoContracts,
    // Its spec is a record that only has to be stored in the state.
    "fisco:ChainRecord": async () => ({ run: async (_record: ChainRecord) => undefined }),
    "fisco-prepare": async () => (await import("./prepare.js")).fiscoPrepare,
    "fisco-simulate": async () => (await import("./membership.js")).fiscoSimulation,
    "fisco:ConsensusMembership": async () => (await import("./membership.js")).fiscoMembership,
    "fisco:Committee": async () => (await import("./committee.js")).fiscoCommittee,
    "fisco-committee-preview": async () => (await import("./committee.js")).fiscoCommitteePreview,
    "fisco:SystemConfig": async () => (await import("./system-config.js")).fiscoSystemConfig,
    "fisco-system-preview": async () => (await import("./system-config.js")).fiscoSystemPreview,
  },
  async prepareStart({ plan, accepted }, services, recorded) {
    const chain = plan.networks.fisco;
    const quorum = plan.quorums.find(
      ({ kind, members }) =>
        kind === "sealer" && members.some(({ name }) => services.some((one) => one.name === name)),
    );
    if (!chain || !quorum) return;
    const { watchedQuorum } = await import("../gates/member.js");
    const { prepareStart } = await import("./start-check.js");
    const { isShared, partnerNodes } = await import("../../topology/fisco/plan/partners/plan.js");
    const { isAir } = await import("../../protocols/fisco/release.js");
    const owners = isShared(chain) ? "several" : "one";
    await prepareStart(
      {
        chain,
        quorum: { ...watchedQuorum(plan, quorum), stack: plan.stack },
        recorded,
        owners,
        partners: isAir(chain) && !chain.invitation ? partnerNodes(chain) : undefined,
      },
      accepted,
    );
  },
} satisfies NetworkActions;

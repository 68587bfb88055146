import { queryBlockHash, queryFiscoNode } from "../../steps/fisco/sealer.js";
import { watchedQuorum } from "../../steps/gates/member.js";
import { sealerRules } from "../../topology/fisco/quorum/sealer.js";
import type { CommandHooks } from "../command-hooks.js";
import { findForks, type Replica } from "../operations/forks.js";

/** FISCO BCOS's hooks for the generic commands. */
export const fiscoCommandHooks: CommandHooks = {
  async examine(plan, services, runtime) {
    const members = plan.quorums
      .filter(({ kind }) => kind === sealerRules.kind)
      .flatMap((quorum) => watchedQuorum(plan, quorum).members)
      .filter((member) => services.some(({ name }) => name === member.name));
    const replicas = await Promise.allSettled(
      members.map(async (member): Promise<Replica> => {
        const service = await runtime.to(member);
        const { height } = await queryFiscoNode(service, member);
        return {
          name: member.name,
          last: height,
          hashAt: (number) => queryBlockHash(service, member, number),
        };
      }),
    );
    // An unreachable node already has a finding.
    return findForks(
      `group ${members[0]?.id}`,
      replicas.flatMap((one) => (one.status === "fulfilled" ? one.value : [])),
    );
  },
};

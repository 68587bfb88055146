import { sizeLimits } from "../../../config/fabric/size-limits.js";
import type { FabricContext } from "../context.js";
import { material, publicFile } from "../material.js";
import type { BftPlan, RaftPlan } from "../types.js";
import { bftRules } from "./bft/quorum-rules.js";
import type { Consensus } from "./consensus.js";
import { planKafkaConsensus } from "./kafka/consensus.js";
import { raftRules } from "./raft/quorum-rules.js";

/** Plans a network's consensus. */
export function planConsensus(context: FabricContext): Consensus {
  const { fabric } = context;
  const { ordering } = fabric;
  switch (ordering.type) {
    case "kafka":
      return planKafkaConsensus({ ...context, fabric: { ...fabric, ordering } });
    case "etcdraft":
      return planEmbeddedConsensus(
        raftRules.kind,
        { type: "etcdraft", options: ordering.options },
        (data) => ({
          ORDERER_CONSENSUS_WALDIR: `${data}/etcdraft/wal`,
          ORDERER_CONSENSUS_SNAPDIR: `${data}/etcdraft/snapshot`,
        }),
      );
    case "BFT":
      // The WAL format differs from Raft's, so BFT uses a separate directory.
      return planEmbeddedConsensus(bftRules.kind, { type: "BFT", options: ordering.options }, (data) => ({
        ORDERER_CONSENSUS_WALDIR: `${data}/smartbft/wal`,
      }));
  }
}

/**
 * Plans a consensus that the orderers run themselves, without a system channel. They join channels through their admin
 * port, which accepts only certificates from a dedicated CA.
 * @param env returns the consensus-specific variables, given an orderer's ledger directory
 */
function planEmbeddedConsensus(
  quorumKind: string,
  plan: RaftPlan | BftPlan,
  env: (data: string) => Readonly<Record<string, string>>,
): Consensus {
  return {
    quorumKind,
    services: [],
    quorums: [],
    systemChannel: false,
    orderersDialEachOther: true,
    frozen: {},
    dialled: [],
    after: [],
    orderer({ organization, directory, data }) {
      const adminCa = `${directory}/tls/admin-ca.crt`;
      return {
        env: {
          ORDERER_CHANNELPARTICIPATION_ENABLED: "true",
          // With the default of 1 MB, no orderer could join a channel whose configuration has outgrown that.
          ORDERER_CHANNELPARTICIPATION_MAXREQUESTBODYSIZE: `${sizeLimits.message / 1024 ** 2} MB`,
          ...env(data),
          ORDERER_ADMIN_TLS_ENABLED: "true",
          ORDERER_ADMIN_TLS_PRIVATEKEY: `${directory}/tls/server.key`,
          ORDERER_ADMIN_TLS_CERTIFICATE: `${directory}/tls/server.crt`,
          ORDERER_ADMIN_TLS_CLIENTAUTHREQUIRED: "true",
          ORDERER_ADMIN_TLS_CLIENTROOTCAS: `[${adminCa}]`,
        },
        lastEnv: {},
        files: [publicFile(adminCa, material.adminCa(organization))],
      };
    },
    plan: () => plan,
  };
}

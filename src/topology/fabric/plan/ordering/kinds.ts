import { sizeLimits } from "../../../../config/fabric/size-limits.js";
import { bftRules } from "../../health/quorums/bft.js";
import { raftRules } from "../../health/quorums/raft.js";
import type { FabricContext } from "../context.js";
import { material, publicFile } from "../material.js";
import type { BftPlan, RaftPlan } from "../types.js";
import type { Consensus, ConsensusPart } from "./consensus.js";
import { planKafkaConsensus } from "./kafka/consensus.js";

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
          env: {
            ORDERER_CONSENSUS_WALDIR: `${data}/etcdraft/wal`,
            ORDERER_CONSENSUS_SNAPDIR: `${data}/etcdraft/snapshot`,
          },
        }),
      );
    case "BFT":
      // The WAL format differs from Raft's, so BFT uses a separate directory.
      return planEmbeddedConsensus(bftRules.kind, { type: "BFT", options: ordering.options }, (data) => ({
        env: {
          ORDERER_CONSENSUS_WALDIR: `${data}/smartbft/wal`,
          // With the default of 2 minutes, a restarted consenter would look healthy long before it gets messages.
          ORDERER_GENERAL_BACKOFF_MAXDELAY: "1s",
        },
        command: startAfterViewChange(`${data}/smartbft/wal`, ordering.options.leaderHeartbeatTimeout),
      }));
  }
}

/** SmartBFT checks the heartbeat timeout once a second, and the view change takes a few messages. */
const viewChangeSeconds = 3;

/** A longer delay would cost as much as the stall, and the gates would count the orderer as down after 20 s. */
const maxDelaySeconds = 15;

/**
 * Returns a command that delays the restart of a BFT consenter until the others would have replaced it as their leader.
 * A leader that returns sooner keeps its role, but never gets the votes for its first block: each follower sends its
 * vote once, on the stream of the old process. It then stalls the channel until `requestComplainTimeout`, which took 25
 * to 50 s on Fabric 3.1.5.
 * @param wal the directory of the write-ahead log, which is empty until the orderer has joined a channel
 */
export function startAfterViewChange(wal: string, heartbeatTimeoutMs: number): string[] {
  const seconds = Math.ceil(heartbeatTimeoutMs / 1000) + viewChangeSeconds;
  if (seconds > maxDelaySeconds) return ["orderer"];
  // As a container's first process, the shell ignores SIGTERM unless it has a trap.
  const delay = `trap exit TERM; echo "waiting ${seconds} s for a view change"; sleep ${seconds} & wait`;
  return ["sh", "-c", `if ls ${wal}/* >/dev/null 2>&1; then ${delay}; fi; exec orderer`];
}

/**
 * Plans a consensus that the orderers run themselves, without a system channel. They join channels through their admin
 * port, which accepts only certificates from a dedicated CA.
 * @param own returns the consensus-specific command and variables, given an orderer's ledger directory
 */
function planEmbeddedConsensus(
  quorumKind: string,
  plan: RaftPlan | BftPlan,
  own: (data: string) => Pick<ConsensusPart, "command" | "env">,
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
      const { env, ...start } = own(data);
      return {
        ...start,
        env: {
          ORDERER_CHANNELPARTICIPATION_ENABLED: "true",
          // With the default of 1 MB, no orderer could join a channel whose configuration has outgrown that.
          ORDERER_CHANNELPARTICIPATION_MAXREQUESTBODYSIZE: `${sizeLimits.message / 1024 ** 2} MB`,
          ...env,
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

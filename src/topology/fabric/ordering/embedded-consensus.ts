import { material } from "../material.js";
import type { Consensus } from "./consensus.js";

/**
 * Plans a consensus that the orderers run themselves, without a system channel. They join channels through their admin
 * port, which accepts only certificates from a dedicated CA.
 * @param env returns the consensus-specific variables, given an orderer's ledger directory
 */
export function planEmbeddedConsensus({
  quorumKind,
  env,
  plan,
}: Pick<Consensus, "quorumKind" | "plan"> & {
  readonly env: (data: string) => Readonly<Record<string, string>>;
}): Consensus {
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
          ...env(data),
          ORDERER_ADMIN_TLS_ENABLED: "true",
          ORDERER_ADMIN_TLS_PRIVATEKEY: `${directory}/tls/server.key`,
          ORDERER_ADMIN_TLS_CERTIFICATE: `${directory}/tls/server.crt`,
          ORDERER_ADMIN_TLS_CLIENTAUTHREQUIRED: "true",
          ORDERER_ADMIN_TLS_CLIENTROOTCAS: `[${adminCa}]`,
        },
        lastEnv: {},
        files: [
          { path: adminCa, mode: "0644", source: { kind: "material", name: material.adminCa(organization) } },
        ],
      };
    },
    plan,
  };
}

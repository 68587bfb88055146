import type { FabricSettings } from "../../../config/fabric/schema.js";
import { isByzantine, usesBrokers } from "../../../protocols/fabric/consensus-traits.js";
import type { Plan } from "../../plan/model/plan.js";
import { addressFor } from "../../plan/placement/servers.js";
import { allNamed } from "../../plan/services-on.js";
import type { Rule } from "../../rules/rule.js";
import { everyOrderer } from "../plan/organizations.js";
import { hasFabric } from "../plan/types.js";
import { type MinorVersion, minorVersion } from "../plan/versions.js";
import { type FabricStack, onlyJoins } from "./stack.js";

const path = ["fabric", "ordering", "orderers"];

/** A network has at least 3 orderers, so that two remain while one is replaced (Fabric docs advise 5, at least 3). */
export const ordererCount: Rule<FabricStack> = {
  id: "orderer-count",
  severity: "error",
  holds: "outside the trial tier, a network must have at least 3 orderers",
  source: "Fabric docs, deployment_guide_overview.rst",
  check({ tier, fabric }, at) {
    const count = everyOrderer(fabric).length;
    const least = tier === "trial" ? 1 : 3;
    // BFT has a higher minimum, which `bft-quorum` reports.
    if (count >= least || isByzantine(fabric.ordering) || onlyJoins(fabric)) return [];
    return at(path, {
      message: "too few orderers",
      found: String(count),
      allowed: `${least} or more in tier ${tier}`,
      remedy: tier === "trial" ? "define an orderer" : "define 3 orderers, each on a separate server",
    });
  },
};

/** If channels list orderers by name instead of address, every peer has host entries for these names. */
export const ordererNames: Rule<Plan> = {
  id: "orderer-names",
  severity: "error",
  holds: "peers must be able to resolve the orderer names in channel configurations",
  source: "Fabric docs, orderer_deploy.md: peers dial the endpoints in a channel's configuration",
  check(plan, at) {
    if (!hasFabric(plan)) return [];
    const addressOf = new Map(plan.servers.map(({ name, address }) => [name, address]));
    const orderers = plan.services.filter(({ role }) => role === "orderer");
    const dialled = Object.values(plan.networks.fabric.ordering.endpoints).flatMap(({ host }) => {
      const orderer = orderers.find(({ name }) => name === host);
      return orderer ? [{ host, address: addressOf.get(orderer.server) }] : [];
    });
    return plan.services
      .filter(({ role }) => role === "peer")
      .flatMap((peer) =>
        dialled
          .filter(({ host, address = "" }) => {
            const [own] = allNamed(plan.servers, peer.server);
            return (own?.hosts ?? peer.hosts)[host] !== addressFor(peer, own, address);
          })
          .map(({ host, address }) =>
            at(["servers", peer.server], {
              message: `${peer.name} cannot resolve ${host}`,
              found: peer.hosts[host] ?? "no host entry",
              allowed: address ?? "its server's address",
              remedy: "report this as a bug: the planner generated these host entries",
            }),
          ),
      );
  },
};

/** A BFT ordering service needs 4 orderers to tolerate a faulty one (n >= 3f + 1). */
export const bftQuorum: Rule<FabricStack> = {
  id: "bft-quorum",
  severity: "error",
  holds: "BFT must have at least 4 orderers (the trial tier also allows 1)",
  source: "Fabric docs 3.1, bft_configuration.md: n >= 3f + 1",
  check({ tier, fabric }, at) {
    const { ordering } = fabric;
    const count = everyOrderer(fabric).length;
    if (!isByzantine(ordering) || count >= 4 || (tier === "trial" && count === 1)) return [];
    return at(path, {
      message: "too few orderers to tolerate a faulty one",
      found: String(count),
      allowed: "4 or more; 7 orderers tolerate two faulty ones",
      remedy: "define 4 orderers, each on a separate server",
    });
  },
};

/** Fault tolerance increases only at odd sizes on Raft and at 3f + 1 on BFT. Other sizes only add cost. */
export const consenterSurplus: Rule<FabricStack> = {
  id: "consenter-surplus",
  severity: "warning",
  holds: "the number of consenters should be odd for Raft and 3f + 1 for BFT",
  source: "Fabric docs, raft_configuration.md and bft_configuration.md",
  check({ fabric }, at) {
    const { ordering } = fabric;
    const count = everyOrderer(fabric).length;
    const surplus = {
      kafka: 0,
      etcdraft: count > 2 && count % 2 === 0 ? 1 : 0,
      BFT: count > 4 ? (count - 1) % 3 : 0,
    };
    const many = surplus[ordering.type];
    if (many === 0 || onlyJoins(fabric)) return [];
    return at(path, {
      message: `fault tolerance would be the same with ${count - many} orderers`,
      found: `${count} orderers in ${ordering.type}`,
      allowed: `${count - many}, or ${isByzantine(ordering) ? count - many + 3 : count + 1} to tolerate one more failure`,
      remedy: "use one of the allowed orderer counts, or add consenter-surplus to consortium:accept",
    });
  },
};

type Consensus = FabricSettings["ordering"]["type"];

/** Supported consensus types by Fabric version (release notes and docs; Kafka is deprecated since 2.0). */
const runs: Readonly<Record<MinorVersion, readonly Consensus[]>> = {
  "2.4": ["kafka", "etcdraft"],
  "2.5": ["kafka", "etcdraft"],
  "3.1": ["etcdraft", "BFT"],
};

/** The Fabric version must support the consensus type. Fabric 3.0 removed Kafka and added BFT. */
export const consensusVersion: Rule<FabricSettings> = {
  id: "consensus-version",
  severity: "error",
  holds: "the Fabric version must support the consensus type: Kafka up to 2.5, BFT from 3.0",
  source: "Fabric release notes 2.0 and 3.0",
  check({ version, ordering }, at) {
    if (runs[minorVersion(version)].includes(ordering.type)) return [];
    const versions = Object.entries(runs).filter(([, types]) => types.includes(ordering.type));
    return at(["ordering", "type"], {
      message: `Fabric ${version} has no ${ordering.type} ordering`,
      found: `${ordering.type} with version ${version}`,
      allowed: `${ordering.type} with ${versions.map(([name]) => name).join(", ")}; ${version} with ${runs[minorVersion(version)].join(", ")}`,
      remedy: usesBrokers(ordering)
        ? 'use version "2.5"; a Kafka network must migrate to Raft before upgrading to 3.x'
        : 'use version "3.1", or the type etcdraft',
    });
  },
};

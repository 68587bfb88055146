import type { Path } from "../../../config/findings.js";
import { faultsTolerated } from "../../../protocols/fisco/fault-tolerance.js";
import { type Rule, repeated } from "../../rules/rule.js";
import { placementsOf, sealersOf } from "../plan/placements.js";
import { nodeKind } from "../plan/roles.js";
import {
  agencyName,
  agencyNodes,
  agencyObservers,
  agencyWeight,
  consoleAgency,
  uniqueNodeNames,
} from "./agencies.js";
import { nodeConfigKeys } from "./node-config.js";
import { severalOwners, unlessJoining, unlessShared } from "./owners.js";
import {
  missingFixes,
  releaseSettings,
  smSupported,
  supportedFiscoVersion,
  untestedVersion,
} from "./release.js";
import { serverFaults, singleServer, toleranceAccepted, zoneFaults } from "./spread.js";
import type { FiscoStack } from "./subject.js";

const path = ["fisco", "agencies"];

/** PBFT needs 4 sealers to tolerate one fault. A smaller chain must be accepted explicitly. */
export const enoughSealers: Rule<FiscoStack> = {
  id: "fisco-quorum",
  severity: "error",
  holds: "a chain must have at least 4 sealers, or at least 1 if `acceptNoFaultTolerance` is set",
  source:
    "FISCO-BCOS libconsensus, ConsensusEngineBase.cpp: f = (n - 1) / 3 nodes may fail, and n - f must agree",
  check({ fisco }, at) {
    const sealers = sealersOf(fisco).length;
    if (faultsTolerated(sealers) > 0 || (fisco.acceptNoFaultTolerance && sealers > 0)) return [];
    return [
      at(path, {
        message: sealers === 0 ? "the chain has no sealer" : "the chain stops if one sealer fails",
        found: `${sealers} ${sealers === 1 ? "sealer" : "sealers"}`,
        allowed: "4 or more; 7 sealers tolerate two failures",
        remedy:
          sealers === 0
            ? "add nodes with the role sealer to agencies.NAME.nodes"
            : "configure 4 sealers on separate servers, or set acceptNoFaultTolerance: true",
      }),
    ];
  },
};

/** Sealers beyond 3f + 1 add cost and slow down consensus, but do not allow more failures. */
export const sealerSurplus: Rule<FiscoStack> = {
  id: "fisco-surplus",
  severity: "warning",
  holds: "a chain of 4 or more sealers should have 3f + 1 sealers: 4, 7, 10, …",
  source: "FISCO BCOS operation manual: N = 3F + 1",
  check({ fisco }, at) {
    const sealers = sealersOf(fisco).length;
    const mayFail = faultsTolerated(sealers);
    const enough = 3 * mayFail + 1;
    if (mayFail === 0 || sealers === enough) return [];
    return [
      at(path, {
        message: `${sealers} sealers tolerate no more failures than ${enough} sealers`,
        found: `${sealers} sealers, of which ${mayFail} may fail`,
        allowed: `${enough}, or ${enough + 3} to tolerate one more failure`,
        remedy: "use one of these numbers of sealers, or add fisco-surplus to consortium:accept",
      }),
    ];
  },
};

interface ExplicitPort {
  readonly node: string;
  readonly server: string;
  readonly key: "p2pPort" | "channelPort" | "rpcPort";
  readonly port: number;
  readonly path: Path;
}

/** Lists the explicitly configured ports. */
function explicitPorts({ fisco }: Pick<FiscoStack, "fisco">): ExplicitPort[] {
  return placementsOf(fisco).flatMap(({ name, settings, path }) =>
    (["p2pPort", "channelPort", "rpcPort"] as const).flatMap((key) => {
      const port = settings[key];
      return port === undefined
        ? []
        : [{ node: name, server: settings.server, key, port, path: [...path, key] }];
    }),
  );
}

/** A node does not start with a port outside of this range. */
export const portRange: Rule<FiscoStack> = {
  id: "fisco-port-range",
  severity: "error",
  holds: "node ports must be between 1025 and 65535",
  source: "FISCO-BCOS libinitializer/Common.h: isValidPort, which also rejects 1024",
  check(stack, at) {
    return explicitPorts(stack)
      .filter(({ port }) => port <= 1024)
      .map(({ port, path }) =>
        at(path, {
          message: "a node does not start with this port",
          found: String(port),
          allowed: "1025 to 65535",
          remedy: "use another port, or omit the setting to get the next free port",
        }),
      );
  },
};

/** Explicitly configured ports must be unique per server. */
export const uniqueNodePorts: Rule<FiscoStack> = {
  id: "fisco-port-twice",
  severity: "error",
  holds: "the configured ports of a chain's nodes must be unique per server",
  source: "project rule",
  check(stack, at) {
    return repeated(explicitPorts(stack), ({ server, port }) => `${server} ${port}`).flatMap(
      ([first, ...others]) =>
        others.map(({ port, server, path }) =>
          at(path, {
            message: `the port is already in use on ${server}`,
            found: String(port),
            allowed: `a unique port; ${first?.node} uses it as ${first?.key}`,
            remedy: "use another port, or omit the setting to get the next free port",
          }),
        ),
    );
  },
};

const noisy = ["trace", "debug"];

/** Production nodes should log at level info. At more verbose levels, a node can write 10 to 20 GB a day. */
export const logLevel: Rule<FiscoStack> = {
  id: "fisco-log-level",
  severity: "warning",
  holds: "in the production tier, nodes should not log at level trace or debug",
  source:
    "FISCO BCOS operation manual: use info in production; FISCO-BCOS issue 443: verbose logs reach 10 to 20 GB a day",
  check({ tier, fisco }, at) {
    if (tier !== "production") return [];
    const levels: { readonly level: string | undefined; readonly path: Path }[] = [
      { level: fisco.logs.level, path: ["fisco", "logs", "level"] },
      ...placementsOf(fisco).map(({ settings, path }) => ({
        level: settings.logLevel,
        path: [...path, "logLevel"],
      })),
    ];
    return levels
      .filter(({ level }) => level !== undefined && noisy.includes(level))
      .map(({ level, path }) =>
        at(path, {
          message: "this level fills the disk and slows down the node",
          found: level ?? "",
          allowed: "info or less verbose",
          remedy: "set the level to info, or add fisco-log-level to consortium:accept while debugging",
        }),
      );
  },
};

/** Without permission control, every holder of an SDK certificate can change the chain. */
const permissionControl: Rule<FiscoStack> = {
  id: "fisco-permission-control",
  severity: "warning",
  holds: "outside the trial tier, a chain should have permission control",
  source:
    "FISCO-BCOS ConsensusPrecompiled.cpp: the sender is checked only with is_auth_check (3.x) or a committee (2.9)",
  check({ tier, fisco }, at) {
    if (tier === "trial" || fisco.genesis.permissionControl !== false) return [];
    return at(["fisco", "genesis", "permissionControl"], {
      message: "any account can remove sealers",
      found: "false",
      allowed: "true",
      remedy:
        "set it to true, which a running 3.x chain does not allow, or add fisco-permission-control to consortium:accept",
    });
  },
};

/** A binary older than `supported_version` does not start. Other release lines use different files. */
export const imageVersion: Rule<FiscoStack> = {
  id: "fisco-image-version",
  severity: "error",
  holds: "if the node image's tag contains a version, it must match `fisco.version`",
  source: "FISCO-BCOS libinitializer/GlobalConfigureInitializer.cpp: InvalidSupportedVersion",
  check({ fisco, images }, at) {
    const { image } = nodeKind(fisco);
    const [, tag] = /:v?(\d+\.\d+\.\d+)[^/:@]*(?:@|$)/.exec(images.references[image] ?? "") ?? [];
    if (tag === undefined || tag === fisco.version) return [];
    return [
      at(["images", "references", image], {
        message: "the image version does not match the chain",
        found: tag,
        allowed: `${fisco.version}, as in fisco.version`,
        remedy: "use the matching image; change both tag and digest, because the digest selects the image",
      }),
    ];
  },
};

/** Rules about a FISCO BCOS chain. Their subject is the whole stack, so they run without a base path. */
export const fiscoStackRules: readonly Rule<FiscoStack>[] = [
  supportedFiscoVersion,
  smSupported,
  untestedVersion,
  missingFixes,
  nodeConfigKeys,
  releaseSettings,
  uniqueNodeNames,
  agencyName,
  severalOwners,
  unlessJoining(enoughSealers),
  unlessJoining(serverFaults),
  unlessJoining(zoneFaults),
  unlessShared(sealerSurplus),
  unlessJoining(singleServer),
  agencyNodes,
  agencyObservers,
  unlessShared(agencyWeight),
  unlessJoining(toleranceAccepted),
  consoleAgency,
  portRange,
  uniqueNodePorts,
  logLevel,
  permissionControl,
  imageVersion,
];

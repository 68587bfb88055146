import { isIP } from "node:net";
import { parseCpuType } from "../../../config/cpu-type.js";
import type { Path } from "../../../config/findings.js";
import { formatSize } from "../../../config/units.js";
import { wefeNeeds } from "../../../config/wefe/tiers.js";
import { isAir } from "../../../protocols/fisco/release.js";
import type { Rule } from "../../rules/rule.js";
import { sideRowName } from "../plan/needs.js";
import { deployedSidesOf, servicesToDeploy } from "../plan/sides.js";
import { defaultLogins } from "./passwords.js";
import {
  memberName,
  memberServer,
  nothingDeployed,
  sharedServer,
  unionLocation,
  unknownServer,
} from "./placement.js";
import { pathOf, type WefeStack } from "./subject.js";

const MiB = 1024 ** 2;

const figures = [
  { key: "cpus", of: "cpus", what: "CPU", unit: 1, show: (amount: number) => `${amount} CPUs` },
  { key: "memory", of: "memoryMiB", what: "memory", unit: MiB, show: formatSize },
  { key: "disk", of: "diskMiB", what: "disk", unit: MiB, show: formatSize },
] as const;

/** A server must meet WeFe's minimum hardware requirements, even if its services would need less. */
export const hardware: Rule<WefeStack> = {
  id: "wefe-hardware",
  severity: "error",
  holds:
    "a union or member server must meet WeFe's hardware requirements. A server that runs both needs 32 GiB of memory",
  source: "WeFe deployment manual, 1 and 7.1",
  check(stack, at) {
    const sides = deployedSidesOf(stack);
    return [...new Set(sides.map(({ server }) => server))].flatMap((name) => {
      const server = stack.servers[name];
      if (server === undefined) return [];
      const own = sides.filter((side) => side.server === name);
      const needs = wefeNeeds(own);
      return figures.flatMap(({ key, of, what, unit, show }) => {
        const needed = needs[of] * unit;
        const declared = server[key];
        if (declared === undefined || declared >= needed) return [];
        return [
          at(["servers", name, key], {
            message: `not enough ${what} for WeFe's hardware requirements`,
            found: show(declared),
            allowed: `${show(needed)} or more: ${sideRowName(own)}`,
            remedy:
              "if the server has more, correct or remove this value; otherwise use a larger server, or set a lower tier for the union or member",
          }),
        ];
      });
    });
  },
};

/** The vendor's services have the SDK of FISCO BCOS 2.x. */
const chainKind: Rule<WefeStack> = {
  id: "wefe-chain-kind",
  invalidates: true,
  severity: "error",
  holds: "the union's chain must be FISCO BCOS 2.9",
  source: "WeFe deployment manual, 7.7 and 7.8",
  check({ fisco, wefe: { union } }, at) {
    if (fisco && isAir(fisco) && union.server !== undefined && union.existing.fisco === undefined)
      return at(["fisco", "version"], {
        message: "a WeFe union cannot use a 3.x chain, because its services have the 2.x SDK",
        found: fisco.version,
        allowed: "2.9.0 or 2.9.1",
        remedy: 'use "2.9.1"',
      });
    return [];
  },
};

/** A union needs a chain: its services exit without their contracts. */
export const chainMissing: Rule<WefeStack> = {
  id: "wefe-chain-missing",
  severity: "error",
  holds: "a deployed union must have a chain, in `consortium:fisco` or `union.existing.fisco`",
  source:
    "WeFe deployment manual, 3.1; WeFe union-service, BlockChainConfig.java: the service exits if its contracts are missing",
  check({ fisco, wefe: { union } }, at) {
    if (union.server === undefined || fisco || union.existing.fisco !== undefined) return [];
    return [
      at(["wefe", "union"], {
        message: "the union has no chain",
        found: "neither consortium:fisco nor union.existing.fisco",
        allowed: "a FISCO BCOS 2.9 chain",
        remedy: "define a chain in consortium:fisco, or set existing: { fisco: ADDRESS }",
      }),
    ];
  },
};

/** The chain must have a console, which is used to deploy the contracts. */
export const consoleMissing: Rule<WefeStack> = {
  id: "wefe-console-missing",
  severity: "error",
  holds: "the chain of a deployed union must have a console",
  source: "WeFe deployment manual, 6.2: the union's contracts are deployed and looked up in the console",
  check({ fisco, wefe: { union } }, at) {
    if (
      union.server === undefined ||
      !fisco ||
      isAir(fisco) ||
      fisco.console ||
      union.existing.fisco !== undefined
    )
      return [];
    return [
      at(["fisco", "console"], {
        message: "a console is required to deploy the union's contracts",
        found: "no console",
        allowed: "console: { server, agency }",
        remedy: `set console: { server: ${union.server}, agency: ${Object.keys(fisco.agencies)[0] ?? "NAME"} }`,
      }),
    ];
  },
};

/** Optional parts that support only x86_64 must run on x86_64 servers. */
export const partArchitecture: Rule<WefeStack> = {
  id: "wefe-part-architecture",
  severity: "error",
  holds: "the optional parts flsql and visualfl must run on x86_64 servers",
  source: "WeFe's federated SQL and visual learning manuals",
  check(stack, at) {
    return deployedSidesOf(stack).flatMap((side) => {
      const server = stack.servers[side.server];
      if (server === undefined) return [];
      const { arch } = parseCpuType(server.arch);
      const parts = new Set(
        servicesToDeploy(side)
          .filter(({ architectures }) => !architectures.includes(arch))
          .map(({ part }) => part),
      );
      return [...parts].map((part) =>
        at([...pathOf(side), "optional"], {
          message: `${part} supports only x86_64`,
          found: `${side.server} is ${server.arch}`,
          allowed: "an amd64 (x86_64) server",
          remedy: `remove ${part}, or move the member to an x86_64 server`,
        }),
      );
    });
  },
};

/** A server's Arm architecture version determines its images. The wrong image exits with "illegal instruction". */
export const armLevel: Rule<WefeStack> = {
  id: "wefe-arm-level",
  severity: "error",
  holds: "an ARM server that runs WeFe must set `arch` to arm64-v8.2 or arm64-v8.0",
  source: "WeFe deployment manual, 7.9 and 7.10: MongoDB 5 and ClickHouse 22.8 need ARMv8.2-A",
  check(stack, at) {
    const names = new Set(deployedSidesOf(stack).map(({ server }) => server));
    return [...names]
      .filter((name) => stack.servers[name]?.arch === "arm64")
      .map((name) =>
        at(["servers", name, "arch"], {
          message: "the MongoDB and ClickHouse images depend on the CPU's ARM version",
          found: "arm64",
          allowed: "arm64-v8.2 or arm64-v8.0",
          remedy:
            "set arm64-v8.2 if `grep -wo -m1 asimddp /proc/cpuinfo` prints a match on the server, otherwise arm64-v8.0",
        }),
      );
  },
};

/** Lists the addresses of existing middleware, with their paths in the stack file. */
function existingOf({ wefe: { union, members } }: WefeStack): { path: Path; address: string }[] {
  const of = (base: Path, existing: Readonly<Record<string, string | undefined>>) =>
    Object.entries(existing).flatMap(([key, address]) =>
      address === undefined ? [] : [{ path: [...base, "existing", key], address }],
    );
  return [
    ...of(["wefe", "union"], union.existing),
    ...Object.entries(members).flatMap(([name, { existing }]) => of(["wefe", "members", name], existing)),
  ];
}

/** Loopback and unspecified addresses. In a container they mean the container itself. */
const loopback = /^(127\.|0\.0\.0\.0$|localhost$|\[?::1?\]?$)/i;

/** Configured addresses must be reachable from containers. */
export const noLoopback: Rule<WefeStack> = {
  id: "wefe-loopback",
  severity: "error",
  holds: "union and middleware addresses must not be loopback addresses",
  source:
    "WeFe deployment manual, 3.3 and 7.2; WeFe FAQ 2.1: in a container, a loopback address refers to the container itself",
  check(stack, at) {
    const { url } = stack.wefe.union;
    const host = url !== undefined && URL.canParse(url) ? new URL(url).hostname : undefined;
    return [
      ...(host === undefined ? [] : [{ path: ["wefe", "union", "url"], address: host }]),
      ...existingOf(stack),
    ]
      .filter(({ address }) => loopback.test(address))
      .map(({ path, address }) =>
        at(path, {
          message: "inside a container, this address refers to the container itself",
          found: address,
          allowed: "an address at which the other servers can reach the service's machine",
          remedy: "use the address that `ip -brief address` shows on that machine",
        }),
      );
  },
};

/** Existing middleware must be specified as an IP address: `extra_hosts` cannot hold a name. */
export const existingAddress: Rule<WefeStack> = {
  id: "wefe-existing-address",
  severity: "error",
  holds: "existing middleware must be specified by IP address",
  source: "Compose specification: extra_hosts accepts only IP addresses",
  check(stack, at) {
    return existingOf(stack)
      .filter(({ address }) => isIP(address) === 0 && !loopback.test(address))
      .map(({ path, address }) =>
        at(path, {
          message: "a host entry cannot point to a host name",
          found: address,
          allowed: "an IP address",
          remedy: `use the IP address that \`getent hosts ${address}\` prints`,
        }),
      );
  },
};

/** Rules about a WeFe federation. Their subject is the whole stack, so they run without a base path. */
export const wefeStackRules: readonly Rule<WefeStack>[] = [
  unknownServer,
  unionLocation,
  nothingDeployed,
  memberServer,
  memberName,
  sharedServer,
  noLoopback,
  existingAddress,
  hardware,
  chainKind,
  chainMissing,
  consoleMissing,
  partArchitecture,
  armLevel,
  defaultLogins,
];

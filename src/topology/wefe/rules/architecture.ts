import { parseCpuType } from "../../../config/cpu-type.js";
import type { Rule } from "../../rules/rule.js";
import { deployedSidesOf, servicesToDeploy } from "../sides.js";
import { pathOf, type WefeStack } from "./subject.js";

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
          allowed: "a server with amd64",
          remedy: `remove ${part}, or move the member to an x86_64 server`,
        }),
      );
    });
  },
};

/** A server's ARM version determines its images. The wrong image exits with "illegal instruction". */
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

import { describe, expect, test } from "vitest";
import { repeated } from "../../rules/rule.js";
import { servicesOf, wefeHostNames, wefeServices, wefeStages } from "./services.js";

const names = (side: "union" | "member", parts?: Parameters<typeof servicesOf>[1]) =>
  servicesOf(side, parts).map(({ name }) => name);

describe("each side lists its services in start order", () => {
  test("the union has the services that `upstart --center` lists", () => {
    expect(names("union")).toEqual([
      "mongo",
      "wefe-union-service",
      "wefe-blockchain-data-sync",
      "wefe-manager-service",
      "wefe-manager-website",
    ]);
  });

  test("a member has the 12 services that `upstart --member` lists", () => {
    expect(names("member")).toEqual([
      "mysql",
      "clickhouse",
      "redis",
      "nacos",
      "welab-iam",
      "welab-gateway",
      "wefe-board-service",
      "wefe-gateway",
      "wefe-flow",
      "iam-web",
      "iam-portal-web",
      "wefe-board-website",
    ]);
  });

  test("optional parts add their services", () => {
    const without = names("member");
    const added = names("member", ["serving", "fusion", "flsql", "visualfl"]).filter(
      (name) => !without.includes(name),
    );
    expect(added.sort()).toEqual([
      "wefe-flsql-service",
      "wefe-fusion-service",
      "wefe-fusion-website",
      "wefe-serving-service",
      "wefe-serving-website",
      "wefe-tee-attestation",
      "wefe-tee-server",
      "wefe-visualfl-service",
    ]);
  });

  test("federated SQL and visual learning are for x86 only", () => {
    const x86 = wefeServices.filter(({ architectures }) => !architectures.includes("arm64"));
    expect([...new Set(x86.map(({ part }) => part))]).toEqual(["flsql", "visualfl"]);
  });
});

test("dependencies are on the same side and, except for data-sync, in an earlier stage", () => {
  const notEarlier = wefeServices.flatMap(({ name, side, stage, needs }) =>
    needs
      .filter((service) => service !== "chain")
      .flatMap((service) => {
        const needed = servicesOf(side).find((one) => one.name === service);
        const isEarlier = needed && wefeStages.indexOf(needed.stage) < wefeStages.indexOf(stage);
        return isEarlier ? [] : [[name, stage, service, needed?.stage]];
      }),
  );
  expect(notEarlier).toEqual([["wefe-union-service", "services", "wefe-blockchain-data-sync", "services"]]);
});

test("service names are unique, as are the known ports of each side", () => {
  expect(repeated(wefeServices, ({ name }) => name)).toEqual([]);
  for (const side of ["union", "member"] as const) {
    const ports = wefeServices
      .filter((one) => one.side === side)
      .flatMap((one) => Object.keys(one.portNames));
    expect(repeated(ports, (port) => port)).toEqual([]);
  }
});

test("every host name in compose files resolves to a service, the chain or the server itself", () => {
  expect([...wefeHostNames.keys()]).toEqual([
    "mysql.service",
    "redis.service",
    "clickhouse.service",
    "mongodb.service",
    "fisco.service",
    "host.service",
  ]);
  const known = new Set([...wefeServices.map(({ name }) => name), "chain", "own"]);
  for (const target of wefeHostNames.values()) expect(known).toContain(target);
});

import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { findCycles, importsOf, namesFrom } from "./imports.js";

const root = join(import.meta.dirname, "../..");
const imports = importsOf(root);
const arrows = [...imports].flatMap(([from, targets]) => targets.map((to) => ({ from, to })));
const under = (...folders: readonly string[]) => {
  const inside = new Set(folders);
  return (path: string) => inside.has(path.replace(/^src\//, "").split("/")[0] ?? "");
};
const crossing = (from: (path: string) => boolean, to: (path: string) => boolean) =>
  arrows.filter((arrow) => from(arrow.from) && to(arrow.to)).map((arrow) => `${arrow.from} → ${arrow.to}`);

const product = under(
  "files",
  "config",
  "state",
  "protocols",
  "topology",
  "artifacts",
  "runtime",
  "actions",
  "provider",
  "program",
  "components",
  "operations",
  "cli",
  "index.ts",
);

test("files have no import cycles, including type-only imports", () => {
  expect(findCycles(imports)).toEqual([]);
});

test("top-level modules have no import cycles", () => {
  const moduleOf = (path: string) => /^(?:src\/|dev\/)?[^/]+/.exec(path)?.[0] ?? path;
  const between = new Map<string, string[]>();
  for (const { from, to } of arrows)
    if (moduleOf(from) !== moduleOf(to))
      between.set(moduleOf(from), [...(between.get(moduleOf(from)) ?? []), moduleOf(to)]);
  expect(findCycles(between)).toEqual([]);
});

describe("the layers", () => {
  const planned = under("config", "state", "protocols", "topology");

  test("planning imports no Pulumi, file system or network module", () => {
    const effects = (path: string) =>
      path.startsWith("@pulumi/") ||
      path === "src/files/read.ts" ||
      /^node:(fs|stream|http|https|http2|tls|dgram|dns|child_process|worker_threads|os|readline)(\/|$)/.test(
        path,
      );
    // Exception: the config layer reads the stack file and the files that it refers to.
    const stackFile = [
      ...["stack-file", "project-files", "pulumi/project"].map((file) => `${file}.ts → node:fs`),
      ...["yaml/yaml-file", "pulumi/file", "pulumi/project", "fabric/chaincode-files"].map(
        (file) => `${file}.ts → src/files/read.ts`,
      ),
    ].map((arrow) => `src/config/${arrow}`);
    expect(crossing(planned, effects).filter((arrow) => !stackFile.includes(arrow))).toEqual([]);
  });

  test.each([
    { module: "node:net", pure: ["BlockList", "isIP", "isIPv4", "isIPv6"] },
    { module: "node:zlib", pure: ["crc32", "gzipSync", "gunzipSync"] },
  ])("planning code imports only the pure functions $pure from $module", ({ module, pure }) => {
    const takers = arrows.filter(({ from, to }) => planned(from) && to === module).map(({ from }) => from);
    const names = takers.flatMap((file) => namesFrom(root, file, module).map((name) => `${file}: ${name}`));
    expect(names.filter((name) => !pure.includes(name.split(": ")[1] ?? ""))).toEqual([]);
  });

  test("topology, config, state and runtime do not import higher layers", () => {
    expect(
      crossing(
        under("topology"),
        under("artifacts", "actions", "program", "components", "operations", "cli"),
      ),
    ).toEqual([]);
    expect(
      crossing(
        under("config", "state", "runtime"),
        under("topology", "artifacts", "actions", "program", "components", "operations", "cli"),
      ),
    ).toEqual([]);
  });

  test("the file readers import no other layer", () => {
    expect(crossing(under("files"), (path) => product(path) && !under("files")(path))).toEqual([]);
  });

  test("wire formats import only the configuration's types and the runtime's helpers", () => {
    const above = ["state", "topology", "artifacts", "actions", "program", "components", "operations", "cli"];
    expect(crossing(under("protocols"), under(...above))).toEqual([]);
    expect(crossing(under("config", "state", "runtime"), under("protocols"))).toEqual([]);
  });

  test("generic code and each network type have the same folders in the topology layer", () => {
    const folders = ["plan", "rules", "changes", "health", "state", "properties"];
    const known = new RegExp(
      `^src/topology/((fabric|fisco|wefe)/)?((${folders.join("|")})/|(network-type|networks|state)\\.)`,
    );
    expect([...imports.keys()].filter((path) => under("topology")(path) && !known.test(path))).toEqual([]);
  });

  test("artifact readers do not import the runtime, higher layers or Pulumi", () => {
    expect(
      crossing(under("artifacts"), under("runtime", "actions", "program", "components", "operations", "cli")),
    ).toEqual([]);
    expect(crossing(under("artifacts"), (path) => path.startsWith("@pulumi/"))).toEqual([]);
  });

  test("steps and the CLI do not import the program or components, and steps do not import Pulumi", () => {
    expect(
      crossing(under("actions", "provider", "operations", "cli"), under("program", "components")),
    ).toEqual([]);
    expect(crossing(under("actions"), (path) => path.startsWith("@pulumi/"))).toEqual([]);
  });

  test("the program does not import components", () => {
    expect(crossing(under("program"), under("components"))).toEqual([]);
  });

  test("production code does not import development tooling", () => {
    expect(crossing(product, under("dev", "test"))).toEqual([]);
  });

  test("no file imports the entry point of the Pulumi program", () => {
    expect(
      crossing(
        () => true,
        (path) => path === "index.ts",
      ),
    ).toEqual([]);
  });
});

test("only the state layer and each network type's state module read resources", () => {
  const readers = /^src\/(state\/|topology\/(fabric|fisco|wefe)\/state(\/|\.ts$))/;
  const format = (path: string) => /^src\/state\/(resources|read|forgotten)\.ts$/.test(path);
  expect(crossing((path) => product(path) && !readers.test(path), format)).toEqual([]);
});

describe("network types", () => {
  const kindOf = (path: string) => /(?:^|\/)(fabric|fisco|wefe)\//.exec(path)?.[1];
  const registries = [
    "src/config",
    "src/topology",
    "src/artifacts",
    "src/actions",
    "src/program",
    "components",
    "src/operations",
    "src/cli",
  ]
    .map((layer) => `${layer}/networks.ts`)
    .concat("src/actions/probes.ts");
  const toKind = arrows.filter(({ from, to }) => product(from) && kindOf(to) !== undefined);

  test("are imported through one registry per layer", () => {
    const core = toKind.filter(({ from }) => kindOf(from) === undefined).map(({ from }) => from);
    expect([...new Set(core)].sort()).toEqual([...registries].sort());
  });

  test("do not import each other, except that WeFe imports FISCO BCOS", () => {
    const other = toKind.filter(({ from, to }) => kindOf(from) !== undefined && kindOf(from) !== kindOf(to));
    const known = other.filter(({ from, to }) => !(kindOf(from) === "wefe" && kindOf(to) === "fisco"));
    expect(known.map(({ from, to }) => `${from} → ${to}`)).toEqual([]);
  });
});

test("findCycles reports a cycle of three files and omits files that only import one of them", () => {
  const three = new Map([
    ["a.ts", ["b.ts"]],
    ["b.ts", ["c.ts"]],
    ["c.ts", ["a.ts"]],
    ["d.ts", ["a.ts"]],
  ]);
  expect(findCycles(three)).toEqual([["a.ts", "b.ts", "c.ts"]]);
});

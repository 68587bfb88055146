import { expect, test } from "vitest";
import { serversOf, wefeChain } from "../../../test/support/topology/fisco/chain.js";
import { pathsOf, settingsWith } from "../../../test/support/topology/rules/stack.js";
import { settingsOf, wefeStack } from "../../../test/support/topology/wefe/stack.js";
import type { FabricStack } from "../fabric/rules/stack.js";
import { archiveArchitecture, imageSource, registryUnused } from "./images.js";
import { runRules } from "./rule.js";

const reference = (name: string) => `registry.example.com/${name}@sha256:${"0".repeat(64)}`;
const all = ["fabric-zookeeper", "fabric-kafka", "fabric-orderer", "fabric-peer"];
const references = Object.fromEntries(all.map((name) => [name, reference(name)]));
const image = "fabric.channels.mychannel.chaincodes.mycc.image";

test.each([
  { change: { images: { archives: "images" } }, paths: [] },
  { change: { images: { references: { ...references, mycc: reference("mycc") } } }, paths: [] },
  { change: { images: { references }, [image]: reference("mycc") }, paths: [] },
  { change: { images: { references } }, paths: [image] },
  { change: { images: undefined }, paths: [image] },
  { change: { images: undefined, [image]: "registry.bank.internal/mycc:1.0" }, paths: [] },
])("every needed image has a source: %j", ({ change, paths }) => {
  expect(pathsOf(imageSource, settingsWith(change) as FabricStack)).toEqual(paths);
});

test.each([
  { images: {}, console: true, paths: ["fisco-console"] },
  { images: {}, console: false, paths: [] },
  { images: { archives: "images" }, console: true, paths: [] },
  {
    images: { references: { "fisco-bcos": reference("fisco-bcos") } },
    console: true,
    paths: ["fisco-console"],
  },
])("a chain's images need a source too: images=$images, console=$console", ({ images, console, paths }) => {
  const { console: one, ...nodes } = wefeChain;
  const stack = settingsOf(wefeStack({}, { images, fisco: console ? { ...nodes, console: one } : nodes }));
  expect(runRules([imageSource], stack).map(({ path }) => path)).toEqual(
    paths.map((name) => `images.references.${name}`),
  );
});

test.each([
  { images: { archives: "images", registry: { server: "o1" } }, paths: [] },
  { images: { archives: "images" }, paths: [] },
  { images: { registry: { server: "o1" } }, paths: ["images.registry"] },
])("a registry requires archives: $images", ({ images, paths }) => {
  expect(pathsOf(registryUnused, settingsWith({ images }) as FabricStack)).toEqual(paths);
});

test.each([
  { change: {}, paths: [] },
  { change: { "servers.k1.arch": "arm64" }, paths: ["images.archives"] },
  { change: { "servers.k1.arch": "arm64", images: { references } }, paths: [] },
])("all servers that receive archives must have the same architecture: %j", ({ change, paths }) => {
  expect(pathsOf(archiveArchitecture, settingsWith(change) as FabricStack)).toEqual(paths);
});

const sha256 = "0".repeat(64);
const both = { amd64: [{ path: "x86.tar", sha256 }], arm64: [{ path: "arm.tar", sha256 }] };
test.each([
  { why: "members on a different architecture from the union", on: "m1", images: both, paths: [] },
  {
    why: "a chain node on a different architecture",
    on: "f1",
    images: both,
    paths: ["images.archives"],
  },
  {
    why: "members whose images also come from the archive directory",
    on: "m1",
    images: {},
    paths: ["images.archives"],
  },
] as const)(
  "with vendor archives for each architecture, the rule reports $paths for $why",
  ({ on, images, paths }) => {
    const stack = settingsOf(
      wefeStack(
        { package: { path: "wefe.tar", sha256, images } },
        {
          servers: Object.fromEntries(
            Object.entries(serversOf({ u1: undefined, m1: undefined, f1: undefined }) ?? {}).map(
              ([name, server]) => [name, name === on ? { ...server, arch: "arm64-v8.2" } : server],
            ),
          ),
          fisco: { ...wefeChain, agencies: { union: { nodes: { node0: "u1", node1: "f1" } } } },
          images: { archives: "images", registry: { server: "u1" } },
        },
      ),
    );
    expect(runRules([archiveArchitecture], stack).map(({ path }) => path)).toEqual(paths);
  },
);

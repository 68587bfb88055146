import { expect, test } from "vitest";
import { demos } from "../demos.js";
import { demoImages, demoSteps } from "./steps.js";

test.each([
  { name: "fabric", pulled: "registry fabric-orderer fabric-peer", built: "mycc" },
  {
    name: "kafka",
    pulled: "registry fabric-zookeeper fabric-kafka fabric-orderer fabric-peer",
    built: "mycc",
  },
  { name: "kubernetes", pulled: "exporter fabric-orderer fabric-peer", built: "mycc" },
  { name: "fisco", pulled: "registry", built: "fisco-bcos fisco-console" },
  {
    name: "wefe",
    pulled: "registry",
    built: "mariadb mongo redis nginx wefe-stand-in fisco-bcos fisco-console",
  },
  { name: "fisco3", pulled: "registry", built: "fisco-bcos-air" },
])("the $name demo pulls $pulled and builds $built, and no test tool", ({ name, pulled, built }) => {
  const demo = demos[name];
  if (!demo) throw new Error(`no demo ${name}`);
  const images = demoImages(demo);
  const names = (some: typeof images) => some.map((image) => image.name).join(" ");
  expect(names(images.filter(({ published }) => published))).toBe(pulled);
  expect(names(images.filter(({ published }) => !published))).toBe(built);
  expect(
    demoSteps(demo, { source: "build", plugins: "fallback" }).filter(({ id }) =>
      ["fabric", "registry", "actionlint"].includes(id),
    ),
  ).toEqual([]);
});

test.each([
  { name: "fabric", source: "download", purposes: "archives engine" },
  { name: "kafka", source: "download", purposes: "archives engine" },
  { name: "fisco3", source: "download", purposes: "archives engine" },
  { name: "fabric", source: "build", purposes: "archives debootstrap engine go" },
  { name: "kafka", source: "build", purposes: "archives debootstrap engine go java" },
] as const)(
  "to $source, the $name demo has the prerequisites of: $purposes",
  ({ name, source, purposes }) => {
    const steps = demoSteps(demos[name] ?? expect.unreachable(), { source, plugins: "official" });
    expect([...new Set(steps.flatMap((step) => step.purposes ?? []))].sort().join(" ")).toBe(purposes);
  },
);

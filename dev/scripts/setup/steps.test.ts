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
  { name: "kubernetes", pulled: "fabric-orderer fabric-peer", built: "mycc" },
  { name: "fisco", pulled: "registry", built: "fisco-bcos fisco-console" },
  { name: "fisco3", pulled: "registry", built: "fisco-bcos-air" },
])("the $name demo pulls $pulled and builds $built, and no test tool", ({ name, pulled, built }) => {
  const demo = demos[name];
  if (!demo) throw new Error(`no demo ${name}`);
  const images = demoImages(demo);
  const names = (some: typeof images) => some.map((image) => image.name).join(" ");
  expect(names(images.filter(({ published }) => published))).toBe(pulled);
  expect(names(images.filter(({ published }) => !published))).toBe(built);
  expect(
    demoSteps(demo, "any").filter(({ id }) => ["fabric", "registry", "actionlint"].includes(id)),
  ).toEqual([]);
});

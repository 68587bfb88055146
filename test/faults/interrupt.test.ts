import { expect, test } from "vitest";
import { creatingResource } from "./interrupt.js";

test.each([
  {
    line: " +  docker:index:Container kafka1 creating (0s) ",
    resource: "docker:index:Container kafka1",
  },
  {
    line: " +  consortium:gate:Preflight preflight creating (0s) ",
    resource: "consortium:gate:Preflight preflight",
  },
  { line: " +  docker:index:Container kafka1 created (3s) ", resource: undefined },
  { line: " +  tls:index:PrivateKey Org1-ca-key creating (0s) ", resource: undefined },
  { line: " +- docker:index:Container kafka1 replacing (0s) ", resource: undefined },
])("creatingResource returns $resource for the progress line $line", ({ line, resource }) => {
  expect(creatingResource(line)).toBe(resource);
});

import { expect, test } from "vitest";
import { hasOwnParent } from "../../../state/resources.js";

test.each([
  { type: "consortium:fabric:FabricNetwork$docker:index/container:Container", own: true },
  { type: "acme:index:Platform$consortium:index:Consortium$docker:index/container:Container", own: true },
  { type: "docker:index/container:Container", own: false },
])("a $type in a project named consortium is part of a network: $own", ({ type, own }) => {
  expect(hasOwnParent({ type, urn: `urn:pulumi:prod::consortium::${type}::name` })).toBe(own);
});

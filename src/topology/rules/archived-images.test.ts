import { expect, test } from "vitest";
import { settingsWith } from "../../../test/support/topology/rules/stack.js";
import type { ArchiveLookup } from "../plan/images/archive-image.js";
import { checkArchivedImages } from "./archived-images.js";

const archive = (name: string, tags: readonly string[]): ArchiveLookup => ({
  kind: "image",
  path: `images/${name}.tar`,
  image: {
    name,
    tags,
    id: `sha256:${"a".repeat(64)}`,
    config: { offset: 0, size: 1 },
    layers: [],
    manifest: "{}",
    manifestDigest: `sha256:${"b".repeat(64)}`,
    architecture: "amd64",
    bytes: 1,
  },
});

test.each([
  { tags: ["hyperledger/fabric-peer:2.5.16"], ok: true },
  { tags: ["fabric-peer:3.1"], ok: false },
  { tags: ["hyperledger/fabric-peer:2.4.9"], ok: false },
  { tags: ["fabric-peer:approved"], ok: true },
  { tags: [], ok: true },
])("for Fabric 2.5, an archive tagged $tags is classified as valid=$ok", ({ tags, ok }) => {
  const findings = checkArchivedImages(settingsWith({ "fabric.version": "2.5" }), {
    "fabric-peer": archive("fabric-peer", tags),
    "fabric-orderer": { kind: "missing", path: "images/fabric-orderer.tar" },
  });
  expect(findings.map(({ path, rule }) => ({ path, rule }))).toEqual(
    ok ? [] : [{ path: "images.archives", rule: "image-version" }],
  );
});

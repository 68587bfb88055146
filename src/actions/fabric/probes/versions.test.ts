import { expect, test } from "vitest";
import { findOutdatedNodes } from "./versions.js";

test.each([
  { version: "2.5", peer: "2.5.0", ok: true },
  { version: "2.5", peer: "2.4.9", ok: false },
  { version: "2.5", peer: "3.1.5", ok: true },
  { version: "3.1", peer: "2.5.16", ok: false },
])("the check for Fabric $version returns ok=$ok when a peer runs $peer", ({ version, peer, ok }) => {
  const nodes = [
    { name: "orderer0.example.com", runs: `${version}.1` },
    { name: "peer0.org1.example.com", runs: peer },
  ];
  const problem = findOutdatedNodes(version, nodes);
  if (ok) expect(problem).toBeUndefined();
  else expect(problem).toMatch(`peer0.org1.example.com runs ${peer}. A node exits`);
});

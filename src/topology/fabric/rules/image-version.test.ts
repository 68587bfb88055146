import { expect, test } from "vitest";
import { pathsOf, settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { imageVersion } from "./image-version.js";
import type { FabricStack } from "./stack.js";

const digest = `@sha256:${"0".repeat(64)}`;

test.each([
  { image: "fabric-peer", reference: "registry.example.com/hyperledger/fabric-peer:2.5.12", ok: true },
  { image: "fabric-peer", reference: "registry.example.com/hyperledger/fabric-peer:2.4.9", ok: false },
  { image: "fabric-orderer", reference: "registry.example.com/fabric-orderer:v3.1.5", ok: false },
  { image: "fabric-orderer", reference: "registry.example.com/fabric-orderer", ok: true },
  { image: "fabric-orderer", reference: "registry.example.com/fabric-orderer:approved", ok: true },
  { image: "fabric-peer", reference: "registry.example.com:5000/our-peer:1.0", ok: true },
  { image: "fabric-kafka", reference: "registry.example.com/fabric-kafka:0.4.22", tls: false, ok: true },
  { image: "fabric-kafka", reference: "registry.example.com/fabric-kafka:0.4.22", ok: false },
  { image: "fabric-zookeeper", reference: "registry.example.com/fabric-zookeeper:0.4.22", ok: false },
  { image: "fabric-zookeeper", reference: "registry.example.com/fabric-zookeeper:3.8.4", ok: true },
  { image: "fabric-kafka", reference: "registry.example.com/kafka:3.9.1", ok: true },
  { image: "fabric-kafka", reference: "registry.example.com/kafka:4.0.0", ok: false },
  { image: "fabric-kafka", reference: "registry.example.com/cp-kafka:5.3.1", ok: true },
  { image: "fabric-kafka", reference: "registry.example.com/cp-kafka:8.0.0", ok: false },
  { image: "couchdb", reference: "registry.example.com/couchdb:3.4.2", ok: true },
  { image: "couchdb", reference: "registry.example.com/couchdb:2.3.1", ok: false },
])("$reference as $image is compatible with Fabric 2.5: $ok", ({ image, reference, tls = true, ok }) => {
  const stack = settingsWith({
    "fabric.ordering.tls": tls,
    "images.references": { [image]: `${reference}${digest}` },
  }) as FabricStack;
  expect(pathsOf(imageVersion, stack)).toEqual(ok ? [] : [`images.references.${image}`]);
});

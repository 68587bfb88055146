import { type ReferenceStack, referenceStack } from "../../src/topology/testing/stack.js";

const digest = `sha256:${"0123456789abcdef".repeat(4)}`;
const images = [
  "couchdb",
  "fabric-couchdb",
  "fabric-kafka",
  "fabric-orderer",
  "fabric-peer",
  "fabric-zookeeper",
  "mycc",
];

/** Returns the reference network with every image referenced by digest, so that no archive is read. */
export function referencedStack(): ReferenceStack {
  return {
    ...referenceStack(),
    accept: ["kafka-plaintext"],
    images: {
      references: Object.fromEntries(images.map((name) => [name, `registry.example.com/${name}@${digest}`])),
    },
  };
}

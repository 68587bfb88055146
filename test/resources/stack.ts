import { digestOf } from "../../src/topology/plan/images/manifest.js";
import { type ReferenceStack, referenceStack } from "../support/topology/stack.js";

const digest = digestOf("an image");
const images = ["couchdb", "fabric-kafka", "fabric-orderer", "fabric-peer", "fabric-zookeeper", "mycc"];

/** Returns the reference network with every image referenced by digest, so that no archive is read. */
export function referencedStack(): ReferenceStack {
  return {
    ...referenceStack(),
    accept: ["kafka-plaintext"],
    images: {
      references: Object.fromEntries(
        images.map((name) => [name, `registry.bank.internal/${name}@${digest}`]),
      ),
    },
  };
}

/** Returns that network with CouchDB for every peer. */
export function couchdbStack(): ReferenceStack {
  const stack = referencedStack();
  for (const organization of Object.values(stack.fabric.organizations))
    organization.stateDatabase = "couchdb";
  return stack;
}

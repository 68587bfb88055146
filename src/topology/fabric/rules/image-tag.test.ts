import { expect, test } from "vitest";
import { referenceStack } from "../../../../test/support/topology/stack.js";
import { loadStack } from "../../../config/load.js";
import { newImageRefusals } from "../../rules/index.js";

function refusalsOf(image: string, reference: string, deployed: Record<string, string> = {}) {
  const raw = referenceStack();
  delete raw.fabric.ordering.tls;
  const images = { ...raw.images, references: { ...raw.images?.references, [image]: reference } };
  const { settings } = loadStack({ ...raw, images }, { stack: "prod", directory: "." });
  return newImageRefusals(settings ?? expect.unreachable(), deployed).map(({ severity }) => severity);
}

test.each([
  ["fabric-peer", "docker.io/hyperledger/fabric-peer:amd64-1.4.4"],
  ["fabric-peer", "docker.io/hyperledger/fabric-peer:3"],
  ["fabric-peer", "docker.io/hyperledger/fabric-orderer:2.5.16"],
  ["couchdb", "docker.io/library/couchdb:2"],
  ["couchdb", "docker.io/hyperledger/fabric-couchdb:0.4.22"],
  ["fabric-zookeeper", "docker.io/library/zookeeper:3.4.14"],
  ["fabric-kafka", "docker.io/apache/kafka:4"],
  ["fabric-kafka", "docker.io/hyperledger/fabric-kafka:0.4.22"],
])("as %s, %s is refused unless it is deployed", (image, reference) => {
  expect(refusalsOf(image, reference)).toEqual(["error"]);
  expect(refusalsOf(image, reference, { [image]: reference })).toEqual([]);
});

test.each(["amd64-2.5.16", "2", "20260101", "24-01-05", "7f3a9c", "latest"])(
  "the peer's tag %s is accepted",
  (tag) => {
    expect(refusalsOf("fabric-peer", `docker.io/hyperledger/fabric-peer:${tag}`)).toEqual([]);
  },
);

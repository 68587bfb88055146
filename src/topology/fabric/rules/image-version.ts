import defaultImages from "../../../config/default-images.json" with { type: "json" };
import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";
import { usesMessagingTls } from "../ordering/kafka/messaging.js";
import { usesBrokers } from "../ordering/traits.js";
import type { FabricStack } from "./stack.js";

/** The versions allowed in a reference's tag. Applies only to repositories whose tags are product versions. */
interface Expectation {
  /** Name in the catalogue. */
  readonly image: string;
  /** Last component of the repository name. */
  readonly repository: string;
  fits(version: readonly number[], fabric: FabricSettings["version"]): boolean;
  allowed(fabric: FabricSettings["version"]): string;
}

const fabricImageExpectation = (image: string): Expectation => ({
  image,
  repository: image,
  // A tag or a setting without a patch version matches every patch version.
  fits: (tag, fabric) =>
    fabric.split(".").every((part, index) => (tag[index] ?? Number(part)) === Number(part)),
  allowed: (fabric) => `a tag of Fabric ${fabric}, matching fabric.version`,
});

/** Hyperledger's last Kafka and ZooKeeper images are tagged 0.4.x. */
const isNotHyperledgerBaseImage = ([major, minor]: readonly number[]) => major !== 0 || minor !== 4;

const kafkaWithTls: Expectation = {
  image: "fabric-kafka",
  repository: "fabric-kafka",
  fits: isNotHyperledgerBaseImage,
  allowed: () =>
    `${defaultImages["fabric-kafka"]}; Hyperledger's image is Kafka 1.0, and TLS needs 2.7 or later`,
};

const expectations: readonly Expectation[] = [
  fabricImageExpectation("fabric-orderer"),
  fabricImageExpectation("fabric-peer"),
  {
    image: "fabric-kafka",
    repository: "kafka",
    fits: ([major = 0]) => major < 4,
    allowed: () =>
      "Kafka before 4.0; version 4.0 removed support for ZooKeeper and for the orderers' protocol version",
  },
  {
    image: "fabric-kafka",
    repository: "cp-kafka",
    // Confluent Platform 7.9 is Kafka 3.9, 8.0 is Kafka 4.0.
    fits: ([major = 0]) => major < 8,
    allowed: () =>
      "Confluent Platform before 8.0; version 8.0 contains Kafka 4.0, which removed support for ZooKeeper and for the orderers' protocol version",
  },
  {
    image: "fabric-zookeeper",
    repository: "fabric-zookeeper",
    fits: isNotHyperledgerBaseImage,
    allowed: () =>
      "zookeeper:3.8; Hyperledger's image is ZooKeeper 3.4, which cannot read the generated configuration",
  },
  {
    image: "couchdb",
    repository: "couchdb",
    fits: ([major = 0]) => major === 3,
    allowed: () => "CouchDB 3, with which Fabric 2.2 and later are tested",
  },
];

/** An image's tag matches the versions that the network is planned for. */
export const imageVersion: Rule<FabricStack> = {
  id: "image-version",
  severity: "error",
  holds: "the version in an image tag must be compatible with the network",
  source: "Fabric release notes (its tested CouchDB versions); Kafka 4.0 compatibility notes",
  check({ images, fabric, tier }, at) {
    const tls = usesBrokers(fabric.ordering) && usesMessagingTls(tier, fabric.ordering);
    const applicable = tls ? [...expectations, kafkaWithTls] : expectations;
    return applicable.flatMap(({ image, repository, fits, allowed }) => {
      const reference = images.references[image];
      const [, name, tag] = /(?:^|\/)([^/:@]+):([^@/]+)(?:@|$)/.exec(reference ?? "") ?? [];
      const digits = /^v?(\d+(?:\.\d+){1,2})/.exec(tag ?? "")?.[1]?.split(".") ?? [];
      if (name !== repository || digits.length === 0 || fits(digits.map(Number), fabric.version)) return [];
      return at(["images", "references", image], {
        message: "incompatible image version",
        found: `${name}:${tag}`,
        allowed: allowed(fabric.version),
        remedy: "use a compatible image; the digest determines what runs, so change both tag and digest",
      });
    });
  },
};

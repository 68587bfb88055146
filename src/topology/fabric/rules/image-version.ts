import defaultImages from "../../../config/default-images.json" with { type: "json" };
import type { FabricSettings } from "../../../config/fabric/schema.js";
import { usesBrokers } from "../../../protocols/fabric/consensus-traits.js";
import type { Rule } from "../../rules/rule.js";
import type { FabricStack } from "./stack.js";

/** The versions allowed in a reference's tag. Applies only to repositories whose tags are product versions. */
interface Expectation {
  /** Name in the catalogue. */
  readonly image: string;
  /** Last component of the repository name. */
  readonly repository: string;
  /** Set if the expectation holds only for brokers with TLS. */
  readonly needsTls?: true;
  /** Set if 0.2.0 accepted the other versions, so that a stack may run one. */
  readonly wasAccepted?: true;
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

const swapped = (image: string, repository: string): Expectation => ({
  image,
  repository,
  wasAccepted: true,
  fits: () => false,
  allowed: () => `an image of ${image}`,
});

/** Hyperledger's last Kafka and ZooKeeper images are tagged 0.4.x. */
const isNotHyperledgerBaseImage = ([major, minor]: readonly number[]) => major !== 0 || minor !== 4;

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
  {
    image: "fabric-kafka",
    repository: "fabric-kafka",
    needsTls: true,
    fits: isNotHyperledgerBaseImage,
    allowed: () =>
      `${defaultImages["fabric-kafka"]}; Hyperledger's image is Kafka 1.0, and TLS needs 2.7 or later`,
  },
  {
    image: "fabric-kafka",
    repository: "kafka",
    needsTls: true,
    wasAccepted: true,
    fits: ([major = 0, minor = 7]) => major > 2 || (major === 2 && minor >= 7),
    allowed: () => "Kafka 2.7 or later, which TLS needs",
  },
  {
    image: "couchdb",
    repository: "fabric-couchdb",
    wasAccepted: true,
    fits: isNotHyperledgerBaseImage,
    allowed: () => `${defaultImages.couchdb}; Hyperledger's image is CouchDB 2`,
  },
  {
    image: "fabric-zookeeper",
    repository: "zookeeper",
    wasAccepted: true,
    fits: ([major = 0, minor = 5]) => major > 3 || minor >= 5,
    allowed: () => "ZooKeeper 3.5 or later; 3.4 cannot read the generated configuration",
  },
  swapped("fabric-peer", "fabric-orderer"),
  swapped("fabric-orderer", "fabric-peer"),
];

const plainVersion = /^v?(\d+(?:\.\d+){1,2})/;
/** Also reads a major version alone, and skips an architecture, or the Scala version of a Kafka image. */
const anyVersion =
  /^(?:(?:amd64|arm64|s390x|ppc64le|x86_64|2\.1[1-3])-)?v?(\d{1,2}(?:\.\d+){0,2})(?![\da-z]|-\d\d-)/;

/** Returns the incompatible images. One that a stack may already run is a warning, because an error would block its commands. */
function mismatches({ images, fabric, tier }: FabricStack, severity: "error" | "warning") {
  const tls = usesBrokers(fabric.ordering) && fabric.ordering.tls;
  return expectations.flatMap(({ image, repository, needsTls, wasAccepted, fits, allowed }) => {
    const [, name, tag = ""] = /(?:^|\/)([^/:@]+):([^@/]+)(?:@|$)/.exec(images.references[image] ?? "") ?? [];
    if (name !== repository || (needsTls && tls === false)) return [];
    const misfits = (pattern: RegExp) => {
      const version = pattern.exec(tag)?.[1]?.split(".").map(Number);
      return version !== undefined && !fits(version, fabric.version);
    };
    // A trial network may be deployed without TLS.
    const mayBeDeployed = wasAccepted || (needsTls && tls === undefined && tier === "trial");
    const isError = !mayBeDeployed && misfits(plainVersion);
    if (severity === "error" ? !isError : isError || !misfits(anyVersion)) return [];
    return {
      image,
      message: "incompatible image version",
      found: `${name}:${tag}`,
      allowed: allowed(fabric.version),
      remedy: "use a compatible image; the digest determines what runs, so change both tag and digest",
    };
  });
}

/** An image's tag matches the versions that the network is planned for. */
export const imageVersion: Rule<FabricStack> = {
  id: "image-version",
  severity: "error",
  holds: "the version in an image tag must be compatible with the network",
  source: "Fabric release notes (its tested CouchDB versions); Kafka 4.0 compatibility notes",
  check: (stack, at) =>
    mismatches(stack, "error").map(({ image, ...violation }) =>
      at(["images", "references", image], violation),
    ),
};

/** The same for tags that a running stack may already have. */
export const imageTag: Rule<FabricStack> = {
  id: "image-tag",
  severity: "warning",
  refusesNewImage: true,
  holds:
    "a tag such as `amd64-1.4.4` or `2`, or of a related repository, must be compatible too. An update refuses such an image unless it is deployed already",
  source: imageVersion.source,
  check: (stack, at) =>
    mismatches(stack, "warning").map(({ image, ...violation }) =>
      at(["images", "references", image], violation),
    ),
};

import { createPublicKey, generateKeyPairSync } from "node:crypto";
import { type Issued, issue } from "../../../dev/lab/stubs/testing/certificates.js";
import { mspsOf } from "../../../src/protocols/fabric/blocks/msp.js";
import { revokedSerials } from "../../../src/protocols/fabric/blocks/policy/identity.js";
import { summarize } from "../../../src/protocols/formats/certificate-summary.js";
import { storedAction } from "../../support/state/stored.js";
import { stored } from "../../support/test-ca.js";
import { FakeChannels, ordererOrg, org1 } from "./channels.js";
import type { FakeStack } from "./stack.js";

const identity = (commonName: string, issuer: Issued) =>
  issue({
    commonName,
    unit: commonName.startsWith("Admin") ? "admin" : "client",
    kind: "ec",
    ca: false,
    issuer,
    key: generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey,
  });

export const certificates = new Map([
  ...["Admin@example.com", "User1@example.com"].map((one): [string, Issued] => [
    one,
    identity(one, ordererOrg.ca),
  ]),
  ...["Admin@", "User1@", "peer0."].map((one): [string, Issued] => [
    `${one}org1.example.com`,
    identity(`${one}org1.example.com`, org1.ca),
  ]),
]);

const resourcesOf = (prefix: string, { key, keyPem, pem }: Issued) => [
  stored(`${prefix}-key`, {
    privateKeyPem: keyPem,
    publicKeyPem: createPublicKey(key).export({ type: "spki", format: "pem" }),
  }),
  stored(`${prefix}-cert`, { certPem: pem }),
];

/** Gives a stack the keys of its two organisations, and channels that trust their CAs. */
export function withKeys(stack: FakeStack) {
  stack.resources.push(
    ...["ca", "tlsca"].flatMap((kind) => [
      ...resourcesOf(`OrdererOrg-${kind}`, ordererOrg.ca),
      ...resourcesOf(`Org1-${kind}`, org1.ca),
    ]),
    ...[...certificates].flatMap(([name, one]) =>
      resourcesOf(name.includes("@") ? name : `${name}-identity`, one),
    ),
    ...["trade", "audit"].map((name) =>
      storedAction("fabric:GenesisHash", { channel: name }, { hash: "00" }, `${name}-genesis`),
    ),
  );
  const channels = new FakeChannels(stack.effects);
  /** Returns the identities that a channel's CRLs list. */
  const revokedIn = (channel: string) => {
    const serials = [...mspsOf(channels.root(channel)).values()].flatMap(revokedSerials);
    const isListed = ({ pem }: Issued) => serials.some((one) => one.endsWith(summarize(pem).serial));
    return [...certificates].flatMap(([name, one]) => (isListed(one) ? name : []));
  };
  return { channels, revokedIn };
}

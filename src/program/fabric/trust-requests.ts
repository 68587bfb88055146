import { createPrivateKey } from "node:crypto";
import { discovery } from "@hyperledger/fabric-protos";
import { p256 } from "@noble/curves/nist.js";
import * as pulumi from "@pulumi/pulumi";
import { readerOf } from "../../actions/fabric/identity.js";
import { creatorOf, type SigningIdentity } from "../../protocols/fabric/blocks/index.js";
import { create, encode } from "../../protocols/fabric/blocks/message.js";
import { material } from "../../topology/fabric/plan/material.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import type { OwnOrganization } from "./organization.js";
import { adminOf } from "./organization.js";

/** Returns the material with which exporters read the configurations of an organisation's channels, without its keys. */
export function trustRequests(
  { monitoring, networks: { fabric } }: PlanWithFabric,
  organizations: readonly OwnOrganization[],
): [string, pulumi.Output<string>][] {
  if (!monitoring) return [];
  return organizations.map(({ planned, pki }) => {
    const channels = fabric.channels.filter((one) => one.organizations.includes(planned.name));
    const requests = pulumi.output(adminOf(pki)).apply((admin) => {
      const reader = readerOf(admin as SigningIdentity);
      return JSON.stringify(
        Object.fromEntries(channels.map(({ name }) => [name, configRequest(name, reader)])),
      );
    });
    return [material.trustRequests(planned.name), requests];
  });
}

/** The same input gives the same bytes (RFC 6979), so that an update without changes replaces no exporter. */
function configRequest(channel: string, reader: SigningIdentity<string>): string {
  const payload = encode(discovery.Request, {
    authentication: create(discovery.AuthInfo, { clientIdentity: creatorOf(reader) }),
    queriesList: [create(discovery.Query, { channel, configQuery: new discovery.ConfigQuery() })],
  });
  const scalar = Buffer.from(
    createPrivateKey(reader.privateKey).export({ format: "jwk" }).d ?? "",
    "base64url",
  );
  const signature = p256.sign(payload, scalar, { format: "der" });
  return Buffer.from(encode(discovery.SignedRequest, { payload, signature })).toString("base64");
}

import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { defined } from "../../../src/program/outputs.js";
import type { OrganizationPkiPlan } from "../../../src/topology/fabric/changes/pki/organization-plan.js";
import { registrarLogin, registryConfig, stackLogin } from "../../../src/topology/fabric/plan/fabric-ca.js";
import { material } from "../../../src/topology/fabric/plan/material.js";
import type { Issuer, Issuers } from "./issuers.js";

/** Creates the CA, the TLS certificate and the registrar of an organisation's Fabric CA, if it has one. */
export function fabricCaPki(
  { organization: { name }, fabricCa }: OrganizationPkiPlan,
  issuers: Issuers,
  tlsCa: Issuer,
  parent: pulumi.Resource,
) {
  if (!fabricCa) return undefined;
  const service = fabricCa.tls.commonName;
  const { certificatePem: certificate, keyPem } = issuers.create(fabricCa.ca).authority;
  const key = defined(keyPem, `the key of ${fabricCa.ca.commonName}`);
  const tls = issuers.issue(fabricCa.tls, tlsCa, `${service} tls`);
  const password = new random.RandomPassword(`${name}-registrar`, { length: 32, special: false }, { parent });
  const registrar = password.result.apply(registrarLogin);
  const registry = pulumi
    .all([registrar, key])
    .apply(([login, pem]) => registryConfig(login, stackLogin(pem)));
  return {
    certificate,
    registrar,
    material: [
      [material.clientCa(name), certificate],
      [material.clientCaKey(name), key],
      [material.registry(name), registry],
      [material.tlsCertificate(service), tls.certificatePem],
      [material.tlsKey(service), tls.keyPem],
    ] as const,
  };
}

import * as k8s from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { defined } from "../../src/program/outputs.js";
import type { Material } from "../../src/program/service/material.js";
import { operationsClient } from "../../src/runtime/kubernetes/operations-port.js";
import { leafLifetime } from "../../src/topology/networks.js";
import type { ClusterPlan } from "../../src/topology/plan/model/plan.js";
import { CertificateAuthority } from "../pki/certificate-authority.js";
import type { Namespace } from "./namespace.js";

/**
 * Creates the client that the operations ports accept. Its certificate is self-signed and lives as long as a CA's, so
 * no organisation's certificate opens these ports, and the gates still work when the nodes' certificates have expired.
 */
export function createOperationsClient(
  plan: ClusterPlan,
  namespace: Namespace,
  opts: pulumi.ComponentResourceOptions,
): { readonly material: Material; readonly secret: pulumi.Resource } {
  const { resource, material, secret } = operationsClient;
  const { certificatePem, keyPem } = new CertificateAuthority(
    resource,
    {
      commonName: "operations client",
      organization: "consortium",
      protect: plan.data === "keep",
      lifetime: leafLifetime(plan),
    },
    opts,
  );
  const key = defined(keyPem, "the key of the operations client");
  const data = { "tls.crt": certificatePem.apply(btoa), "tls.key": key.apply(btoa) };
  return {
    material: new Map([
      [material.certificate, certificatePem],
      [material.key, key],
    ]),
    secret: new k8s.core.v1.Secret(
      secret,
      { metadata: namespace.metadata(secret), data },
      namespace.options({ parent: namespace }),
    ),
  };
}

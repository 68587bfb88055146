import * as pulumi from "@pulumi/pulumi";
import type { TlsClient } from "../../../src/actions/tls-over.js";
import type { MessagingPkiPlan } from "../../../src/topology/fabric/changes/pki/plan.js";
import { material } from "../../../src/topology/fabric/plan/material.js";
import { exporter, operator } from "../../../src/topology/fabric/plan/ordering/kafka/messaging.js";
import type { MessagingCluster } from "../../../src/topology/fabric/plan/types.js";
import type { Lifetime } from "../../../src/topology/plan/model/lifetime.js";
import { CertificateAuthority, profiles } from "../../pki/certificate-authority.js";

export interface MessagingPkiArgs extends MessagingPkiPlan {
  /** Protects all keys from deletion. */
  readonly protect: boolean;
  /** Validity of the leaf certificates. */
  readonly lifetime: Lifetime;
}

/** One CA each for ZooKeeper and Kafka, and the certificates they issue. */
export class MessagingPki extends pulumi.ComponentResource {
  /** Certificates and keys, indexed by the names by which the plan refers to them. Keys are secret. */
  readonly material: ReadonlyMap<string, pulumi.Output<string>>;
  /** Expiry date by certificate name. */
  readonly expiry: ReadonlyMap<string, pulumi.Output<string>>;
  /** The client certificates that gates and CLI commands use to query ZooKeeper and Kafka. Secret. */
  readonly clients: Readonly<Record<MessagingCluster, pulumi.Output<TlsClient>>>;

  constructor(name: string, args: MessagingPkiArgs, opts?: pulumi.ComponentResourceOptions) {
    super("consortium:pki:MessagingPki", name, {}, opts);
    const { domain, protect, lifetime } = args;
    const found = new Map<string, pulumi.Output<string>>();
    const expiry = new Map<string, pulumi.Output<string>>();
    const clientOf = (cluster: MessagingCluster): pulumi.Output<TlsClient> => {
      const authority = new CertificateAuthority(
        `${name}-${cluster}-ca`,
        { commonName: `${cluster}-ca.${domain}`, organization: domain, protect, lifetime },
        { parent: this },
      );
      found.set(material.clusterCa(cluster), authority.certificatePem);
      expiry.set(`${cluster}-ca.${domain}`, authority.notAfter);
      let client: pulumi.Output<TlsClient> | undefined;
      for (const planned of args.certificates.filter((certificate) => certificate.cluster === cluster)) {
        const { holder, use, dnsNames, ipAddresses } = planned;
        const issued = authority.issue(`${name}-${cluster}-${holder}`, {
          commonName: holder,
          organization: domain,
          ...(holder === exporter && { disposable: true }),
          profile: use === "member" ? profiles.tls : profiles.tlsClient,
          ...(dnsNames.length > 0 ? { dnsNames } : {}),
          ...(ipAddresses.length > 0 ? { ipAddresses } : {}),
        });
        found.set(material.clusterKey(cluster, holder), issued.keyPkcs8Pem);
        found.set(material.clusterCertificate(cluster, holder), issued.certificatePem);
        found.set(
          material.clusterPair(cluster, holder),
          pulumi.concat(issued.keyPkcs8Pem, issued.certificatePem),
        );
        expiry.set(`${holder} ${cluster}`, issued.notAfter);
        if (holder === operator)
          client = pulumi.secret(
            pulumi
              .all([authority.certificatePem, issued.certificatePem, issued.keyPkcs8Pem])
              .apply(([ca, certificate, key]) => ({ ca, certificate, key })),
          );
      }
      if (!client) throw new Error(`no client certificate for the health checks of ${cluster}`);
      return client;
    };
    this.clients = { zookeeper: clientOf("zookeeper"), kafka: clientOf("kafka") };
    this.material = found;
    this.expiry = expiry;
    this.registerOutputs({});
  }
}

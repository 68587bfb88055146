import { isIP } from "node:net";
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { hashSync } from "bcryptjs";
import type { Material } from "../../src/program/service/material.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { registryMaterial, registryUsername } from "../../src/topology/plan/images/registry.js";
import type { Lifetime } from "../../src/topology/plan/model/lifetime.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { CertificateAuthority, profiles } from "../pki/certificate-authority.js";

export interface RegistryAccessArgs {
  /** The planned registry. Its address is included in its certificate. */
  readonly service: PlannedService;

  /** Validity of the leaf certificates. */
  readonly lifetime: Lifetime;
}

/** Credentials of the stack's own registry: a CA, a certificate and a password. */
export class RegistryAccess extends pulumi.ComponentResource {
  readonly caPem: pulumi.Output<string>;
  /** Secret. */
  readonly password: pulumi.Output<string>;
  readonly username = registryUsername;
  /** Files of the registry's container. */
  readonly material: Material;

  constructor(name: string, args: RegistryAccessArgs, opts?: pulumi.ComponentResourceOptions) {
    super("consortium:images:RegistryAccess", name, {}, opts);
    const ca = new CertificateAuthority(
      `${name}-ca`,
      { commonName: "registry ca", organization: "consortium", protect: false, lifetime: args.lifetime },
      { parent: this },
    );
    const address = args.service.ports[0]?.address ?? "";
    const pair = ca.issue(`${name}-tls`, {
      commonName: args.service.name,
      organization: "consortium",
      profile: profiles.tls,
      dnsNames: [args.service.name, ...(isIP(address) ? [] : [address])],
      ipAddresses: isIP(address) ? [address] : [],
    });
    const password = new random.RandomPassword(
      `${name}-password`,
      { length: 32, special: false },
      { parent: this },
    );
    this.caPem = ca.certificatePem;
    this.password = password.result;
    this.material = new Map([
      [registryMaterial.ca, ca.certificatePem],
      [registryMaterial.certificate, pair.certificatePem],
      [registryMaterial.key, pair.keyPem],
      [registryMaterial.htpasswd, password.result.apply(htpasswd)],
    ]);
    this.registerOutputs({ caPem: this.caPem });
  }
}

/**
 * Returns the registry's password file. The registry verifies the hash for every request, which took a third of a first
 * update at the provider's bcrypt cost of 10. A random password of 190 bits needs neither a high cost nor a random salt.
 */
function htpasswd(password: string): string {
  return `${registryUsername}:${hashSync(password, `$2a$04$${sha256(`salt ${password}`).slice(0, 21)}.`)}\n`;
}

import type * as pulumi from "@pulumi/pulumi";

/** The public half of an organisation: all that others need to know about it, no matter who holds its keys. */
export interface PublicBundle {
  readonly mspId: string;
  /** Certificate of the authority of its identities. */
  readonly caPem: pulumi.Input<string>;
  /** Certificate of the authority of its TLS servers. */
  readonly tlsCaPem: pulumi.Input<string>;
  /** Certificate revocation lists of its identity CA, PEM. Absent when nothing is revoked. */
  readonly crls?: pulumi.Input<readonly string[]> | undefined;
}

/** A bundle in the form that the specs of steps use. */
export function describedBundle({ mspId, caPem, tlsCaPem, crls }: PublicBundle) {
  return { mspId, caCertificate: caPem, tlsCaCertificate: tlsCaPem, ...(crls ? { crls } : {}) };
}

import type * as pulumi from "@pulumi/pulumi";
import type { ClientCas } from "../../protocols/fabric/blocks/index.js";

/** The public certificates of an organisation, whether or not this stack holds its keys. */
export interface PublicBundle {
  readonly mspId: string;
  /** Identity CA certificate, followed by any issuers. */
  readonly caPem: pulumi.Input<string>;
  /** TLS CA certificate. */
  readonly tlsCaPem: pulumi.Input<string>;
  /** The certificates of all trusted TLS CAs, the issuing one first. Clients verify nodes with it. */
  readonly tlsCaBundle: pulumi.Input<string>;
  /** During a CA rotation: the CAs that are trusted, but issue no certificates. */
  readonly otherCas?:
    | Readonly<Record<"caCertificate" | "tlsCaCertificate", pulumi.Input<string>>>
    | undefined;
  /** Certificate revocation lists of its identity CA, PEM. Absent when nothing is revoked. */
  readonly crls?: pulumi.Input<readonly string[]> | undefined;
  readonly clientCas?:
    | (Omit<ClientCas, "roots"> & { readonly roots: readonly pulumi.Input<string>[] })
    | undefined;
}

/** Converts a bundle to the format of action specs. */
export function bundleSpec({ mspId, caPem, tlsCaPem, otherCas, crls, clientCas }: PublicBundle) {
  return {
    mspId,
    caCertificate: caPem,
    tlsCaCertificate: tlsCaPem,
    ...(otherCas ? { otherCas } : {}),
    ...(crls ? { crls } : {}),
    ...(clientCas ? { clientCas } : {}),
  };
}

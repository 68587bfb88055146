import { X509Certificate } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { clockFailSeconds } from "../runtime/clock.js";
import { requireCurrentState } from "./action.js";
import { withoutDependency } from "./outputs.js";
import { failRun, runError } from "./run-error.js";

/** The leaf certificates that have been registered, PEM, by resource name. */
export const leafCertificates = new Map<string, pulumi.Output<string>>();

/** The other certificates that the stack issues, PEM: those of its CAs, and those that are not resources. */
export const otherCertificates: pulumi.Output<string>[] = [];

/**
 * Refuses to deploy a certificate that a machine whose clock was ahead has issued. No node or client would accept it.
 * @throws pulumi.RunError with the command that issues it again
 */
export async function refusePrematureCertificates(): Promise<void> {
  if (pulumi.runtime.isDryRun() || !pulumi.runtime.hasEngine()) return;
  const dates = await Promise.all(
    [...leafCertificates].map(async ([resource, output]) => {
      const pem = await withoutDependency(output);
      return { resource, notBefore: pem ? new X509Certificate(pem).validFrom : "" };
    }),
  );
  const premature = dates.filter(
    ({ notBefore }) => Date.parse(notBefore) > Date.now() + clockFailSeconds * 1000,
  );
  if (premature.length === 0) return;
  await requireCurrentState().catch(failRun);
  throw runError(
    [
      "these certificates are not valid yet, because the clock of the machine that issued them was ahead. No node was changed",
      ...premature.map(
        ({ resource, notBefore }) => `  ${resource}: valid from ${new Date(notBefore).toISOString()}`,
      ),
      `Next: pulumi up ${premature.map(({ resource }) => `--replace '**::${resource}'`).join(" ")} --stack ${pulumi.getStack()}`,
    ].join("\n"),
  );
}

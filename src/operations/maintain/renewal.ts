/** Renews the certificates that are due, by repeating the last update from its record. */

import { existsSync } from "node:fs";
import { readStackFile } from "../../config/load.js";
import { packageVersion, readBundled } from "../../runtime/checkout.js";
import { limitedTo } from "../../state/export.js";
import { entryOf } from "../../state/journal.js";
import { type Status, statusIn } from "../../state/status.js";
import { excludedUrns } from "../../state/targets.js";
import { withLocalAccess } from "../../topology/changes/deployed.js";
import {
  appliedInputs,
  dueCertificates,
  type Repetition,
  undoneChanges,
} from "../../topology/changes/renewal.js";
import { plainUpdate } from "../../topology/changes/update-conditions.js";
import { networkTypes } from "../../topology/networks.js";
import { appliedPlan } from "../../topology/plan/model/plan.js";
import { hasExporter } from "../../topology/plan/monitoring/roles.js";
import { cliCommand, type OperationRequest, operation, type Refusal } from "../operation.js";
import { requireCommandEnded } from "../patch/interrupted.js";
import { unreachableServers } from "../recovery/prerequisites.js";
import { runUpdate } from "../recovery/update.js";
import { readCurrentState } from "../stack/current-state.js";

/** @param unavailable the common names of the CAs whose signers cannot sign */
function repetitionOf(previous: Status, unavailable: readonly string[]): Repetition | undefined {
  const plan = appliedPlan(previous);
  return (
    plan && {
      plan: withLocalAccess(plan, undefined),
      previous,
      conditions: { ...plainUpdate(new Date(), existsSync), unavailable },
      exporter: hasExporter(plan) ? readBundled("exporter.mjs") : undefined,
    }
  );
}

/** Checks whether a certificate is due, or an earlier renewal has not finished. */
export function isRenewalDue(status: Status, unavailable: readonly string[]): boolean {
  const repetition = repetitionOf(status, unavailable);
  return !!repetition && (!!entryOf(status.journal, "renewal") || dueCertificates(repetition).length > 0);
}

/** Its journal entry has the digest of the deployment, which shows that whatever is undone belongs to the renewal. */
export const renewalOperation = operation("renewal", {
  async observe(
    { stackRef, observed, context, journal, earlier }: OperationRequest<string | undefined>,
    { unavailable }: { readonly unavailable: readonly string[] },
  ) {
    // The update would start the nodes of that server, and rely on them while it restarts the others.
    await requireCommandEnded({ journal, context });
    const [state, unreachable] = await Promise.all([
      readCurrentState(observed, context.plan),
      unreachableServers(context.plan, []),
    ]);
    const status = statusIn(state);
    const repetition = repetitionOf(status, unavailable);
    const digest = status.revision?.spec.digest;
    const { raw } = readStackFile(stackRef.file, stackRef.folder);
    const { plan } = context;
    const hasMembers = (name: string) =>
      plan.quorums.some(({ members }) => members.some(({ server }) => server === name));
    // A server with only a CA or the monitoring must not delay the renewal of the nodes.
    const omitted = unreachable.filter((name) => !hasMembers(name));
    const components = plan.services.filter(({ server }) => omitted.includes(server)).map(({ name }) => name);
    const excluded =
      omitted.length > 0 ? excludedUrns(state, { servers: omitted, components, names: [] }) : [];
    return {
      stackRef: { ...limitedTo(state, stackRef), excluded },
      digest,
      omitted,
      unreachable: unreachable.filter(hasMembers),
      due: repetition ? dueCertificates(repetition) : [],
      undone: repetition && earlier?.facts !== digest ? undoneChanges(repetition) : [],
      revoked: networkTypes.flatMap(
        ({ certificates }) => certificates?.unenforcedRevocations?.(raw, status) ?? [],
      ),
      deployedBy: appliedInputs(status)?.version,
      installed: packageVersion(),
    };
  },
  refusals({ stackRef, unreachable, undone, revoked, deployedBy, installed }): Refusal[] {
    const reasons = [
      deployedBy === installed
        ? undone.length > 0 && `the last update has not finished (${undone.join("; ")})`
        : `the last update ran ${deployedBy ? `version ${deployedBy}` : "an earlier version"} of consortium, and ${installed} may change more than certificates`,
      // A new certificate for that key would not be on the revocation list.
      revoked.length > 0 && `no update has applied the revocation of ${revoked.join(", ")}`,
    ];
    const update = `pulumi up --stack ${stackRef.stack}`;
    return [
      ...reasons.flatMap((reason) =>
        reason ? { message: `${reason}. Review and run ${update}`, next: update } : [],
      ),
      ...unreachable.map((server) => ({
        message: `${server} is unreachable, and a renewal restarts every node. Restore access to it, or give it up with npx consortium recover server`,
        next: cliCommand(stackRef, "check"),
      })),
    ];
  },
  procedure({ stackRef, digest, due, omitted }) {
    let update: Promise<void> | undefined;
    return {
      report: { certificates: due },
      intent: [
        due.length > 0
          ? `stack ${stackRef.stack}: renew ${due.length} certificates, and restart their services one at a time`
          : `stack ${stackRef.stack}: finish the last renewal`,
      ],
      audit: {},
      lease: { services: [], others: "all" },
      // One organisation's signer must not delay the others' certificates.
      signsWith: false,
      journal: { command: "maintain", facts: digest },
      phases: [
        {
          name: "update",
          update: async () => ({ scope: "renewal", unreachable: omitted }),
          async run(signal) {
            // With --continue-on-error, Pulumi 3.280 never ends after a quorum check has refused a deletion.
            update = runUpdate(stackRef, signal);
            await Promise.allSettled([update]);
          },
        },
        // Only a killed command leaves the mode in the journal.
        {
          name: "result",
          async run() {
            await update;
            if (omitted.length > 0)
              throw new Error(
                `the nodes are renewed, but ${omitted.join(", ")} is unreachable, so its services and the monitoring are not. Restore access to it, or give it up with npx consortium recover server`,
              );
          },
        },
      ],
    };
  },
});

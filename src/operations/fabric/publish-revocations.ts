import { publishRevocations, type RevocationReport, revokedAfter } from "../../actions/fabric/revocations.js";
import { renderFindings } from "../../config/findings.js";
import { ConfigurationError } from "../../config/load.js";
import { logWarning } from "../../runtime/scope.js";
import { statusIn } from "../../state/status.js";
import { mistakenEntries } from "../../topology/fabric/changes/pki/revocation.js";
import { organizationsOf } from "../../topology/fabric/changes/pki/rotation.js";
import { holdersText, writtenRevocations } from "../../topology/fabric/changes/pki/trust.js";
import { everyOrganization } from "../../topology/fabric/plan/organizations.js";
import {
  hasFabric,
  type PlannedOrganization,
  type PlanWithFabric,
} from "../../topology/fabric/plan/types.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import { cliCommand, type OperationRequest, operation } from "../operation.js";
import { refuseStaleComparison } from "../stack/current-state.js";
import { loadWithLogins } from "../stack/local-settings.js";
import { openStack } from "../stack/open.js";
import { readSettings } from "../stack/project.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportDecrypted, exportState } from "../stack/state.js";
import { joinLines } from "../text/lines.js";

/** Gives the deployed channels the stack file's revocations. It takes no lease and no lock, and writes no state. */
export const publishOperation = operation("certs publish", {
  async observe({ observed, context, once }: OperationRequest) {
    const deployed = context.plan;
    if (!hasFabric(deployed)) return { revoked: [], mistakes: [] };
    const state = await exportState(observed);
    const status = statusIn(state);
    const plan = await once("revocations", () => withWrittenRevocations(deployed, observed));
    const revoked = revokedAfter(plan, status);
    // A stale state may lack a certificate of a revoked key.
    if (revoked.length > 0) await refuseStaleComparison(plan, state);
    return { plan, revoked, mistakes: mistakenEntries(plan, issuedIn(status)) };
  },
  refusals: ({ mistakes }) => mistakes.map((finding) => renderFindings([finding])),
  procedure({ plan, revoked }, { stackRef, observed, accepted }) {
    const report: { -readonly [Key in keyof RevocationReport]: RevocationReport[Key] } = {
      published: [],
      left: [],
      failures: [],
    };
    if (!plan || revoked.length === 0)
      return { report, intent: [`stack ${stackRef.stack}: nothing to publish`] };
    const pending = holdersText(revoked.filter(({ wasEnforced }) => !wasEnforced));
    const run = async () => {
      const { failures, ...done } = await publishRevocations(
        plan,
        statusIn(await exportDecrypted(observed)),
        { risks: accepted },
      );
      Object.assign(report, done, { failures: failures.map(({ channel, text }) => ({ channel, text })) });
    };
    return {
      report,
      intent: [
        `stack ${stackRef.stack}: publish ${pending ? `the revocation of ${pending}, which is permanent` : "the revocations that a channel has lost"}`,
      ],
      audit: { identities: pending },
      lease: { services: [], others: "none" },
      readsSecrets: true,
      phases: [{ name: "publish", run }],
      finish: async () => outcomeOf(report, pending !== "", stackRef),
    };
  },
});

function outcomeOf({ published, left, failures }: RevocationReport, isPending: boolean, stackRef: StackRef) {
  const update = `pulumi up --stack ${stackRef.stack}`;
  const isComplete = left.length + failures.length === 0;
  const next =
    failures.length > 0
      ? `Next: ${cliCommand(stackRef, "status")}, and then this command again`
      : isPending &&
        `Next: commit the stack file, and run ${update}, which records the revocation and issues the next keys`;
  return {
    text: joinLines(
      published,
      isComplete && published.length === 0 && "every channel has the revocations already",
    ),
    notice: joinLines(
      failures.map(({ text }) => text),
      left.map(
        ({ identity, until }) =>
          `the key of ${identity} still works until ${until}, unless it was published earlier`,
      ),
      next,
    ),
    status: failures.length > 0 ? 1 : left.length > 0 ? 3 : 0,
  };
}

/** Returns the deployed plan with the stack file's entries, signers and CRLs of client CAs. */
async function withWrittenRevocations(deployed: PlanWithFabric, stackRef: StackRef): Promise<PlanWithFabric> {
  const { fabric } = deployed.networks;
  const { raw } = readSettings(stackRef);
  const local = loadWithLogins(stackRef, raw).loaded.settings?.fabric;
  const desired = organizationsOf(fabric).some(({ clientCas }) => clientCas)
    ? await desiredOrganizations(stackRef)
    : [];
  const amend = ({ signer: _deployed, ...organization }: PlannedOrganization): PlannedOrganization => {
    const { name, clientCas } = organization;
    const { crls = [] } = desired.find((one) => one.name === name)?.clientCas ?? {};
    const signer = (local ? everyOrganization(local) : []).find((one) => one.name === name)?.signer;
    return {
      ...organization,
      ...(signer && { signer }),
      ...(clientCas && { clientCas: { ...clientCas, crls } }),
    };
  };
  const amended = {
    ...fabric,
    revoked: writtenRevocations(raw),
    organizations: fabric.organizations.map(amend),
    ordering: { ...fabric.ordering, organizations: fabric.ordering.organizations.map(amend) },
  };
  return { ...deployed, networks: { ...deployed.networks, fabric: amended } };
}

/** An error elsewhere in the project must not delay the stack file's own entries. */
async function desiredOrganizations(stackRef: StackRef): Promise<PlannedOrganization[]> {
  try {
    const { fabric } = (await openStack(stackRef).desired()).plan.networks;
    return fabric ? organizationsOf(fabric) : [];
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    logWarning(
      "the client CAs' new CRLs are not published, because the stack file has errors. Run npx consortium validate",
    );
    return [];
  }
}

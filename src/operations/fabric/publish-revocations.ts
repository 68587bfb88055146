import { publishRevocations, type RevocationReport, revokedAfter } from "../../actions/fabric/revocations.js";
import { readClientCrls } from "../../artifacts/fabric/client-cas.js";
import { clientCa } from "../../config/fabric/schema.js";
import { renderFindings } from "../../config/findings.js";
import { type Status, statusIn } from "../../state/status.js";
import { mistakenEntries } from "../../topology/fabric/changes/pki/revocation.js";
import { organizationsOf } from "../../topology/fabric/changes/pki/rotation.js";
import { holdersText, writtenRevocations } from "../../topology/fabric/changes/pki/trust.js";
import { everyOrganization } from "../../topology/fabric/plan/organizations.js";
import {
  type FabricPlan,
  hasFabric,
  type PlannedOrganization,
  type PlanWithFabric,
} from "../../topology/fabric/plan/types.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import { cliCommand, type OperationRequest, operation } from "../operation.js";
import { refuseStaleComparison } from "../stack/current-state.js";
import { loadWithLogins } from "../stack/local-settings.js";
import { readSettings } from "../stack/project.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportDecrypted, exportState } from "../stack/state.js";
import { joinLines } from "../text/lines.js";

/**
 * With `client CAs`, only the new entries in the CRLs of the deployed client CAs are published, and no edit of the stack
 * file counts. With `stack file`, so are its `revoked` entries and the CRL files that it names.
 */
export type PublishScope = "stack file" | "client CAs";

/** The fields of the `--json` output. */
export interface PublishReport extends Omit<RevocationReport, "failures"> {
  /** Each has a channel that may accept a revoked key, or an organisation whose CRL could not be read. */
  readonly failures: readonly {
    readonly channel?: string;
    readonly organization?: string;
    readonly text: string;
  }[];
}

/** Gives the deployed channels their revocations. It takes no lease and no lock, and writes no state. */
export const publishOperation = operation("certs publish", {
  async observe({ observed, context, once }: OperationRequest, scope: PublishScope) {
    const deployed = context.plan;
    if (!hasFabric(deployed)) return { revoked: [], mistakes: [], unread: [] };
    const state = await exportState(observed);
    const status = statusIn(state);
    const { plan, unread } = await once("revocations", () =>
      withRevocations(deployed, status, observed, scope),
    );
    const revoked = revokedAfter(plan, status).filter(
      ({ wasEnforced }) => scope === "stack file" || !wasEnforced,
    );
    // A stale state may lack a certificate of a revoked key.
    if (revoked.length > 0) await refuseStaleComparison(plan, state);
    return { plan, revoked, unread, mistakes: mistakenEntries(plan, issuedIn(status)) };
  },
  refusals: ({ mistakes }) => mistakes.map((finding) => renderFindings([finding])),
  procedure({ plan, revoked, unread }, { stackRef, observed, accepted }) {
    const report: { -readonly [Key in keyof PublishReport]: PublishReport[Key] } = {
      published: [],
      left: [],
      failures: unread,
    };
    const nothing = [`stack ${stackRef.stack}: nothing to publish`];
    if (!plan || revoked.length + unread.length === 0) return { report, intent: nothing };
    const pending = holdersText(revoked.filter(({ wasEnforced }) => !wasEnforced));
    const run = async () => {
      const { failures, ...done } = await publishRevocations(
        plan,
        statusIn(await exportDecrypted(observed)),
        { risks: accepted },
      );
      Object.assign(report, done, {
        failures: [...unread, ...failures.map(({ channel, text }) => ({ channel, text }))],
      });
    };
    return {
      report,
      intent:
        revoked.length === 0
          ? nothing
          : [
              `stack ${stackRef.stack}: publish ${pending ? `the revocation of ${pending}, which is permanent` : "the revocations that a channel has lost"}`,
            ],
      ...(revoked.length === 0 && { confirm: false as const }),
      audit: { identities: pending },
      lease: { services: [], others: "none" },
      readsSecrets: revoked.length > 0,
      phases: revoked.length > 0 ? [{ name: "publish", run }] : [],
      finish: async () => outcomeOf(report, pending !== "", stackRef),
    };
  },
});

function outcomeOf({ published, left, failures }: PublishReport, isPending: boolean, stackRef: StackRef) {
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

/** Returns the deployed plan with the revocations of a scope, and the organisations whose CRLs could not be read. */
async function withRevocations(
  deployed: PlanWithFabric,
  status: Status,
  stackRef: StackRef,
  scope: PublishScope,
) {
  const { raw } = readSettings(stackRef);
  const { loaded, directory } = loadWithLogins(stackRef, raw);
  const local = loaded.settings?.fabric;
  const written = scope === "stack file" ? raw : status.settings?.written;
  const unread: PublishReport["failures"][number][] = [];
  const amend = async (organization: PlannedOrganization): Promise<PlannedOrganization> => {
    const { signer: deployedSigner, ...rest } = organization;
    const { name, clientCas } = organization;
    const signer =
      scope === "stack file"
        ? (local ? everyOrganization(local) : []).find((one) => one.name === name)?.signer
        : deployedSigner;
    if (!clientCas) return { ...rest, ...(signer && { signer }) };
    const entries = clientCa.array().safeParse(Object(written?.fabric).organizations?.[name]?.clientCas);
    const { crls, findings } = await readClientCrls(name, entries.data ?? [], directory);
    if (findings.length > 0) unread.push({ organization: name, text: renderFindings(findings).trimEnd() });
    return { ...rest, ...(signer && { signer }), clientCas: { ...clientCas, crls } };
  };
  const { fabric } = deployed.networks;
  const amended = await Promise.all(organizationsOf(fabric).map(amend));
  const replaced = (some: FabricPlan["organizations"]) =>
    some.flatMap(({ name }) => amended.filter((one) => one.name === name));
  const withEntries = {
    ...fabric,
    revoked: scope === "stack file" ? writtenRevocations(raw) : [],
    organizations: replaced(fabric.organizations),
    ordering: { ...fabric.ordering, organizations: replaced(fabric.ordering.organizations) },
  };
  return { plan: { ...deployed, networks: { ...deployed.networks, fabric: withEntries } }, unread };
}

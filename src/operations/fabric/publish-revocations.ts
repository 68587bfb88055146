import { publishRevocations, type RevocationReport, revokedAfter } from "../../actions/fabric/revocations.js";
import { readClientCrls } from "../../artifacts/fabric/client-cas.js";
import { clientCa } from "../../config/fabric/schema.js";
import { renderFindings } from "../../config/findings.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { type Status, statusIn } from "../../state/status.js";
import { mistakenEntries } from "../../topology/fabric/changes/pki/revocation.js";
import { organizationsOf } from "../../topology/fabric/changes/pki/rotation.js";
import { holdersText, writtenRevocations } from "../../topology/fabric/changes/pki/trust.js";
import { everyOrganization } from "../../topology/fabric/plan/organizations.js";
import {
  type FabricCaRevocation,
  type FabricPlan,
  hasFabric,
  type PlannedOrganization,
  type PlanWithFabric,
} from "../../topology/fabric/plan/types.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import { cliCommand, type ObservedBy, type OperationRequest, operation } from "../operation.js";
import { refuseStaleComparison } from "../stack/current-state.js";
import { loadWithLogins } from "../stack/local-settings.js";
import { readSettings } from "../stack/project.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportDecrypted, exportState } from "../stack/state.js";
import { joinLines, onOneLine } from "../text/lines.js";
import { type ObservedCa, observeCas, recordRevocations, repairCa } from "./fabric-cas.js";

/**
 * With `client CAs`, only the new entries in the CRLs of the deployed client CAs are published, and no edit of the stack
 * file counts. With `stack file`, so are its `revoked` entries and the CRL files that it names.
 */
export type PublishScope = "stack file" | "client CAs";

/** The fields of the `--json` output. */
export interface PublishReport extends Omit<RevocationReport, "failures"> {
  /** The new revocations of the deployed Fabric CAs. */
  readonly revoked: readonly Pick<FabricCaRevocation, "organization" | "identity" | "serials">[];
  /** Each has a channel that may accept a revoked key, or an organisation whose client CA needs attention. */
  readonly failures: readonly Failure[];
}

interface Failure {
  readonly channel?: string;
  readonly organization?: string;
  readonly text: string;
}

type Report = { -readonly [Key in keyof PublishReport]: PublishReport[Key] };

/**
 * Gives the deployed channels their revocations. It takes no lease and no lock. Only the revocations of the deployed Fabric
 * CAs are written to the state, after the channels have them.
 */
export const publishOperation = operation("certs publish", {
  observe: observeRevocations,
  refusals: (observed) => (observed?.mistakes ?? []).map((finding) => renderFindings([finding])),
  procedure(found, request) {
    const { stackRef } = request;
    const failures = found ? [...found.unread, ...failuresOf(found.cas)] : [];
    const report: Report = { published: [], left: [], revoked: [], failures };
    const nothing = { report, intent: [`stack ${stackRef.stack}: nothing to publish`] };
    if (!found || (!found.hasWork && failures.length === 0)) return nothing;
    const pending = holdersText(found.revoked.filter(({ wasEnforced }) => !wasEnforced));
    const common = {
      audit: { identities: pending },
      lease: { services: [], others: "none" } as const,
      finish: async () => outcomeOf(report, found.needsUpdate, stackRef),
    };
    if (!found.hasWork) return { ...nothing, ...common, confirm: false, phases: [] };
    return {
      ...common,
      report,
      intent: [
        `stack ${stackRef.stack}: ${pending ? `publish the revocation of ${pending}, which is permanent` : "check the earlier revocations, and repeat any that are missing"}`,
        ...found.cas.flatMap(({ added }) => added.map(revocationText)),
      ],
      readsSecrets: true,
      phases: [{ name: "publish", run: async () => Object.assign(report, await publish(found, request)) }],
    };
  },
});

async function observeRevocations({ observed, context, once }: OperationRequest, scope: PublishScope) {
  const deployed = context.plan;
  if (!hasFabric(deployed)) return undefined;
  const state = await exportState(observed);
  const status = statusIn(state);
  const [{ plan, unread }, cas] = await once("revocations", () =>
    Promise.all([withRevocations(deployed, status, observed, scope), observeCas(deployed, observed)]),
  );
  const issued = issuedIn(status);
  const ofFabricCas = [...(issued.fabricCaRevocations ?? []), ...cas.flatMap(({ added }) => added)];
  const all = revokedAfter(withAdded(plan, cas), status);
  const serials = new Set(ofFabricCas.flatMap((one) => one.serials));
  // Monitoring does not compare those of a Fabric CA with the channels, so each run does.
  const revoked = all.filter(
    ({ serial, wasEnforced }) => scope === "stack file" || !wasEnforced || serials.has(serial),
  );
  const hasWork = revoked.length > 0 || cas.some(({ added, needsRepair }) => added.length > 0 || needsRepair);
  // A stale state may lack a certificate of a revoked key.
  if (hasWork) await refuseStaleComparison(plan, state);
  const needsUpdate = revoked.some(({ serial, wasEnforced }) => !wasEnforced && !serials.has(serial));
  return { plan, cas, revoked, unread, hasWork, needsUpdate, mistakes: mistakenEntries(plan, issued) };
}

async function publish(
  { plan, unread, ...found }: NonNullable<ObservedBy<typeof observeRevocations>>,
  { stackRef, observed, accepted }: OperationRequest,
): Promise<PublishReport> {
  const cas = await Promise.all(found.cas.map((ca) => repairCa(ca, stackRef)));
  const status = statusIn(await exportDecrypted(observed));
  const done = await publishRevocations(withAdded(plan, cas), status, { risks: accepted });
  const failures: Failure[] = [
    ...unread,
    ...failuresOf(cas),
    ...done.failures.map(({ channel, text }) => ({ channel, text })),
  ];
  const added = cas.flatMap((ca) => ca.added);
  const earlier = (issuedIn(status).fabricCaRevocations ?? []).filter(({ isPending }) => isPending);
  const entries =
    done.failures.length > 0 ? added : [...earlier, ...added].map(({ isPending: _, ...entry }) => entry);
  if (entries.length > 0)
    await recordRevocations(stackRef, entries).catch((error: unknown) =>
      failures.push({
        text: `a restored Fabric CA would lack the new revocations, because they are not recorded: ${messageOf(error)}`,
      }),
    );
  const revoked = added.map(({ organization, identity, serials }) => ({ organization, identity, serials }));
  return { ...done, revoked, failures };
}

function withAdded(plan: PlanWithFabric, cas: readonly ObservedCa[]): PlanWithFabric {
  const fabric = { ...plan.networks.fabric, fabricCaRevocations: cas.flatMap(({ added }) => added) };
  return { ...plan, networks: { ...plan.networks, fabric } };
}

const failuresOf = (cas: readonly ObservedCa[]): Failure[] =>
  cas.flatMap(({ spec: { organization }, failure: text }) => (text ? { organization, text } : []));

const revocationText = ({ identity, organization, serials }: FabricCaRevocation) =>
  `  ${onOneLine(identity)} of ${organization}: ${serials.length === 1 ? "1 certificate" : `${serials.length} certificates`}`;

function outcomeOf({ published, left, failures }: PublishReport, needsUpdate: boolean, stackRef: StackRef) {
  const update = `pulumi up --stack ${stackRef.stack}`;
  const isComplete = left.length + failures.length === 0;
  const next = failures.some(({ channel }) => channel)
    ? `Next: ${cliCommand(stackRef, "status")}, and then this command again`
    : failures.length > 0
      ? "Then run this command again"
      : needsUpdate &&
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
  const unread: Failure[] = [];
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

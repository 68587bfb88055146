import { resolve } from "node:path";
import { readExchangedFile, writePublicFile } from "../../artifacts/exchanged-file.js";
import type { FiscoSettings } from "../../config/fisco/schema.js";
import { ConfigurationError } from "../../config/load.js";
import { InvalidFileError, kindOf, requireUnexpired, seal } from "../../topology/exchange.js";
import { exchangedOutputs } from "../../topology/fisco/history.js";
import { standingText } from "../../topology/fisco/membership.js";
import { refusedFiles, removedNodes } from "../../topology/fisco/partners/changes.js";
import {
  invitationKind,
  parseInvitation,
  parseRequest,
  pending,
  requestKind,
} from "../../topology/fisco/partners/files.js";
import { invitationOf } from "../../topology/fisco/partners/plan.js";
import type { FiscoPlan } from "../../topology/fisco/types.js";
import { UsageError } from "../cli-command.js";
import type { Change, Outcome } from "../command.js";
import type { PartnerExtension } from "../command-extension.js";
import { writeSetting } from "../operations/edit-stack-file.js";
import {
  exportOutcome,
  fingerprintPrompt,
  fromFile,
  partnersDirectory,
  projectPath,
} from "../operations/exchange.js";
import { exportState, loadPlanAndSettings, type StackRef } from "../operations/stack-ref.js";
import { resourcesOf } from "../operations/state.js";
import { joinLines } from "../output/output.js";
import { table } from "../output/table.js";
import { readSettings } from "../project.js";

/** `org` for a FISCO BCOS 3.x chain. */
export const fiscoPartners: PartnerExtension<object, object> = {
  key: "fisco",
  title: "FISCO BCOS",
  export: {
    help: `
In a stack that joins a chain, writes the request of its agency: a CSR for the agency's CA, and its nodes. In the
founder's stack, writes the invitation of a partner. Run pulumi up first. See docs/guides/partners-fisco.md.`,
    examples: ["org export shop --stack chain"],
    options: [],
  },
  import: {
    help: `
The founder imports an agency's request, and the agency imports its invitation.`,
    examples: ["org import shop.json --stack chain"],
    options: [],
  },
  exportFile,
  importFile,
};

async function exportFile(
  place: StackRef,
  agency: string,
  { out }: { readonly out: string },
): Promise<Outcome> {
  const chain = (await loadPlanAndSettings(place)).plan.networks.fisco;
  const joins = chain?.invitation !== undefined;
  const names = ((joins ? chain.agencies : chain?.partners) ?? []).map(({ name }) => name);
  if (!chain || !names.includes(agency))
    throw new UsageError(
      joins
        ? `${agency} is not this stack's agency, which is ${names}`
        : `${agency} is not a partner of this chain; import its request first. To join another owner's chain, set fisco.invitation: pending in a new stack`,
    );
  const { csr, nodeIds = {}, invitations = {} } = exchangedOutputs(resourcesOf(await exportState(place)));
  const notApplied = new UsageError(`the stack file has changed; run pulumi up --stack ${place.stack} first`);
  if (!joins) {
    const issued = invitations[agency];
    const { request } = chain.partners?.find(({ name }) => name === agency) ?? {};
    if (!issued || issued.request !== request?.fingerprint) throw notApplied;
    return exportOutcome(
      `the invitation of ${agency}`,
      out,
      seal(invitationKind, issued.invitation, new Date()),
    );
  }
  const nodes = chain.nodes.map(({ name, address, p2pPort, role, weight }) => {
    if (!csr || !nodeIds[name]) throw notApplied;
    return { name, address, p2pPort, id: nodeIds[name], role, weight };
  });
  const request = seal(
    requestKind,
    { agency, chainId: chain.chainId, groupId: chain.groupId, csr, nodes },
    new Date(),
  );
  return exportOutcome(`the request of ${agency}`, out, request);
}

async function importFile(
  place: StackRef,
  path: string,
  options: { readonly fingerprint?: string },
  show: (text: string) => void,
): Promise<Outcome> {
  // The stack is not planned yet, because the new file may replace one that is invalid.
  const fisco: Partial<FiscoSettings> = Object(readSettings(place.file).raw.fisco);
  const joins = fisco.invitation !== undefined;
  const { text, file } = fromFile(path, () => {
    const text = readExchangedFile(path).toString();
    if (!joins && kindOf(text) === invitationKind)
      throw new InvalidFileError("the file is an invitation, but this stack has no fisco.invitation");
    const parsed = joins ? parseInvitation(text) : parseRequest(text);
    requireUnexpired(parsed, new Date());
    return { text, file: parsed };
  });
  const { agency, fingerprint } = file;
  const confirm = fingerprintPrompt(path, fingerprint, options.fingerprint);
  const present = joins ? fisco.invitation : fisco.partners?.[agency]?.request;
  const copy =
    present && present !== pending
      ? present
      : `${partnersDirectory}/${place.label}-${joins ? "invitation" : agency}.json`;
  const chain = await planWith(place, path, joins ? undefined : agency);
  const removals = removedNodes(chain, resourcesOf(await exportState(place))).map(
    (name) => `warning: the next update removes ${name} permanently`,
  );
  show(joinLines(...describe(chain, agency), ...removals, `fingerprint: ${fingerprint}`));
  const setting = joins ? ["invitation"] : ["partners", agency, "request"];
  const report = { file: copy, fingerprint, agency };
  const change: Change = {
    confirm,
    audit: { agency, fingerprint },
    async apply() {
      writePublicFile(projectPath(place, copy), text);
      const next = `pulumi up --stack ${place.stack}`;
      if (place.component)
        return {
          report,
          text: `wrote ${copy}. Set fisco.${setting.join(".")} to it in your program, then run: ${next}\n`,
        };
      writeSetting(place, "fisco", setting, copy);
      return {
        report,
        text: `wrote ${copy} and fisco.${setting.join(".")}. Commit both, then run: ${next}\n`,
      };
    },
  };
  return { report, change };
}

/**
 * Plans the stack as if the file were imported, and applies the checks of `pulumi up`.
 * @param partner undefined for an invitation
 * @throws UsageError
 */
async function planWith(place: StackRef, path: string, partner: string | undefined): Promise<FiscoPlan> {
  const refuse = ({ message, found, allowed, remedy }: ConfigurationError["findings"][number]) => {
    const values = allowed === undefined ? "" : ` (found: ${found}; allowed: ${allowed})`;
    return new UsageError(`${path}: ${message}${values}; nothing was changed. Next: ${remedy}`);
  };
  const { plan } = await loadPlanAndSettings(place, (raw) => {
    const { partners, ...rest } = Object(raw.fisco);
    const added =
      partner === undefined
        ? { invitation: resolve(path) }
        : { partners: { ...partners, [partner]: { ...partners?.[partner], request: resolve(path) } } };
    return { ...raw, fisco: { ...rest, ...added } };
  }).catch((error: unknown) => {
    const errors = error instanceof ConfigurationError ? error.findings : [];
    const first = errors.find(({ severity }) => severity === "error");
    throw first ? refuse(first) : error;
  });
  const chain = plan.networks.fisco;
  if (!chain) throw new UsageError(`stack ${place.stack} has no FISCO BCOS chain`);
  const [stale] = refusedFiles(chain, resourcesOf(await exportState(place)), new Date()).filter(
    ({ path: at }) => partner === undefined || at === `fisco.partners.${partner}`,
  );
  if (stale) throw refuse(stale);
  return chain;
}

function describe(chain: FiscoPlan, agency: string): string[] {
  const invitation = invitationOf(chain);
  const rows = invitation
    ? invitation.nodes.map((node) => [`${node.agency}/${node.name}`, `${node.address}:${node.p2pPort}`])
    : (chain.partners?.find(({ name }) => name === agency)?.nodes ?? []).map((node) => [
        ...[node.name, `${node.address}:${node.p2pPort}`],
        ...[standingText(node), `ID ${node.id.slice(0, 16)}…`],
      ]);
  const title = invitation
    ? `invitation of ${agency} from ${invitation.founder.join(", ")}`
    : `request of ${agency}`;
  return [`${title} for ${chain.chainId}/${chain.groupId}`, ...table(rows, { indent: "  " })];
}

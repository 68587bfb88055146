import { createPublicKey, type KeyObject } from "node:crypto";
import { resolve } from "node:path";
import { readExchangedText, writePublicFile } from "../../artifacts/exchanged-file.js";
import type { FiscoSettings } from "../../config/fisco/schema.js";
import { ConfigurationError } from "../../config/load.js";
import { fromFile, UsageError } from "../../operations/errors.js";
import type { Change, Outcome } from "../../operations/outcome.js";
import {
  exportOutcome,
  fingerprintPrompt,
  newCopyPath,
  projectPath,
  replacementLines,
} from "../../operations/stack/exchange.js";
import { openStack } from "../../operations/stack/open.js";
import { readSettings, settingsLocation } from "../../operations/stack/project.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { exportState, withSharedState } from "../../operations/stack/state.js";
import { joinLines } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import { InvalidFileError, isSealedBy, kindOf, requireUnexpired, seal } from "../../protocols/exchange.js";
import { requestedKey } from "../../protocols/fisco/certificate.js";
import { isSameKey } from "../../protocols/formats/certificate-summary.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import { statusIn } from "../../state/status.js";
import { standingText } from "../../topology/fisco/changes/membership.js";
import { refusedFiles, removedNodes } from "../../topology/fisco/changes/partners.js";
import {
  invitationKind,
  parseInvitation,
  parseRequest,
  pending,
  requestKind,
} from "../../topology/fisco/plan/partners/files.js";
import { invitationOf } from "../../topology/fisco/plan/partners/plan.js";
import type { FiscoPlan, Invitation, JoinRequest } from "../../topology/fisco/plan/types.js";
import { deployedChain } from "../../topology/fisco/state.js";
import type { PartnerExtension } from "../command-extension.js";
import { writeSetting } from "../stack-file/edit-stack-file.js";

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
  stackRef: StackRef,
  agency: string,
  { out }: { readonly out: string },
): Promise<Outcome> {
  const chain = (await openStack(stackRef).desired()).plan.networks.fisco;
  const joins = chain?.invitation !== undefined;
  const names = ((joins ? chain.agencies : chain?.partners) ?? []).map(({ name }) => name);
  if (!chain || !names.includes(agency))
    throw new UsageError(
      joins
        ? `${agency} is not this stack's agency, which is ${names}`
        : `${agency} is not a partner of this chain; import its request first. To join another owner's chain, set fisco.invitation: pending in a new stack`,
    );
  const { csr, nodeIds = {}, invitations = {} } = deployedChain(await openStack(stackRef).status()).exchanged;
  const notApplied = new UsageError(
    `the stack file has changed; run pulumi up --stack ${stackRef.stack} first`,
  );
  if (!joins) {
    const issued = invitations[agency];
    const { request } = chain.partners?.find(({ name }) => name === agency) ?? {};
    if (!issued || issued.request !== request?.fingerprint) throw notApplied;
    return exportOutcome(
      `the invitation of ${agency}`,
      out,
      seal(
        invitationKind,
        issued.invitation,
        new Date(),
        await privateKeyOf(stackRef, ownerKey(issued.invitation)),
      ),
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
    await privateKeyOf(stackRef, requestedKey(csr ?? "")),
  );
  return exportOutcome(`the request of ${agency}`, out, request);
}

/** Returns the CA key that identifies a file's sender. It is public, so only a signature proves who wrote the file. */
const ownerKey = (file: JoinRequest | Invitation) =>
  "csr" in file ? requestedKey(file.csr) : createPublicKey(file.ca);

/** @throws UsageError if the state cannot be decrypted */
async function privateKeyOf(stackRef: StackRef, key: KeyObject): Promise<string> {
  const { keyResources } = statusIn(await exportState(withSharedState(stackRef)));
  const found = [...keyResources.values()].find(
    ({ publicKey }) => publicKey && isSameKey(createPublicKey(publicKey), key),
  );
  const pem = found?.privateKey();
  if (pem !== undefined) return pem;
  throw new UsageError(
    "the CA key, which signs the file, cannot be read from the state. Check the stack's passphrase",
  );
}

async function importFile(
  stackRef: StackRef,
  path: string,
  options: { readonly fingerprint?: string },
  show: (text: string) => void,
): Promise<Outcome> {
  // The stack is not planned yet, because the new file may replace one that is invalid.
  const fisco: Partial<FiscoSettings> = Object(readSettings(stackRef).raw.fisco);
  const joins = fisco.invitation !== undefined;
  const { text, file } = fromFile(path, () => {
    const text = readExchangedText(path);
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
      : newCopyPath(stackRef, `${stackRef.label}-${joins ? "invitation" : agency}.json`);
  const chain = await planWith(stackRef, { path, fingerprint }, joins ? undefined : agency);
  const before =
    copy === present &&
    (
      await openStack(stackRef)
        .desired()
        .catch(() => undefined)
    )?.plan.networks.fisco;
  // If the stack's own copy is invalid, only the state identifies the owner, and `planWith` has compared that.
  const pinned =
    before && (invitationOf(before) ?? before.partners?.find(({ name }) => name === agency)?.request);
  if (copy === present && !isSealedBy(text, ownerKey(pinned || file)))
    throw new UsageError(
      `${path} would replace ${copy}, but its owner's CA key has not signed it; nothing was changed`,
    );
  const changes = before ? replacementLines(copy, describe(before, agency), describe(chain, agency)) : [];
  const removals = removedNodes(chain, await openStack(stackRef).status()).map(
    (name) => `warning: the next update removes ${name} permanently`,
  );
  show(joinLines(...describe(chain, agency), ...changes, ...removals, `fingerprint: ${fingerprint}`));
  const setting = joins ? ["invitation"] : ["partners", agency, "request"];
  const pin = [...setting.slice(0, -1), "fingerprint"];
  const report = { file: copy, fingerprint, agency };
  const change: Change = {
    confirm,
    audit: { agency, fingerprint },
    async apply() {
      writePublicFile(projectPath(stackRef, copy), text);
      const next = `pulumi up --stack ${stackRef.stack}`;
      if (stackRef.applied)
        return {
          report,
          text: `wrote ${copy}. Set fisco.${setting.join(".")} to it and fisco.${pin.join(".")} to ${fingerprint} in ${settingsLocation(stackRef)}, then run: ${next}\n`,
        };
      writeSetting(stackRef, "fisco", setting, copy);
      writeSetting(stackRef, "fisco", pin, fingerprint);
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
async function planWith(
  stackRef: StackRef,
  { path, fingerprint }: Readonly<Record<"path" | "fingerprint", string>>,
  partner: string | undefined,
): Promise<FiscoPlan> {
  const refuse = ({ message, found, allowed, remedy }: ConfigurationError["findings"][number]) => {
    const values = allowed === undefined ? "" : ` (found: ${found}; allowed: ${allowed})`;
    return new UsageError(`${path}: ${message}${values}; nothing was changed. Next: ${remedy}`);
  };
  const { plan } = await openStack(stackRef)
    .desired((raw) => {
      const { partners, ...rest } = Object(raw.fisco);
      const added =
        partner === undefined
          ? { invitation: resolve(path), fingerprint }
          : {
              partners: {
                ...partners,
                [partner]: { ...partners?.[partner], request: resolve(path), fingerprint },
              },
            };
      return { ...raw, fisco: { ...rest, ...added } };
    })
    .catch((error: unknown) => {
      const errors = error instanceof ConfigurationError ? error.findings : [];
      const first = errors.find(({ severity }) => severity === "error");
      throw first ? refuse(first) : error;
    });
  const chain = plan.networks.fisco;
  if (!chain) throw new UsageError(`stack ${stackRef.stack} has no FISCO BCOS chain`);
  const [stale] = refusedFiles(chain, await openStack(stackRef).status(), new Date()).filter(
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
        node.name,
        `${node.address}:${node.p2pPort}`,
        standingText(node),
        `ID ${node.id}`,
      ]);
  const title = invitation
    ? `invitation of ${agency} from ${invitation.founder.join(", ")}`
    : `request of ${agency}`;
  const genesis = invitation?.genesis.match(/^ *(node\.\d+|is_auth_check|auth_admin_account) *=.*/gm) ?? [];
  const ca = invitation?.ca ?? chain.partners?.find(({ name }) => name === agency)?.request.csr ?? "";
  return [
    `${title} for ${chain.chainId}/${chain.groupId}`,
    ...table(rows, { indent: "  " }),
    ...genesis.map((line) => `  genesis: ${line.trim()}`),
    `  ${invitation ? "CA certificate" : "CSR"}: SHA-256 ${sha256(ca)}`,
  ];
}

import { acceptedIn } from "../../actions/risks.js";
import type { CaRotation } from "../../config/ca-rotation.js";
import { settingsLocation } from "../../operations/stack/project.js";
import { table } from "../../operations/text/table.js";
import { logProgress } from "../../runtime/scope.js";
import { nextPhase, phaseCount } from "../../topology/changes/ca-rotation.js";
import type { CliCommand, ParentCommand } from "../command.js";
import { extendedHelp, extensionsFor, fromOption } from "../command-extension.js";
import { certificateCommands, certificateExtensions } from "../networks.js";
import { writeSetting } from "../stack-file/edit-stack-file.js";

const listDetails = `
Reads the certificates from the Pulumi state, and compares the revoked ones with the ledgers. Each has one of these statuses:

  valid          in use
  superseded     renewed or removed from the stack, but still accepted by the network
  expired        past its expiry date
  pending        revoked in the stack file, but no update has completed that. The channels accept it until certs publish or pulumi up
  revoked        listed in the certificate revocation list (CRL) of every channel and, unless it is a user's, of every local MSP
  not-in-force   revoked, but accepted by a channel whose ledger has returned to older data; run pulumi up
  unconfirmed    revoked, but too few nodes could be read to confirm that
  retired        replaced by a rotation, on the date that --json gives; the network accepts it for as long as it trusts the issuer

The column CUSTODY says where the private key is:

  state          in the encrypted Pulumi state. A node's key is also on its server
  signer         only in the organisation's signer
  holder         only with the user, who has sent a csr
  unknown        the state has no record of it any more

EXPORTED says whether sdk has exported the identity with that key, or is unknown if no server responds. It also counts
--certificate-only; npx consortium audit lists the exports of private keys, including those of earlier releases.

Examples:
  npx consortium certs list --stack prod
  npx consortium certs list --stack prod --json

Exit status:
  0  success
  2  the Pulumi state could not be read`;

const list: CliCommand<{ readonly from?: readonly string[] }> = {
  name: "list",
  summary: "List certificates with their expiry and status",
  details: listDetails,
  needs: "stack",
  configure: (command) => command.option(...fromOption),
  json: "print the result as JSON",
  async run({ stackRef, options }) {
    const extensions = await extensionsFor(stackRef, certificateExtensions);
    const report = (
      await Promise.all(extensions.map((one) => one.list(stackRef, options.from ?? [])))
    ).flat();
    const rows = report.map(({ name, issuer, serial, key, notAfter, status, custody, exported }) => [
      name,
      issuer,
      serial,
      key.slice(0, 19),
      notAfter.replace(".000", ""),
      status,
      custody,
      exported === undefined ? "unknown" : exported ? "yes" : "no",
    ]);
    return {
      report,
      text: `${table([["NAME", "ISSUER", "SERIAL", "KEY", "EXPIRES", "STATUS", "CUSTODY", "EXPORTED"], ...rows]).join("\n")}\n`,
    };
  },
};

const rotate: CliCommand<object> = {
  name: "rotate",
  summary: "Give a user, an admin or a node new keys, and revoke the old ones",
  details: extendedHelp(
    "\nRecords the rotation in the stack file. The next pulumi up generates the keys. A node keeps its ledger.",
    certificateExtensions.map((one) => ({ ...one, ...one.rotateHelp })),
    `
  0  the rotation was recorded in the stack file
  1  a precondition failed
  2  the Pulumi state could not be read`,
  ),
  needs: "stack",
  configure: (command) => command.argument("<identity>", "a name that certs list shows"),
  dryRun: "show what would be revoked",
  json: "print the result as JSON",
  async run({ stackRef }, identity: string) {
    // The first type reports an unknown name itself, with a suggestion.
    for (const extension of (await extensionsFor(stackRef, certificateExtensions)).toReversed()) {
      const outcome = await extension.rotate(stackRef, identity);
      if (outcome) return outcome;
    }
    const refused = "the stack has no such node or client; see npx consortium certs list";
    return {
      report: { identity, refused, written: false },
      notice: `${identity} was not rotated: ${refused}\n`,
      status: 1,
    };
  },
};

const introduction = `
Each call records the next phase in the stack file, and pulumi up applies it:

  trust      the network trusts the old and the new CAs
  reissue    nodes and clients get new keys and certificates from the new CAs
  complete   the old CAs are removed, so all their certificates are refused

Until a phase has been applied, the command records nothing new. After complete, it starts another rotation.`;

const exits = `
  0  the phase was recorded in the stack file
  1  a precondition failed
  2  invalid input, or the Pulumi state could not be read`;

/** What the update of each phase does, and what the operator must do before the next one. */
const phaseTexts: Record<CaRotation["phase"], { readonly effect: string; readonly after: string }> = {
  trust: {
    effect: "creates new CAs, which the network trusts in addition to the old ones",
    after:
      "give every application the new CA certificates (npx consortium sdk), or it cannot connect after the next phase",
  },
  reissue: {
    effect: "gives the nodes and clients new keys and certificates from the new CAs",
    after: "give every application its new key (npx consortium sdk), or it is refused after the next phase",
  },
  complete: {
    effect: "removes the old CAs from the network, and deletes their keys",
    after:
      "give every application the CA certificates again (npx consortium sdk), so that it no longer trusts the old ones",
  },
};

const rotateCa: CliCommand<object> = {
  name: "rotate-ca",
  summary: "Replace CAs while the network serves, one phase at a time",
  details: extendedHelp(introduction, certificateExtensions, exits),
  needs: "stack",
  configure: (command) => command.argument("[organization]", "the organisation's name in the stack file"),
  accepts: ["client-ca-roles"],
  dryRun: "show the next phase",
  json: "print the result as JSON",
  async run({ stackRef, options }, organization: string | undefined) {
    const rotators = await extensionsFor(stackRef, certificateExtensions);
    // In a stack with several networks, the first type is the one whose CAs belong to organisations.
    const rotator = (organization === undefined && rotators.at(-1)) || rotators[0];
    const accepted = [...(options.accept ?? []), ...acceptedIn(stackRef.label)];
    const cas = await rotator.read(stackRef, organization, accepted);
    const { owner, written, setting } = cas;
    const isPending =
      written !== undefined && (cas.isAmended || phaseCount(written) !== phaseCount(cas.applied));
    const rotation = isPending ? written : nextPhase(written, new Date().toISOString().replace(/\.\d+/, ""));
    const { phase, generation } = rotation;
    const report = { owner, ...rotation, written: false };
    const refusal = cas.refusal(rotation);
    if (refusal) {
      const refused = `${refusal.message}; ${refusal.remedy}`;
      return {
        report: { ...report, refused },
        notice: `the CAs of ${owner} were not rotated: ${refused}\n`,
        status: 1,
      };
    }
    logProgress(
      `stack ${stackRef.stack}: phase ${phase} of the rotation of ${owner} to CA generation ${generation}`,
    );
    logProgress(`  pulumi up ${phaseTexts[phase].effect}. It restarts the nodes one at a time`);
    logProgress(`  afterwards, ${phaseTexts[phase].after}`);
    const apply = `pulumi up --stack ${stackRef.stack}${phase === "complete" ? "" : ". Then run this command again"}\n`;
    const next = `in ${settingsLocation(stackRef)}. To apply it: ${apply}`;
    if (isPending && !cas.isAmended) return { report, notice: `Already recorded ${next}` };
    if (stackRef.applied) {
      const notice = `The settings are in ${settingsLocation(stackRef)}. Set ${rotator.key}.${setting} to this value, then run: ${apply}`;
      return {
        report,
        text: `${JSON.stringify(await cas.valueFor(rotation), null, 2)}\n`,
        notice,
        status: 1,
      };
    }
    return {
      report,
      change: {
        confirm: {
          question: "An applied phase cannot be reverted. Type the phase to confirm:",
          answer: phase,
        },
        audit: { owner, phase, generation, ...(accepted.length > 0 && { accepted }) },
        async apply() {
          writeSetting(stackRef, rotator.key, setting, await cas.valueFor(rotation));
          return { report: { ...report, written: true }, notice: `Recorded ${next}` };
        },
      },
    };
  },
};

export const certs: ParentCommand = {
  name: "certs",
  summary: "List, revoke and rotate certificates",
  details:
    "\nExamples:\n  npx consortium certs list\n  npx consortium certs revoke Eve@org1.example.com\n\nExit status:\n  0  success\n  1  a precondition failed\n  2  the Pulumi state could not be read",
  subcommands: [list, ...certificateCommands, rotate, rotateCa],
};

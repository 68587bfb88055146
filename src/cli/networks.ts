import type { Plan } from "../topology/model/plan.js";
import type { AnyCommand } from "./command.js";
import type {
  BundleExporter,
  CertificateExtension,
  Initializer,
  LedgerReader,
  PartnerExtension,
  Verifier,
} from "./command-extension.js";
import type { CommandHooks, QuorumClients } from "./command-hooks.js";
import { fabricCertificateCommands } from "./fabric/certs.js";
import { fabricCertificates } from "./fabric/certs-rotate.js";
import { chaincode } from "./fabric/chaincode.js";
import { fabricCommandHooks } from "./fabric/command-hooks.js";
import { fabricInitializer } from "./fabric/init.js";
import { fabricLedgerReader } from "./fabric/ledger-reader.js";
import { migrate } from "./fabric/migrate.js";
import { fabricPartners } from "./fabric/org.js";
import { channel, proposal } from "./fabric/partner-commands.js";
import { recoverQuorum } from "./fabric/recover-quorum.js";
import { fabricBundleExporter } from "./fabric/sdk.js";
import { shell } from "./fabric/shell.js";
import { fabricVerifier } from "./fabric/verify.js";
import { fiscoCertificates } from "./fisco/certs-rotate.js";
import { fiscoCommandHooks } from "./fisco/command-hooks.js";
import { fiscoInitializer } from "./fisco/init.js";
import { fiscoLedgerReader } from "./fisco/ledger-reader.js";
import { fiscoPartners } from "./fisco/org.js";
import { fiscoBundleExporter } from "./fisco/sdk.js";
import { fiscoVerifier } from "./fisco/verify.js";
import type { StackRef } from "./operations/stack-ref.js";
import { wefeInitializer } from "./wefe/init.js";
import { wefePackage } from "./wefe/wefe-package.js";

/** Each network type's hooks for the generic commands. Network-specific commands are listed below. */
export const commandHooks: readonly CommandHooks[] = [fabricCommandHooks, fiscoCommandHooks];

/** Each network type's part of `init`. The first is the default. */
export const initializers: readonly [Initializer, ...Initializer[]] = [
  fabricInitializer,
  fiscoInitializer,
  wefeInitializer,
];

/** Each network type's part of `verify`. */
export const verifiers: readonly Verifier[] = [fabricVerifier, fiscoVerifier];

/** Each network type's part of `sdk`. */
export const bundleExporters: readonly BundleExporter[] = [fabricBundleExporter, fiscoBundleExporter];

/** Each network type's part of `block` and `tx`. */
export const ledgerReaders: readonly LedgerReader[] = [fabricLedgerReader, fiscoLedgerReader];

/** Each network type's part of `certs`. */
export const certificateExtensions: readonly CertificateExtension[] = [fabricCertificates, fiscoCertificates];

/** Each network type's part of `org`. */
export const partnerExtensions: readonly PartnerExtension[] = [fabricPartners, fiscoPartners];

/** Network-specific commands for channels that several owners share. */
export const partnerCommands: readonly AnyCommand[] = [channel, proposal];

/** Network-specific subcommands of `certs`. */
export const certificateCommands = fabricCertificateCommands;

/** Network-specific commands that act as a client. */
export const clientCommands: readonly AnyCommand[] = [chaincode, shell];

/** Network-specific commands that help to complete a stack file. */
export const authoringCommands: readonly AnyCommand[] = [wefePackage];

/** Network-specific commands that change the whole network. */
export const networkChangeCommands: readonly AnyCommand[] = [migrate, recoverQuorum];

/**
 * Reads from the stack outputs the client certificates that are needed to probe quorum members.
 * @throws UsageError when they are required and cannot be read
 */
export async function readQuorumClients(plan: Plan, stackRef: StackRef): Promise<QuorumClients> {
  const found = await Promise.all(commandHooks.map((hooks) => hooks.clients?.(plan, stackRef)));
  return Object.assign({}, ...found);
}

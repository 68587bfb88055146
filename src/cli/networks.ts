import type { AnyCommand, CliCommand } from "./command.js";
import type {
  BundleExporter,
  CertificateExtension,
  Initializer,
  LedgerReader,
  PartnerExtension,
  Verifier,
} from "./command-extension.js";
import { clientCaPublication, fabricCertificateCommands } from "./fabric/certs.js";
import { fabricCertificates } from "./fabric/certs-rotate.js";
import { chaincode } from "./fabric/chaincode.js";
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
import { fiscoInitializer } from "./fisco/init.js";
import { fiscoLedgerReader } from "./fisco/ledger-reader.js";
import { fiscoPartners } from "./fisco/org.js";
import { fiscoBundleExporter } from "./fisco/sdk.js";
import { fiscoVerifier } from "./fisco/verify.js";
import { wefeInitializer } from "./wefe/init.js";
import { wefePackage } from "./wefe/wefe-package.js";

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

/** The step `revocations` of `maintain`. */
export const dailyPublication = clientCaPublication;

/** Network-specific commands that act as a client. */
export const clientCommands: readonly AnyCommand[] = [chaincode, shell];

/** Network-specific subcommands of `images`. */
export const imageCommands: readonly CliCommand<never>[] = [wefePackage];

/** Network-specific subcommands of `network`. */
export const networkChangeCommands: readonly CliCommand<never>[] = [migrate];

/** Network-specific subcommands of `recover`. */
export const recoveryCommands: readonly CliCommand<never>[] = [recoverQuorum];

import { mkdir, readdir, readFile, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { Option } from "commander";
import { UsageError } from "../../operations/errors.js";
import { hasUnexportedKey, recordExport } from "../../operations/inspect/exports.js";
import type { Outcome } from "../../operations/outcome.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { joinLines } from "../../operations/text/lines.js";
import { summarize } from "../../protocols/formats/certificate-summary.js";
import type { CliCommand } from "../command.js";
import {
  addExtensionOptions,
  type BundleExporter,
  type ClientBundle,
  extendedHelp,
  extensionsFor,
  type RenewedFiles,
  rejectForeignOptions,
} from "../command-extension.js";
import { bundleExporters } from "../networks.js";

const introduction = `
Writes the configuration and credentials of one organisation's application, and a README with a sample program. Key
files are readable only by you, and a .gitignore keeps them out of Git. The export is recorded in the shared audit log
first, so one server or the cluster must be reachable.

The servers or the cluster also record when the exported certificate expires, for the alarm export-expiry. After a
renewal, --certificate-only replaces the certificate in a bundle, or writes it to a new directory. It exports no key.`;

const exits = `
  0  the files were written
  2  the stack outputs could not be read, the export could not be recorded, the output directory is not empty, or the
     application's key has been replaced`;

interface SdkOptions {
  readonly out: string;
  readonly network?: string;
  readonly certificateOnly?: true;
}

export const sdk: CliCommand<SdkOptions> = {
  name: "sdk",
  summary: "Export the configuration and credentials for an application",
  description: "Export the configuration and credentials that an application needs to connect to a network.",
  details: extendedHelp(introduction, bundleExporters, exits),
  needs: "stack",
  configure(command) {
    const types = bundleExporters.map(({ key }) => key);
    command
      .argument("<organization>", "the application's organisation or agency")
      .requiredOption(
        "--out <folder>",
        "output directory; must be new or empty, except with --certificate-only",
      )
      .option("--certificate-only", "write only the current certificate, after a renewal")
      .addOption(new Option("--network <type>", "the network, if several have that name").choices(types));
    addExtensionOptions(command, bundleExporters);
  },
  dryRun: "list the files without writing them",
  json: "print the result as JSON {folder, organization, serial, notAfter, files, …}",
  async run({ stackRef, options }, organization: string) {
    const exporter = await exporterOf(stackRef, organization, options.network);
    rejectForeignOptions(options, bundleExporters, [exporter]);
    return options.certificateOnly
      ? exportCertificates(
          stackRef,
          options.out,
          await exporter.certificates(stackRef, organization, options as never),
        )
      : exportBundle(stackRef, options.out, await exporter.bundle(stackRef, organization, options as never));
  },
};

async function exportBundle(stackRef: StackRef, folder: string, bundle: ClientBundle): Promise<Outcome> {
  await requireEmpty(folder);
  const { certificate, files } = bundle;
  const pem = certificate && files[certificate.path];
  const audit = { ...bundle.identity, ...(pem && validityOf(pem)) };
  const report = { folder, ...audit, files: Object.keys(files) };
  const subject = `${bundle.subject} to ${folder}`;
  const notice = bundle.adminPowers
    ? `warning: this is an administrator's key, which can ${bundle.adminPowers}. Do not give it to an application\n`
    : "";
  const apply = async () => {
    await writeBundle(folder, bundle);
    if (pem) await recordExport(stackRef, certificate.name, pem);
    return { report, text: `Exported ${subject}; see README.md in that directory\n`, notice };
  };
  const text = `stack ${stackRef.stack}: export ${subject}: ${report.files.join(", ")}\n`;
  return { report, text, notice, change: { confirm: false, audit, shared: "export", apply } };
}

async function exportCertificates(
  stackRef: StackRef,
  folder: string,
  renewed: RenewedFiles,
): Promise<Outcome> {
  const {
    certificate: { name, path },
    files,
    hasOwnKey,
  } = renewed;
  const pem = files[path] ?? "";
  // The record of a certificate that the application cannot use would end the alert.
  const otherKey = (problem: string) =>
    new UsageError(`${problem}. Export the whole bundle to a new directory, without --certificate-only`);
  const present = await readFile(join(folder, path), "utf8").catch(() => undefined);
  if (present === undefined) {
    await requireEmpty(folder);
    if (!hasOwnKey && (await hasUnexportedKey(stackRef, name, pem)))
      throw otherKey(`${name} has got a new key since its last export`);
  } else if (keyIn(present) !== keyIn(pem))
    throw otherKey(`${join(folder, path)} is not for the current key of ${name}`);
  const audit = { ...renewed.identity, ...validityOf(pem), certificateOnly: true };
  const report = { folder, ...audit, files: Object.keys(files) };
  const subject = `${renewed.subject} to ${folder}`;
  const apply = async () => {
    for (const [file, content] of Object.entries(files)) await replaceFile(join(folder, file), content);
    await recordExport(stackRef, name, pem);
    return { report, text: `Exported ${subject}. It is valid until ${audit.notAfter}\n` };
  };
  const text = `stack ${stackRef.stack}: export ${subject}: ${report.files.join(", ")}\n`;
  return { report, text, change: { confirm: false, audit, apply } };
}

function validityOf(pem: string) {
  const { serial, notAfter } = summarize(pem);
  return { serial, notAfter };
}

function keyIn(pem: string): string | undefined {
  try {
    return summarize(pem).key;
  } catch {
    return undefined;
  }
}

/** A running application never reads half a certificate. */
async function replaceFile(path: string, content: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(`${path}.new`, content, { mode: 0o644 });
  await rename(`${path}.new`, path);
}

/** Selects the network that has this organisation. If none has it, the first network reports the error. */
async function exporterOf(
  stackRef: StackRef,
  name: string,
  type: string | undefined,
): Promise<BundleExporter> {
  const allowed = bundleExporters.filter(({ key }) => type === undefined || key === type);
  const present = await extensionsFor(stackRef, allowed);
  const owners = present.filter(({ settings, organizationsKey }) =>
    Object.hasOwn(Object(Object(settings)[organizationsKey]), name),
  );
  if (owners.length > 1)
    throw new UsageError(
      `several networks have ${name}; select one with --network: ${owners.map(({ key }) => key).join(", ")}`,
    );
  return owners[0] ?? present[0];
}

/** @throws UsageError when the directory exists and is not empty */
async function requireEmpty(folder: string): Promise<void> {
  const entries = await readdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw error;
  });
  if (entries.length > 0) throw new UsageError(`${folder} is not empty; choose another directory with --out`);
}

/** Writes a bundle into a directory. @throws UsageError when it is not empty */
async function writeBundle(folder: string, { files, secrets }: ClientBundle): Promise<void> {
  await requireEmpty(folder);
  const ignored = joinLines(secrets.map((path) => `/${path}`));
  // The .gitignore comes first, so that an interrupted export leaves no key that Git would add.
  for (const [path, content] of Object.entries({ ".gitignore": ignored, ...files })) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content, {
      flag: "wx",
      mode: secrets.includes(path) ? 0o600 : 0o644,
    });
  }
}

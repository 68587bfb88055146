import { mkdir, readdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { Option } from "commander";
import { UsageError } from "../../operations/errors.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { joinLines } from "../../operations/text/lines.js";
import type { CliCommand } from "../command.js";
import {
  addExtensionOptions,
  type BundleExporter,
  type ClientBundle,
  extendedHelp,
  extensionsFor,
  rejectForeignOptions,
} from "../command-extension.js";
import { bundleExporters } from "../networks.js";

const introduction = `
Writes the configuration and credentials of one organisation's application, and a README with a sample program. Key
files are readable only by you, and a .gitignore keeps them out of Git. The export is recorded in the shared audit log
first, so one server or the cluster must be reachable.`;

const exits = `
  0  the files were written
  2  the stack outputs could not be read, the export could not be recorded, or the output directory is not empty`;

interface SdkOptions {
  readonly out: string;
  readonly network?: string;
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
      .requiredOption("--out <folder>", "output directory; must be new or empty")
      .addOption(new Option("--network <type>", "the network, if several have that name").choices(types));
    addExtensionOptions(command, bundleExporters);
  },
  dryRun: "list the files without writing them",
  json: "print the result as JSON {folder, organization, files, …}",
  async run({ stackRef, options }, organization: string) {
    const exporter = await exporterOf(stackRef, organization, options.network);
    rejectForeignOptions(options, bundleExporters, [exporter]);
    const bundle = await exporter.bundle(stackRef, organization, options as never);
    await requireEmpty(options.out);
    const report = { folder: options.out, ...bundle.identity, files: Object.keys(bundle.files) };
    const subject = `${bundle.subject} to ${options.out}`;
    const notice = bundle.adminPowers
      ? `warning: this is an administrator's key, which can ${bundle.adminPowers}. Do not give it to an application\n`
      : "";
    const apply = async () => {
      await writeBundle(options.out, bundle);
      return { report, text: `Exported ${subject}; see README.md in that directory\n`, notice };
    };
    const text = `stack ${stackRef.stack}: export ${subject}: ${report.files.join(", ")}\n`;
    return {
      report,
      text,
      notice,
      change: { confirm: false, audit: bundle.identity, shared: "export", apply },
    };
  },
};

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

import { Option } from "commander";
import { fingerprintOption } from "../../operations/stack/exchange.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { validDays } from "../../protocols/exchange.js";
import type { CliCommand, ParentCommand } from "../command.js";
import {
  addExtensionOptions,
  extendedHelp,
  extensionsFor,
  type PartnerExtension,
  rejectForeignOptions,
} from "../command-extension.js";
import { partnerExtensions } from "../networks.js";

type Part = "export" | "import";

const partsOf = (part: Part, all = partnerExtensions) => all.map((one) => ({ ...one, ...one[part] }));

const networkOption = () =>
  new Option("--network <type>", "the network, if the stack has several").choices(
    partnerExtensions.map(({ key }) => key),
  );

async function extensionOf(stackRef: StackRef, part: Part, options: { readonly network?: string }) {
  const allowed = partnerExtensions.filter(({ key }) => (options.network ?? key) === key);
  const [selected] = await extensionsFor(stackRef, partsOf(part, allowed));
  rejectForeignOptions(options, partsOf(part), [selected]);
  return selected satisfies PartnerExtension;
}

const exportCommand: CliCommand<{ readonly out?: string; readonly network?: string }> = {
  name: "export",
  summary: "Write the public file of an organisation for another owner",
  details: extendedHelp(
    `\nThe file has no private key, and can be imported for ${validDays} days. The command prints its fingerprint.`,
    partsOf("export"),
    "\n  0  the file was written\n  2  the organisation is unknown or not deployed",
  ),
  needs: "stack",
  configure(command) {
    command
      .argument("<organization>", "an organisation or agency")
      .option("--out <file>", "output file (default: ORGANIZATION.json)")
      .addOption(networkOption());
    addExtensionOptions(command, partsOf("export"));
  },
  dryRun: "show what would be written",
  json: "print the result as JSON {file, fingerprint, expires}",
  async run({ stackRef, options }, organization: string) {
    const { exportFile } = await extensionOf(stackRef, "export", options);
    return exportFile(stackRef, organization, { out: `${organization}.json`, ...options } as never);
  },
};

const importCommand: CliCommand<{ readonly network?: string }> = {
  name: "import",
  summary: "Add the public file of another owner to the stack",
  details: extendedHelp(
    `
Validates the file, copies it to partners/ in the project directory, and refers to it in the stack file. Commit both.
The command changes no server; pulumi up applies the change. A file that replaces another must be signed by the same owner.`,
    partsOf("import"),
    "\n  0  the file was imported\n  1  it was not confirmed\n  2  the file is invalid",
  ),
  needs: "stack",
  configure(command) {
    command.argument("<path>", "the file").addOption(fingerprintOption()).addOption(networkOption());
    addExtensionOptions(command, partsOf("import"));
  },
  dryRun: "validate the file and show its content",
  json: "print the result as JSON {file, fingerprint, …}",
  async run({ stackRef, options, show }, path: string) {
    const { importFile } = await extensionOf(stackRef, "import", options);
    return importFile(stackRef, path, options as never, show);
  },
};

export const org: ParentCommand = {
  name: "org",
  summary: "Exchange public files with the other owners of a network",
  details: `
Each owner keeps its keys in its own stack. See docs/guides/partners.md.

Examples:
  npx consortium org export Org1 --stack prod
  npx consortium org import Org2.json --stack prod`,
  subcommands: [exportCommand, importCommand],
};

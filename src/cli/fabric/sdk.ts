import { mkdir, readdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Operations } from "../../steps/fabric/specs.js";
import type { ConnectionProfile } from "../../topology/fabric/profile.js";
import { type Application, keyFile, sdkBundle } from "../../topology/fabric/sdk-bundle.js";
import { UsageError } from "../cli-command.js";
import type { CliCommand } from "../command.js";
import { runPulumi } from "../operations/pulumi.js";
import { readOperations } from "./operations.js";

const details = `
Writes the connection profile, one user's certificate and key, the peer and orderer CA certificates, and a README with
a sample program. The key file is readable only by you. The command reads the stack outputs and does not contact any
server.

Examples:
  ./consortium sdk Org1 --stack prod --out ~/shop
  ./consortium sdk Org1 --stack prod --user Auditor --out ~/audit

Exit status:
  0  the files were written
  2  the stack outputs could not be read, or the output directory is not empty`;

/** Parsed command-line options. */
interface SdkOptions {
  readonly user?: string;
  readonly out: string;
}

export const sdk: CliCommand<SdkOptions> = {
  name: "sdk",
  summary: "Export a connection profile and credentials for an application",
  description:
    "Export the connection profile and credentials that an application needs for a Fabric network.",
  details,
  needs: "stack",
  configure: (command) =>
    command
      .argument("<organization>", "the application's organisation")
      .requiredOption("--out <folder>", "output directory; must be new or empty")
      .option("--user <name>", "user to export (default: the organisation's first user other than Admin)"),
  dryRun: "list the files without writing them",
  json: "print the result as JSON {folder, organization, user, files}",
  async run({ place, options }, organization: string) {
    const operations = await readOperations(place);
    const profiles = await runPulumi(
      ["stack", "output", "connectionProfiles", "--json", "--show-secrets"],
      place,
    );
    const application = applicationOf(operations, JSON.parse(profiles), organization, options.user);
    await requireEmpty(options.out);
    const { user } = application;
    const bundle = sdkBundle(application);
    const report = { folder: options.out, organization, user, files: Object.keys(bundle) };
    const subject = `${user} of ${organization} to ${options.out}`;
    const apply = async () => {
      await writeBundle(options.out, bundle);
      return { report, text: `Exported ${subject}; see README.md in that directory\n` };
    };
    const text = `stack ${place.stack}: export ${subject}: ${report.files.join(", ")}\n`;
    return { report, text, change: { confirm: false, audit: { organization, user }, apply } };
  },
};

/** Selects one identity from the stack outputs. @throws UsageError that lists the available names */
export function applicationOf(
  { organizations, channels }: Pick<Operations, "organizations" | "channels">,
  profiles: Readonly<Record<string, ConnectionProfile>>,
  name: string,
  desired: string | undefined,
): Application {
  const organization = organizations.find((one) => one.name === name);
  const profile = profiles[name];
  if (!organization || !profile)
    throw new UsageError(
      `${name} is not an organisation with peers; the stack has ${Object.keys(profiles).join(", ")}`,
    );
  const { identities, caCertificate } = organization;
  const found = Object.entries(identities).find(([user]) =>
    desired === undefined ? user !== "Admin" : user === desired,
  );
  if (!found)
    throw new UsageError(
      `${name} has only ${Object.keys(identities).join(", ")}. Add ${desired ?? "a user"} to fabric.organizations.${name}.users and run pulumi up`,
    );
  const chaincodes = Object.fromEntries(
    channels.map((channel) => [channel.name, channel.chaincodes.map((one) => one.name)]),
  );
  return { user: found[0], ...found[1], profile, caCertificate, chaincodes };
}

/** @throws UsageError when the directory exists and is not empty */
async function requireEmpty(folder: string): Promise<void> {
  if ((await readdir(folder).catch(() => [])).length > 0)
    throw new UsageError(`${folder} is not empty; choose another directory with --out`);
}

/** Writes files into a directory. @throws UsageError when it is not empty or not writable */
export async function writeBundle(folder: string, bundle: Readonly<Record<string, string>>): Promise<void> {
  await requireEmpty(folder);
  try {
    for (const [path, content] of Object.entries(bundle)) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), content, { flag: "wx", mode: path === keyFile ? 0o600 : 0o644 });
    }
  } catch (error) {
    throw new UsageError(`${folder} cannot be written: ${messageOf(error)}`);
  }
}

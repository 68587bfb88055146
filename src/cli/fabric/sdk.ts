import { mkdir, readdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Command } from "commander";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Operations } from "../../steps/fabric/specs.js";
import type { ConnectionProfile } from "../../topology/fabric/profile.js";
import { type Application, keyFile, sdkBundle } from "../../topology/fabric/sdk-bundle.js";
import { type CliCommand, UsageError } from "../cli-command.js";
import { runPulumi } from "../operations/pulumi.js";
import { recordEvent } from "../operations/record-event.js";
import { resolveStack } from "../operations/stack-ref.js";
import { readOperations } from "./operations.js";

const details = `
Writes the connection profile, one user's certificate and key, the peer and orderer CA certificates, and a README with
a sample program. Only you can read the key file. Reads the stack outputs and contacts no server.

Examples:
  ./consortium sdk Org1 --stack prod --out ~/shop
  ./consortium sdk Org1 --stack prod --user Auditor --out ~/audit

Exit status: 0 written, 2 the outputs could not be read or the directory is not empty.`;

/** Parsed command-line options. */
interface SdkOptions {
  readonly stack?: string;
  readonly file?: string;
  readonly user?: string;
  readonly out: string;
  readonly json?: true;
}

/** `./consortium sdk` */
export const sdk: CliCommand = {
  register(program: Command): void {
    program
      .command("sdk")
      .summary("Export a connection profile and credentials for an application")
      .description(
        "Export the connection profile and credentials that an application needs for a Fabric network.",
      )
      .argument("<organization>", "the application's organisation")
      .requiredOption("--out <folder>", "output directory; must be new or empty")
      .option("--user <name>", "user of the organisation (default: the first other than Admin)")
      .option("--stack <name>", "stack name (default: the selected stack)")
      .option("--file <file>", "stack file (default: Pulumi.<stack>.yaml)")
      .option("--json", "print the result as JSON {folder, organization, user, files}")
      .addHelpText("after", details)
      .action(async (organization: string, options: SdkOptions) => {
        const place = await resolveStack(options);
        const operations = await readOperations(place);
        const profiles = await runPulumi(
          ["stack", "output", "connectionProfiles", "--json", "--show-secrets"],
          { stack: place.stack, folder: place.folder },
        );
        const application = applicationOf(operations, JSON.parse(profiles), organization, options.user);
        const { user } = application;
        const bundle = sdkBundle(application);
        await recordEvent(place, { verb: "sdk", arguments: { organization, user } }, async () => {
          await writeBundle(options.out, bundle);
          return 0;
        });
        const report = { folder: options.out, organization, user, files: Object.keys(bundle) };
        process.stdout.write(
          options.json
            ? `${JSON.stringify(report, null, 2)}\n`
            : `Exported ${user} of ${organization} to ${options.out}; see README.md in that directory\n`,
        );
      });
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
      `no organisation ${name} with peers; the stack has ${Object.keys(profiles).join(", ")}`,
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

/** Writes files into a directory. @throws UsageError when it is not empty or not writable */
export async function writeBundle(folder: string, bundle: Readonly<Record<string, string>>): Promise<void> {
  if ((await readdir(folder).catch(() => [])).length > 0)
    throw new UsageError(`${folder} is not empty; choose another directory with --out`);
  try {
    for (const [path, content] of Object.entries(bundle)) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), content, { flag: "wx", mode: path === keyFile ? 0o600 : 0o644 });
    }
  } catch (error) {
    throw new UsageError(`${folder} cannot be written: ${messageOf(error)}`);
  }
}

import { Option } from "commander";
import type { Operations } from "../../actions/fabric/specs.js";
import { UsageError } from "../../operations/errors.js";
import { onlyUser } from "../../operations/fabric/caller.js";
import { exportableKey, readOperations } from "../../operations/fabric/operations.js";
import { readOutput } from "../../operations/stack/state.js";
import type { ConnectionProfile } from "../../topology/fabric/plan/profile.js";
import { type Application, keyFile, sdkBundle } from "../../topology/fabric/plan/sdk-bundle.js";
import type { BundleExporter } from "../command-extension.js";

const help = `
Writes the connection profile, one user's certificate and key, the peer and orderer CA certificates, and
the /etc/hosts entries that an SDK needs for service discovery.
For a user with a CSR, the stack has no key: add it as msp/keystore/key.pem.`;

/** `sdk` for a Fabric network. */
export const fabricBundleExporter: BundleExporter<{ readonly user?: string }> = {
  key: "fabric",
  title: "Fabric",
  help,
  examples: ["sdk Org1 --stack prod --out ~/shop", "sdk Org1 --stack prod --user Auditor --out ~/audit"],
  options: [
    new Option("--user <name>", "user to export (default: the organisation's only user other than Admin)"),
  ],
  organizationsKey: "organizations",
  async bundle(stackRef, organization, options) {
    const operations = await readOperations(stackRef);
    const profiles = await readOutput<Record<string, ConnectionProfile>>(stackRef, "connectionProfiles");
    const application = applicationOf(operations, profiles, organization, options.user);
    const { user } = application;
    return {
      subject: `${user} of ${organization}`,
      identity: { organization, user },
      files: sdkBundle(application),
      secrets: [keyFile],
      ...(user === "Admin"
        ? { adminPowers: `sign channel updates and approve chaincode for ${organization}` }
        : {}),
    };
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
  const { caCertificate, requested = {} } = organization;
  const withoutKey = Object.entries(requested).map(
    ([user, certificate]) => [user, { certificate, key: "" }] as const,
  );
  const identities = { ...organization.identities, ...Object.fromEntries(withoutKey) };
  const selected = desired ?? onlyUser(organization);
  const found = Object.entries(identities).find(([user]) => user === selected);
  if (!found)
    throw new UsageError(
      `${name} has only ${Object.keys(identities).join(", ")}. Add ${desired ?? "a user"} to fabric.organizations.${name}.users and run pulumi up`,
    );
  const chaincodes = Object.fromEntries(
    channels.map((channel) => [channel.name, channel.chaincodes.map((one) => one.name)]),
  );
  return {
    user: found[0],
    ...found[1],
    key: exportableKey(found[1].key),
    profile,
    caCertificate,
    chaincodes,
  };
}

import { Option } from "commander";
import type { Operations } from "../../actions/fabric/specs.js";
import { UsageError } from "../../operations/errors.js";
import { onlyUser, selectNamed } from "../../operations/fabric/caller.js";
import { exportableKey, readOperations } from "../../operations/fabric/operations.js";
import { openStack } from "../../operations/stack/open.js";
import { readOutput } from "../../operations/stack/state.js";
import { summarize } from "../../protocols/formats/certificate-summary.js";
import type { Status } from "../../state/status.js";
import type { ConnectionProfile } from "../../topology/fabric/plan/profile.js";
import { registrarBundle, registrarSecrets } from "../../topology/fabric/plan/registrar-bundle.js";
import {
  type Application,
  certificateFile,
  keyFile,
  sdkBundle,
} from "../../topology/fabric/plan/sdk-bundle.js";
import type { FabricPlan } from "../../topology/fabric/plan/types.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import { appliedPlan } from "../../topology/plan/model/plan.js";
import type { BundleExporter, ClientBundle } from "../command-extension.js";
import { deliveredCertificate } from "./certs-inventory.js";

const help = `
Writes the connection profile, one user's certificate and key, the peer and orderer CA certificates, and
the /etc/hosts entries that an SDK needs for service discovery.
For a user with a CSR, the stack has no key: add it as msp/keystore/key.pem.
--certificate-only writes msp/signcerts/cert.pem, and needs no passphrase.
With --registrar, it writes a home directory for fabric-ca-client instead of a user's files.`;

/** `sdk` for a Fabric network. */
export const fabricBundleExporter: BundleExporter<{ readonly user?: string; readonly registrar?: true }> = {
  key: "fabric",
  title: "Fabric",
  help,
  examples: [
    "sdk Org1 --stack prod --out ~/shop",
    "sdk Org1 --stack prod --user Auditor --out ~/audit",
    "sdk Org1 --stack prod --certificate-only --out ~/shop",
  ],
  options: [
    new Option("--user <name>", "user to export (default: the organisation's only user other than Admin)"),
    new Option("--registrar", "export the registrar of the organisation's Fabric CA").conflicts([
      "user",
      "certificateOnly",
    ]),
  ],
  organizationsKey: "organizations",
  async bundle(stackRef, organization, options) {
    const operations = await readOperations(stackRef);
    const profiles = await readOutput<Record<string, ConnectionProfile>>(stackRef, "connectionProfiles");
    if (options.registrar) return registrarOf(operations, profiles, organization);
    const application = applicationOf(operations, profiles, organization, options.user);
    const { user } = application;
    return {
      subject: `${user} of ${organization}`,
      identity: { organization, user },
      files: sdkBundle(application),
      certificate: { name: summarize(application.certificate).name, path: certificateFile },
      secrets: [keyFile],
      ...(user === "Admin"
        ? { adminPowers: `sign channel updates and approve chaincode for ${organization}` }
        : {}),
    };
  },
  async certificates(stackRef, name, options) {
    const status = await openStack(stackRef).status();
    const fabric = appliedPlan(status)?.networks.fabric;
    if (!fabric) throw new UsageError(`stack ${stackRef.stack} is not deployed; run pulumi up first`);
    const { domain, users, enrollments = {} } = selectNamed(fabric.organizations, "organisation", name);
    const names = ["Admin", ...users];
    const user =
      options.user ?? onlyUser({ name, identities: Object.fromEntries(names.map((one) => [one, {}])) });
    const identity = `${user}@${domain}`;
    const pem = currentCertificate(identity, fabric, status);
    if (user === undefined || pem === undefined)
      throw new UsageError(
        `${name} has no valid certificate for ${user ?? "a user"}. Select one of ${names.join(", ")} with --user, or run pulumi up`,
      );
    return {
      subject: `the certificate of ${user} of ${name}`,
      identity: { organization: name, user },
      files: { [certificateFile]: pem },
      certificate: { name: identity, path: certificateFile },
      hasOwnKey: enrollments[user]?.publicKey !== undefined,
    };
  },
};

/** Reads a user's certificate from the public part of a state. Undefined if there is none, or if its key is revoked. */
function currentCertificate(identity: string, fabric: FabricPlan, status: Status): string | undefined {
  const original = status.keyResources.get(`${identity}-cert`)?.certificate;
  const pem = original && deliveredCertificate(original, fabric, issuedIn(status));
  return pem && fabric.revoked.every(({ key }) => key !== summarize(pem).key) ? pem : undefined;
}

/** @throws UsageError if the organisation has no Fabric CA */
function registrarOf(
  { organizations }: Operations,
  profiles: Readonly<Record<string, ConnectionProfile>>,
  organization: string,
): ClientBundle {
  const { fabricCa } = organizations.find(({ name }) => name === organization) ?? {};
  const profile = profiles[organization];
  if (!fabricCa || !profile)
    throw new UsageError(
      `${organization} has no Fabric CA. Set fabric.organizations.${organization}.fabricCa to a server, and run pulumi up`,
    );
  return {
    subject: `the registrar of ${organization}`,
    identity: { organization, registrar: fabricCa.registrar.name },
    files: registrarBundle(profile, fabricCa.name, fabricCa.registrar),
    secrets: registrarSecrets,
  };
}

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

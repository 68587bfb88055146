import { resolve } from "node:path";
import { type Finding, formatPath, type Path } from "../../config/findings.js";
import { FileError } from "../../files/file-error.js";
import { InvalidFileError, requirePinned } from "../../protocols/exchange.js";
import { hostsOf, parseEndpoint } from "../../topology/fabric/plan/endpoints.js";
import { everyOrganization } from "../../topology/fabric/plan/organizations.js";
import type { ForeignNodes, Invitation, Partner } from "../../topology/fabric/plan/types.js";
import { sortedEntries } from "../../topology/plan/names.js";
import { readExchangedText } from "../exchanged-file.js";
import type { PackageReader } from "../reader.js";

/** Reads the bundles and invitations of other owners. */
export const partnerFiles: PackageReader = {
  async read({ fabric }, directory) {
    const invited = sortedEntries(fabric?.channels ?? {}).filter(([, one]) => one.invitation !== undefined);
    if (!fabric || Object.keys(fabric.partners).length + invited.length === 0) return undefined;
    const { partnerOf, readBundle, readInvitation } = await import("../../topology/fabric/plan/bundle.js");
    const partners: Record<string, Partner> = {};
    const invitations: Record<string, Invitation> = {};
    const findings: Finding[] = [];
    const read = (path: Path, file: string, command: string, use: (text: string) => void) => {
      try {
        use(readExchangedText(resolve(directory, file)));
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        findings.push({
          path: formatPath(["fabric", ...path]),
          rule: "file",
          severity: "error",
          message: error.message,
          found: file,
          allowed: `a file that npx consortium ${command} wrote`,
          remedy:
            "restore the file from version control or its sender's original, and set `fingerprint` to the value that its sender confirms",
        });
      }
    };
    for (const [name, { bundle, fingerprint }] of sortedEntries(fabric.partners))
      read(["partners", name, "bundle"], bundle, "org import", (text) => {
        const partner = partnerOf(name, requirePinned(readBundle(text), fingerprint));
        requireDistinct(partner, [...everyOrganization(fabric), ...Object.values(partners)]);
        requireOwnHosts(partner, Object.values(partners));
        partners[name] = { ...partner, file: bundle };
      });
    for (const [name, { invitation: file = "", fingerprint }] of invited)
      read(["channels", name, "invitation"], file, "channel accept", (text) => {
        const { invitation } = requirePinned(readInvitation(text), fingerprint);
        if (invitation.channel !== name)
          throw new InvalidFileError(`it is for channel ${invitation.channel}`);
        requireOwnHosts(invitation, [...Object.values(partners), ...Object.values(invitations)]);
        invitations[name] = { ...invitation, file };
      });
    return { packages: { partners, invitations }, findings };
  },
};

/** @throws InvalidFileError if a partner has the MSP ID of another organisation */
export function requireDistinct(partner: Partner, others: readonly Pick<Partner, "name" | "mspId">[]): void {
  const duplicate = others.find(({ mspId }) => mspId.toLowerCase() === partner.mspId.toLowerCase());
  if (duplicate) throw new InvalidFileError(`its MSP ID ${partner.mspId} is that of ${duplicate.name}`);
}

/** @throws InvalidFileError if a file redirects a name that another file has for another organisation's node */
export function requireOwnHosts(file: Partner | Invitation, others: readonly (Partner | Invitation)[]): void {
  const membersOf = (one: Partner | Invitation): readonly ForeignNodes[] =>
    "members" in one ? one.members : [one];
  if (!("members" in file)) {
    // Any member can list any endpoint in a channel, so only other bundles count.
    const endpoints = ({ peers, orderers }: Partner) =>
      [...peers, ...orderers].map((one) => one.toLowerCase());
    for (const other of others) {
      if ("members" in other || other.mspId === file.mspId) continue;
      const taken = endpoints(file).find((one) => endpoints(other).includes(one));
      if (taken) throw new InvalidFileError(`it lists ${taken}, which is a node of ${other.mspId}`);
    }
  }
  const overridden = "members" in file ? file.overrides.map(({ from }) => parseEndpoint(from).host) : [];
  for (const host of [...Object.keys(file.hosts), ...overridden]) {
    const claimed = membersOf(file).filter((one) => overridden.includes(host) || hostsOf(one).includes(host));
    const owner = others
      .filter((other) => overridden.includes(host) || other.hosts[host] !== file.hosts[host])
      .flatMap(membersOf)
      .find((one) => hostsOf(one).includes(host) && !claimed.some((own) => own.mspId === one.mspId));
    if (owner) throw new InvalidFileError(`it redirects ${host}, which is a node of ${owner.mspId}`);
  }
}

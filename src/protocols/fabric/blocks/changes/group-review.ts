/** Compares an organisation's group with the one that its owner has declared. Whatever is not expected is a difference. */
import type { common, msp } from "@hyperledger/fabric-protos";
import { isSameKey } from "../../../formats/certificate-summary.js";
import { sha256 } from "../../../formats/sha256.js";
import { hadUnknownFields } from "../block.js";
import { admins, bytesOf } from "../group.js";
import { certificateLists, mspIdOf, readMsp, unitSettings } from "../msp.js";
import { certificateAuthorities, commonName, keyFingerprint, revokedSerials } from "../policy/identity.js";
import { readStoredPolicy } from "../policy/policies.js";
import type { SignatureTree } from "../policy/policy-text.js";
import { formatPolicy } from "../policy/satisfied.js";
import { isPlainPem, issued, parseCertificate, parseCrl } from "../policy/x509.js";
import { anchorsOf } from "../read.js";
import { changedSettings, type Settings } from "../settings.js";
import { decode } from "../wire.js";
import { shown } from "./config-diff.js";

/** One difference. `name` is that of a setting, such as `Application/Org1MSP/Policies/Admins`. */
export interface GroupDifference {
  readonly name: string;
  readonly expected: string;
  readonly found: string;
}

/**
 * Returns all differences. These are not differences: a renewed CA certificate, a further CRL of the organisation's own
 * CAs, the order of a policy's alternatives, and missing anchor peers and endpoints, which the owner sets later.
 * @param section the path of the group's parent, e.g. `Application`
 */
export function groupDifferences(
  section: string,
  group: common.ConfigGroup,
  declared: common.ConfigGroup,
): GroupDifference[] {
  const path = `${section}/${mspIdOf(bytesOf(declared, "MSP"))}`;
  const own = readMsp(bytesOf(declared, "MSP"));
  const found = contentOf(group, path, own);
  const expected = contentOf(declared, path, own);
  return changedSettings(found, expected)
    .filter((name) => found[name] !== "revoked" && expected[name] !== "listed")
    .map((name) => {
      const absent = name.endsWith("/mod_policy") ? admins : "none";
      return { name: shown(name), expected: expected[name] ?? absent, found: shown(found[name] ?? absent) };
    });
}

/** Formats a difference as one line. */
export const differenceText = ({ name, expected, found }: GroupDifference): string =>
  `${name}: ${found} (expected: ${expected})`;

const digest = (bytes: Uint8Array) => `sha256:${sha256(bytes).slice(0, 32)}`;

function contentOf(group: common.ConfigGroup, path: string, declared: msp.FabricMSPConfig): Settings {
  const content: Record<string, string> = {};
  const add = (name: string, value: string) => {
    content[name] = name in content && value !== "revoked" && value !== "listed" ? "listed twice" : value;
  };
  const visit = (
    name: string,
    element: { getModPolicy(): string },
    read: (onUnknown: () => void) => void,
  ) => {
    if (element.getModPolicy() !== admins) add(`${name}/mod_policy`, element.getModPolicy());
    try {
      read(() => Object.assign(content, { [`${name}/unknown fields`]: "present" }));
    } catch {
      add(name, "malformed");
    }
  };
  visit(path, group, (onUnknown) => {
    if (hadUnknownFields(group)) onUnknown();
    for (const name of group.getGroupsMap().keys()) add(`${path}/Groups/${name}`, "present");
  });
  for (const [key, entry] of group.getPoliciesMap().entries())
    visit(`${path}/Policies/${key}`, entry, (onUnknown) => {
      const policy = readStoredPolicy(entry.getPolicy(), onUnknown);
      const text =
        policy && ("tree" in policy ? alternativesText(policy.tree) : `${policy.rule} ${policy.subPolicy}`);
      add(`${path}/Policies/${key}`, text ?? digest(entry.serializeBinary()));
    });
  for (const [key, value] of group.getValuesMap().entries())
    visit(`${path}/${key}`, value, (onUnknown) => {
      const bytes = value.getValue_asU8();
      if (key === "MSP")
        for (const [name, text] of mspContent(readMsp(bytes, onUnknown), declared))
          add(`MSP/${declared.getName()}/${name}`, text);
      else if (key === "AnchorPeers")
        for (const { host, port } of anchorsOf(group, onUnknown))
          add(`${path}/${key}/${host}:${port}`, "listed");
      else if (key === "Endpoints")
        for (const one of decode.addresses(bytes, onUnknown).getAddressesList())
          add(`${path}/${key}/${one}`, "listed");
      else add(`${path}/Values/${key}`, digest(bytes));
    });
  return content;
}

function alternativesText(tree: SignatureTree): string {
  const gate = typeof tree === "string" ? { outOf: 1, of: [tree] } : tree;
  return formatPolicy(gate.outOf === 1 ? { ...gate, of: [...gate.of].sort() } : gate);
}

function mspContent(
  config: msp.FabricMSPConfig,
  declared: msp.FabricMSPConfig,
): (readonly [string, string])[] {
  const known = Object.values(certificateLists(declared))
    .flat()
    .flatMap((one) => parseCertificate(one) ?? []);
  const describe = (bytes: Uint8Array) => {
    const found = isPlainPem(bytes, "CERTIFICATE") && parseCertificate(bytes);
    if (!found) return `${commonName(bytes)}, not one PEM certificate`;
    // Anyone can put a public key into a certificate, for example with a key identifier that no CRL matches.
    const same = known.filter(({ publicKey }) => isSameKey(publicKey, found.publicKey));
    const isGenuine = same.some(
      (one) => one.raw.equals(found.raw) || known.some((ca) => issued(ca, one) && issued(ca, found)),
    );
    return `${commonName(bytes)}${same.length === 0 || isGenuine ? "" : ", from another issuer"}`;
  };
  const cas = certificateAuthorities(declared);
  return [
    ["Name", config.getName()],
    ["SigningIdentity", config.hasSigningIdentity() ? "present" : "none"],
    ...Object.entries(certificateLists(config)).flatMap(([list, all]) =>
      all.map((one) => [`${list}/${keyFingerprint(one)}`, describe(one)] as const),
    ),
    ...revokedSerials(config).map((serial) => [`CRL/${serial}`, "revoked"] as const),
    ...config.getRevocationListList_asU8().flatMap((bytes) => {
      const crl = parseCrl(bytes);
      if (crl && cas.some(crl.isFrom)) return [];
      return [[`${crl ? "OtherCRLs" : "MalformedCRLs"}/${digest(bytes)}`, "present"] as const];
    }),
    ...unitSettings(config),
  ];
}

/** The files that the founder of a 3.x chain and an agency of another owner exchange. Their content is untrusted. */
import { X509Certificate } from "node:crypto";
import { z } from "zod";
import { name, port } from "../../../../config/server-schema.js";
import { InvalidFileError, type Sealed, unseal } from "../../../../protocols/exchange.js";
import { requestedKey } from "../../../../protocols/fisco/certificate.js";
import { sha256 } from "../../../../protocols/formats/sha256.js";
import { repeated } from "../../../rules/rule.js";
import type { Invitation, JoinRequest } from "../types.js";

/** The `kind` of each file. */
export const requestKind = "fisco-request";
export const invitationKind = "fisco-invitation";

/** The value of `fisco.invitation` until an invitation is imported. */
export const pending = "pending";

const identifier = z.string().regex(/^[A-Za-z0-9]{1,64}$/, "not a chain or group ID");
const endpoint = { name, address: z.ipv4(), p2pPort: port };
const pem = (label: string) =>
  z
    .string()
    .max(8192)
    .regex(
      new RegExp(`^-----BEGIN ${label}-----[\\w+/=\\n]+-----END ${label}-----\\n$`),
      "not one PEM block",
    );

const requestedNode = z
  .strictObject({
    ...endpoint,
    id: z.string().regex(/^[0-9a-f]{128}$/, "not a node ID"),
    role: z.enum(["sealer", "observer", "free"]),
    weight: z.int().min(0).max(1_000_000),
  })
  .refine(({ role, weight }) => (role === "sealer") === weight > 0, "exactly the sealers have a weight");

const request = {
  agency: name,
  chainId: identifier,
  groupId: identifier,
  csr: pem("CERTIFICATE REQUEST"),
  nodes: z.array(requestedNode).min(1).max(100),
};

const invitation = {
  agency: name,
  founder: z.array(name).min(1).max(100),
  ca: pem("CERTIFICATE"),
  certificate: pem("CERTIFICATE"),
  genesis: z
    .string()
    .max(32_768)
    .regex(/^[ -~\n]+$/, "not a genesis file"),
  version: z
    .string()
    .regex(/^3\.\d{1,3}\.\d{1,3}$/)
    .optional(),
  nodes: z.array(z.strictObject({ ...endpoint, agency: name })).max(1000),
};

/** @throws InvalidFileError */
export function parseRequest(text: string): Sealed<JoinRequest> {
  const file = unseal(requestKind, request, text);
  requestedKey(file.csr);
  const claims = file.nodes.flatMap((node) => [
    `name ${node.name.toLowerCase()}`,
    `ID ${node.id}`,
    `endpoint ${node.address}:${node.p2pPort}`,
  ]);
  const [[duplicate] = []] = repeated(claims, String);
  if (duplicate) throw new InvalidFileError(`two nodes have the ${duplicate}`);
  return file;
}

/** @throws InvalidFileError */
export function parseInvitation(text: string): Sealed<Invitation> {
  const file = unseal(invitationKind, invitation, text);
  const ca = certificateOf(file.ca);
  const own = certificateOf(file.certificate);
  if (!ca.ca || !own.ca || !own.checkIssued(ca) || !own.verify(ca.publicKey))
    throw new InvalidFileError("the agency's certificate is not a CA certificate from the chain's CA");
  if (own.subject !== `CN=${file.agency}\nO=fisco-bcos\nOU=agency`)
    throw new InvalidFileError(`the agency's certificate does not have the subject of ${file.agency}`);
  return file;
}

function certificateOf(text: string): X509Certificate {
  try {
    return new X509Certificate(text);
  } catch {
    throw new InvalidFileError("a certificate is malformed");
  }
}

/** Returns a value of an invitation's genesis file, e.g. that of `chain_id`. */
export function genesisValue({ genesis }: Pick<Invitation, "genesis">, key: string): string | undefined {
  return new RegExp(`^ *${key} *= *(\\S+)`, "m").exec(genesis)?.[1];
}

/** Identifies the chain of an invitation. The result stays the same when the founder renews its certificates. */
export function chainDigest({ ca, genesis }: Invitation): string {
  return sha256(`${new X509Certificate(ca).publicKey.export({ type: "spki", format: "pem" })}${genesis}`);
}

import { generateKeyPairSync } from "node:crypto";
import type { Duplex } from "node:stream";
import { z } from "zod";
import { authorizationToken, enrollmentRequest } from "../../../protocols/fabric/pki/fabric-ca.js";
import { http } from "../../../runtime/exchange.js";
import { scaled } from "../../../runtime/limits.js";
import type { CaLogin } from "../../../topology/fabric/plan/fabric-ca.js";

/** The server's codes for the refusals that a caller expects (fabric-ca, lib/caerrors/servererror.go). */
export const refusalCodes = { unknownCertificate: 8, unknownIdentity: 10, alreadyRevoked: 66 } as const;

/** The server has refused a request. */
export class CaRefusal extends Error {
  readonly code: number;

  constructor({ code, message }: { readonly code: number; readonly message: string }) {
    super(`it refuses a request: ${message.slice(0, 200)} (code ${code})`);
    this.code = code;
  }
}

const envelope = z.object({
  result: z.unknown(),
  errors: z.array(z.object({ code: z.number(), message: z.string() })),
});

/** Opens a TLS connection to the server. */
type Connect = () => Promise<Duplex>;

interface CaRequest {
  /** Below /api/v1/, with the query. */
  readonly endpoint: string;
  /** Default: the request is a GET. */
  readonly content?: object;
}

/** An enrolled identity's access to Fabric CA's REST API. Each method throws a {@link CaRefusal} or an Error. */
export class CaClient {
  readonly #connect: Connect;
  readonly #identity: Readonly<Record<"certificate" | "key", string>>;

  private constructor(connect: Connect, certificate: string, key: string) {
    this.#connect = connect;
    this.#identity = { certificate, key };
  }

  /** Enrolls with a key that exists only in memory. */
  static async enroll(connect: Connect, { name, password }: CaLogin): Promise<CaClient> {
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const key = String(privateKey.export({ type: "pkcs8", format: "pem" }));
    const request = { endpoint: "enroll", content: { certificate_request: enrollmentRequest(name, key) } };
    const basic = `Basic ${Buffer.from(`${name}:${password}`).toString("base64")}`;
    const { Cert } = await send(connect, request, () => basic, z.object({ Cert: z.base64() }));
    return new CaClient(connect, atob(Cert), key);
  }

  /** The identity's certificate and key, PEM. */
  get identity() {
    return this.#identity;
  }

  /** Returns the CRL, PEM. It includes expired certificates. */
  async crl(): Promise<string> {
    return atob((await this.#send({ endpoint: "gencrl", content: {} }, z.object({ CRL: z.base64() }))).CRL);
  }

  /** Returns the certificates with a serial number, or those of an identity. PEM. */
  async certificates(filter: { readonly serial: string } | { readonly id: string }): Promise<string[]> {
    const { certs } = await this.#send(
      { endpoint: `certificates?${new URLSearchParams(filter)}` },
      z.object({ certs: z.array(z.object({ PEM: z.string() })) }),
    );
    return certs.map(({ PEM }) => PEM);
  }

  /** Registers an identity. @returns its generated password */
  async register(id: string, type = "client"): Promise<string> {
    return (
      await this.#send({ endpoint: "register", content: { id, type } }, z.object({ secret: z.string() }))
    ).secret;
  }

  /** Revokes one certificate, or an identity with all its certificates. */
  async revoke(subject: Readonly<Record<"serial" | "aki", string>> | { readonly id: string }): Promise<void> {
    await this.#send({ endpoint: "revoke", content: subject }, z.unknown());
  }

  #send<Result>(request: CaRequest, result: z.ZodType<Result>): Promise<Result> {
    return send(this.#connect, request, (sent) => authorizationToken(this.#identity, sent), result);
  }
}

async function send<Result>(
  connect: Connect,
  { endpoint, content }: CaRequest,
  authorize: (request: Readonly<Record<"method" | "path" | "body", string>>) => string,
  result: z.ZodType<Result>,
): Promise<Result> {
  const request = {
    method: content ? "POST" : "GET",
    path: `/api/v1/${endpoint}`,
    body: content ? JSON.stringify(content) : "",
  };
  const headers = { Authorization: authorize(request), "Content-Length": Buffer.byteLength(request.body) };
  const { status, body } = await http(await connect(), { ...request, headers, seconds: scaled(30) });
  const response = envelope.safeParse(await Promise.try(JSON.parse, body).catch(() => undefined)).data;
  const [refusal] = response?.errors ?? [];
  if (refusal) throw new CaRefusal(refusal);
  const parsed = result.safeParse(response?.result);
  if (!response || !parsed.success) throw new Error(`its response (${status}) is not that of Fabric CA`);
  return parsed.data;
}

/** A stub of `fabric-ca-server start [--address HOST]`. Its database is a JSON file. */

import { createPublicKey } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import { CertificationRequest } from "@peculiar/asn1-csr";
import { AsnConvert } from "@peculiar/asn1-schema";
import { parse } from "yaml";
import { CaRefusal } from "../../../src/actions/fabric/ca/client.js";
import { StubCa } from "./stub.js";

const read = (path: string) => readFileSync(path, "utf8");
const config = parse(read(`${process.env.FABRIC_CA_HOME}/fabric-ca-server-config.yaml`));
const stub = new StubCa({ certificate: read(config.ca.certfile), key: read(config.ca.keyfile) });
const { datasource } = config.db;
if (existsSync(datasource)) stub.database = JSON.parse(read(datasource));
for (const { name: id, pass: secret, type } of config.registry.identities)
  if (stub.database.identities.every((one) => one.id !== id))
    stub.database.identities.push({ id, secret, type });

function publicKeyIn(request: string): string {
  const der = Buffer.from(request.replace(/-----.*-----/g, ""), "base64");
  const { subjectPKInfo } = AsnConvert.parse(der, CertificationRequest).certificationRequestInfo;
  const key = createPublicKey({
    key: Buffer.from(AsnConvert.serialize(subjectPKInfo)),
    format: "der",
    type: "spki",
  });
  return String(key.export({ type: "spki", format: "pem" }));
}

async function resultOf(request: http.IncomingMessage): Promise<unknown> {
  const { pathname, searchParams } = new URL(request.url ?? "", "https://localhost");
  const body = JSON.parse((await text(request)) || "{}");
  switch (pathname) {
    case "/api/v1/enroll": {
      const [id = "", secret = ""] = atob(request.headers.authorization?.slice("Basic ".length) ?? "").split(
        ":",
      );
      return { Cert: btoa(stub.enroll(id, secret, publicKeyIn(body.certificate_request))) };
    }
    case "/api/v1/register":
      return { secret: await stub.register(body.id, body.type) };
    case "/api/v1/revoke":
      return stub.revoke(body).then(() => ({}));
    case "/api/v1/gencrl":
      return { CRL: btoa(await stub.crl()) };
    case "/api/v1/certificates":
      return { certs: (await stub.certificates(Object.fromEntries(searchParams))).map((PEM) => ({ PEM })) };
    default:
      throw new Error(`the stub lacks ${pathname}`);
  }
}

https
  .createServer(
    { cert: read(config.tls.certfile), key: read(config.tls.keyfile) },
    async (request, response) => {
      const envelope = await resultOf(request).then(
        (result) => ({ result, errors: [] }),
        (error: Error) => ({
          result: "",
          errors: [{ code: error instanceof CaRefusal ? error.code : 0, message: error.message }],
        }),
      );
      writeFileSync(datasource, JSON.stringify(stub.database));
      response.end(JSON.stringify(envelope));
    },
  )
  .listen(config.port, process.argv[4] ?? config.address);

const [host, port] = config.operations.listenAddress.split(":");
http.createServer((_, response) => response.end('{"status":"OK"}')).listen(Number(port), host);

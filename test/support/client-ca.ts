import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const newKey = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";

/**
 * Creates a root CA and an intermediate CA with OpenSSL, as an organisation's own PKI.
 * @param folder a new directory
 * @param revoked the number of certificates that the intermediate CA has already revoked
 */
export function openSslCa(folder: string, revoked = 0) {
  mkdirSync(folder, { recursive: true });
  const openssl = (line: string) => execFileSync("openssl", line.split(" "), { cwd: folder, stdio: "pipe" });
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  openssl(`req -x509 ${newKey} -subj /CN=root -keyout root.key -out root.pem`);
  openssl(
    `req -x509 ${newKey} -subj /CN=users -CA root.pem -CAkey root.key -keyout users.key -out users.pem`,
  );
  writeFileSync(join(folder, "chain.pem"), read("users.pem") + read("root.pem"));
  const entry = (_: unknown, nth: number) =>
    `R\t300101000000Z\t260101000000Z\t${4096 + nth}\tunknown\t/CN=a\n`;
  writeFileSync(join(folder, "index"), Array.from({ length: revoked }, entry).join(""));
  const config =
    "[ca]\ndefault_ca=own\n[own]\ndatabase=index\ndefault_md=sha256\ndefault_crl_days=1\n[id]\nauthorityKeyIdentifier=keyid\n";
  writeFileSync(join(folder, "ca.cnf"), config);
  const asCa = "ca -config ca.cnf -cert users.pem -keyfile users.key";
  return {
    certificateFile: join(folder, "chain.pem"),
    /** Issues a certificate, and returns it with its key in PEM. */
    issue(name: string, unit: string) {
      const leaf = "-addext basicConstraints=CA:FALSE -CA users.pem -CAkey users.key";
      openssl(
        `req -x509 ${newKey} -subj /CN=${name}/OU=${unit} ${leaf} -keyout ${name}.key -out ${name}.pem`,
      );
      return { certificate: read(`${name}.pem`), key: read(`${name}.key`) };
    },
    /** Revokes a certificate, and returns the path of the CRL. @param options how OpenSSL writes the CRL */
    revoke(name: string, options = "-crlexts id") {
      openssl(`${asCa} -revoke ${name}.pem`);
      openssl(`${asCa} -gencrl ${options} -out ${name}.crl`);
      return join(folder, `${name}.crl`);
    },
  };
}

import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Creates an RSA root with a P-384 CA below it, as a company's PKI. @param folder a new directory */
export function openSslRoot(folder: string) {
  mkdirSync(folder, { recursive: true });
  const openssl = (line: string) => execFileSync("openssl", line.split(/ +/), { cwd: folder, stdio: "pipe" });
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  const create = (name: string, curve: string, issuer: string, options = "") =>
    openssl(
      `req -x509 -days 365 -newkey ec -pkeyopt ec_paramgen_curve:${curve} -nodes -subj /CN=${name} ${options} -CA ${issuer}.pem -CAkey ${issuer}.key -keyout ${name}.key -out ${name}.pem`,
    );
  openssl("req -x509 -days 365 -newkey rsa:2048 -nodes -subj /CN=root -keyout root.key -out root.pem");
  create("policy", "P-384", "root");
  return {
    rootFile: join(folder, "root.pem"),
    /** Certifies a new CA. @param options further options of `openssl req` */
    certify(name: string, issuer: "root" | "policy", { curve = "P-256", options = "" } = {}) {
      create(name, curve, issuer, options);
      const certificateFile = join(folder, `${name}-chain.pem`);
      writeFileSync(
        certificateFile,
        [...new Set([name, issuer, "root"])].map((one) => read(`${one}.pem`)).join(""),
      );
      return { certificateFile, key: read(`${name}.key`) };
    },
  };
}

/** The real Vault and SoftHSM behind the shipped signers, set up as in docs/guides/signer.md. */

import { spawn } from "node:child_process";
import { createPublicKey, randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { ensureCondaPackages } from "../../dev/tools/conda.js";
import { fingerprintOf, summarize } from "../../src/protocols/formats/certificate-summary.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import { statusIn } from "../../src/state/status.js";
import { domainOf } from "../../src/topology/fabric/changes/pki/issued.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { freePort } from "./runtime/ports.js";

export interface KeyStore {
  /** The variables that the signer needs. */
  readonly env: Readonly<Record<string, string>>;
  /** Returns an organisation's `signer` setting. */
  signerFor(organization: string): { command: string[] };
  createKeys(organization: string, ...names: string[]): Promise<void>;
  close(): Promise<void>;
}

export interface Vault extends KeyStore {
  /** A token that may read public keys, but not sign. */
  readonly readOnlyToken: string;
  /** The variables of an administrator's Vault CLI. */
  readonly adminEnv: Readonly<Record<string, string>>;
  /** Calls Vault's API as root. */
  write(path: string, body?: object): Promise<unknown>;
  whileSealed<T>(work: () => Promise<T>): Promise<T>;
  /** Returns the digests (hex) that Vault's audit log records as requested during `work`. */
  signedDuring(work: () => Promise<unknown>): Promise<string[]>;
}

/** Starts a development server on a free port, and puts the Vault CLI on this process's PATH. */
export async function startVault(): Promise<Vault> {
  const tools = join(await ensureCondaPackages("vault", ["vault=2.0.1"], () => {}), "bin");
  process.env.PATH = `${tools}${delimiter}${process.env.PATH}`;
  const directory = await mkdtemp(join(tmpdir(), "consortium-vault-"));
  const address = `127.0.0.1:${await freePort()}`;
  const root = randomBytes(16).toString("hex");
  // Vault would listen on the next port too, which may be in use.
  await writeFile(join(directory, "vault.hcl"), "disable_clustering = true\n");
  const options = ["-dev", "-dev-no-store-token", `-dev-listen-address=${address}`, "-config=vault.hcl"];
  const server = spawn("vault", ["server", ...options], {
    cwd: directory,
    env: { ...process.env, VAULT_DEV_ROOT_TOKEN_ID: root },
    stdio: ["ignore", "pipe", "ignore"],
  });
  const exited = once(server, "exit");
  const unsealKey = await new Promise<string>((resolve, reject) => {
    createInterface({ input: server.stdout }).on("line", (line) => {
      const [, key] = /Unseal Key: (\S+)/.exec(line) ?? [];
      if (key) resolve(key);
    });
    exited.then(() => reject(new Error("Vault did not start")), reject);
  });
  const write = async (path: string, body: object = {}) => {
    const request = { method: "POST", headers: { "X-Vault-Token": root }, body: JSON.stringify(body) };
    const response = await fetch(`http://${address}/v1/${path}`, request);
    const text = await response.text();
    if (!response.ok) throw new Error(`${path}: ${text}`);
    return JSON.parse(text || "{}");
  };
  const tokenWith = async (name: string, policy: string): Promise<string> => {
    await write(`sys/policies/acl/${name}`, { policy });
    return (await write("auth/token/create", { policies: [name] })).auth.client_token;
  };
  const auditLog = join(directory, "audit.log");
  await write("sys/mounts/transit", { type: "transit" });
  await write("sys/audit/file", { type: "file", options: { file_path: auditLog, log_raw: "true" } });
  const read = 'path "transit/keys/*" { capabilities = ["read"] }';
  const signed = async () =>
    (await readFile(auditLog, "utf8"))
      .split("\n")
      .filter((line) => line.includes('"path":"transit/sign/') && line.includes('"type":"request"'))
      .map((line) => Buffer.from(JSON.parse(line).request.data.input, "base64").toString("hex"));
  return {
    env: {
      VAULT_ADDR: `http://${address}`,
      VAULT_TOKEN: await tokenWith("sign", `${read}\npath "transit/sign/*" { capabilities = ["update"] }`),
      VAULT_MAX_RETRIES: "0",
    },
    adminEnv: { VAULT_ADDR: `http://${address}`, VAULT_TOKEN: root },
    readOnlyToken: await tokenWith("read", read),
    write,
    signerFor: (organization) => ({
      command: [checkoutPath("assets/signers/vault.sh"), "transit", organization],
    }),
    async createKeys(organization, ...names) {
      for (const name of names) await write(`transit/keys/${organization}-${name}`, { type: "ecdsa-p256" });
    },
    async whileSealed(work) {
      await write("sys/seal");
      return work().finally(() => write("sys/unseal", { key: unsealKey }));
    },
    async signedDuring(work) {
      const { length } = await signed();
      await work();
      return (await signed()).slice(length);
    },
    async close() {
      server.kill("SIGKILL");
      await exited;
      await rm(directory, { recursive: true });
    },
  };
}

/** Creates an empty SoftHSM. Each organisation gets a token. */
export async function createSoftHsm(): Promise<KeyStore> {
  const directory = await mkdtemp(join(tmpdir(), "consortium-softhsm-"));
  const env = {
    SOFTHSM2_CONF: join(directory, "softhsm2.conf"),
    PKCS11_MODULE: "/usr/lib/softhsm/libsofthsm2.so",
    PKCS11_PIN: randomBytes(8).toString("hex"),
  };
  await mkdir(join(directory, "tokens"));
  await writeFile(env.SOFTHSM2_CONF, `directories.tokendir = ${directory}/tokens\n`);
  const tokens = new Set<string>();
  return {
    env,
    signerFor: (organization) => ({ command: [checkoutPath("assets/signers/pkcs11.sh"), organization] }),
    async createKeys(organization, ...names) {
      const pins = ["--pin", env.PKCS11_PIN, "--so-pin", env.PKCS11_PIN];
      if (!tokens.has(organization))
        await run(["softhsm2-util", "--init-token", "--free", "--label", organization, ...pins], { env });
      tokens.add(organization);
      const login = [
        "--module",
        env.PKCS11_MODULE,
        "--token-label",
        organization,
        "--login",
        "--pin",
        "env:PKCS11_PIN",
      ];
      for (const name of names) {
        const key = [
          "--key-type",
          "EC:prime256v1",
          "--label",
          name,
          "--id",
          Buffer.from(name).toString("hex"),
        ];
        await run(["pkcs11-tool", ...login, "--keypairgen", "--usage-sign", ...key], { env });
      }
    },
    close: () => rm(directory, { recursive: true }),
  };
}

/** Returns the present and former CAs and admins of a domain whose private keys are anywhere in a decrypted state. */
export function keysInState(exported: string, domain: string): string[] {
  const found = [...exported.matchAll(/-----BEGIN (EC )?PRIVATE KEY-----[^-]+-----END [A-Z ]+-----/g)];
  const keys = found.map(([pem]) => fingerprintOf(createPublicKey(pem.replace(/\\+n/g, "\n"))));
  const { certificates, otherCertificates, retired = [] } = issuedIn(statusIn(JSON.parse(exported)));
  const own = [...[...certificates, ...otherCertificates].map(summarize), ...retired].filter(
    ({ name }) => domainOf(name) === domain && /^(Admin@|(tls|admin)?ca[.-])/.test(name),
  );
  if (own.length < 3 || keys.length === 0) throw new Error(`the state is encrypted, or lacks ${domain}`);
  return [...new Set(own.filter(({ key }) => keys.includes(key)).map(({ name }) => name))].sort();
}

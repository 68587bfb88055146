/** Each kind of text file that users bring, with a clean sample, read as the commands read it. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { readMirrorCa } from "../../src/artifacts/ca-files.js";
import { clientCaFiles } from "../../src/artifacts/fabric/client-cas.js";
import { partnerFiles } from "../../src/artifacts/fabric/partners.js";
import { chaincodeSources } from "../../src/artifacts/fabric/reader.js";
import { signingRequests } from "../../src/artifacts/fabric/requests.js";
import type { PackageReader } from "../../src/artifacts/reader.js";
import { readComposePackage } from "../../src/artifacts/wefe/compose/package.js";
import { readPins } from "../../src/artifacts/wefe/load-package.js";
import { readPackage } from "../../src/artifacts/wefe/read-package.js";
import { readTransient } from "../../src/cli/fabric/transient.js";
import { loginsOf } from "../../src/cli/images/logins.js";
import { type Finding, renderFindings } from "../../src/config/findings.js";
import { readImageLock } from "../../src/config/image-lock.js";
import { loadStack } from "../../src/config/load.js";
import { readServers } from "../../src/config/servers.js";
import { readStackFile } from "../../src/config/stack-file.js";
import { findProject } from "../../src/operations/stack/project.js";
import { loadContext } from "../../src/runtime/kubernetes/kubeconfig.js";
import { findContracts } from "../../src/topology/wefe/plan/contract-files.js";
import { contract } from "../support/artifacts/chaincode-project.js";
import { openSslCa } from "../support/client-ca.js";
import { bundleText } from "../support/protocols/blocks/bundles.js";
import { organization } from "../support/protocols/blocks/network.js";
import { referenceStack } from "../support/topology/stack.js";

export interface FileKind {
  readonly kind: string;
  /** The path in the project. */
  readonly file: string;
  readonly clean: string;
  /** Returns what the product takes from the file, or throws what it tells the user. */
  read(directory: string, path: string): unknown;
}

/** Writes a project with this content as the kind's file, and reads it. */
export async function readSaved({ file, read }: FileKind, content: string | Buffer): Promise<unknown> {
  const directory = mkdtempSync(join(tmpdir(), "saved-"));
  const files = {
    "cc/package.json": contract(),
    "cc/index.js": "",
    "chain.pem": chain,
    "wefe/flow/docker-compose.yml": "services: { flow: { image: a, env_file: [flow.env] } }",
    "wefe/flow/flow.env": "",
    [file]: content,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return read(directory, join(directory, file));
}

function valid<T extends { readonly findings: readonly Finding[] }>(result: T | undefined): T {
  if (result?.findings.length === 0) return result;
  throw new Error(renderFindings(result?.findings ?? []));
}

function fabricStack(directory: string, { org1 = {}, mycc = {}, more = {} }) {
  const { fabric, ...stack } = referenceStack();
  const organizations = { Org1: { ...fabric.organizations.Org1, ...org1 } };
  const channels = { main: { organizations: ["Org1"], chaincodes: { mycc: { path: "cc", ...mycc } } } };
  const raw = { ...stack, fabric: { ...fabric, organizations, channels, ...more } };
  const { settings } = valid(loadStack(raw, { stack: "test", directory }));
  if (!settings) throw new Error("no settings");
  return settings;
}

async function packagesOf(reader: PackageReader, directory: string, changes: object) {
  return valid(await reader.read(fabricStack(directory, changes), directory, "package", {})).packages;
}

async function vendorFiles(directory: string) {
  const reading = await readPackage(join(directory, "wefe"));
  if (!reading.ok) throw new Error(renderFindings(reading.findings));
  return reading.files;
}

async function vendorEnvironment(directory: string) {
  return valid(readComposePackage(await vendorFiles(directory), { vendorRoot: "/opt/wefe" })).services[0]
    ?.env;
}

async function withVariable<T>(name: string, value: string, read: () => T): Promise<T> {
  const before = process.env[name];
  process.env[name] = value;
  try {
    return await read();
  } finally {
    if (before === undefined) delete process.env[name];
    else process.env[name] = before;
  }
}

const json = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`;
const caFolder = mkdtempSync(join(tmpdir(), "ca-"));
const ca = openSslCa(caFolder);
ca.issue("user", "client");
const chain = `# Müller's CA\n${readFileSync(ca.certificateFile, "utf8")}`;
const csr = execFileSync("openssl", "req -new -key user.key -subj /CN=user".split(" "), { cwd: caFolder });
const bundle = json(JSON.parse(bundleText(organization("Org5MSP"))));
const digest = "a".repeat(64);
const settingsOf = (_: string, path: string) => valid(readStackFile(path)).raw;

export const fileKinds: readonly FileKind[] = [
  {
    kind: "stack file",
    file: "Pulumi.test.yaml",
    clean: "config:\n  consortium:tier: trial\n  consortium:ssh:\n    keyFile: keys/Müller\n    port: 2222\n",
    read: settingsOf,
  },
  {
    kind: "stack file in JSON",
    file: "Pulumi.test.json",
    clean: json({ config: { "consortium:ssh": { keyFile: "keys/Müller", port: 2222 } } }),
    read: settingsOf,
  },
  {
    kind: "project file",
    file: "Pulumi.yaml",
    clean: "name: test\nruntime: nodejs\ndescription: Müller\n",
    read: (directory) => findProject(directory)?.content,
  },
  {
    kind: "inventory",
    file: "hosts.yaml",
    clean: `s1:\n  address: 192.0.2.1\n  hostKey: ${Object.values(referenceStack().servers)[0]?.hostKey}\n  ssh:\n    keyFile: keys/Müller\n`,
    read: (directory) => valid(readServers({ inventory: "hosts.yaml" }, directory)).value,
  },
  {
    kind: "image lock",
    file: "Pulumi.test.images.lock",
    clean: `# Müller\nimages:\n  peer:\n    requested: default\n    image: docker.io/a/b:1\n    digest: sha256:${digest}\n    architectures: [amd64, arm64]\n`,
    read: (directory) => [...valid(readImageLock(undefined, { stack: "test", directory })).lock.images],
  },
  {
    kind: "collections",
    file: "collections.json",
    clean: json([
      { name: "prices", policy: "OR('Org1MSP.member')", blockToLive: 1000, memberOnlyRead: true },
    ]),
    read: (directory) =>
      fabricStack(directory, { mycc: { collectionsFile: "collections.json" } }).fabric?.channels.main
        ?.chaincodes.mycc?.collections,
  },
  {
    kind: "CouchDB index",
    file: "cc/META-INF/statedb/couchdb/indexes/size.json",
    clean: json({ index: { fields: ["größe"] }, name: "size", type: "json" }),
    async read(directory) {
      const { chaincodeIndexes = {} } = await packagesOf(chaincodeSources, directory, {});
      // Like a peer, this parser rejects a byte order mark.
      return Object.values(chaincodeIndexes).flatMap((files) =>
        files.map(({ content }) => JSON.parse(String(content))),
      );
    },
  },
  {
    kind: "package.json of a chaincode",
    file: "cc/package.json",
    clean: json(JSON.parse(contract({ author: "Müller" }))),
    async read(directory) {
      await packagesOf(chaincodeSources, directory, {});
      return fabricStack(directory, {}).fabric?.channels.main?.chaincodes.mycc?.detected;
    },
  },
  {
    kind: "transient data",
    file: "transient.json",
    clean: json({ owner: "Müller", asset: { size: 5, price: 1234.5 } }),
    read: async (_, path) =>
      Object.entries(await readTransient(path)).map(([key, bytes]) => `${key}=${bytes}`),
  },
  {
    kind: "partner's bundle",
    file: "org5.json",
    clean: bundle,
    async read(directory) {
      const partners = { Org5: { bundle: "org5.json", fingerprint: JSON.parse(bundle).fingerprint } };
      return (await packagesOf(partnerFiles, directory, { more: { partners } })).partners;
    },
  },
  {
    kind: "CSR",
    file: "user.csr",
    clean: `Müller\n${csr}`,
    read: (directory) =>
      packagesOf(signingRequests, directory, { org1: { users: [{ name: "App", csr: "user.csr" }] } }),
  },
  {
    kind: "client CA",
    file: "chain.pem",
    clean: chain,
    read: (directory) =>
      packagesOf(clientCaFiles, directory, { org1: { clientCas: [{ certificateFile: "chain.pem" }] } }),
  },
  {
    kind: "CRL",
    file: "users.crl",
    clean: `Müller\n${readFileSync(ca.revoke("user"), "utf8")}`,
    read: (directory) =>
      packagesOf(clientCaFiles, directory, {
        org1: { clientCas: [{ certificateFile: "chain.pem", crlFile: "users.crl" }] },
      }),
  },
  {
    kind: "mirror's CA",
    file: "chain.pem",
    clean: chain,
    async read(directory) {
      const { images } = fabricStack(directory, {});
      return valid(
        await readMirrorCa({ ...images, mirror: "m.internal", mirrorCaFile: "chain.pem" }, directory),
      ).packages;
    },
  },
  {
    kind: "kubeconfig",
    file: "kubeconfig.yaml",
    clean:
      "clusters:\n- name: c\n  cluster:\n    server: https://192.0.2.1\nusers:\n- name: u\n  user:\n    as: Müller\ncontexts:\n- name: prod\n  context:\n    cluster: c\n    user: u\n",
    async read(_, path) {
      const { config } = await withVariable("KUBECONFIG", path, () => loadContext("prod"));
      return [config.getCurrentCluster()?.server, config.getCurrentUser()?.impersonateUser];
    },
  },
  {
    kind: "Docker's config.json",
    file: "config.json",
    clean: json({ auths: { "m.internal": { auth: btoa("reader:hunter2"), email: "Müller" } } }),
    async read(directory) {
      const lookUp = loginsOf(fabricStack(directory, {}).images, Object());
      const login = await withVariable("DOCKER_CONFIG", directory, () => lookUp("m.internal"));
      if (login && "problem" in login) throw new Error(login.problem);
      return [login?.username, login?.password];
    },
  },
  {
    kind: "vendor's checksums",
    file: "SHA256SUMS",
    clean: `${digest}  wefe.tar\n`,
    async read(directory) {
      const settings = { path: "wefe.tar", checksums: "SHA256SUMS", images: { amd64: [], arm64: [] } };
      return [...valid(await readPins(settings, directory, "package")).of];
    },
  },
  {
    kind: "vendor's Compose file",
    file: "wefe/flow/docker-compose.yml",
    clean: "services:\n  flow:\n    image: a\n    environment:\n      OWNER: Müller\n",
    read: vendorEnvironment,
  },
  {
    kind: "vendor's env file",
    file: "wefe/flow/flow.env",
    clean: "SIZE=5\nOWNER=Müller\n",
    read: vendorEnvironment,
  },
  {
    kind: "vendor's contract",
    file: "wefe/flow/Member.sol",
    clean: 'contract Member {\n  string owner = "Müller";\n}\n',
    read: async (directory) =>
      valid(findContracts(await vendorFiles(directory), ["Member"])).contracts.map(
        ({ text }) => /".*"/.exec(text)?.[0],
      ),
  },
];

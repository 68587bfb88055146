/** Finds the keys and credentials among the files that a chaincode's build would receive. */

import { lstat, readFile } from "node:fs/promises";
import { relative, resolve } from "node:path";
import { type ChaincodeSettings, definitionsIn } from "../../config/fabric/schema.js";
import { registryToken } from "../../config/fabric/source/node.js";
import type { Toolchain } from "../../config/fabric/source/types.js";
import { chaincodeImages, type PrivateFile } from "../../topology/fabric/plan/chaincode/chaincode-build.js";
import type { BuildContext } from "../../topology/plan/images/build.js";
import { contextPaths } from "../images/build-context.js";
import type { PackageReader } from "../reader.js";

/** A file is private if its path and its content match. */
interface Signature {
  readonly kind: string;
  readonly path?: RegExp;
  readonly content?: RegExp;
}

/** Kubernetes, and the identity files of Fabric's console and operators, hold PEM in base64. */
const encodedHeaders = ["", "EC ", "RSA "].map((type) =>
  btoa(`-----BEGIN ${type}PRIVATE KEY-----`).slice(0, 36),
);

const signatures: readonly Signature[] = [
  // Only with its body, because code may mention the header. A wallet has it in a JSON string.
  {
    kind: "a private key",
    content:
      /-----BEGIN [A-Z0-9 ]*PRIVATE KEY( BLOCK)?-----[\s"'`+,\\rn]+(Proc-Type:|Version:|Comment:|[\w+/\\]{40})/,
  },
  { kind: "a private key", content: new RegExp(encodedHeaders.join("|")) },
  { kind: "a private key", path: /(_sk|-priv|\.ppk)$/ },
  { kind: "a key store", path: /\.(p12|pfx|jks|keystore)$/i },
  { kind: "environment variables", path: /\.env$/ },
  {
    kind: "credentials",
    path: /(^|\/)(\.netrc|\.git-credentials|\.pgpass|\.vault-token|\.aws\/credentials)$/,
  },
  { kind: "credentials", path: /(^|\/)\.docker\/config\.json$/, content: /"auth"/ },
  { kind: "credentials", path: /(^|\/)\.(npmrc|yarnrc(\.yml)?)$/, content: registryToken },
  { kind: "credentials", path: /(^|\/)settings\.xml$/, content: /<(password|passphrase)>\s*[^\s$<{]/ },
  {
    kind: "credentials",
    path: /(^|\/)gradle\.properties$/,
    content: /^[\w.]*(password|token|secret)[ \t]*[=:][ \t]*[^\s$]/im,
  },
];

/** Published dependencies, whose test keys are public. */
const dependencies = /(^|\/)(vendor\/[^/]+\.[^/]+|node_modules|\.yarn\/(releases|plugins|cache))\//;

/** The tests that the built-in Dockerfiles leave out of the image. */
const tests: Partial<Record<Toolchain["type"], RegExp>> = {
  go: /_test\.go$|(^|\/)testdata\//,
  maven: /(^|\/)src\/test\//,
  gradle: /(^|\/)src\/test\//,
};

/** A file with a key is far smaller than this, and a source may hold a compiled program. */
const maxScannedBytes = 4 * 1024 ** 2;

async function privateFilesIn(project: string, context: BuildContext, { detected }: ChaincodeSettings) {
  const skipped = detected && tests[detected.type];
  const found: PrivateFile[] = [];
  for (const path of contextPaths(project, context)) {
    const name = relative(resolve(project, context.directory ?? ""), path);
    if (dependencies.test(name) || skipped?.test(name)) continue;
    const entry = await lstat(path);
    // The build receives a link without its target.
    if (!entry.isFile()) continue;
    const text = entry.size <= maxScannedBytes ? await readFile(path, "latin1") : "";
    const { kind } =
      signatures.find((one) => one.path?.test(name) !== false && one.content?.test(text) !== false) ?? {};
    if (kind) found.push({ name, kind });
  }
  return found;
}

export const privateSourceFiles: PackageReader = {
  async read({ fabric }, directory, depth, { imageIds = {} }) {
    const privateFiles: Record<string, PrivateFile[]> = {};
    for (const { settings, ...chaincode } of fabric ? definitionsIn(fabric) : []) {
      const [{ name = "", build = undefined } = {}] = chaincodeImages(chaincode, settings);
      // Commands such as `status` build nothing.
      if (!build || (depth === "package" && Object.hasOwn(imageIds, name))) continue;
      // `image-build` refuses a source that cannot be read.
      privateFiles[name] = await privateFilesIn(directory, build.context, settings).catch(() => []);
    }
    return { packages: { privateFiles }, findings: [] };
  },
};

import { cp, readFile, realpath, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { cachePath, checkoutPath } from "../../../../src/runtime/checkout.js";
import { run } from "../../../../src/runtime/process.js";
import { baseEntries } from "../base.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { jreEntries } from "../jre.js";
import { type Entry, folderEntries } from "../layer.js";
import { nodeEntries, nodeInputs } from "../node.js";

const inputs = [checkoutPath("dev", "lab", "images", "chaincode-bases"), ...nodeInputs];
const certificates = "/etc/ssl/certs/ca-certificates.crt";

/** See README.md in this directory. @param env its variables, in addition to the search path */
function baseImage(
  name: string,
  env: readonly string[],
  entries: (onLine: (line: string) => void) => Promise<Entry[]>,
): LabImage {
  return {
    name,
    version: "1",
    inputs,
    async content(onLine) {
      const trust: Entry = { kind: "file", path: certificates, content: await readFile(certificates) };
      return {
        config: { env: [searchPath, ...env], labels: originLabels(name, "1", "this machine's toolchain") },
        layers: [[...(await baseEntries()), trust], await entries(onLine)],
      };
    },
  };
}

const command = (name: string, target: string): Entry => ({
  kind: "link",
  path: `/usr/local/bin/${name}`,
  target,
});

/** Returns the directory two levels above a command's real file, such as a toolchain's root. */
async function homeOf(program: string): Promise<string> {
  return dirname(dirname(await realpath((await run(["which", program])).trim())));
}

/** Reads a toolchain with its symbolic links resolved, because Debian spreads them over several directories. */
async function toolchain(path: string, from: string, skipped = /^$/): Promise<Entry[]> {
  const copy = cachePath("images", "parts", "toolchain");
  await rm(copy, { recursive: true, force: true });
  await cp(from, copy, { recursive: true, dereference: true, filter: (file) => !skipped.test(file) });
  return folderEntries(path, copy);
}

export const baseGo = baseImage("base-go", ["GOTOOLCHAIN=local"], async () => {
  const root = (await run(["go", "env", "GOROOT"])).trim();
  const tests = /\/testdata$|_test\.go$|\/go\/(test|api|src\/cmd)$/;
  return [...(await toolchain("/usr/local/go", root, tests)), command("go", "/usr/local/go/bin/go")];
});

export const baseNode = baseImage("base-node", [`NODE_EXTRA_CA_CERTS=${certificates}`], async (onLine) => [
  ...(await nodeEntries(onLine)),
  ...(await toolchain("/usr/local/lib/node_modules/npm", await homeOf("npm"))),
  command("npm", "/usr/local/lib/node_modules/npm/bin/npm-cli.js"),
]);

/** Returns a complete Java runtime, with the compiler and this machine's trust store. */
async function jdkEntries(onLine: (line: string) => void): Promise<Entry[]> {
  const store = join(await homeOf("jlink"), "lib", "security", "cacerts");
  const entries = await jreEntries(onLine, ["java.se", "jdk.compiler", "jdk.httpserver"]);
  return [
    ...entries.filter(({ path }) => !path.endsWith("/cacerts")),
    { kind: "file", path: "/opt/java/lib/security/cacerts", content: await readFile(store) },
    command("java", "/opt/java/bin/java"),
  ];
}

export const baseJre = baseImage("base-jre", [], jdkEntries);

export const baseMaven = baseImage("base-maven", ["JAVA_HOME=/opt/java"], async (onLine) => [
  ...(await jdkEntries(onLine)),
  ...(await toolchain("/opt/maven", await homeOf("mvn"))),
  command("mvn", "/opt/maven/bin/mvn"),
]);

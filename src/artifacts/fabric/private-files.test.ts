import { generateKeyPairSync } from "node:crypto";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { type Files, minimal, sourceProject } from "../../../test/support/artifacts/chaincode-project.js";
import { referenceStack } from "../../../test/support/topology/stack.js";
import { validateFile } from "../../cli/commands/validate.js";
import { emptyStatus } from "../../state/status.js";
import { updateRefusals } from "../../topology/rules/updates.js";

const { go, node, maven, gradle } = minimal;
const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
const key = String(privateKey.export({ type: "pkcs8", format: "pem" }));
const sec1 = String(privateKey.export({ type: "sec1", format: "pem" }));
const encrypted = String(
  privateKey.export({ type: "sec1", format: "pem", cipher: "aes-128-cbc", passphrase: "word" }),
);

async function refusalsOf({ check }: ReturnType<typeof sourceProject>) {
  const { valid, packages } = await check();
  const update = { ...(valid ?? expect.unreachable()), packages, written: {}, status: emptyStatus };
  return updateRefusals(update).filter(({ rule }) => rule === "source-private-file");
}

test.each<[string, string, Files, string]>([
  ["tls/server.pem", "a private key", node, key],
  ["tls/crlf.pem", "a private key", node, sec1.replaceAll("\n", "\r\n")],
  ["tls/encrypted.pem", "a private key", node, encrypted],
  ["wallet/app.id", "a private key", node, JSON.stringify({ credentials: { privateKey: key } })],
  ["identity.json", "a private key", node, JSON.stringify({ private_key: btoa(key) })],
  ["secret.yaml", "a private key", node, `tls.key: ${btoa(sec1)}`],
  ["test/keystore/priv_sk", "a private key", node, "binary"],
  ["prod.env", "environment variables", node, "TOKEN=1"],
  [".netrc", "credentials", go, "machine git login me password word"],
  ["tools/.npmrc", "credentials", node, "//registry.internal/:_authToken=word"],
  ["keys.go", "a private key", go, `package main\nconst key = \`${key}\``],
  ["src/main/resources/client.p12", "a key store", maven, "binary"],
  [".mvn/settings.xml", "credentials", maven, "<password>word</password>"],
  ["gradle.properties", "credentials", gradle, "nexusPassword=word"],
])("a source with %s is refused", async (name, kind, files, text) => {
  expect(await refusalsOf(sourceProject({ ...files, [`cc/${name}`]: text }))).toMatchObject([
    { path: "fabric.channels.mychannel.chaincodes.mycc.path", found: `${name} (${kind})` },
  ]);
});

test.each<[string, Files, string]>([
  ["public.pem", node, String(publicKey.export({ type: "spki", format: "pem" }))],
  [
    "pem.js",
    node,
    'const header = "-----BEGIN PRIVATE KEY-----";\nconst footer = "-----END PRIVATE KEY-----";',
  ],
  [".env.local", node, key],
  [".npmrc", node, "registry=https://registry.internal"],
  ["node_modules/library/test.pem", node, key],
  ["vendor/example.com/library/keys.go", go, key],
  ["testdata/key.pem", go, key],
  ["main_test.go", go, key],
  ["src/test/resources/key.pem", maven, key],
  [".mvn/settings.xml", maven, `<password>\${env.PASSWORD}</password>`],
])("a source with %s is accepted", async (name, files, text) => {
  expect(await refusalsOf(sourceProject({ ...files, [`cc/${name}`]: text }))).toEqual([]);
});

test("a source with its own Dockerfile may copy its tests, so they are checked too", async () => {
  const files = { ...go, "cc/Dockerfile": "FROM scratch", "cc/testdata/key.pem": key };
  expect(await refusalsOf(sourceProject(files, { build: { dockerfile: "Dockerfile" } }))).toHaveLength(1);
});

test("each remedy works, and the line from the error keeps the build's ID", async () => {
  const files = { ...node, "cc/a key.pem": key, "cc/wallet/app.id": key };
  const project = sourceProject(files);
  const [{ remedy } = expect.unreachable()] = await refusalsOf(project);
  const listed = sourceProject(files, { build: parse(remedy.slice(remedy.indexOf("publicFiles:"))) });
  expect(await refusalsOf(listed)).toEqual([]);
  expect(await listed.id()).toBe(await project.id());
  project.write({ "cc/.gitignore": "wallet/\n*.pem" });
  expect(await refusalsOf(project)).toEqual([]);
});

test("validate refuses the source without showing the key, and other commands can still plan", async () => {
  const project = sourceProject({ ...node, "cc/key.pem": key });
  const stack = referenceStack();
  stack.fabric.channels = {
    mychannel: { organizations: ["Org1", "Org5"], chaincodes: { mycc: { path: "cc" } } },
  };
  const config = Object.fromEntries(
    Object.entries(stack).map(([name, value]) => [`consortium:${name}`, value]),
  );
  project.write({ "Pulumi.test.yaml": stringify({ config }) });
  const { status, output } = await validateFile(join(project.directory, "Pulumi.test.yaml"), "text");
  expect([status, output]).toEqual([1, expect.stringContaining("[source-private-file]")]);
  expect(output).not.toContain(key.split("\n")[1]);
  expect((await project.check({ "mycc.mychannel": "0123456789ab" })).valid).toBeDefined();
});

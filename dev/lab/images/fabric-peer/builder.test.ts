import { mkdir, mkdtemp, readFile, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { tryRun } from "../../../../src/runtime/process.js";

const program = (name: string) => join(import.meta.dirname, "builder", name);

async function chaincode(connection: string, type = "ccaas") {
  const folder = await mkdtemp(join(tmpdir(), "builder-"));
  const [source, metadata, output, release] = ["source", "metadata", "output", "release"].map((name) =>
    join(folder, name),
  ) as [string, string, string, string];
  for (const path of [source, metadata, output, release]) await mkdir(path);
  await writeFile(join(source, "connection.json"), connection);
  await writeFile(join(metadata, "metadata.json"), JSON.stringify({ type, label: "mycc" }));
  return { source, metadata, output, release };
}

test.each([
  { type: "ccaas", code: 0 },
  { type: "CCAAS", code: 0 },
  { type: "golang", code: 1 },
])("detect exits with $code for a package of type $type", async ({ type, code }) => {
  const { source, metadata } = await chaincode("{}", type);
  expect((await tryRun([program("detect"), source, metadata])).code).toBe(code);
});

test.each([
  { map: "", address: "127.0.0.1:9999", expected: "127.0.0.1:9999" },
  { map: '{"peername":"peer0.org1"}', address: "{{.peername}}_mycc:9999", expected: "peer0.org1_mycc:9999" },
  {
    map: '{ "host" : "10.0.1.31", "port":"9999" }',
    address: "{{ .host }}:{{.port}}",
    expected: "10.0.1.31:9999",
  },
  { map: '{"a":"x&y\\\\1"}', address: "{{.a}}", expected: "x&y\\\\1" },
])(
  "the builder configuration $map expands the address $address to $expected",
  async ({ map, address, expected }) => {
    const { source, metadata, output, release } = await chaincode(
      `{"address":"${address}","dial_timeout":"10s"}`,
    );
    const env = { CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG: map };
    expect((await tryRun([program("build"), source, metadata, output], { env })).code).toBe(0);
    expect((await tryRun([program("release"), output, release])).code).toBe(0);
    expect(await readFile(join(release, "chaincode", "server", "connection.json"), "utf8")).toBe(
      `{"address":"${expected}","dial_timeout":"10s"}\n`,
    );
  },
);

test("a key that is missing from the builder configuration fails the build and is named in the error", async () => {
  const { source, metadata, output } = await chaincode('{"address":"{{.peername}}:9999"}');
  const built = await tryRun([program("build"), source, metadata, output]);
  expect(built.code).toBe(1);
  expect(built.stderr).toContain('map has no entry for key "peername"');
});

test("release copies the state database's indexes to the release directory", async () => {
  const { source, metadata, output, release } = await chaincode("{}");
  await mkdir(join(source, "META-INF", "statedb", "couchdb"), { recursive: true });
  await tryRun([program("build"), source, metadata, output]);
  await tryRun([program("release"), output, release]);
  expect((await stat(join(release, "statedb", "couchdb"))).isDirectory()).toBe(true);
});

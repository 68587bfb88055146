import { chmodSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import {
  contract,
  type Files,
  minimal,
  sourceProject as project,
} from "../../../test/support/artifacts/chaincode-project.js";
import { secretPlaceholder } from "../../config/errors/redact.js";
import { withDeployedFiles } from "../../config/load.js";
import { comparableSettings } from "../../topology/changes/summary/settings.js";
import { chaincodePackage } from "../../topology/fabric/plan/chaincode/package.js";
import { checkWithPackages } from "../check.js";
import { dockerfileName, readBuildContext } from "../images/build-context.js";

const source = minimal.node;
const index = '{"index": {"fields": [{"size": "desc"}], "partial_filter_selector": {"open": true}}}';
const indexes = "cc/META-INF/statedb/couchdb/indexes";
const prices = { name: "prices", policy: "OR('Org1MSP.member')" };

describe("the ID of a build", () => {
  test.each<{ change: string; files?: Files; chaincode?: object; references?: object; same: boolean }>([
    { change: "another checkout", same: true },
    {
      change: "local build output",
      files: { "cc/node_modules/a/b.js": "", "cc/dist/a.js": "", "cc/.git/HEAD": "" },
      same: true,
    },
    { change: "another builder", chaincode: { build: { server: "p1", network: "host" } }, same: true },
    { change: "an edit", files: { "cc/index.js": "two" }, same: false },
    { change: "an empty file", files: { "cc/lib/a.js": "" }, same: false },
    { change: "a build argument", chaincode: { build: { args: { A: "1" } } }, same: false },
    { change: "a base image", references: { "base-node": "registry.bank.internal/node:24" }, same: false },
    {
      change: "a Dockerfile",
      chaincode: { build: { dockerfile: "../Dockerfile" } },
      files: { Dockerfile: "" },
      same: false,
    },
  ])("after $change is the same: $same", async ({ files, chaincode, references, same }) => {
    const [before, after] = await Promise.all([
      project(source).id(),
      project({ ...source, ...files }, chaincode, { references }).id(),
    ]);
    expect(after).toMatch(/^[0-9a-f]{12}$/);
    expect(after === before).toBe(same);
  });

  test.each([
    { file: "notes.md", counts: false },
    { file: "tmp/other.txt", counts: false },
    { file: "tmp/keep.txt", counts: true },
    { file: "META-INF/statedb/a.json", counts: true },
  ])("with a .dockerignore, depends on $file: $counts", async ({ file, counts }) => {
    const files = { ...source, "cc/.dockerignore": "*.md\r\ntmp\r\n!tmp/keep.txt\r\nMETA-INF\r\n" };
    expect((await project(files).id()) !== (await project({ ...files, [`cc/${file}`]: "" }).id())).toBe(
      counts,
    );
  });

  test("depends on the executable bit and on links, but not on times, the umask or a link's target file", async () => {
    const { directory, id } = project({ ...source, outside: "one" });
    const file = join(directory, "cc/index.js");
    const ids = [await id()];
    for (const change of [
      () => utimesSync(file, 1, 1),
      () => chmodSync(file, 0o600),
      () => chmodSync(file, 0o700),
      () => symlinkSync("../outside", join(directory, "cc/link")),
      () => writeFileSync(join(directory, "outside"), "two"),
    ]) {
      change();
      ids.push(await id());
    }
    expect(ids.map((one) => ids.indexOf(one))).toEqual([0, 0, 0, 3, 4, 4]);
  });
});

test.each([
  { type: "go", memoryMiB: 128 },
  { type: "node", memoryMiB: 256 },
  { type: "maven", memoryMiB: 512 },
  { type: "gradle", memoryMiB: 512 },
] as const)("a path to a $type source is enough, and gets $memoryMiB MiB", async ({ type, memoryMiB }) => {
  const { valid } = await project(minimal[type]).check();
  const service = valid?.plan.services.find(({ role }) => role === "chaincode");
  expect(service?.limits).toMatchObject({ memoryMiB });
  // Without an init process, Node.js ignores SIGTERM.
  expect(service?.options?.init).toBe(type === "node" || undefined);
  expect(valid?.plan.networks.fabric?.channels[0]?.chaincodes).toMatchObject([
    { version: "1.0", policy: "/Channel/Application/Endorsement" },
  ]);
});

test("index files and a collections file are used as they are", async () => {
  const stated = { ...prices, memberOnlyRead: true, memberOnlyWrite: false };
  const files = {
    ...source,
    [`${indexes}/size.json`]: index,
    [`${indexes}/size.json.bak`]: "ignored",
    ".gitignore": "*.bak",
    "private.json": JSON.stringify([stated], null, "\t"),
  };
  const { valid } = await project(files, { collectionsFile: "private.json" }).check();
  const [chaincode] = valid?.plan.networks.fabric?.channels[0]?.chaincodes ?? [];
  expect(chaincode?.collections).toEqual([stated]);
  expect(gunzipSync(chaincodePackage(chaincode?.package ?? expect.unreachable()).bytes).toString()).toContain(
    index,
  );
});

test.each<{ at: string; message: string; files?: Files; chaincode?: object }>([
  { at: "mycc.path", message: "no such directory", chaincode: { path: "other" } },
  { at: "mycc.path", message: "no such directory", chaincode: { path: "cc/index.js" } },
  { at: "mycc.path", message: "has no go.mod or", files: { "lib/a": "" }, chaincode: { path: "lib" } },
  { at: "mycc.path", message: "this is the project directory", chaincode: { path: "." } },
  { at: "mycc.path", message: "has no pom.xml", chaincode: { build: { type: "maven" } } },
  { at: "mycc.path", message: "neither a source directory nor an image", chaincode: { path: undefined } },
  {
    at: "mycc.path",
    message: "prebuilt image is also set",
    chaincode: { image: "registry.bank.internal/cc:1" },
  },
  { at: "mycc.path", message: "not a CouchDB index", files: { [`${indexes}/a.json`]: "{}" } },
  { at: "mycc.path", message: "not a CouchDB index", files: { "cc/META-INF/statedb/couchdb/a.json": index } },
  { at: "build.dockerfile", message: "no such file", chaincode: { build: { dockerfile: "Dockerfile" } } },
  { at: "build.server", message: "unknown server", chaincode: { build: { server: "p9" } } },
  {
    at: "args.TOKEN",
    message: "cannot hold a secret",
    chaincode: { build: { args: { TOKEN: secretPlaceholder } } },
  },
  {
    at: "args.GOPROXY",
    message: "cannot hold a secret",
    chaincode: { build: { args: { GOPROXY: "https://a:b@nexus" } } },
  },
  { at: "collectionsFile", message: "cannot be read", chaincode: { collectionsFile: "c.json" } },
  {
    at: "collectionsFile",
    message: "not valid JSON",
    files: { "c.json": "[" },
    chaincode: { collectionsFile: "c.json" },
  },
  {
    at: "collectionsFile",
    message: "also set",
    chaincode: { collectionsFile: "c.json", collections: [prices] },
  },
  {
    at: "c.json:[0].blockToLiv",
    message: "unknown key",
    files: { "c.json": JSON.stringify([{ ...prices, blockToLiv: 1 }]) },
    chaincode: { collectionsFile: "c.json" },
  },
])("one error at $at: $message", async ({ at, message, files, chaincode }) => {
  const { findings } = await project({ ...source, ...files }, chaincode).check();
  expect(findings.filter(({ severity }) => severity === "error")).toMatchObject([
    { path: expect.stringContaining(at), message: expect.stringContaining(message) },
  ]);
});

test.each<Files>([{}, { "cc/README.md": "" }, { ...source, [`${indexes}/size.json`]: "{" }])(
  "a deployed chaincode is planned with the same services if its source is only %j",
  async (files) => {
    const names = async (present: Files) =>
      (await project(present).check({ "mycc.mychannel": "0123456789ab" })).valid?.plan.services.map(
        ({ name }) => name,
      );
    expect(await names(files)).toEqual((await names({ ...source, [`${indexes}/size.json`]: index })) ?? []);
  },
);

test.each(["", "{}", '[{ "name": 1 }]'])(
  "a deployed stack keeps its plan if its collections file becomes %j",
  async (text) => {
    const { directory, load, write, check } = project(
      { ...source, "c.json": JSON.stringify([prices]) },
      { collectionsFile: "c.json" },
    );
    const { plan, settings } = (await check()).valid ?? expect.unreachable();
    write({ "c.json": text });
    const planWith = async (deployed: unknown) =>
      (await checkWithPackages(withDeployedFiles(load(), deployed), directory, "package")).valid?.plan;
    expect(await planWith(comparableSettings(settings, {}))).toEqual(plan);
    expect(await planWith(undefined)).toBeUndefined();
  },
);

test("a linked META-INF is refused", async () => {
  const { directory, check } = project({ ...source, "linked/statedb/couchdb/indexes/size.json": index });
  symlinkSync("../linked", join(directory, "cc/META-INF"));
  expect((await check()).findings).toContainEqual(
    expect.objectContaining({ remedy: "replace the link with a copy" }),
  );
});

test("a context omits the project directory and .env files", async () => {
  const { directory } = project({ ...source, "cc/.env": "", "cc/deploy/id_ed25519": "" });
  const context = { directory: "..", dockerfile: { text: "" }, ignore: [], include: [] };
  const files = await readBuildContext(join(directory, "cc/deploy"), context);
  expect(files.map(({ name }) => name)).toEqual([dockerfileName, "index.js", "package.json"]);
});

test("a source whose Dockerfile would need a line break in a path is refused", async () => {
  const files = {
    "cc/a\nb/package.json": contract({}, { shared: "file:../shared" }),
    "cc/a\nb/index.js": "",
    "cc/shared/package.json": "{}",
  };
  const { findings } = await project(files, { path: "cc/a\nb" }).check();
  expect(findings.filter(({ severity }) => severity === "error")).toMatchObject([{ remedy: "rename it" }]);
});

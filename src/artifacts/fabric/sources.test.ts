import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  contract,
  type Files,
  minimal,
  sourceProject,
} from "../../../test/support/artifacts/chaincode-project.js";
import { comparableSettings } from "../../topology/changes/summary/settings.js";
import { readBuildContext } from "../images/build-context.js";

const { go, node, maven, gradle } = minimal;
const empty = (names: string): Files => Object.fromEntries(names.split(" ").map((name) => [name, ""]));
const pom = (text: string) => ({ "cc/pom.xml": `maven-shade-plugin ${text}` });
const script = (text: string) => ({ "cc/build.gradle": `shadowJar\n${text}` });
const wrapper = (version: string) => ({
  "cc/gradle/wrapper/gradle-wrapper.properties": `distributionUrl=https\\://example.com/gradle-${version}-bin.zip`,
});
const manifest = (more: object, dependencies = {}) => ({ "cc/package.json": contract(more, dependencies) });
const main = (code: string) => ({ "cc/main.go": `package main\n${code}` });

async function contextOf({ directory, build }: ReturnType<typeof sourceProject>) {
  const [dockerfile, ...files] = await readBuildContext(directory, (await build()).context);
  return { dockerfile: String(dockerfile?.content), names: files.map(({ name }) => name).join(" ") };
}

test.each<[string, string, Files]>([
  ["base-go", "golang:1.26", { ...go, "cc/go.mod": "go 1.9" }],
  ["base-go-1-27", "golang:1.27", { ...go, "cc/go.mod": "go 1.27.1" }],
  ["base-go-1-28", "golang:1.28", { ...go, "cc/go.mod": "go 1.24\ntoolchain go1.28.0" }],
  ["base-node", "node:22-bookworm-slim", manifest({ engines: { node: ">=8" } })],
  ["base-node-24", "node:24-slim", manifest({ engines: { node: ">=23" } })],
  ["base-node-20", "node:20-slim", { ...manifest({ engines: { node: ">=8" } }), "cc/.nvmrc": "v20.1.0\n" }],
  ["base-node", "node:22-bookworm-slim", { ...node, "cc/.nvmrc": "20", ".gitignore": ".nvmrc" }],
  ["base-maven", "maven:3.9-eclipse-temurin-21", maven],
  [
    "base-maven-11",
    "maven:3.9-eclipse-temurin-11",
    pom("<source>1.8</source><!-- <release>17</release> -->"),
  ],
  ["base-maven-25", "maven:3.9-eclipse-temurin-25", pom(`<jdk>24</jdk><release>\${jdk}</release>`)],
  ["base-gradle", "gradle:9-jdk21", gradle],
  ["base-gradle-9-jdk17", "gradle:9-jdk17", script("sourceCompatibility = JavaVersion.VERSION_1_8")],
  [
    "base-gradle-8-6-jdk11",
    "gradle:8.6-jdk11",
    { ...script("JavaLanguageVersion.of(11)"), ...wrapper("8.6") },
  ],
  ["base-gradle-7-6-jdk17", "gradle:7.6-jdk17", { ...gradle, ...wrapper("7.6.4") }],
  ["base-gradle-8-14-jdk11", "gradle:8.14-jdk11", script("JavaLanguageVersion.of(11)")],
  ["base-gradle-9-jdk17", "gradle:9-jdk17", script("jvmToolchain(11) foojay-resolver")],
  [
    "base-gradle-6-9-jdk11",
    "gradle:6.9-jdk11",
    script("id 'com.github.johnrengelman.shadow' version '5.1.0'"),
  ],
  [
    "base-gradle-7-6-jdk17",
    "gradle:7.6-jdk17",
    script('id("com.github.johnrengelman.shadow") version "7.1.2"'),
  ],
  ["base-gradle-8-14-jdk21", "gradle:8.14-jdk21", script("id 'com.github.johnrengelman.shadow'")],
])("the source selects %s, %s", async (name, image, files) => {
  const { bases } = await sourceProject(files).build();
  expect(bases.BUILDER).toEqual({ name, reference: `docker.io/library/${image}` });
});

test.each<{ what: string; files: Files; path?: string; shipped: string }>([
  {
    what: "no .env file, whatever the patterns say",
    files: { ...go, ...empty("cc/.env.local cc/a/.envrc"), "cc/.dockerignore": "!.env.local" },
    shipped: ".dockerignore go.mod main.go",
  },
  {
    what: "what the nearest .gitignore includes",
    files: {
      ...go,
      ...empty("cc/a.log cc/keep.log cc/out/a cc/out/b.log cc/key cc/META-INF/a.log"),
      ".gitignore": "*.log\r\nout/\r\n/cc/key",
      "cc/.gitignore": "!keep.log\n!out/",
    },
    shipped: "go.mod keep.log main.go out/a",
  },
  {
    what: "a source that the project ignores",
    files: { ...go, ".gitignore": "*" },
    shipped: "go.mod main.go",
  },
  {
    what: "files that only the operator's Git or another directory ignores",
    files: { ...go, ".git/info/exclude": "*.go", "../.gitignore": "*.go" },
    shipped: "go.mod main.go",
  },
  {
    what: "only Go's ignored vendor directory",
    files: {
      ...go,
      ...empty("cc/vendor/modules.txt cc/vendor/a.log cc/vendor/.env cc/ui/vendor/a"),
      ".gitignore": "vendor/\n*.log",
    },
    shipped: "go.mod main.go vendor/a.log vendor/modules.txt",
  },
  {
    what: "a replaced Go module",
    files: {
      ...go,
      ...empty("lib/go.mod other/go.mod"),
      "cc/go.mod": "replace (\na => ../lib\n// b => ../other\n)",
    },
    shipped: "cc/go.mod cc/main.go lib/go.mod",
  },
  {
    what: "the imported modules of a Go workspace",
    files: {
      ...go,
      ...main('import "a.b/lib/util"'),
      ...empty("lib/a.go app/a.go"),
      "lib/go.mod": "module a.b/lib",
      "app/go.mod": "module a.b/app",
      "go.work": "use (\n./cc\n./lib\n./app\n)",
    },
    shipped: "app/go.mod cc/go.mod cc/main.go go.work lib/a.go lib/go.mod",
  },
  {
    what: "no ignored Go workspace",
    files: { ...go, "go.work": "use ./cc\nuse ./lib", ".gitignore": "go.work" },
    shipped: "go.mod main.go",
  },
  {
    what: "the module of a main package",
    files: { ...go, "cc/cmd/a.go": "package main" },
    path: "cc/cmd",
    shipped: "cmd/a.go go.mod main.go",
  },
  {
    what: "a linked package",
    files: {
      ...manifest({}, { a: "file:../lib" }),
      "lib/package.json": "{}",
      ...empty("lib/node_modules/a lib/dist/a"),
    },
    shipped: "cc/package.json lib/dist/a lib/package.json",
  },
  {
    what: "only the needed packages of a workspace",
    files: {
      ...manifest({}, { a: "*" }),
      ...empty("package-lock.json tsconfig.json id_ed25519"),
      "package.json": '{"workspaces": ["cc", "./libs/*"]}',
      "libs/a/package.json": '{"name": "a"}',
      "libs/b/package.json": '{"name": "b"}',
    },
    shipped: "cc/package.json libs/a/package.json package-lock.json package.json tsconfig.json",
  },
  {
    what: "an included Gradle build",
    files: {
      ...gradle,
      "cc/settings.gradle": "includeBuild '../lib'",
      ...empty("lib/build.gradle lib/build/a"),
    },
    shipped: "cc/build.gradle.kts cc/settings.gradle lib/build.gradle",
  },
])("a build receives $what", async ({ files, path = "cc", shipped }) => {
  expect((await contextOf(sourceProject(files, { path }))).names).toBe(shipped);
});

test("the .gitignore above a project and its source applies, unless it is the operator's global one", async () => {
  const project = sourceProject(
    { "../cc/package.json": contract(), "../cc/a.log": "", "../.gitignore": "*.log" },
    { path: "../cc" },
  );
  expect((await contextOf(project)).names).toBe("package.json");
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("HOME", join(project.directory, ".."));
  expect((await contextOf(project)).names).toBe("a.log package.json");
});

test.each<[RegExp, Files]>([
  [/go mod download/, go],
  [/npm ci --ignore-scripts/, { ...node, "cc/package-lock.json": "{}" }],
  [
    /npm install --ignore-scripts/,
    { ...node, "cc/package-lock.json": "{}", ".gitignore": "package-lock.json" },
  ],
  [/pnpm@8.* --frozen-lockfile --ignore-scripts/, { ...node, "cc/pnpm-lock.yaml": "lockfileVersion: '6.0'" }],
  [/yarn@1.* --frozen-lockfile --ignore-scripts/, { ...node, "cc/yarn.lock": "# yarn lockfile v1" }],
  [
    /cli-dist@4\.5\.0 .*skip-build --immutable/,
    { ...manifest({ packageManager: "yarn@4.5.0+sha1.0" }), ...empty("cc/yarn.lock cc/package-lock.json") },
  ],
  [/mvn .* package/, maven],
  [/gradle .* shadowJar/, gradle],
])("%s runs before the source is copied", async (command, files) => {
  const { dockerfile } = await contextOf(sourceProject({ ...files, "cc/src/Edited.java": "" }));
  expect(dockerfile.slice(0, dockerfile.search(/^COPY (\. |\["\."|\["src)/m))).toMatch(command);
});

const api = (version: string) => ({
  "cc/go.mod": `require github.com/hyperledger/fabric-contract-api-go ${version}`,
});
const shim = (version: string) =>
  pom(`<v>${version}</v><artifactId>fabric-chaincode-shim</artifactId><version>\${v}</version>`);
const locked = (version: string) => ({
  "cc/yarn.lock": `# yarn lockfile v1\nfabric-shim@^2.0.0:\n  version "${version}"`,
});

test.each<[string, Files, Files]>([
  [
    "replace shim.Start",
    { ...go, ...main("shim.Start(cc) // shim.ChaincodeServer") },
    main("shim.ChaincodeServer{Disabled: true}"),
  ],
  ["import shim from", { ...go, ...main('"github.com/hyperledger/fabric/core/chaincode/shim"') }, main("")],
  [
    "@v1.2.2 && go mod tidy -go=1.19",
    {
      ...api("v1.1.1"),
      ...main('"github.com/hyperledger/fabric-contract-api-go/contractapi"'),
      "cc/go.sum": "",
    },
    api("v1.2.2"),
  ],
  ["run go mod tidy", { ...go, ...api("v1.2.2") }, empty("cc/go.sum")],
  ["add a main package", { ...go, "cc/main.go": "package cc" }, main("")],
  ["check the module out", { ...go, "cc/go.mod": "replace a => ../lib", "lib/key": "" }, empty("lib/go.mod")],
  [
    "published version",
    { ...manifest({}, { a: "file:.." }), "package.json": "{}" },
    manifest({}, { a: "1" }),
  ],
  ["npm add fabric-shim", manifest({}, { "fabric-shim": "~1.4.0" }), node],
  ["npm add fabric-shim", { "cc/package.json": "{}" }, node],
  ["yarn add fabric-shim", { ...node, ...locked("2.1.2") }, locked("2.5.8")],
  ["replace shim.start", { ...node, "cc/index.js": "shim.start(cc)" }, { "cc/index.js": "shim.server(cc)" }],
  [
    '"build": "tsc"',
    { ...manifest({ main: "dist/index.js", scripts: { compile: "tsc" } }), ...empty("cc/tsconfig.json") },
    manifest({ main: "dist/index.js", scripts: { build: "tsc" } }),
  ],
  ['"main"', manifest({ main: undefined }), node],
  ["move the credential", { ...node, "cc/.npmrc": "//a/:_authToken=x" }, { "cc/.npmrc": "fund=false" }],
  [
    "move the credential",
    { ...node, "cc/.yarnrc.yml": 'npmAuthToken: "x"' },
    { "cc/.yarnrc.yml": 'npmAuthToken: "$X"' },
  ],
  ["use the complete file", { "cc/package.json": "{" }, node],
  ["write 22 into .nvmrc", manifest({ engines: { node: "^12.16" } }), { "cc/.nvmrc": "22" }],
  ["pnpm install", manifest({ packageManager: "pnpm@10.1.0" }), empty("cc/pnpm-lock.yaml")],
  ["2.5.8", shim("2.4.0"), shim("2.5.8")],
  ["2.5.8", script("'a:fabric-chaincode-shim:2.2.+'"), script("'a:fabric-chaincode-shim:2.+'")],
  [
    "NettyChaincodeServer",
    { ...maven, "cc/A.java": "extends ChaincodeBase" },
    { "cc/A.java": "extends ChaincodeBase NettyChaincodeServer" },
  ],
  ["add maven-shade-plugin", empty("cc/pom.xml"), maven],
  ["toolchain's version to 11", script("jvmToolchain(8)"), script("jvmToolchain(11)")],
  [
    "toolchain's version to 17",
    { ...script("jvmToolchain(11)"), ...wrapper("9.1.0") },
    script("jvmToolchain(17)"),
  ],
  [
    "toolchain's version to 17",
    { ...script("jvmToolchain(21)"), ...wrapper("7.6.4") },
    script("jvmToolchain(17)"),
  ],
  [
    "ContractRouter.main(args)",
    { ...pom("<mainClass>a.App</mainClass>"), "cc/App.java": "new ContractRouter(args).start(args);" },
    { "cc/App.java": "ContractRouter.main(args);" },
  ],
  [
    "set the server's TLSProps",
    { ...go, ...main("shim.ChaincodeServer{CC: cc}") },
    main("shim.ChaincodeServer{CC: cc, TLSProps: shim.TLSProperties{Disabled: true}}"),
  ],
  [
    "remove tlsProps",
    { ...node, "cc/index.js": "shim.server(new A(), { ccid, tlsProps: { disabled: true } })" },
    { "cc/index.js": "shim.server(new A(), { ccid, ...(isTls && { tlsProps: { key } }) })" },
  ],
  [
    '"start": "node lib/server.js"',
    { ...node, "cc/index.js": "shim.start(cc)", "cc/lib/server.js": "shim.server(cc)" },
    manifest({ scripts: { start: "node lib/server.js" } }),
  ],
  [
    "from cc/.dockerignore",
    { ...node, ...empty("cc/tsconfig.json cc/src/index.ts"), "cc/.dockerignore": "*\n!dist\n!package.json" },
    empty("cc/.dockerignore"),
  ],
  ["5.6.4", { ...gradle, ...wrapper("4.10.3") }, wrapper("5.6.4")],
  [
    "in a .gitignore",
    { ...go, ...empty("../.git/HEAD cc/a.key"), "../.gitignore": "*.key" },
    { "cc/.gitignore": "*.key" },
  ],
])("a source is refused until the remedy %s is applied", async (remedy, files, corrected) => {
  const { check, write } = sourceProject(files);
  const errors = async () => (await check()).findings.filter(({ severity }) => severity === "error");
  expect(await errors()).toMatchObject([{ rule: "image-build", remedy: expect.stringContaining(remedy) }]);
  write(corrected);
  expect(await errors()).toEqual([]);
});

test.each<[string, string, Files]>([
  ["cc", "cc/cmd", { "cc/go.mod": "", "cc/cmd/a.go": "package main" }],
  ["cc/a", "cc", { ...pom("<module>a</module>"), "cc/a/pom.xml": "<parent>" }],
  [
    "cc/a",
    "cc",
    { "cc/settings.gradle.kts": 'include("a")', "cc/a/build.gradle.kts": 'kotlin("jvm")\nshadowJar' },
  ],
])("the path %s is corrected to %s", async (wrong, path, files) => {
  const { findings } = await sourceProject(files, { path: wrong }).check();
  expect(findings.map(({ remedy }) => remedy?.split(",")[0])).toContain(`set path to ${path}`);
  expect((await sourceProject(files, { path }).check()).valid).toBeDefined();
});

test("what a source declares is not a changed setting", () => {
  const [before, after] = ["go 1.26", "go 1.27"].map((text) => {
    const { settings } = sourceProject({ ...go, "cc/go.mod": text }).load();
    return settings && comparableSettings(settings, {});
  });
  expect(after).toEqual(before ?? {});
});

test("a source behind a symbolic link is refused, because the link would defeat the exclusions", async () => {
  const { directory, check } = sourceProject(node, { path: "link" });
  symlinkSync("cc", `${directory}/link`);
  expect((await check()).findings).toContainEqual(
    expect.objectContaining({ remedy: "name the link's target instead" }),
  );
});

test("another Pulumi project in a source is not shipped", async () => {
  expect(await sourceProject({ ...node, ...empty("cc/prod/Pulumi.yaml cc/prod/key") }).id()).toBe(
    await sourceProject(node).id(),
  );
});

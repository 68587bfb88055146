import { expect, test } from "vitest";
import {
  contract,
  type Files,
  minimal,
  sourceProject,
} from "../../../test/support/artifacts/chaincode-project.js";
import { emptyStatus } from "../../state/status.js";
import { updateRefusals } from "../../topology/rules/updates.js";

type Project = ReturnType<typeof sourceProject>;

/** Returns what `validate` reports about the chaincode's source. */
async function findingsOf({ check }: Project) {
  const { findings, valid, packages } = await check();
  const refusals = valid ? updateRefusals({ ...valid, packages, written: {}, status: emptyStatus }) : [];
  return [...findings, ...refusals].filter(({ path }) => path.endsWith("mycc.path"));
}

async function dockerfileOf({ build }: Project) {
  const { dockerfile } = (await build()).context;
  return "text" in dockerfile ? dockerfile.text : "";
}

const lock = (versions: Record<string, string>) => ({
  "cc/package-lock.json": JSON.stringify(
    {
      packages: Object.fromEntries(
        Object.entries(versions).map(([name, version]) => [`node_modules/${name}`, { version }]),
      ),
    },
    null,
    2,
  ),
});
const go = (code: string) => ({ ...minimal.go, "cc/main.go": `package main\n${code}` });
const node = (code: string) => ({ "cc/package.json": contract(), ...lock({}), "cc/index.js": code });
const java = (code: string) => ({ ...minimal.maven, "cc/App.java": code });

const goServer = (id = 'os.Getenv("CHAINCODE_ID")', address = 'os.Getenv("CHAINCODE_SERVER_ADDRESS")') =>
  `s := &shim.ChaincodeServer{CCID: ${id}, Address: ${address}, TLSProps: shim.TLSProperties{Disabled: true}}`;
const nodeServer = (id = "process.env.CHAINCODE_ID", more = ', "grpc.max_receive_message_length": -1') =>
  `shim.server(cc, { ccid: ${id}, address: process.env.CHAINCODE_SERVER_ADDRESS${more} }).start()`;
const contractApi = (version: string) => ({
  "cc/go.mod": `require github.com/hyperledger/fabric-contract-api-go ${version}`,
  "cc/go.sum": "",
});
const eitherMode = (server: string) =>
  go(`import "github.com/hyperledger/fabric-contract-api-go/contractapi"
cc, err := contractapi.NewChaincode(c)
if os.Getenv("EXTERNAL") == "true" {\n${server}\n} else {\ncc.Start()\n}`);
const cgo = 'package main\n// int twice(int n);\nimport "C"\n';

test.each<[string, Files]>([
  ["the names of a tutorial", go(goServer('os.Getenv("CHAINCODE_CCID")', 'os.Getenv("CHAINCODE_ADDRESS")'))],
  ["the names of an operator", go(goServer('env("CORE_CHAINCODE_ID")', 'env("CORE_CHAINCODE_ADDRESS")'))],
  ["a port", go(goServer(undefined, '":" + os.Getenv("CHAINCODE_SERVER_PORT")'))],
  ["computed names", go(`viper.AutomaticEnv()\n${goServer('viper.GetString("id")')}`)],
  [
    "a package that reads the ID",
    { ...go(`import "cc/conf"\n${goServer("conf.ID")}`), "cc/conf/a.go": 'package conf\n"CHAINCODE_ID"' },
  ],
  [
    "a server that the contract API makes unnecessary",
    { ...eitherMode(goServer('"id"')), ...contractApi("v1.2.2") },
  ],
  [
    "cgo in a package that it does not import",
    { ...minimal.go, "cc/tools/a.go": cgo.replace("main", "tools") },
  ],
  ["cgo and a fallback", { ...minimal.go, "cc/a.go": cgo, "cc/b.go": "//go:build !cgo\npackage main" }],
  ["cgo behind a build tag", { ...minimal.go, "cc/a.go": `//go:build pkcs11\n${cgo}` }],
  ["a Node.js server", node(nodeServer("process.env.CHAINCODE_CCID"))],
  ["the Java shim's settings", java("new NettyChaincodeServer(cc, cc.getChaincodeServerConfig())")],
  ["a Java server's port", java('new NettyChaincodeServer(cc, on(System.getenv("CHAINCODE_SERVER_PORT")))')],
])("a chaincode with %s has no finding", async (_, files) => {
  expect(await findingsOf(sourceProject(files))).toEqual([]);
});

const withApi = { "cc/package.json": contract({}, { "fabric-contract-api": "^2.5.0" }) };

test.each<[rule: string, found: string, remedy: string, files: Files, corrected: Files]>([
  [
    "error chaincode-variables",
    "cc/main.go, which reads MY_ID, BIND",
    "set the server's CCID to os.Getenv(\"CHAINCODE_ID\"), and set the server's Address",
    go(goServer('os.Getenv("MY_ID")', 'os.Getenv("BIND")')),
    go(goServer()),
  ],
  [
    "error chaincode-variables",
    "cc/main.go, which reads CHAINCODE_ID",
    "in that file, set the server's Address",
    go(`// CHAINCODE_SERVER_ADDRESS\n${goServer(undefined, '"0.0.0.0:9999"')}`),
    go(goServer()),
  ],
  [
    "error chaincode-variables",
    "reads PACKAGE_ID",
    "ccid to process.env.CHAINCODE_ID",
    node(nodeServer("process.env.PACKAGE_ID")),
    node(nodeServer()),
  ],
  [
    "error chaincode-variables",
    "cc/App.java, which reads PORT",
    "pass getChaincodeServerConfig()",
    java('new NettyChaincodeServer(cc, on(System.getenv("PORT")))'),
    java("new NettyChaincodeServer(cc, cc.getChaincodeServerConfig())"),
  ],
  [
    "warning chaincode-message-size",
    "cc/index.js",
    'add "grpc.max_receive_message_length": -1',
    node(nodeServer(undefined, "")),
    node(nodeServer()),
  ],
  [
    "warning chaincode-message-size",
    "fabric-shim 2.5.3",
    "npm add fabric-shim@2.5.8",
    { ...node(""), ...lock({ "fabric-shim": "2.5.3" }) },
    lock({ "fabric-shim": "2.5.4" }),
  ],
  [
    "warning chaincode-message-size",
    "fabric-shim 2.2.2",
    "npm add fabric-shim@2.5.8 fabric-contract-api@2.5.8 class-transformer@0.4.0 --save-exact",
    { ...withApi, ...lock({ "fabric-shim": "2.2.2", "class-transformer": "0.3.1" }) },
    lock({ "fabric-shim": "2.5.8", "class-transformer": "0.4.0" }),
  ],
  ["warning chaincode-dependencies", "cc", "npm install --package-lock-only", minimal.node, lock({})],
  [
    "warning chaincode-dependencies",
    "class-transformer 0.4.1 in cc/package-lock.json",
    "npm add --save-exact class-transformer@0.4.0",
    { ...withApi, ...lock({ "class-transformer": "0.4.1" }) },
    lock({ "class-transformer": "0.4.0" }),
  ],
  [
    "warning chaincode-dependencies",
    "class-transformer 0.4.1 in cc/yarn.lock",
    '"resolutions"',
    { ...withApi, "cc/yarn.lock": '# yarn lockfile v1\nclass-transformer@^0.4.0:\n  version "0.4.1"' },
    { "cc/yarn.lock": '# yarn lockfile v1\nclass-transformer@0.4.0:\n  version "0.4.0"' },
  ],
])("%s names %s, until the remedy %s is applied", async (rule, found, remedy, files, corrected) => {
  const project = sourceProject(files);
  expect(
    (await findingsOf(project)).map((one) => [`${one.severity} ${one.rule}`, one.found, one.remedy]),
  ).toEqual([[rule, expect.stringContaining(found), expect.stringContaining(remedy)]]);
  // Backups and repairs compare the build with the deployed one.
  expect(await dockerfileOf(project)).not.toBe("");
  project.write(corrected);
  expect(await findingsOf(project)).toEqual([]);
});

test("a server may have fixed settings if the stack file states its port", async () => {
  expect(await findingsOf(sourceProject(go(goServer(undefined, '":9999"')), { port: 9999 }))).toEqual([]);
});

test.each([
  ["js", "}).start()"],
  ["ts", "} as any).start()"],
])("the remedy for shim.start in a .%s file gives a server without a size limit", async (extension, end) => {
  const file = `cc/index.${extension}`;
  const project = sourceProject({ ...node(""), [file]: "shim.start(cc)" });
  const [{ remedy = "" } = {}] = await findingsOf(project);
  expect(remedy).toContain(`"grpc.max_receive_message_length": -1 ${end}`);
  project.write({ [file]: remedy.replace("replace shim.start(cc) with ", "") });
  expect(await findingsOf(project)).toEqual([]);
});

test.each<[string, Files]>([
  ["cc/native.go", { "cc/native.go": cgo }],
  ["cc/native.go", { "cc/native.go": 'package main\r\nimport (\r\n\t"C"\r\n)\r\n' }],
  ["cc/lib/a.go", { ...go('import "cc/lib"'), "cc/lib/a.go": cgo.replace("main", "lib") }],
])("cgo in %s needs a Dockerfile", async (found, native) => {
  const files = { ...minimal.go, ...native, "cc/Dockerfile": "" };
  expect(await findingsOf(sourceProject(files))).toMatchObject([
    { severity: "error", found, remedy: expect.stringContaining("build.dockerfile") },
  ]);
  expect(await findingsOf(sourceProject(files, { build: { dockerfile: "Dockerfile" } }))).toEqual([]);
});

const client = "shim.Start(cc)";

test.each<[string | undefined, Files]>([
  [
    "RUN_CCAAS=true",
    go(`if os.Getenv("RUN_CCAAS") == "true" {\nerr = runCCaaS()\n} else {\n${client}\n}\n${goServer()}`),
  ],
  ["EXTERNAL=true", { ...eitherMode(goServer()), ...contractApi("v1.1.1") }],
  [
    "MODE=external",
    go(
      `mode := os.Getenv("MODE")\nif mode == "peer" {\n${client}\n} else if mode == "external" {\n${goServer()}\n}`,
    ),
  ],
  [
    "MODE=server",
    go(
      `const key = "MODE"\nconst own = "server"\nif mode := os.Getenv(key); mode != own {\nreturn ${client}\n}\n${goServer()}`,
    ),
  ],
  [
    "SERVICE=1",
    go(`isService := getEnv("SERVICE", "0") == "1"\nif isService {\n${goServer()}\nreturn\n}\n${client}`),
  ],
  ["EXTERNAL=true", node(`if (process.env.EXTERNAL) {\n${nodeServer()}\n} else {\nshim.start(cc)\n}`)],
  ["MODE=ccaas", node(`if (process.env.MODE === 'ccaas') {\n${nodeServer()}\n} else {\nshim.start(cc)\n}`)],
  [undefined, go(`if os.Getenv("DEV") == "true" {\n${client}\n} else {\n${goServer()}\n}`)],
  [undefined, go(`if os.Getenv("CHAINCODE_ADDRESS") != "" {\n${goServer()}\n} else {\n${client}\n}`)],
  [
    undefined,
    go(
      `if os.Getenv("METRICS") == "on" {\nstartServer()\n}\nif isService() {\n${goServer()}\n} else {\n${client}\n}`,
    ),
  ],
])("the image selects the server of a chaincode with two modes: %s", async (setting, files) => {
  const fromWindows = Object.entries(files).map(([name, text]) => [
    name,
    `\uFEFF${text.replaceAll("\n", "\r\n")}`,
  ]);
  for (const saved of [files, Object.fromEntries(fromWindows)])
    expect(/\nENV (\w+=\w+)\n$/.exec(await dockerfileOf(sourceProject(saved)))?.[1]).toBe(setting);
});

test("a Node.js chaincode with its own server starts with its script", async () => {
  const files = { "cc/package.json": contract({ scripts: { start: "node a.js" } }), "cc/a.js": nodeServer() };
  expect(await dockerfileOf(sourceProject(files))).toContain('"exec node a.js"');
});

// A new ID gives every such chaincode a new package ID, which needs an upgrade step in CHANGELOG.md.
test.each([
  ["go", "986301966c59"],
  ["node", "43397d2395b8"],
  ["maven", "96fb754ef34c"],
  ["gradle", "52f2a5f15de2"],
] as const)("an unchanged %s source has the build ID %s", async (type, id) => {
  expect(await sourceProject(minimal[type]).id()).toBe(id);
});

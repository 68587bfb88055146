// @module-tag full
/** Builds chaincodes on Fabric's real shims, and starts each in one container with its planned variables. The peer is a stub. */

import { randomUUID } from "node:crypto";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ensureImages } from "../../dev/lab/images/build.js";
import { buildImage } from "../../src/actions/images/build.js";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { run, tryRun } from "../../src/runtime/process.js";
import { type Files, sourceProject } from "../support/artifacts/chaincode-project.js";
import { callAsPeer } from "./support/chaincode-peer.js";

/** Twice gRPC's default limit. */
const large = "x".repeat(8 * 1024 ** 2);

function project(files: Files) {
  const created = sourceProject(files, {}, { archives: cachePath("images") });
  onTestFinished(() => rmSync(created.directory, { recursive: true }));
  const source = join(created.directory, "cc");
  const reference = `consortium.invalid/test:${randomUUID()}`;
  onTestFinished(async () => void (await tryRun(["docker", "rmi", reference])));

  async function build() {
    const planned = await created.build();
    const context = { ...planned.context, directory: source };
    const architecture = process.arch === "arm64" ? "arm64" : "amd64";
    const spec = { name: "mycc", reference, architecture, servers: [] };
    await buildImage.run({ ...spec, build: { ...planned, context, network: "host" } }, {});
  }

  /** Starts the image, and returns a function that calls it. */
  async function start() {
    const service = (await created.check()).valid?.plan.services.find(({ role }) => role === "chaincode");
    const { env, limits } = service ?? expect.unreachable();
    const variables = Object.entries(env).map((entry) => `--env=${entry.join("=")}`);
    const options = ["--cap-drop=ALL", `--memory=${limits.memoryMiB}m`, ...variables];
    const id = (await run(["docker", "run", "--detach", ...options, reference])).trim();
    onTestFinished(async () => void (await run(["docker", "rm", "--force", id])));
    const format = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
    const host = (await run(["docker", "inspect", "--format", format, id])).trim();
    return async (...args: string[]) => {
      const { packageId, text } = await callAsPeer(`${host}:${env.CHAINCODE_SERVER_PORT}`, args).catch(
        async (cause) => {
          const { stdout, stderr } = await tryRun(["docker", "logs", id]);
          throw new Error(`the call failed:\n${stdout}${stderr}`, { cause });
        },
      );
      expect(packageId).toBe(env.CHAINCODE_ID);
      return text;
    };
  }

  const remedies = async () =>
    (await created.check()).findings
      .filter(({ path }) => path.endsWith("mycc.path"))
      .map(({ remedy }) => remedy);
  return { ...created, source, reference, planned: created.build, build, start, remedies };
}

const sample = (...names: string[]) =>
  Object.fromEntries(
    names.map((name) => [`cc/${name}`, readFileSync(checkoutPath("assets/images/mycc", name), "utf8")]),
  );

test("a Go server with other variable names takes a large argument, and has /tmp and root certificates", async () => {
  await ensureImages("go-chaincode", () => {});
  const { build, start } = project({
    ...sample("go.mod", "go.sum"),
    "cc/main.go": `package main
import (
	"crypto/x509"
	"fmt"
	"os"
	"github.com/hyperledger/fabric-chaincode-go/shim"
	"github.com/hyperledger/fabric-protos-go/peer"
)
type probe struct{ shim.Chaincode }
func (probe) Invoke(stub shim.ChaincodeStubInterface) peer.Response {
	_, err := os.CreateTemp("", "")
	roots, _ := x509.SystemCertPool()
	return shim.Success(fmt.Append(nil, len(stub.GetArgs()[0]), err, len(roots.Subjects()) > 0))
}
func main() {
	server := shim.ChaincodeServer{CCID: os.Getenv("CHAINCODE_CCID"), Address: os.Getenv("CHAINCODE_ADDRESS"), CC: probe{}}
	server.TLSProps.Disabled = os.Getenv("CHAINCODE_TLS_DISABLED") == "true"
	panic(server.Start())
}`,
  });
  await build();
  expect(await (await start())(large)).toBe("8388608 <nil> true");
});

test("the sample chaincode's Dockerfile builds with the legacy builder", async () => {
  await ensureImages("go-chaincode", () => {});
  const { planned, source, reference, start } = project(sample("go.mod", "go.sum", "main.go", "Dockerfile"));
  const { reference: builder = "", archived } = (await planned()).bases.BUILDER ?? {};
  await run(["docker", "load", "--input", archived?.archive ?? ""]);
  await run(["docker", "tag", archived?.id ?? "", builder]);
  const options = ["--network=host", `--build-arg=BUILDER=${builder}`, `--tag=${reference}`];
  await run(["env", "DOCKER_BUILDKIT=0", "docker", "build", "--force-rm", ...options, source]);
  expect(await (await start())("query")).toBe("query takes one account");
});

test("after the remedies for an old shim and shim.start, a Node.js chaincode takes a large argument", async () => {
  await ensureImages("node-chaincode", () => {});
  const program = (start: string) => ({
    "cc/index.js": `const shim = require("fabric-shim");
const Invoke = (stub) => {
  require("fs").mkdtempSync(require("os").tmpdir() + "/a");
  return shim.success(Buffer.from([stub.getArgs()[0].length, require("tls").rootCertificates.length > 0].join(" ")));
};
const cc = { Init: () => shim.success(), Invoke };
${start}`,
  });
  const { source, write, remedies, build, start } = project({
    "cc/package.json": JSON.stringify({ dependencies: { "fabric-shim": "2.5.3" } }),
    ...program("shim.start(cc)"),
  });
  const [replacement = ""] = await remedies();
  write(program(replacement.replace("replace shim.start(cc) with ", "")));
  const commands = await remedies();
  expect(commands).toHaveLength(2);
  for (const command of commands)
    await run(["sh", "-c", command.replace("in cc, run: ", "")], { cwd: source });
  expect(await remedies()).toEqual([]);
  await build();
  expect(await (await start())(large)).toBe("8388608 true");
});

test("after the remedy for class-transformer 0.4.1, the contract API returns objects", async () => {
  const { source, write, remedies } = project({ "cc/package.json": "{}" });
  const api = { "fabric-contract-api": "2.5.8", "fabric-shim": "2.5.8" };
  const manifest = (more: object) => ({
    "cc/package.json": JSON.stringify({ main: "a.js", dependencies: api, ...more }),
  });
  write(manifest({ overrides: { "class-transformer": "0.4.1" } }));
  await run(["npm", "install", "--ignore-scripts"], { cwd: source });
  write(manifest({}));
  const script = "new (require('fabric-contract-api').JSONSerializer)().toBuffer({ a: 1 }).toString()";
  const serialize = () => run(["node", "--print", script], { cwd: source });
  expect(await serialize()).toContain("classToPlain is not a function");
  const [remedy = ""] = await remedies();
  await run(["sh", "-c", remedy.replace("in cc, run: ", "")], { cwd: source });
  expect([await serialize(), await remedies()]).toEqual(['{"a":1}\n', []]);
});

test("after the remedy for ChaincodeBase.start, a Java chaincode takes a large argument", async () => {
  await ensureImages("java-chaincode", () => {});
  const program = (start: string) => ({
    "cc/src/main/java/Probe.java": `import org.hyperledger.fabric.shim.*;
public class Probe extends ChaincodeBase {
  public Response init(ChaincodeStub stub) { return null; }
  public Response invoke(ChaincodeStub stub) {
    try { java.io.File.createTempFile("probe", ""); } catch (Exception error) { throw new RuntimeException(error); }
    return ResponseUtils.newSuccessResponse("" + stub.getArgs().get(0).length);
  }
  public static void main(String[] args) throws Exception { Probe cc = new Probe(); ${start}; }
}`,
  });
  const shade = `<properties><maven.compiler.release>21</maven.compiler.release></properties>
<build><plugins><plugin><artifactId>maven-shade-plugin</artifactId><version>3.6.1</version>
<executions><execution><goals><goal>shade</goal></goals><configuration><transformers>
<transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"><mainClass>Probe</mainClass></transformer>
</transformers><filters><filter><artifact>*:*</artifact><excludes><exclude>META-INF/*.SF</exclude></excludes></filter></filters>
</configuration></execution></executions></plugin></plugins></build>`;
  const pom = readFileSync(checkoutPath("dev/lab/images/mycc-java/pom.xml"), "utf8");
  const { write, remedies, build, start } = project({
    "cc/pom.xml": pom.replace("<packaging>pom</packaging>", shade),
    ...program("cc.start(args)"),
  });
  const [remedy = ""] = await remedies();
  write(program(remedy.replace(/.* with /, "")));
  await build();
  expect(await (await start())(large)).toBe("8388608");
});

// @module-tag full
/** Runs the built-in Dockerfiles on local Docker, with the lab's base images and with small stubs instead of Fabric's shims. */

import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { ensureImages } from "../../dev/lab/images/build.js";
import { buildImage } from "../../src/actions/images/build.js";
import { localDocker } from "../../src/actions/images/docker-cli.js";
import { cachePath } from "../../src/runtime/checkout.js";
import { run, tryRun } from "../../src/runtime/process.js";
import { type Files, sourceProject } from "../support/artifacts/chaincode-project.js";

function project(files: Files) {
  const created = sourceProject(files, { build: { memory: "1GiB" } }, { archives: cachePath("images") });
  onTestFinished(() => rmSync(created.directory, { recursive: true }));
  /** Returns the build's output, the commands that were not cached, and what the image prints. */
  async function buildAndRun(network: "host" | "none") {
    const planned = await created.build();
    const context = { ...planned.context, directory: join(created.directory, "cc") };
    const reference = `consortium.invalid/test:${randomUUID()}`;
    onTestFinished(async () => void (await tryRun(["docker", "rmi", reference])));
    const lines: string[] = [];
    const original = localDocker.run;
    const spy = vi.spyOn(localDocker, "run").mockImplementation((words, options) =>
      original(
        words,
        words[0] !== "build"
          ? options
          : {
              ...options,
              onLine(line) {
                lines.push(stripVTControlCharacters(line));
                options?.onLine?.(line);
              },
            },
      ),
    );
    const architecture = process.arch === "arm64" ? "arm64" : "amd64";
    const spec = {
      name: "mycc",
      reference,
      architecture,
      servers: [],
      build: { ...planned, context, network },
    };
    await buildImage.run(spec, {}).finally(() => spy.mockRestore());
    const { stdout, stderr } = await tryRun(["docker", "run", "--rm", "--network=none", reference]);
    const executed = [
      ...lines.join("\n").matchAll(/ : RUN (?:cd \S+ && )?(\w+ \w+).*\n(?! *---> Using cache)/g),
    ].map(([, one]) => one);
    return { lines, executed, printed: (stdout + stderr).trim() };
  }
  return { ...created, buildAndRun };
}

test("an edit of a shared Go module compiles only that module and the chaincode, without a network", async () => {
  await ensureImages("go-chaincode", () => {});
  const shared = (text: string) => ({ "shared/a.go": `package shared\nconst Text = "${text}"` });
  const { directory, write, buildAndRun } = project({
    "cc/go.mod":
      "module cc\ngo 1.21\nrequire golang.org/x/sync v0.10.0\nreplace example.com/shared => ../shared",
    "cc/main.go":
      'package main\nimport ("example.com/shared"; _ "golang.org/x/sync/semaphore")\nfunc main() { println(shared.Text) }',
    "shared/go.mod": "module example.com/shared\ngo 1.21",
    ...shared("first"),
  });
  await run(["go", "-C", join(directory, "cc"), "mod", "tidy"]);
  expect((await buildAndRun("host")).printed).toBe("first");
  const edit = randomUUID();
  write(shared(edit));
  const { lines, executed, printed } = await buildAndRun("none");
  expect(printed).toBe(edit);
  expect(executed).toEqual(["go list", "go build"]);
  expect(lines.filter((line) => /^[\w./]+$/.test(line))).toEqual(["example.com/shared", "cc"]);
});

test("a vendored module for Go 1.13 builds without a network", async () => {
  await ensureImages("go-chaincode", () => {});
  const { directory, buildAndRun } = project({
    "cc/go.mod": "module cc\ngo 1.13\nrequire example.com/lib v1.0.0\nreplace example.com/lib => ../lib",
    "cc/main.go": 'package main\nimport "example.com/lib"\nfunc main() { println(lib.Text) }',
    "lib/go.mod": "module example.com/lib\ngo 1.13",
    "lib/a.go": 'package lib\nconst Text = "vendored"',
  });
  await run(["go", "-C", join(directory, "cc"), "mod", "vendor"]);
  expect((await buildAndRun("none")).printed).toBe("vendored");
});

test("the remedy for an old contract API vendors a newer one, with the Go version that it needs", async () => {
  const api = "github.com/hyperledger/fabric-contract-api-go";
  const { directory, check } = project({
    "cc/go.mod": `module cc\ngo 1.13\nrequire ${api} v1.1.1`,
    "cc/main.go": `package main\nimport "${api}/contractapi"\nfunc main() { contractapi.NewChaincode() }`,
    "cc/vendor/modules.txt": "",
  });
  const findings = (await check()).findings.filter(({ severity }) => severity === "error");
  expect(findings).toMatchObject([{ remedy: expect.stringMatching(/^in cc, run: /) }]);
  const command = findings[0]?.remedy.replace("in cc, run: ", "");
  const list = `go list -mod=vendor -f '{{.Module.Version}} go {{.Module.GoVersion}}' ${api}/contractapi`;
  expect(await run(["sh", "-c", `${command} && ${list}`], { cwd: join(directory, "cc") })).toBe(
    "v1.2.2 go 1.19\n",
  );
  expect((await check()).valid).toBeDefined();
});

test("an edit of a Node.js chaincode installs nothing, and its build has limits and runs no dependency's script", async () => {
  await ensureImages("node-chaincode", () => {});
  const cgroup = "memory.max cpu.max memory/memory.limit_in_bytes cpu/cpu.cfs_quota_us";
  const { directory, write, buildAndRun } = project({
    "package/package.json": JSON.stringify({
      name: "fabric-shim",
      version: "2.5.8",
      bin: { "fabric-chaincode-node": "cli.js" },
      scripts: { install: "exit 1" },
    }),
    "package/cli.js":
      "#!/usr/bin/env node\nconsole.log(require(process.cwd()), ...require('fs').readdirSync('.'))",
    "cc/package.json": JSON.stringify({
      main: "index.js",
      dependencies: { "fabric-shim": "file:../libs/shim.tgz" },
      scripts: { build: `cd /sys/fs/cgroup; echo limits $(cat ${cgroup} 2>/dev/null)` },
    }),
    "cc/index.js": "module.exports = 'first'",
    "cc/.npmrc": "fund=false",
    "libs/shim.tgz": "",
    "cc/.env.local": "TOKEN=secret",
  });
  await run(["tar", "-C", directory, "-czf", join(directory, "libs/shim.tgz"), "package"]);
  await buildAndRun("none");
  const edit = randomUUID();
  write({ "cc/index.js": `module.exports = '${edit}'` });
  const { lines, executed, printed } = await buildAndRun("none");
  expect(printed).toBe(`${edit} index.js node_modules package-lock.json package.json`);
  expect(executed).toEqual(["npm run", "npm prune"]);
  expect(lines).toContainEqual(expect.stringMatching(/^limits 1073741824 100000\b/));
});

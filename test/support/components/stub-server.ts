import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const tools = "sh mkdir chmod cat cp ln rm mv cmp rmdir sleep head tail sed sort tar gzip uname";

/** Runs scripts on a simulated server: a directory with stub commands, and a PATH without this machine's Docker. */
export function stubServer(root: () => string) {
  /** Puts a stub command first on the PATH. It records every call. */
  const stub = (name: string, body: string) =>
    writeFileSync(join(root(), name), `#!/bin/sh\necho "${name} $*" >>${root()}/calls\n${body}\n`, {
      mode: 0o755,
    });
  return {
    stub,
    /** Simulates a running Docker Engine. */
    withEngine() {
      stub("dockerd", "");
      stub("docker", "echo 20.10.24");
    },
    run(script: string) {
      const folder = join(root(), "tools");
      if (!existsSync(folder))
        execFileSync("sh", [
          "-c",
          `mkdir ${folder} && ln -s $(for t in ${tools}; do command -v $t; done) ${folder}`,
        ]);
      const { status, stdout, stderr } = spawnSync("/bin/sh", ["-s"], {
        input: script,
        encoding: "utf8",
        env: { PATH: `${root()}:${root()}/usr/bin:${folder}` },
      });
      return { code: status, out: stdout, error: stderr };
    },
    calls: () => readFileSync(join(root(), "calls"), "utf8").trim().split("\n"),
  };
}

import { execFileSync, spawnSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { removeScript } from "../../src/steps/teardown/remove-script.js";
import { markerHashOf } from "../../src/topology/drift/marker.js";
import { prepareScript } from "./prepare-script.js";

const target = { host: "10.0.1.11", port: 22, user: "root", hostKey: "ssh-ed25519 AAAA" };
const args = { stack: "prod", networkId: "3f9a" };

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "prepare-"));
});
afterEach(() => {
  rmSync(root, { recursive: true });
});

/** Puts a stub command first on the PATH. It records every call in `calls`. */
function stub(name: string, body: string): void {
  writeFileSync(join(root, name), `#!/bin/sh\necho "${name} $*" >>${root}/calls\n${body}\n`);
  chmodSync(join(root, name), 0o755);
}

/** Simulates a running Docker Engine. */
function withEngine(): void {
  stub("dockerd", "");
  stub("docker", "echo 20.10.24");
}

function run(script: string): { code: number | null; out: string; error: string } {
  // Expose only the stubs and basic tools, so that a locally installed Docker is not found.
  const tools = join(root, "tools");
  execFileSync("sh", [
    "-c",
    `mkdir -p ${tools} && for t in sh mkdir chmod cat ln rm mv cmp rmdir sleep; do ln -sf "$(command -v $t)" ${tools}/$t; done`,
  ]);
  const { status, stdout, stderr } = spawnSync("/bin/sh", ["-s"], {
    input: script,
    encoding: "utf8",
    env: { PATH: `${root}:${tools}` },
  });
  return { code: status, out: stdout, error: stderr };
}

const calls = () => readFileSync(join(root, "calls"), "utf8").trim().split("\n");

describe("the server preparation script", () => {
  test("writes the ownership record in a directory that only root can read", () => {
    withEngine();
    expect(run(prepareScript(args, root))).toEqual({ code: 0, out: "ready: Docker 20.10.24\n", error: "" });
    expect(readFileSync(join(root, "var/lib/consortium/prod/owner"), "utf8")).toBe("3f9a\n");
    expect(statSync(join(root, "var/lib/consortium/prod")).mode & 0o777).toBe(0o700);
    expect(statSync(join(root, "var/lib/consortium/prod/formed")).mode & 0o777).toBe(0o700);
  });

  test("changes nothing when it runs a second time", () => {
    withEngine();
    const script = prepareScript({ ...args, registry: "10.0.1.11:5000", registryCaPem: "PEM\n" }, root);
    run(script);
    const ca = join(root, "etc/docker/certs.d/10.0.1.11:5000/ca.crt");
    const before = [statSync(ca).ino, statSync(join(root, "var/lib/consortium/prod/owner")).ino];
    expect(run(script).code).toBe(0);
    expect([statSync(ca).ino, statSync(join(root, "var/lib/consortium/prod/owner")).ino]).toEqual(before);
  });

  test("records checksums of the script and its files, but not of an existing Docker installation", () => {
    withEngine();
    const registry = "10.0.1.11:5000";
    const script = prepareScript({ ...args, registry, registryCaPem: "PEM\n" }, root);
    run(script);
    const stamps = join(root, "var/lib/consortium/prod/stamps");
    const [first, second, ...rest] = readFileSync(join(stamps, "prepare"), "utf8").split("\n");
    expect(first).toBe(`script ${markerHashOf(script, "prepare")}`);
    expect(first).toMatch(/^script [0-9a-f]{64}$/);
    // printf 'PEM\n' | sha256sum
    expect(second).toBe(
      `file a0278171ab77da84cdf84cc11c10e4d8923a3aadc855775d8aae2b6a9333415e ${root}/etc/docker/certs.d/${registry}/ca.crt`,
    );
    expect(rest).toEqual([""]);
    expect(existsSync(join(stamps, "engine"))).toBe(false);
    expect(statSync(stamps).mode & 0o777).toBe(0o700);
  });

  test("records a different checksum when the registry certificate changes", () => {
    const withCa = (registryCaPem: string) =>
      markerHashOf(prepareScript({ ...args, registry: "10.0.1.11:5000", registryCaPem }, root), "prepare");
    expect(withCa("a")).not.toBe(withCa("b"));
  });

  test("rejects a server that belongs to another Pulumi state, and leaves the ownership record unchanged", () => {
    withEngine();
    run(prepareScript({ ...args, networkId: "first" }, root));
    const second = run(prepareScript(args, root));
    expect(second.code).toBe(1);
    expect(second.error).toContain("claimed for stack prod by another state (network first, ours is 3f9a)");
    expect(readFileSync(join(root, "var/lib/consortium/prod/owner"), "utf8")).toBe("first\n");
  });

  test("replaces a registry certificate that changed", () => {
    withEngine();
    const registry = "10.0.1.11:5000";
    run(prepareScript({ ...args, registry, registryCaPem: "old\n" }, root));
    run(prepareScript({ ...args, registry, registryCaPem: "new's\n" }, root));
    expect(readFileSync(join(root, `etc/docker/certs.d/${registry}/ca.crt`), "utf8")).toBe("new's\n");
  });

  test("removes only the old certificate when the registry's address changes", () => {
    withEngine();
    const certificateOf = (registry: string) => join(root, "etc/docker/certs.d", registry, "ca.crt");
    mkdirSync(join(root, "etc/docker/certs.d/theirs:5000"), { recursive: true });
    writeFileSync(certificateOf("theirs:5000"), "theirs\n");
    run(prepareScript({ ...args, registry: "10.0.1.11:5000", registryCaPem: "PEM\n" }, root));
    run(prepareScript({ ...args, registry: "10.0.1.99:5000", registryCaPem: "PEM\n" }, root));
    expect(readdirSync(join(root, "etc/docker/certs.d")).sort()).toEqual(["10.0.1.99:5000", "theirs:5000"]);
    run(prepareScript({ ...args, registry: "10.0.1.99:5000", registryCaPem: "PEM\n" }, root));
    expect(existsSync(certificateOf("10.0.1.99:5000"))).toBe(true);
  });

  test("does not reinstall or reconfigure an existing Docker Engine", () => {
    withEngine();
    stub("apt-get", "");
    run(prepareScript({ ...args, dataRoot: "/data/docker" }, root));
    expect(calls().filter((call) => !call.startsWith("docker "))).toEqual([]);
    expect(existsSync(join(root, "etc/docker/daemon.json"))).toBe(false);
  });

  test("installs a missing Docker Engine, sets its data-root, pins its package and starts it", () => {
    const started = join(root, "started");
    stub("docker", `[ -e ${started} ] && echo 26.1.5`);
    stub("apt-get", "");
    stub("apt-mark", "");
    stub("systemctl", `: >${started}`);
    stub("service", `: >${started}`);
    const done = run(prepareScript({ ...args, dataRoot: "/data/docker" }, root));
    expect(done).toMatchObject({ code: 0, out: "ready: Docker 26.1.5\n" });
    expect(calls().filter((call) => call.startsWith("apt"))).toEqual([
      "apt-get -o DPkg::Lock::Timeout=300 -qq update",
      "apt-get -o DPkg::Lock::Timeout=300 -qq -y install docker.io",
      "apt-mark hold docker.io",
    ]);
    expect(readFileSync(join(root, "etc/docker/daemon.json"), "utf8")).toBe('{"data-root":"/data/docker"}\n');
    const stamp = (name: string) =>
      readFileSync(join(root, "var/lib/consortium/prod/stamps", name), "utf8")
        .split("\n")
        .slice(1);
    expect(stamp("engine")).toEqual(["held docker.io", ""]);
    // printf '{"data-root":"/data/docker"}\n' | sha256sum
    expect(stamp("engine-configuration")).toEqual([
      `file e47208949ea47d326945e695890ce4745aa5e70c5be53bbdbdde7dce2a51d528 ${root}/etc/docker/daemon.json`,
      "",
    ]);
  });

  test("exits without writing the ownership record if the Docker installation fails", () => {
    stub("docker", "exit 1");
    stub("apt-get", "exit 100");
    expect(run(prepareScript(args, root)).code).toBe(100);
    expect(existsSync(join(root, "var/lib/consortium"))).toBe(false);
  });
});

describe("the server cleanup script", () => {
  test("deletes the created files and reports that Docker stays installed", () => {
    withEngine();
    const registry = "10.0.1.11:5000";
    run(prepareScript({ ...args, registry, registryCaPem: "PEM\n" }, root));
    stub("docker", "");
    const removed = run(removeScript({ stack: "prod", registry }, target, root));
    expect(removed).toEqual({
      code: 0,
      out: "Docker's engine stays on this server, with its packages as they are.\n",
      error: "",
    });
    expect(existsSync(join(root, "var/lib/consortium"))).toBe(false);
    expect(existsSync(join(root, "etc/docker/certs.d"))).toBe(false);
  });

  test("does not delete another stack's directory or other registries' certificates", () => {
    withEngine();
    run(prepareScript(args, root));
    run(prepareScript({ ...args, stack: "dev", registry: "other:5000", registryCaPem: "PEM\n" }, root));
    stub("docker", "");
    run(removeScript({ stack: "prod", registry: "10.0.1.11:5000" }, target, root));
    expect(existsSync(join(root, "var/lib/consortium/dev/owner"))).toBe(true);
    expect(existsSync(join(root, "etc/docker/certs.d/other:5000/ca.crt"))).toBe(true);
  });

  // `pulumi up --replace` creates the new resource before it deletes the old one, with the same script.
  test.each([
    { left: "a container", docker: '[ "$1" != ps ] || echo 4f1c' },
    { left: "a stopped container", docker: '[ "$1 $2" != "ps --all" ] || echo 4f1c' },
    { left: "a volume without a container", docker: '[ "$1" != volume ] || echo prod-kafka1-data' },
  ])(
    "deletes nothing if it runs during a resource replacement and the stack still has $left",
    ({ docker }) => {
      withEngine();
      const registry = "10.0.1.11:5000";
      const script = prepareScript({ ...args, registry, registryCaPem: "PEM\n" }, root);
      run(script);
      const directory = join(root, "var/lib/consortium/prod");
      writeFileSync(join(directory, "formed/kafka.json"), "{}");
      run(script);
      stub("docker", docker);
      expect(run(removeScript({ stack: "prod", registry }, target, root))).toEqual({
        code: 0,
        out: "Containers or volumes of stack prod are on this server, so what they need stays, too.\n",
        error: "",
      });
      for (const kept of ["owner", "stamps/prepare", "formed/kafka.json"])
        expect([kept, existsSync(join(directory, kept))]).toEqual([kept, true]);
      expect(existsSync(join(root, `etc/docker/certs.d/${registry}/ca.crt`))).toBe(true);
    },
  );

  test("queries Docker only for its own stack's containers and volumes", () => {
    withEngine();
    run(prepareScript(args, root));
    stub("docker", "");
    rmSync(join(root, "calls"));
    run(removeScript({ stack: "prod" }, target, root));
    expect(calls()).toEqual([
      "docker ps --all --quiet --filter label=consortium.stack=prod",
      "docker volume ls --quiet --filter label=consortium.stack=prod",
    ]);
    expect(existsSync(join(root, "var/lib/consortium"))).toBe(false);
  });

  test("fails and removes nothing when Docker does not respond", () => {
    withEngine();
    run(prepareScript(args, root));
    stub("docker", "echo 'Cannot connect to the Docker daemon' >&2; exit 1");
    const removed = run(removeScript({ stack: "prod" }, target, root));
    expect([removed.code, removed.error]).toEqual([1, "Cannot connect to the Docker daemon\n"]);
    expect(existsSync(join(root, "var/lib/consortium/prod/owner"))).toBe(true);
  });

  test("succeeds when Docker was uninstalled", () => {
    withEngine();
    run(prepareScript(args, root));
    rmSync(join(root, "docker"));
    expect(run(removeScript({ stack: "prod" }, target, root)).code).toBe(0);
    expect(existsSync(join(root, "var/lib/consortium"))).toBe(false);
  });

  test("uses sudo for a non-root user", () => {
    expect(removeScript({ stack: "prod" }, { ...target, user: "deploy" })).toMatch(/\| sudo -n sh -s$/);
  });
});

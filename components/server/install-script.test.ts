import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { stubServer } from "../../test/support/components/stub-server.js";
import { type PrepareArgs, prepareScript } from "./prepare-script.js";

const { stub, run, calls, withEngine } = stubServer(() => root);

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "install-"));
  mkdirSync(join(root, "run/systemd/system"), { recursive: true });
  stub("systemctl", `[ "$1" != start ] || : >${root}/started`);
});
afterEach(() => rmSync(root, { recursive: true }));

const prepare = (args: Partial<PrepareArgs> = {}) =>
  run(prepareScript({ stack: "prod", networkId: "3f9a", user: "root", ...args }, root));
const read = (path: string) => readFileSync(join(root, path), "utf8");
const callsOf = (pattern: RegExp) => calls().filter((call) => pattern.test(call));
const client = () => `[ -e ${root}/started ] && echo 26.1.5`;

function write(path: string, text = ""): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text, { mode: 0o755 });
}

/** Simulates apt with these packages. `install` is what an installation does. */
function withApt(packages: readonly string[], install = ""): void {
  stub("docker", client());
  stub(
    "apt-cache",
    `case $2 in ${packages.join("|")}) echo "  Candidate: 5:26.1.5-1" ;; *) echo "  Candidate: (none)" ;; esac`,
  );
  stub("apt-get", `echo "$https_proxy $no_proxy" >${root}/proxy; case "$*" in *install*) ${install} ;; esac`);
  stub("apt-mark", "");
}

describe("an existing engine", () => {
  beforeEach(() => stub("apt-get", ""));

  test.each([
    { what: "that runs", simulate: withEngine },
    { what: "that runs without a dockerd on the PATH", simulate: () => stub("docker", "echo 27.5.1") },
  ])("$what is neither reinstalled nor reconfigured", ({ simulate }) => {
    simulate();
    expect(prepare({ dataRoot: "/data/docker", docker: { httpProxy: "http://proxy" } }).code).toBe(0);
    expect(callsOf(/^(?!docker )/)).toEqual([]);
    expect(existsSync(join(root, "etc"))).toBe(false);
  });

  test("from a snap is refused, and Docker Engine is installed after its removal", () => {
    withApt(["docker.io"]);
    write("snap/bin/docker");
    expect(prepare()).toMatchObject({ code: 1, error: expect.stringContaining("snap remove docker") });
    expect(callsOf(/^(?!docker )/)).toEqual([]);
    rmSync(join(root, "snap"), { recursive: true });
    expect(prepare()).toMatchObject({ code: 0, out: "ready: Docker 26.1.5\n" });
  });

  test.each([
    { info: "Ubuntu Core 24 /mnt/docker", code: 1 },
    { info: "Ubuntu 24.04 LTS /var/snap/docker/common/var-lib-docker", code: 1 },
    { info: "Ubuntu 24.04 LTS /var/lib/docker", code: 0 },
  ])("from both a snap and a package is refused only if the snap responds: $info", ({ info, code }) => {
    withEngine();
    write("snap/bin/docker");
    stub("docker", `case $1 in info) echo ${info} ;; *) echo 28.4.0 ;; esac`);
    expect(prepare().code).toBe(code);
  });

  test.each([
    {
      what: "without its client",
      simulate: () => stub("dockerd", ""),
      message: "root has no docker command",
    },
    {
      what: "that is Podman",
      simulate: () => stub("docker", "echo podman version 5.2.2"),
      message: "runs Podman",
    },
  ])("$what is named, and nothing is installed", ({ simulate, message }) => {
    simulate();
    expect(prepare()).toMatchObject({ code: 1, error: expect.stringContaining(message) });
    expect(existsSync(join(root, "var"))).toBe(false);
  });

  test.each([
    { socket: "docker", groups: "deploy", added: ["gpasswd -a deploy docker"] },
    { socket: "docker", groups: "deploy docker", added: [] },
    { socket: "docker", groups: "deploy docker-admins", added: ["gpasswd -a deploy docker"] },
    { socket: "wheel", groups: "deploy wheel", added: [] },
  ])("with a socket of group $socket and a user in $groups leads to $added", ({ socket, groups, added }) => {
    withEngine();
    stub("stat", `echo ${socket}`);
    stub("id", `echo ${groups}`);
    stub("gpasswd", "");
    expect(prepare({ user: "deploy" }).code).toBe(0);
    expect(callsOf(/^gpasswd/)).toEqual(added);
  });
});

test("an engine that fails to start is reported with the end of its journal", () => {
  stub("dockerd", "");
  stub("docker", "exit 1");
  stub("systemctl", '[ "$1" != start ]');
  stub("journalctl", "echo 'Extension addrtype revision 0 not supported, missing kernel module?'");
  expect(prepare()).toMatchObject({
    code: 1,
    error: expect.stringMatching(/missing kernel module\?\nDocker Engine does not start/),
  });
});

describe("with apt", () => {
  test.each([
    { command: "apt-get", error: "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7" },
    {
      command: "apt-mark",
      error: "dpkg: error: dpkg frontend lock was locked by another process with pid 7",
    },
  ])("$command is repeated while it is locked, but not for ever", ({ command, error }) => {
    withApt(["docker.io"]);
    stub("sleep", "");
    stub(command, `echo '${error}' >&2; exit 100`);
    const { code, error: shown } = prepare();
    expect([code, callsOf(/^sleep/).length]).toEqual([1, 300]);
    expect(shown).toBe(
      `${error}\nAnother program has kept ${command} locked for 300 s. When it has ended, run pulumi up again\n`,
    );
  });

  test.runIf(existsSync("/usr/bin/apt-get"))(
    "the real apt-get update outlasts a lock of its lists",
    async () => {
      write("lists/partial/empty");
      write("apt.conf", `Dir "${root}"; Dir::State::Lists "${root}/lists"; Dir::Cache "${root}";\n`);
      const lock =
        "import fcntl, sys; fcntl.lockf(file := open(sys.argv[1], 'w'), fcntl.LOCK_EX); print(flush=True); input()";
      const holder = spawn("python3", ["-c", lock, join(root, "lists/lock")]);
      onTestFinished(() => void holder.kill());
      await once(holder.stdout, "data");
      withApt(["docker.io"]);
      stub(
        "apt-get",
        `[ "$2" != update ] || PATH=/usr/bin APT_CONFIG=${root}/apt.conf /usr/bin/apt-get "$@"`,
      );
      stub("sleep", `kill ${holder.pid}`);
      expect(prepare()).toMatchObject({ code: 0, error: "" });
      expect(callsOf(/update$/).length).toBeGreaterThan(1);
    },
  );

  test.each([
    { packages: ["docker.io"], installed: "docker.io", held: "docker.io" },
    { packages: ["docker.io", "docker-cli"], installed: "docker.io docker-cli", held: "docker.io" },
    { packages: ["docker.io", "docker-cli", "docker-ce"], installed: "docker-ce", held: "docker-ce" },
  ])(
    "and the packages $packages, $installed is installed, held and started",
    ({ packages, installed, held }) => {
      withApt(packages);
      expect(prepare()).toMatchObject({ code: 0, out: "ready: Docker 26.1.5\n" });
      expect(callsOf(/^(apt-get|apt-mark|systemctl)/)).toEqual([
        "apt-get -qq update",
        `apt-get -qq -y install ${installed}`,
        `apt-mark hold ${held}`,
        "systemctl enable docker",
        "systemctl reset-failed docker",
        "systemctl start docker",
      ]);
      expect(read("var/lib/consortium/prod/markers/engine").split("\n")[1]).toBe(`held ${held}`);
    },
  );

  test("the new engine gets the data-root, whose file is recorded for drift detection", () => {
    withApt(["docker.io"]);
    prepare({ dataRoot: "/data/docker" });
    expect(read("etc/docker/daemon.json")).toBe(
      '{"data-root":"/data/docker","features":{"containerd-snapshotter":false}}\n',
    );
    // printf '{"data-root":"/data/docker","features":{"containerd-snapshotter":false}}\n' | sha256sum
    expect(read("var/lib/consortium/prod/markers/engine-configuration").split("\n")[1]).toBe(
      `file a6dd6ff7c207a254e7fe3879d2496738d3310bea9b74b4e4e6b7cad650b68aa8 ${root}/etc/docker/daemon.json`,
    );
  });

  test("the proxy applies to apt and the new engine, but not to the stack's registry", () => {
    withApt(["docker.io"]);
    prepare({ registry: "10.0.1.11:5000", docker: { httpProxy: "http://proxy:3128", noProxy: [".corp"] } });
    const direct = "localhost,127.0.0.1,::1,10.0.1.11:5000,.corp";
    expect(read("proxy")).toBe(`http://proxy:3128 ${direct}\n`);
    expect(read("etc/systemd/system/docker.service.d/http-proxy.conf")).toBe(
      `[Service]\nEnvironment="HTTP_PROXY=http://proxy:3128" "HTTPS_PROXY=http://proxy:3128" "NO_PROXY=${direct}"\n`,
    );
  });

  test("a failed download names the settings that help, and leaves nothing behind", () => {
    withApt(["docker.io"], "exit 100");
    expect(prepare()).toMatchObject({
      code: 1,
      error: expect.stringMatching(/docker\.httpProxy.*docker\.archive/),
    });
    expect(
      ["consortium", "consortium-install"].filter((name) => existsSync(join(root, "var/lib", name))),
    ).toEqual([]);
  });

  test("an installation that was interrupted is completed by the next run", () => {
    withApt(["docker.io"], `cp ${root}/apt-mark ${root}/dockerd; exit 100`);
    expect(prepare().code).toBe(1);
    withApt(["docker.io"]);
    stub("dpkg", "");
    expect(prepare().code).toBe(0);
    expect(callsOf(/^(dpkg|apt-mark)/)).toEqual(["dpkg --configure -a", "apt-mark hold docker.io"]);
  });
});

test.each([
  { available: "moby-engine", code: 0, installs: ["dnf -q -y install moby-engine"] },
  { available: "podman-docker", code: 1, installs: [] },
])("with dnf and the package $available, the calls are $installs", ({ available, code, installs }) => {
  stub("docker", client());
  stub("dnf", `case "$*" in *repoquery*) echo ${available} 27.3.1 ;; esac`);
  expect(prepare().code).toBe(code);
  expect(callsOf(/^dnf .* install/)).toEqual(installs);
});

describe("from an archive", () => {
  function upload(programs: Readonly<Record<string, string>>): void {
    for (const [name, body] of Object.entries(programs))
      write(`source/docker/${name}`, `#!/bin/sh\n${body}\n`);
    write("var/lib/consortium-install/docker.tgz");
    execFileSync("tar", ["-czf", "../var/lib/consortium-install/docker.tgz", "docker"], {
      cwd: join(root, "source"),
    });
    stub("getent", "exit 2");
    stub("groupadd", "");
  }
  const dockerd = (version: string) => `echo "Docker version ${version}, build 4c9b3b0"`;
  const docker = { archive: "docker.tgz" };

  test("the binaries are installed with a unit and the docker group, beside an existing runc", () => {
    write("usr/bin/runc", "theirs");
    upload({ docker: client(), dockerd: dockerd("26.1.5"), containerd: "", runc: "" });
    expect(prepare({ docker })).toEqual({ code: 0, out: "ready: Docker 26.1.5\n", error: "" });
    expect(callsOf(/^(groupadd|systemctl)/)).toEqual([
      "groupadd --system docker",
      "systemctl daemon-reload",
      "systemctl enable docker",
      "systemctl reset-failed docker",
      "systemctl start docker",
    ]);
    expect(read("etc/systemd/system/docker.service")).toContain("\nExecStart=/opt/docker/bin/dockerd\n");
    expect(read("usr/bin/runc")).toBe("theirs");
    expect(existsSync(join(root, "var/lib/consortium-install"))).toBe(false);
  });

  test.each([
    {
      programs: { dockerd: dockerd("20.10.9"), runc: "" },
      message: "has Docker 20.10.9. Use 20.10.10 or later",
    },
    { programs: { dockerd: "exit 126", runc: "" }, message: "does not run on this server" },
    { programs: { dockerd: dockerd("26.1.5") }, message: "has no docker/runc" },
  ])("nothing is installed if the archive $message", ({ programs, message }) => {
    upload({ docker: client(), containerd: "", ...programs });
    expect(prepare({ docker })).toMatchObject({ code: 1, error: expect.stringContaining(message) });
    expect(["opt", "usr", "etc"].filter((name) => existsSync(join(root, name)))).toEqual([]);
  });
});

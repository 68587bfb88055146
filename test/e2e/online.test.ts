// @module-tag full
/**
 * The README's demo on a machine with internet access. A lab host is that machine: its user is in the `docker` group, and
 * it has another distribution's os-release, no compiler and no package manager. The tests run in order.
 */

import { realpath } from "node:fs/promises";
import { dirname } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { docker, execInHost, tryDocker } from "../../dev/lab/docker.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { containerOf, currentLab } from "../../dev/lab/lab.js";
import { root } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import { serverIdentity } from "../support/actions/images/certificates.js";
import {
  type DownloadHosts,
  downloadHostNames,
  pluginBundles,
  startDownloadHosts,
} from "./support/download-hosts.js";

const lab = currentLab();
const machine = containerOf(lab, "pc");
const checkout = "/home/deploy/consortium";
const caFile = "/usr/local/share/ca-certificates/download-hosts.crt";
const identity = await serverIdentity(...downloadHostNames);
let gateway: string;
let hosts: DownloadHosts;

/** Runs a command in the checkout, as its user and without a terminal. */
async function shell(command: string): Promise<{ readonly code: number; readonly output: string }> {
  const options = [
    "--user=deploy",
    `--workdir=${checkout}`,
    "--env=NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt",
  ];
  const { code, stdout } = await tryDocker([
    "exec",
    ...options,
    machine,
    "bash",
    "-c",
    `exec 2>&1; ${command}`,
  ]);
  console.log(`$ ${command}\n${stdout}`);
  return { code, output: stdout };
}

async function copyToMachine(from: string, to: string): Promise<void> {
  await execInHost(machine, `mkdir -p ${dirname(to)}`);
  await docker(["cp", await realpath(from), `${machine}:${to}`]);
}

beforeAll(async () => {
  const { pc } = await labUp(lab, {
    names: ["pc"],
    disk: undefined,
    promise: undefined,
    logProgress: console.log,
  });
  gateway = pc?.address.replace(/\d+$/, "1") ?? expect.unreachable();
  await copyToMachine(process.execPath, "/usr/local/bin/node");
  const npm = await realpath((await run(["which", "npm"])).trim());
  await copyToMachine(dirname(dirname(npm)), "/usr/local/lib/npm");
  // npm may reach its registry through a private CA.
  await copyToMachine("/etc/ssl/certs/ca-certificates.crt", "/usr/local/share/ca-certificates/outer.crt");
  await copyToMachine(`${root}/node_modules`, `${checkout}/node_modules`);
  await run(["sh", "-c", `git ls-files -z | tar -c --null -T - | docker cp - ${machine}:${checkout}`], {
    cwd: root,
  });
  await execInHost(
    machine,
    `ln -s /usr/local/lib/npm/bin/npm-cli.js /usr/local/bin/npm
    chown -R deploy: ${checkout}
    echo '${gateway} ${downloadHostNames.join(" ")}' >> /etc/hosts
    echo '${identity.caCertificate}' > ${caFile}
    update-ca-certificates
    install -D ${caFile} /etc/docker/certs.d/registry-1.docker.io/ca.crt
    printf 'PRETTY_NAME="Ubuntu 24.04.3 LTS"\\nID=ubuntu\\nVERSION_ID="24.04"\\nVERSION_CODENAME=noble\\n' > /etc/os-release
    rm /usr/bin/{apt*,dpkg*,curl,sudo}`,
  );
});

afterAll(() => hosts?.close());

test("the machine has no compiler, and its user is not root", async () => {
  const { output } = await shell("command -v go cc gcc javac mvn debootstrap busybox apt-get curl; id -Gn");
  expect(output).toBe("deploy docker\n");
});

test("if no download host responds, the demo names what a build needs", async () => {
  const { code, output } = await shell("npm run demo");
  expect(output).toMatch(/^source +build, because no download host responds$/m);
  expect(output).toMatch(/packages are missing.* golang-go debootstrap fakeroot$/m);
  expect(code).toBe(1);
});

test("a wrong checksum and a rate limit fail with their causes and the self-check, and nothing is built", async () => {
  hosts = await startDownloadHosts(gateway, identity);
  await copyToMachine(pluginBundles, pluginBundles);
  hosts.faults.add("checksum").add("rate limit");
  const { code, output } = await shell("npm run demo");
  hosts.faults.clear();
  expect(output).toMatch(/^failed +Pulumi CLI .* has the SHA-256 \w{64}, but its release lists \w{64}/m);
  expect(output).toMatch(
    /toomanyrequests: You have reached your pull rate limit.\s+It failed 3 times.*docker login/,
  );
  expect(output.split("== self-check")[1]).toMatch(
    /^system +Ubuntu 24.*^Docker +\d.*^cgroup +v[12].*^source +download, because.*^failed +lab host image/ms,
  );
  expect(code).toBe(1);
  expect((await shell("ls .cache/tools/bin/pulumi .cache/images/*.tar 2>/dev/null")).output).toBe("");
});

test("a failed plugin download fails with Pulumi's error, and installs no fallback provider", async () => {
  hosts.faults.add("plugin");
  const { code, output } = await shell("npm run demo");
  hosts.faults.clear();
  expect(output).toMatch(
    /^failed +provider plugins .*pulumi plugin install resource tls.* 503 .*It failed 3 times/ms,
  );
  expect(code).toBe(1);
  const installed = await shell("ls .cache/pulumi/plugins/*/* | xargs -n 1 basename");
  expect(installed.output).toBe("pulumi-resource-command\npulumi-resource-docker\npulumi-resource-random\n");
});

test("the next run downloads only what is missing, and ends with a network on the downloaded artefacts", async () => {
  hosts.requests.length = 0;
  const { code, output } = await shell("npm run demo");
  expect(output).toContain("all 3 peers agree");
  expect(code).toBe(0);
  expect(output).toMatch(/^present +Pulumi CLI .* official v3/m);
  expect(output).toMatch(/^created +provider plugins .* official$/m);
  expect(output).toMatch(/^present +lab host image .* on library\/debian:/m);
  expect(output).toMatch(
    /^present +images .*hyperledger\/fabric-peer:2\.5\.\d+ \(pulled\), mycc \(built\)$/m,
  );
  const downloaded = hosts.requests.flatMap(
    (path) => /^\/assets\/pulumi-(?:resource-)?(\w+)/.exec(path)?.[1] ?? [],
  );
  expect(downloaded).toEqual(["tls", "kubernetes"]);
  expect(output.split("\n").length).toBeLessThan(100);
  expect((await shell("grep -c ' created ' .cache/demo-up-fabric.log")).output).toMatch(/^\d{3}$/m);
});

test.each(["kafka", "fisco3"])("the set-up of the %s demo needs no further program", async (demo) => {
  expect(await shell(`npm run setup -- --demo ${demo}`)).toMatchObject({ code: 0 });
});

test("a refused --offline does not bind the downloaded stack to a build", async () => {
  expect(await shell("npm run demo -- --offline")).toMatchObject({ code: 1 });
  expect((await shell("npm run setup -- --demo fabric")).output).toMatch(/^source +download.*^ready in/ms);
});

test("Pulumi works with an http_proxy that cannot reach this machine", async () => {
  const preview = 'eval "$(./consortium env)"; pulumi preview --expect-no-changes --suppress-outputs';
  expect(await shell(`export http_proxy=http://127.0.0.1:9; ${preview}`)).toMatchObject({ code: 0 });
});

test("without a connection, the downloads are kept, and the demo can be removed", async () => {
  await execInHost(machine, `iptables -I OUTPUT -d ${gateway} -p tcp --dport 443 -j REJECT`);
  const { code, output } = await shell("npm run setup -- --demo fabric");
  expect(output).toMatch(/^source +download, because the last set-up downloaded$/m);
  expect(code).toBe(0);
  expect(await shell("npm run demo -- down")).toMatchObject({ code: 0 });
});

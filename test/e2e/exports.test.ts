// @module-tag full
/** The files of `sdk` and `monitoring export`, each read by the program that it is for. Needs root. */

import { type ChildProcess, spawn } from "node:child_process";
import { readFile, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { ensureCurrentPackage } from "../../dev/lab/current-packages.js";
import { injectFault } from "../../dev/lab/faults/index.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { ensureImages } from "../../dev/lab/images/build.js";
import { currentLab } from "../../dev/lab/lab.js";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import type { StatusReport } from "../../src/topology/health/status/report.js";
import { documented } from "../support/guides.js";
import { freePort } from "../support/runtime/ports.js";
import { installProfileSdks, resolvingOnly } from "./support/fabric-sdks.js";
import { onHost } from "./support/hosts.js";
import { callWithBundle } from "./support/sdk.js";
import { type Configuration, LabStack } from "./support/stack.js";

/** In the checkout, where the Gateway SDK is installed. */
const folder = cachePath("stacks", "exports", "files");
const bundle = join(folder, "bundle");
let stack: LabStack;
let sdks: Awaited<ReturnType<typeof installProfileSdks>>;
let withHosts: [string, ...string[]];
let withoutHosts: [string, ...string[]];

/** A transaction needs both organisations, and one peer has its ledger on a disk of its own. */
function settings(config: Configuration): void {
  const { channels, organizations } = config["consortium:fabric"];
  Object.assign(channels?.mychannel?.chaincodes?.mycc ?? {}, {
    policy: "AND('Org1MSP.peer','Org5MSP.peer')",
  });
  Object.assign(organizations.Org5?.peers ?? {}, { foo27: { server: "s3", dataDirectory: "/mnt/ledger" } });
  config["consortium:monitoring"] = { server: "s1", externalPrometheus: true };
}

const restarting = { peer: { env: { GOGC: "150" } }, orderer: { env: { GOGC: "150" } } };

/** Starts a program until the test ends. @returns its lines so far, from both streams */
function start([program, ...args]: readonly [string, ...string[]], cwd: string) {
  const child: ChildProcess = spawn(program, args, { cwd, stdio: ["ignore", "pipe", "pipe"] });
  onTestFinished(() => void child.kill("SIGKILL"));
  const begun = Date.now();
  const lines: { readonly text: string; readonly seconds: number }[] = [];
  for (const input of [child.stdout, child.stderr])
    if (input)
      createInterface({ input }).on("line", (text) =>
        lines.push({ text, seconds: (Date.now() - begun) / 1000 }),
      );
  return { lines, child, exited: new Promise((resolve) => child.once("close", resolve)) };
}

beforeAll(async () => {
  for (const group of ["fabric", "monitoring"] as const) await ensureImages(group, console.log);
  const lab = { promise: undefined, logProgress: console.log };
  await labUp(currentLab(), { ...lab, names: ["s1", "s2", "s3"], disk: undefined });
  await labUp(currentLab(), { ...lab, names: ["s4"], disk: "21GiB" });
  await onHost(
    "s3",
    `truncate -s 4G /var/ledger.img; mkfs.ext4 -q /var/ledger.img; mkdir /mnt/ledger
for n in $(seq 0 63); do [ -e /dev/loop$n ] || mknod /dev/loop$n b 7 $n; done
[ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
mount -o loop,errors=remount-ro /var/ledger.img /mnt/ledger`,
  );
  stack = await LabStack.create("exports", "Pulumi.dev.yaml");
  await stack.configure(settings);
  [sdks] = await Promise.all([installProfileSdks(), stack.up()]);
  await rm(folder, { recursive: true, force: true });
  await stack.consortium("sdk", "Org5", "--out", bundle);
  withHosts = await resolvingOnly(join(folder, "with"), join(bundle, "hosts"));
  withoutHosts = await resolvingOnly(join(folder, "without"));
});

test.each([
  ["fabric-network", "discovery"],
  ["fabric-network", "static"],
  ["fabric-gateway-java", "discovery"],
  ["fabric-gateway-java", "static"],
  ["fabric-sdk-go", "discovery"],
])("%s commits with %s, and logs no error", async (sdk, mode) => {
  const accounts = [1, 2, 3, 4, 5].map((nth) => `${sdk}-${mode}-${nth}`);
  // The Java SDK discovers the orderers in both modes.
  const prefix = mode === "discovery" || sdk.endsWith("java") ? withHosts : withoutHosts;
  const { lines, exited } = start(
    [...prefix, ...(sdks[sdk] ?? []), mode, "mychannel", "mycc", ...accounts],
    bundle,
  );
  const code = await exited;
  const commits = lines.filter(({ text }) => text === "committed");
  const errors = lines.map(({ text }) => text).filter((text) => /error|severe|exception|fail/i.test(text));
  console.log(
    `${sdk} | ${mode} | ${commits.length} commits | first after ${commits[0]?.seconds} s | ${errors.length} error lines`,
  );
  expect({ code, commits: commits.length, errors }).toEqual({ code: 0, commits: 5, errors: [] });
  await stack.consortium("chaincode", "query", "mycc", "query", accounts.at(-1) ?? "", "--org", "Org1");
});

test("the fabric-network program in applications.md commits", async () => {
  const guide = await readFile(checkoutPath("docs/guides/applications.md"), "utf8");
  await writeFile(join(bundle, "submit.cjs"), /```cjs\n(.*?)```/s.exec(guide)?.[1] ?? "");
  const modules = join(dirname(sdks["fabric-network"]?.[1] ?? ""), "node_modules");
  const submit = ["submit.cjs", "mychannel", "mycc", "init", "guide", "7"];
  const { exited } = start(
    [...withHosts, "env", `NODE_PATH=${modules}`, process.execPath, ...submit],
    bundle,
  );
  expect(await exited).toBe(0);
  const query = ["chaincode", "query", "mycc", "query", "guide", "--org", "Org5"];
  expect(await stack.consortium(...query)).toMatchObject({ result: "7" });
});

test("the Gateway SDK commits with the program in the bundle's README", () => callWithBundle(stack));

test("the peer CLI reads a block with msp/ and the orderers' CA, and queries with the peers' CA", async () => {
  const { peers, orderers } = JSON.parse(await readFile(join(bundle, "connection.json"), "utf8"));
  await writeFile(
    join(folder, "core.yaml"),
    "peer: { BCCSP: { Default: SW, SW: { Hash: SHA2, Security: 256 } } }\n",
  );
  const env = {
    FABRIC_CFG_PATH: folder,
    CORE_PEER_LOCALMSPID: "Org5MSP",
    CORE_PEER_MSPCONFIGPATH: join(bundle, "msp"),
    CORE_PEER_ADDRESS: new URL(peers["bar.org5.example.com"].url).host,
    CORE_PEER_TLS_ENABLED: "true",
    CORE_PEER_TLS_ROOTCERT_FILE: join(bundle, "peers/tlsca.pem"),
  };
  const peer = (...args: string[]) =>
    run([...withHosts, cachePath("tools", "bin", "peer"), ...args], { env, cwd: folder });
  const orderer = `orderer0.example.com:${new URL(orderers["orderer0.example.com"].url).port}`;
  await peer(
    "channel",
    "fetch",
    "newest",
    "-c",
    "mychannel",
    "-o",
    orderer,
    "--tls",
    "--cafile",
    join(bundle, "orderers/tlsca.pem"),
  );
  expect(
    await peer("chaincode", "query", "-C", "mychannel", "-n", "mycc", "-c", '{"Args":["query","B"]}'),
  ).toMatch(/^\d+$/m);
});

test("the listener in applications.md gets every event once, through a rolling update and its own restart", async () => {
  const guide = await readFile(checkoutPath("docs/guides/applications.md"), "utf8");
  await writeFile(join(bundle, "listen.mjs"), /```js\n(.*?)```/s.exec(guide)?.[1] ?? "");
  const listen = () => start([...withoutHosts, process.execPath, "listen.mjs", "mychannel", "mycc"], bundle);
  const listeners = [listen()];
  let isUpdating = true;
  await stack.configure((config) => {
    settings(config);
    config["consortium:overrides"] = restarting;
  });
  const update = stack.up().finally(() => {
    isUpdating = false;
  });
  const acknowledged: string[] = [];
  const notify = async (payload: string) => {
    const { code } = await stack.tryConsortium(
      "chaincode",
      "invoke",
      "mycc",
      "notify",
      "test",
      payload,
      "--org",
      "Org5",
    );
    if (code === 0) acknowledged.push(payload);
  };
  for (let nth = 0; isUpdating; nth++) await notify(`event-${nth}`);
  await update;
  await sleep(8000);
  listeners[0]?.child.kill();
  await notify("event-while-stopped");
  listeners.push(listen());
  const received = () =>
    listeners.flatMap(({ lines }) => lines.flatMap(({ text }) => /event-\S+/.exec(text) ?? []));
  await expect.poll(received, { timeout: 60_000 }).toContain("event-while-stopped");
  const reconnects = listeners[0]?.lines.filter(({ text }) => text.includes("reconnecting")).length;
  console.log(`listener: ${acknowledged.length} events, ${reconnects} reconnections`);
  expect(reconnects).toBeGreaterThan(0);
  // A call whose status was lost may have committed too.
  expect(received().filter((one) => acknowledged.includes(one))).toEqual(acknowledged);
});

test("where an external endpoint is out of reach, fabric-network commits with connection-inside.json", async () => {
  await stack.configure((config) => {
    settings(config);
    config["consortium:overrides"] = restarting;
    const { peers = {} } = config["consortium:fabric"].organizations.Org5 ?? {};
    Object.assign(peers.foo27 ?? {}, { externalEndpoint: "foo27.public.example:443" });
  });
  await stack.up();
  const inside = join(folder, "inside");
  await stack.consortium("sdk", "Org5", "--out", inside);
  expect(await readFile(join(inside, "connection.json"), "utf8")).toContain("foo27.public.example");
  await rename(join(inside, "connection-inside.json"), join(inside, "connection.json"));
  const submit = [...(sdks["fabric-network"] ?? []), "static", "mychannel", "mycc", "inside"];
  const { lines, exited } = start([...withoutHosts, ...submit], inside);
  await exited;
  expect(lines.map(({ text }) => text).filter((text) => /committed|error/i.test(text))).toEqual([
    "committed",
  ]);
});

test("Prometheus scrapes with the exported files, has data for each panel, and alerts on read-only disks", async () => {
  const exported = join(folder, "monitoring");
  await stack.consortium(...documented("monitoring.md", /^monitoring export/).with(2, exported));
  await writeFile(
    join(exported, "prometheus.yml"),
    "scrape_config_files: [scrape.yml]\nrule_files: [rules.yml]\n",
  );
  const program = join(await ensureCurrentPackage("prometheus", console.log), "usr/bin/prometheus");
  const address = `127.0.0.1:${await freePort()}`;
  const install = `mount -t tmpfs none /etc; mkdir /etc/prometheus; ln -s "$PWD" /etc/prometheus/consortium-${stack.name}; exec "$@"`;
  const options = [
    "--config.file=prometheus.yml",
    "--storage.tsdb.path=data",
    `--web.listen-address=${address}`,
  ];
  start(["unshare", "--mount", "sh", "-ec", install, "sh", program, ...options], exported);
  const labelsOf = async (query: string): Promise<object[]> => {
    const response = await fetch(`http://${address}/api/v1/query?${new URLSearchParams({ query })}`);
    return ((await response.json()) as { data: { result: { metric: object }[] } }).data.result.map(
      ({ metric }) => metric,
    );
  };
  const eventually = (query: string) =>
    expect.poll(() => labelsOf(query), { timeout: 150_000, interval: 2000, message: query });
  const { panels } = JSON.parse(await readFile(join(exported, "dashboard.json"), "utf8"));
  for (const { targets } of panels) await eventually(targets[0].expr).not.toEqual([]);
  await eventually("min(up) == 1").not.toEqual([]);
  expect(await labelsOf("consortium_disk_read_only == 0")).toHaveLength(5);

  // An error makes ext4 remount itself read-only. `mount -o remount,ro` fails while files are open.
  const remount = (path: string) =>
    `mount -o remount,errors=remount-ro ${path}; echo test >/sys/fs/ext4/$(basename $(findmnt -no SOURCE ${path} | tail -n 1))/trigger_fs_error; ! touch ${path}/test`;
  const begun = Date.now();
  await Promise.all([onHost("s3", remount("/mnt/ledger")), onHost("s4", remount("/var/lib/docker"))]);
  await eventually(
    'count by (server, disk) (ALERTS{alertname="disk-read-only",alertstate="firing"})',
  ).toEqual(
    expect.arrayContaining([
      { server: "s3", disk: "/mnt/ledger" },
      { server: "s4", disk: "data-root" },
    ]),
  );
  console.log(`disk-read-only fires after ${(Date.now() - begun) / 1000} s`);
  const { findings } = JSON.parse((await stack.tryConsortium("status")).stdout) as StatusReport;
  expect(findings.filter(({ alarm }) => alarm === "disk-read-only").map(({ subject }) => subject)).toEqual([
    "s3",
    "s4",
  ]);
  expect((await stack.tryConsortium("check")).stdout.match(/"disk writable"/g)).toHaveLength(2);
  await injectFault(currentLab(), "reboot", ["s4"], {});
  await eventually(
    'consortium_disk_read_only{server="s4"} == 0 and on (server) consortium_service_up{role="peer"} == 1',
  ).toHaveLength(1);
});

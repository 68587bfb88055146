/**
 * A FISCO BCOS 3.x chain of four sealers and one observer on four lab hosts. The node is the lab's stub, or the image in
 * the archive that CONSORTIUM_FISCO3_IMAGE names. The tests depend on each other and run in order. The fault scenarios
 * cover changes under load.
 */

import { createPrivateKey } from "node:crypto";
import { mkdtemp, readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { up as labUp } from "../../dev/lab/hosts.js";
import { ensureImages } from "../../dev/lab/images/build.js";
import { splitAirImage } from "../../dev/lab/images/fisco-bcos-air/variants.js";
import { currentLab } from "../../dev/lab/lab.js";
import { parseCapacityOption } from "../../dev/lab/simulated-capacity.js";
import { submit } from "../../src/actions/fisco/submit.js";
import type { DriftReport } from "../../src/cli/commands/drift.js";
import { resolveStack } from "../../src/operations/stack/locate.js";
import { openStack } from "../../src/operations/stack/open.js";
import { chainKey } from "../../src/protocols/fisco/keys.js";
import { membershipCall } from "../../src/protocols/fisco/transactions.js";
import type { DescribedBlock } from "../../src/protocols/ledger.js";
import { cachePath } from "../../src/runtime/checkout.js";
import { free, observer } from "../../src/topology/fisco/changes/membership.js";
import type { ChainHealth } from "../../src/topology/fisco/health/evaluate.js";
import type { StatusReport } from "../../src/topology/health/status/report.js";
import { withAccepted } from "../support/accepted.js";
import { findTransaction, hasChromium, withDashboard } from "../support/browser.js";
import { connectToNode } from "../support/load/fisco-node.js";
import { airSdkVersion, FiscoSdk } from "./support/fisco-sdk.js";
import { countLogins, findLeftovers, keyFiles, newLogins, onHost } from "./support/hosts.js";
import { inspectNodeImage } from "./support/node-image.js";
import { LabStack, showTestTransaction } from "./support/stack.js";

const hosts = ["a1", "a2", "a3", "a4"] as const;
const healthy = "healthy: 4 of 4 sealers active, 3 required";
let stack: LabStack;
let version: string;
let releaseArchive: object;
/** The directory that `sdk --admin` wrote. */
let bundle: string;

async function status(): Promise<StatusReport & { readonly chain?: ChainHealth }> {
  return JSON.parse((await stack.tryConsortium("status")).stdout);
}

/** Sets node0's entry. Keeping its ledger in its own directory also tests the commands on such a volume. */
function configure(node0: object = {}, settings: object = { compatibilityVersion: "3.7.2" }): Promise<void> {
  return stack.configure(({ "consortium:fisco": fisco }) => {
    Object.assign(fisco, { version, releaseArchive }, settings);
    Object.assign(fisco.agencies.bank?.nodes ?? {}, {
      node0: { server: "a1", dataDirectory: "/mnt/disk2", ...node0 },
    });
  });
}

/** Moves node0's ledger, and raises the system settings. The compatibility version cannot be lowered again. */
function configureRaised(): Promise<void> {
  return configure(
    { dataDirectory: "/mnt/disk2/ledgers" },
    { compatibilityVersion: version, systemConfig: { tx_count_limit: 2000 } },
  );
}

/** Removes the observer with a transaction, as an operator would in the console. @returns the receipt's status */
async function removeObserver(account: "admin" | "another account"): Promise<number> {
  const chain = (await openStack(await resolveStack({ cwd: stack.folder, stack: stack.name })).desired()).plan
    .networks.fisco;
  const [first] = chain?.nodes ?? [];
  if (!chain || !first) throw new Error("the stack has no chain");
  const [ca = "", certificate = "", key = "", admin = ""] = await Promise.all(
    ["ca.crt", "sdk.crt", "sdk.key", "admin.pem"].map((file) => readFile(join(bundle, "conf", file), "utf8")),
  );
  const node = connectToNode(first, { ca, certificate, key });
  const [id = ""] = (await node.state()).observers;
  const call = membershipCall({ ...chain, ...chain.genesis }, { id, from: observer, to: free });
  const scalar = Buffer.from(createPrivateKey(admin).export({ format: "jwk" }).d ?? "", "base64url");
  const sent = submit(node, chain, call, account === "admin" ? chainKey(scalar, "secp256k1") : undefined);
  return (await sent.finally(() => node.close())).status;
}

const roles = async () =>
  (await status()).services.filter(({ role }) => role !== "registry").map(({ message }) => message);

beforeAll(async () => {
  const logProgress = (line: string) => console.log(line);
  await ensureImages("fisco3", logProgress);
  const promise = parseCapacityOption("disk=60GiB");
  await labUp(currentLab(), { names: [...hosts], disk: undefined, promise, logProgress });
  const image = await inspectNodeImage(cachePath("images", "fisco-bcos-air.tar"), "a1");
  logProgress(`testing ${image.description}`);
  version = image.version;
  releaseArchive = await splitAirImage(cachePath("images", "fisco-bcos-air.tar"), cachePath("images"));
  await onHost("a1", "mkdir -p /mnt/disk2/ledgers");
  stack = await LabStack.create("fisco3", "examples/Pulumi.fisco3.yaml");
  await configure();
  bundle = join(await mkdtemp(join(tmpdir(), "sdk-")), "bank");
});

test("the first up creates four sealers and an observer", async () => {
  await stack.up();
  expect(await showTestTransaction(stack)).toMatchObject({
    inVerifiedBlock: true,
    status: "0",
    summary: expect.stringMatching(/^call 0x0+[0-9a-f]{4}$/),
  });
  const { findings, chain } = await status();
  expect([findings, chain?.summary]).toEqual([[], healthy]);
  expect(await roles()).toEqual(["sealer", "sealer", "sealer", "sealer", "observer"]);
  expect((await stack.tryConsortium("logs", "node0", "--grep", "^info.*PBFT")).stdout).toContain(
    "reachNewView",
  );
});

test.skipIf(!hasChromium)("the dashboard shows the sealers' tolerance, and finds that transaction", () =>
  withDashboard(stack, async (page) => {
    const { number, transactions } = await stack.consortium<DescribedBlock>("ledger", "block");
    await page.getByText("Tolerates 1 failure").waitFor();
    expect(await findTransaction(page, `0x${transactions[0]?.id}`)).toContain(`${number} of group0`);
    await page.getByRole("navigation").getByRole("link", { name: "group0", exact: true }).click();
    await page.getByRole("region", { name: "By account" }).getByText(/^0x/).first().waitFor();
    await page.getByRole("link", { name: "Blocks", exact: true }).click();
    await page.getByRole("cell").getByRole("link", { name: "0", exact: true }).waitFor();
  }),
);

test("a second up and a preview change nothing and open no SSH connection", async () => {
  const before = await countLogins(hosts);
  await stack.up("--expect-no-changes");
  expect((await stack.pulumi("preview", "--expect-no-changes", "--stack", stack.name)).code).toBe(0);
  expect(newLogins(before, await countLogins(hosts))).toEqual({});
});

test("a server has only the keys of its own nodes", async () => {
  const found = await Promise.all(hosts.map(keyFiles));
  const of = (node: string) => [`fisco3-${node}:/data/conf/node.pem`, `fisco3-${node}:/data/conf/ssl.key`];
  expect(found.map((files) => files.map(({ path }) => path))).toEqual([
    [...of("node0"), "fisco3-registry:/etc/consortium-registry/tls.key"],
    of("node1"),
    of("node2"),
    [...of("node3"), ...of("node4")],
  ]);
  expect(new Set(found.flat().map(({ sha256 }) => sha256)).size).toBe(11);
});

test("the Java SDK deploys and calls a contract with the files from the sdk command", {
  tags: "full",
}, async () => {
  const application = join(bundle, "..", "application");
  await stack.consortium("sdk", "insurer", "--out", application);
  const sdk = await FiscoSdk.build(airSdkVersion);
  expect(await sdk.useContract(application, "from the bundle")).toMatchObject({ after: "from the bundle" });
});

test("only the admin account can remove a node", { tags: "full" }, async () => {
  await stack.consortium("sdk", "bank", "--admin", "--out", bundle);
  expect(await removeObserver("another account")).not.toBe(0);
  expect((await roles()).at(-1)).toBe("observer");
  expect(await removeObserver("admin")).toBe(0);
  expect((await roles()).at(-1)).toBe("free");
});

test("an update of another node and of the system settings does not undo that removal, but the remedy from drift does", {
  tags: "full",
}, async () => {
  await configureRaised();
  const { text } = await stack.up();
  expect(text).toContain("tx_count_limit: 1000 → 2000 (block");
  expect(text).toContain(`compatibility_version: 3.7.2 → ${version} (IRREVERSIBLE) (block`);
  expect(await roles()).toEqual(["sealer", "sealer", "sealer", "sealer", "free"]);
  const { drift } = JSON.parse((await stack.tryConsortium("drift")).stdout) as DriftReport;
  const removed = drift.filter(({ kind }) => kind === "membership" || kind === "setting");
  expect(removed).toMatchObject([{ name: "node4", expected: "observer", found: "free" }]);
  await stack.up("--replace", /--replace '(.+)'/.exec(removed[0]?.remedy ?? "")?.[1] ?? "");
  expect(await removeObserver("another account"), "permission control after the raise").not.toBe(0);
  expect((await roles()).at(-1)).toBe("observer");
});

test("three sealers that are restored from an old backup during hibernation do not fork the chain", {
  tags: "full",
}, async () => {
  const inVolumes = (script: string) =>
    Promise.all(
      [1, 2, 3].map((node) =>
        onHost(
          `a${node + 1}`,
          `cd "$(docker volume inspect -f '{{.Mountpoint}}' fisco3-node${node}-data)" && ${script}`,
        ),
      ),
    );
  await stack.consortium("network", "hibernate", "--yes");
  await inVolumes("tar cf /tmp/old.tar .");
  await stack.consortium("network", "wake");
  await stack.consortium("ledger", "verify", "--write");
  await stack.consortium("network", "hibernate", "--yes");
  await inVolumes("rm -rf ./* && tar xf /tmp/old.tar");
  const { code, stderr } = await stack.tryConsortium("network", "wake");
  expect(stderr).toContain("so that the chain cannot fork");
  expect(code).toBe(0);
  await stack.consortium("ledger", "verify", "--write");
  expect((await status()).chain?.summary).toBe(healthy);
});

test("a frozen sealer is reported although the others are still connected to it", {
  tags: "full",
}, async () => {
  await onHost("a2", "docker kill -s STOP fisco3-node1");
  const { chain } = await status().finally(() => onHost("a2", "docker kill -s CONT fisco3-node1"));
  expect(chain?.summary).toBe("degraded but available: 3 of 4 sealers active, 3 required");
});

test("before a change to data: keep is applied, even destroy --continue-on-error deletes no key or ledger", {
  tags: "full",
}, async () => {
  const { number, hash } = await stack.consortium<DescribedBlock>("ledger", "block");
  await stack.configure((config) => Object.assign(config, { "consortium:data": "keep" }));
  await stack.forgetDestroyCheck();
  const destroy = ["destroy", "--yes", "--skip-preview", "--continue-on-error", "--stack", stack.name];
  expect((await stack.pulumi(...destroy)).stdout).toContain("No volume or key was deleted");
  await configureRaised();
  await expect(stack.up("--suppress-outputs")).rejects.toThrow("is partly destroyed");
  await withAccepted(stack.name, ["stale-state"], async () => {
    const { stdout } = await stack.pulumi("preview", "--stack", stack.name);
    expect(stdout).toMatch(/Container \S+ create/);
    expect(stdout).not.toMatch(/(PrivateKey|RandomBytes|Cert) \S+ create/);
    await stack.consortium("recover", "update", "--yes");
    await stack.up();
  });
  expect(await stack.consortium("ledger", "block", String(number))).toMatchObject({ hash });
});

test("destroy leaves no stack resources and no ledger on any server", async () => {
  await stack.destroy();
  expect(await findLeftovers(hosts)).toEqual(Object.fromEntries(hosts.map((host) => [host, ""])));
  expect((await onHost("a1", "find /mnt/disk2 -mindepth 1")).trim()).toBe("/mnt/disk2/ledgers");
});

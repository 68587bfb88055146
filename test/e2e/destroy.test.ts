// @module-tag full
/** Interrupted destroys of the Raft demo, with `data: delete`. The tests depend on each other and run in order. */

import { rename } from "node:fs/promises";
import { beforeAll, expect, test } from "vitest";
import { downHosts } from "../../dev/lab/down.js";
import { healFaults, injectFault } from "../../dev/lab/faults/index.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { currentLab } from "../../dev/lab/lab.js";
import { withAccepted } from "../support/accepted.js";
import { containers, findLeftovers } from "./support/hosts.js";
import { killAt, killDestroyAt } from "./support/kill.js";
import { balances, LabStack } from "./support/stack.js";

const lab = currentLab();
const hosts = ["s1", "s2", "s3", "s4"];
const cleanHosts = { s1: "", s2: "", s3: "", s4: "" };
const destroy = ["destroy", "--yes", "--skip-preview", "--non-interactive", "--stack", "destroyed"];
let stack: LabStack;

const startHosts = () =>
  labUp(lab, { names: hosts, disk: undefined, promise: undefined, logProgress: console.log });

/** Omits the outputs, which would push the diagnostics out of the error. */
const up = (...args: string[]) => stack.up("--suppress-outputs", ...args);

beforeAll(async () => {
  await startHosts();
  stack = await LabStack.create("destroyed", "Pulumi.dev.yaml");
  await stack.up();
});

test("the teardown cannot be replaced", async () => {
  const before = await containers(stack.name, hosts);
  await expect(up("--replace", "**::fabric-teardown")).rejects.toThrow("would tear the network down");
  expect(await containers(stack.name, hosts)).toEqual(before);
});

test("after the stack file has left the trial tier, a destroy is refused and changes nothing", async () => {
  const before = await containers(stack.name, hosts);
  await stack.configure((config) => Object.assign(config, { "consortium:tier": "production" }));
  const { stdout } = await stack.pulumi(...destroy);
  await stack.configure();
  expect(stdout).toContain("CONSORTIUM_ACCEPT=destroyed:data-loss");
  expect(await containers(stack.name, hosts)).toEqual(before);
  await stack.up("--expect-no-changes");
});

test("after an early kill, up names the command with which the network returns with its data", async () => {
  await balances(stack, "write");
  await killDestroyAt(stack, /Container \S*orderer\S* deleted/);
  await expect(up()).rejects.toThrow("npx consortium recover update --stack destroyed");
  await stack.consortium("recover", "update", "--yes");
  await stack.up();
  expect((await balances(stack, "write")).map(({ A }) => A)).toEqual([8, 8, 8]);
});

test("after a targeted destroy of the preflight, up names the override with which the data returns", async () => {
  const targets = ["--target", "**::preflight", "--target-dependents"];
  expect(await stack.pulumi(...destroy, ...targets)).toMatchObject({ code: 0 });
  await expect(up()).rejects.toThrow("CONSORTIUM_ACCEPT=destroyed:stale-state pulumi preview");
  const { stdout } = await withAccepted(stack.name, ["stale-state"], () =>
    stack.pulumi("preview", "--stack", stack.name),
  );
  expect(stdout).toMatch(/Container \S+ create/);
  expect(stdout).not.toMatch(/((PrivateKey|Cert|GenesisBlock|Stash) \S+|teardown) create/);
  await withAccepted(stack.name, ["stale-state"], up);
  expect((await balances(stack)).map(({ A }) => A)).toEqual([8, 8, 8]);
});

test("after a late kill, up names the destroy", async () => {
  await killDestroyAt(stack, /LocallySignedCert \S+ deleted/);
  await expect(up()).rejects.toThrow("pulumi destroy --stack destroyed");
});

test("with a server down, destroy cleans up the others and fails, and up names the destroy", async () => {
  await injectFault(lab, "stop", ["s3"], {});
  const { code, stdout } = await stack.pulumi(...destroy);
  await expect(up()).rejects.toThrow("pulumi destroy --stack destroyed");
  // This also deletes every record that the teardown does not depend on.
  expect((await stack.pulumi(...destroy, "--continue-on-error")).code).not.toBe(0);
  await healFaults(lab, ["s3"]);
  expect(code).not.toBe(0);
  expect(stdout).toContain("s3 was not cleaned up");
  expect(stdout).toContain("run pulumi destroy again");
  expect(await findLeftovers(hosts)).toEqual({ ...cleanHosts, s3: expect.stringContaining("destroyed-") });
  await expect(up()).rejects.toThrow("pulumi destroy --stack destroyed");
});

test("another destroy finishes, and up then creates a new network", async () => {
  expect(await stack.pulumi(...destroy)).toMatchObject({ code: 0 });
  expect(await findLeftovers(hosts)).toEqual(cleanHosts);
  await stack.up();
  expect((await balances(stack)).map(({ A }) => A)).toEqual([10, 10, 10]);
});

test("after the loss of its server, an organisation's only peer starts empty only with an acceptance", async () => {
  await downHosts(lab, ["s2"], console.log);
  await startHosts();
  const rebuild = ["recover", "node", "server:s2"];
  const accept = ["--accept", "empty-start:peers-Org1"];
  expect(await stack.consortium("recover", "server", "s2", "--accept=data-loss", "--yes")).toMatchObject({
    next: [["npx consortium", ...rebuild, ...accept, "--stack destroyed"].join(" ")],
  });
  await expect(up()).rejects.toThrow("npx consortium recover node orderer1.example.com");
  expect((await stack.tryConsortium(...rebuild, "--yes")).stderr).toContain(accept.join(" "));
  expect(Object.keys(await containers(stack.name, ["s2"]))).not.toContain("peer0.org1.example.com");
  await stack.consortium(...rebuild, ...accept, "--yes");
  expect((await balances(stack)).map(({ A }) => A)).toEqual([10, 10, 10]);
  await stack.up("--expect-no-changes");
});

test("a destroy that has failed on a lost server finishes after recover server", async () => {
  await downHosts(lab, ["s3"], console.log);
  await startHosts();
  expect((await stack.pulumi(...destroy)).stdout).toContain("If a server is permanently lost");
  await stack.consortium("recover", "server", "s3", "--yes");
  expect(await stack.pulumi(...destroy)).toMatchObject({ code: 0 });
  expect(await findLeftovers(hosts)).toEqual(cleanHosts);
});

test("after pulumi stack rename, the override that the refusal names deletes the network", async () => {
  await stack.up();
  await stack.pulumi("stack", "rename", "renamed", "--stack", stack.name);
  const destroyRenamed = () => stack.pulumi(...destroy.with(-1, "renamed"));
  const refused = await destroyRenamed();
  const accepted = await withAccepted(stack.name, ["data-loss"], destroyRenamed);
  await stack.pulumi("stack", "rename", stack.name, "--stack", "renamed");
  expect(refused.stdout).toContain("rename the stack back to destroyed");
  expect(refused.stdout).toContain("CONSORTIUM_ACCEPT=destroyed:data-loss");
  expect(accepted).toMatchObject({ code: 0 });
  expect(await findLeftovers(hosts)).toEqual(cleanHosts);
});

test("without its stack file and the first check, even destroy --continue-on-error keeps every key and record, and the data", async () => {
  await stack.up();
  await balances(stack, "write");
  await stack.forgetDestroyCheck();
  await rename(stack.file, `${stack.file}.moved`);
  const { stdout } = await stack.pulumi(...destroy, "--continue-on-error");
  await rename(`${stack.file}.moved`, stack.file);
  expect(stdout).toContain("Restore the file");
  await expect(up()).rejects.toThrow("is partly destroyed");
  expect(await stack.tryConsortium("status")).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("CONSORTIUM_ACCEPT=destroyed:stale-state pulumi preview"),
  });
  await withAccepted(stack.name, ["stale-state"], async () => {
    const preview = await stack.pulumi("preview", "--stack", stack.name);
    expect(preview.stdout).toMatch(/Container \S+ create/);
    expect(preview.stdout).not.toMatch(/((PrivateKey|Cert|GenesisBlock|Stash) \S+|teardown) create/);
    await stack.consortium("recover", "update", "--yes");
    await up();
  });
  expect((await balances(stack)).map(({ A }) => A)).toEqual([9, 9, 9]);
});

test("a change to data: keep that is not applied yet stops a destroy, and the update applies it", async () => {
  await stack.configure((config) => Object.assign(config, { "consortium:data": "keep" }));
  expect((await stack.pulumi(...destroy, "--exclude-protected")).stdout).toContain(
    "pulumi up --stack destroyed",
  );
  await stack.up();
  expect((await balances(stack)).map(({ A }) => A)).toEqual([9, 9, 9]);
});

test("with data: keep, a plain destroy without a preview stops nothing", async () => {
  const before = await containers(stack.name, hosts);
  expect((await stack.pulumi(...destroy)).stdout).toContain(
    "CONSORTIUM_ACCEPT=destroyed:outage pulumi destroy --exclude-protected --stack destroyed",
  );
  expect(await containers(stack.name, hosts)).toEqual(before);
  await stack.up("--expect-no-changes");
});

test("with data: keep, the ledgers outlive a destroy, and after a killed purge, up names the purge", async () => {
  const tearDown = () => stack.pulumi(...destroy, "--exclude-protected");
  expect(await withAccepted(stack.name, ["outage"], tearDown)).toMatchObject({ code: 0 });
  expect(await containers(stack.name, hosts)).toEqual({});
  expect((await findLeftovers(hosts)).s1).toContain("destroyed-orderer0.example.com-ledger");
  await killAt(stack, /-prepare deleted/, stack.spawnConsortium("network", "purge", "--yes"));
  await expect(up()).rejects.toThrow("npx consortium network purge");
  await stack.consortium("network", "purge", "--yes");
  expect(await findLeftovers(hosts)).toEqual(cleanHosts);
});

// @module-tag full
/** Removed nodes and replaced keys, with the real engine, program and commands on simulated hosts. */

import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { statusIn } from "../../src/state/status.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 });

const settings = generatedNetwork({ servers: 6, organizations: 2, channels: 1 });
const { fabric } = settings;
const org0 = fabric.organizations.Org0 ?? expect.unreachable();
const peer = "peer1.org0.example.com";
const user = "User1@org0.example.com";
let stack: SimulatedStack;

const configure = () => stack.configure({ ...settings, tier: "trial", data: "delete" });
const issued = async () => issuedIn(statusIn(await stack.exportState()));

/** Returns the whole output of a Pulumi command that must fail. */
async function refusal(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await stack.run(["pulumi", ...args, "--stack=sim", "--non-interactive"]);
  expect(code, stdout).not.toBe(0);
  return stdout + stderr;
}

/** Runs the `certs revoke` commands in an output, and keeps what they record. */
async function revokeAsIn(output: string): Promise<void> {
  await configure();
  for (const command of new Set(output.match(/certs revoke \S+ --key \S+/g)))
    await stack.consortium(...command.split(" "), "--yes");
  const { config } = parse(await readFile(join(stack.folder, "Pulumi.sim.yaml"), "utf8"));
  Object.assign(fabric, { revoked: config["consortium:fabric"].revoked });
}

beforeAll(async () => {
  stack = await SimulatedStack.create("unnamed-keys", { PULUMI_SKIP_CHECKPOINTS: "true" });
  const request =
    "req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout key.pem -out user.csr";
  execFileSync("openssl", request.split(" "), { cwd: stack.folder, stdio: "ignore" });
  await configure();
  await stack.up();
});

test("a renamed peer is refused as a rename, and not as a removal", async () => {
  const { peer1, ...others } = org0.peers;
  Object.assign(org0, { peers: { ...others, peer2: peer1 } });
  await configure();
  const output = await refusal("preview");
  expect(output).toContain("cannot be renamed");
  expect(output).not.toContain("key-not-revoked");
  Object.assign(org0, { peers: others });
});

test("a removed peer and a new CSR are refused, and the refusal names the command for another revocation", async () => {
  Object.assign(org0, { users: [{ name: "User1", csr: "user.csr" }] });
  await revokeAsIn("certs revoke User1@org1.example.com --key sha256:");
  const output = await refusal("up", "--yes", "--skip-preview");
  expect(output).toMatch(/User1@org1.*certs publish.*key-not-revoked/s);
  expect(output).toContain(`the key of the removed ${peer} would stay valid`);
  expect(output).toContain(`an earlier key of ${user} would stay valid`);
  expect(output).not.toContain("Summary of changes");
  expect([...statusIn(await stack.exportState()).workloads.keys()]).toContain(`sim-${peer}`);
  Object.assign(fabric, parse(/unrevoked: \[.*\]/.exec(output)?.[0] ?? ""));
});

test("the line from the error keeps both keys valid, until the commands from the error revoke them", async () => {
  const keys = (await issued()).keys.filter(({ identity }) => [peer, user].includes(identity));
  await configure();
  expect((await stack.up()).text).toContain(`after this update, run npx consortium certs revoke ${peer}`);
  expect((await issued()).revoked.map(({ identity }) => identity)).toEqual(["User1@org1.example.com"]);

  Object.assign(fabric, { unrevoked: undefined });
  await configure();
  await revokeAsIn(await refusal("preview"));
  expect((await stack.up()).text).not.toContain("earlier-key-valid");
  const { certificates, enforced } = await issued();
  const own = certificates.map(summarize).filter(({ name }) => [peer, user].includes(name));
  const revoked = own.filter(({ serial }) => enforced.includes(serial)).map(({ key }) => key);
  expect(revoked.sort()).toEqual(keys.map(({ fingerprint }) => fingerprint).sort());
  expect(await stack.pulumi("preview", "--expect-no-changes")).not.toContain("earlier-key-valid");
});

test("a new signer is refused until the command from the error has started a CA rotation", async () => {
  Object.assign(org0, { signer: { command: ["sign"] } });
  await configure();
  const [command = ""] = /certs rotate-ca \S+/.exec((await stack.plan()).stdout) ?? [];
  expect(await refusal("preview")).toContain("[signer-without-rotation]");
  await stack.consortium(...command.split(" "), "--yes");
  const { code, stdout } = await stack.plan();
  expect(code, stdout).toBe(0);
});

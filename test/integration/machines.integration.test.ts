/** A program that creates its machines, with the real engine on simulated hosts. The tests of a group run in order. */

import { copyFile, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { forgetServer } from "../../src/state/edits.js";
import { withJournal } from "../../src/state/journal.js";
import { statusIn } from "../../src/state/status.js";
import { withAccepted } from "../support/accepted.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";
import { journalWith } from "../support/state/stored.js";

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 });

const listed = { ...generatedNetwork({ servers: 4, organizations: 1, channels: 1 }), tier: "trial" } as const;
const names = Object.keys(listed.servers);
const settings = { ...listed, servers: Object.fromEntries(names.map((name) => [name, { zone: name }])) };
const full = { tags: ["full"] };
let stack: SimulatedStack;

const inProject = (name: string) => join(stack.folder, name);

/** Sets the inputs of the machines, and clears the list of their changes. */
async function setMachines(inputs: object = {}): Promise<void> {
  await writeFile(inProject("cloud.json"), JSON.stringify(inputs));
  await writeFile(inProject("cloud.log"), "");
}

const cloudChanges = async () => (await readFile(inProject("cloud.log"), "utf8")).split("\n").filter(Boolean);
const stepsRun = async () =>
  (await readFile(inProject("steps.jsonl"), "utf8"))
    .split("\n")
    .filter(Boolean)
    .map((line) => JSON.parse(line).name);

async function createProgram(data: "keep" | "delete"): Promise<void> {
  stack = await SimulatedStack.create("machines", { PULUMI_SKIP_CHECKPOINTS: "true" });
  await stack.useProgram(await readFile(checkoutPath("test/support/simulated/machines.mjs"), "utf8"));
  await stack.configure({ ...settings, data });
  await setMachines();
}

/** Runs an update without a preview, in which a step fails. @returns its output */
async function upWithFailing(step: string): Promise<string> {
  await writeFile(inProject("steps.jsonl"), "");
  const { code, stdout } = await stack.run([
    "env",
    `FAILING_STEP=${step}`,
    "pulumi",
    "up",
    "-yf",
    "--stack",
    "sim",
  ]);
  expect(code).not.toBe(0);
  return stdout;
}

describe("with data: delete", () => {
  beforeAll(() => createProgram("delete"));

  test("the first preview has every resource of the update, and labels what is unknown", async () => {
    expect(await stack.consortium("validate")).toContain("Pulumi.sim.yaml: valid");
    expect((await stack.plan()).stdout).toContain("the addresses and host keys of s0, s1, s2, s3");
    const preview = await stack.pulumi("preview");
    expect(preview).toMatch(
      /unknown +the addresses and host keys of s0, s1, s2, s3. The diff has placeholders/,
    );
    const { text } = await stack.up();
    expect(/(\d+) created/.exec(text.slice(text.lastIndexOf("Resources:")))?.[1]).toBe(
      /(\d+) to create/.exec(preview)?.[1],
    );
    const state = await stack.exportState();
    expect(JSON.stringify([state, statusIn(state).settings])).not.toMatch(/240\.0\.|AAAAIAunknown|sesame/);
    await stack.pulumi("preview", "--expect-no-changes");
  });

  test("a replacement that would delete first is refused without a preview, and touches no machine", async () => {
    await setMachines({ images: { s0: 2, s1: 2, s2: 2, s3: 2 } });
    await expect(stack.up()).rejects.toThrow(
      "would give server s0 a new machine, and the data on the old one would be lost",
    );
    expect(await cloudChanges()).toEqual([]);
  });

  test("a subnet that is deleted before its replacement takes no machine with it", full, async () => {
    await setMachines({ vpc: 2 });
    await expect(stack.pulumi("preview")).rejects.toThrow("would give server s0 a new machine");
    await expect(stack.up()).rejects.toThrow("would give server s0 a new machine");
    expect(await cloudChanges()).toEqual(["remove subnet"]);
    await setMachines();
    await stack.up();
    expect(await cloudChanges()).toEqual(["remove subnet"]);
  });

  test("each machine is checked before its update, and has recovered before the next one", async () => {
    await setMachines({ size: 2 });
    const preview = await stack.pulumi("preview");
    expect(preview).toMatch(/machine +update s0, s1, s2, s3, one at a time/);
    expect(preview).not.toMatch(/to (delete|replace)/);
    expect(await upWithFailing("machine-recovered")).toContain("simulated failure");
    expect(await cloudChanges()).toEqual(["update s0"]);
    const { steps } = await stack.up();
    expect(
      steps.map(({ name }) => name).filter((name) => name !== "record-update" && !name.startsWith("check-")),
    ).toEqual(Array(3).fill(["machine-may-restart", "machine-recovered", "gate:Preflight"]).flat());
  });

  test("a new SSH address replaces nothing", full, async () => {
    await setMachines({ size: 2, publicSubnet: 2 });
    const { text } = await stack.up();
    expect(text).not.toMatch(/\d+ (replaced|deleted)/);
    await setMachines({ size: 2 });
    await stack.up();
  });

  test.each([
    { mistake: "missing", message: "the program returns no machine for this server" },
    { mistake: "options", message: "was not created with this server's `options`" },
    { mistake: "twice", message: "its machine is also that of s0" },
    { mistake: "secret", message: "its machine's address is a secret" },
    { mistake: "address", message: "duplicate server address" },
    { mistake: "id", message: "its data is on machine s1-1, and would be lost" },
  ])("$message: one error that names the server", full, async ({ mistake, message }) => {
    await setMachines({ size: 2, mistake, ...(mistake === "options" && { images: { s1: 2 } }) });
    const error = await stack.up().then(() => "", String);
    expect(error).toContain("has 1 error");
    expect(error).toContain("servers.s1");
    expect(error).toContain(message);
    expect(await cloudChanges()).toEqual([]);
    expect((await stepsRun()).filter((name) => !name.startsWith("check-"))).toEqual([]);
  });

  test("a host key in the stack file does not make Pulumi delete the machine", full, async () => {
    await setMachines({ size: 2 });
    await stack.configure({
      ...settings,
      servers: { ...settings.servers, s1: { ...listed.servers.s1, address: "10.0.1.2" } },
    });
    await expect(stack.up()).rejects.toThrow("Pulumi would delete the machine with its data");
    expect((await stack.plan()).code).toBe(1);
    expect(await cloudChanges()).toEqual([]);
    await stack.configure(settings);
  });

  test(
    "if a resize changes an address, the printed command updates the network before the next machine",
    full,
    async () => {
      await setMachines({ size: 3, subnet: 2 });
      const [, command = ""] =
        /then run pulumi up again: (.*)/.exec(await stack.up().then(() => "", String)) ?? [];
      expect(await cloudChanges()).toEqual(["update s0"]);
      expect(await stack.run(["sh", "-c", `${command} -yf`])).toMatchObject({ code: 0 });
      expect(await cloudChanges()).toEqual(["update s0"]);
      await stack.up();
      expect(await cloudChanges()).toEqual(names.map((name) => `update ${name}`));
      await setMachines({ size: 3 });
      await stack.up();
      await setMachines({ size: 2 });
      await stack.up();
    },
  );

  test(
    "an address that a refresh has read reaches the network without an update of its machine",
    full,
    async () => {
      await setMachines({ size: 2 });
      await stack.pulumi("refresh", "--yes", "--target", "**::s0-vm");
      // A Command reads nothing, so this writes what a cloud's provider would.
      const withAddress = async (from: string, to: string) => {
        const { deployment, ...state } = await stack.exportState();
        const resources = (deployment?.resources ?? []).map((one) =>
          one.urn.endsWith("::s0-vm")
            ? { ...one, outputs: { ...one.outputs, stdout: String(one.outputs?.stdout).replace(from, to) } }
            : one,
        );
        await stack.importState({ ...state, deployment: { ...deployment, resources } });
        await stack.up();
        expect(statusIn(await stack.exportState()).machines.get("s0")?.addresses.address).toBe(to);
      };
      await withAddress("10.0.1.1", "10.0.3.1");
      await withAddress("10.0.3.1", "10.0.1.1");
      expect(await cloudChanges()).toEqual([]);
    },
  );

  test("a change that the network refuses creates no machine", full, async () => {
    await setMachines({ size: 2 });
    const organizations = { Org0: { ...listed.fabric.organizations.Org0, mspId: "OtherMSP" } };
    await stack.configure({
      ...settings,
      servers: { ...settings.servers, s4: {} },
      fabric: { ...listed.fabric, organizations },
    });
    await expect(stack.up()).rejects.toThrow("identity-changed");
    expect(await cloudChanges()).toEqual([]);
  });

  test(
    "a revocation is published before a new machine is created, and although that does not boot",
    full,
    async () => {
      await setMachines({ size: 2 });
      const organizations = {
        Org0: { ...listed.fabric.organizations.Org0, peers: { peer0: "s3", peer1: "s4" } },
      };
      await stack.configure({
        ...settings,
        servers: { ...settings.servers, s4: {} },
        fabric: { ...listed.fabric, organizations },
      });
      await stack.consortium("certs", "revoke", "User1@org0.example.com", "--yes");
      await setMachines({ size: 2, mistake: "missing" });
      await expect(stack.up()).rejects.toThrow("the program returns no machine");
      expect(await stepsRun()).toContain("publish-missing-crls");
      await setMachines({ size: 2 });
      await upWithFailing("server:Machine");
      expect((await stepsRun()).filter((name) => /crls|Machine|Preflight/.test(name))).toEqual([
        "publish-missing-crls",
        "server:Machine",
      ]);
      expect(JSON.stringify(await stack.exportState())).not.toContain("240.0.");
      await stack.up();
      await stack.pulumi("preview", "--expect-no-changes");
    },
  );

  test(
    "a server leaves the stack file with its machine only if the loss of its data is accepted",
    full,
    async () => {
      const { config } = parse(await readFile(inProject("Pulumi.sim.yaml"), "utf8"));
      const fabric = config["consortium:fabric"];
      const organizations = { Org0: { ...fabric.organizations.Org0, peers: { peer0: "s3" } } };
      await stack.configure({
        ...settings,
        fabric: { ...fabric, organizations, unrevoked: ["peer1.org0.example.com"] },
      });
      await setMachines({ size: 2 });
      const error = await stack.up().then(() => "", String);
      expect(error).toContain("Pulumi would delete machine s4-1");
      expect(error).toContain("CONSORTIUM_ACCEPT=sim:data-loss");
      expect((await stack.plan()).code).toBe(1);
      expect(await cloudChanges()).toEqual([]);
      await withAccepted("sim", ["data-loss"], () => stack.up());
      expect(await cloudChanges()).toEqual(["delete s4"]);
      await setMachines({ size: 2 });
    },
  );

  test(
    "the destroy of one machine and its dependents keeps the teardown and the other volumes",
    full,
    async () => {
      const preview = await stack.pulumi(
        "destroy",
        "--preview-only",
        "--target",
        "**::s3-vm",
        "--target-dependents",
      );
      expect(preview).toMatch(/Server s3 +delete/);
      expect(preview).not.toMatch(/fabric-teardown +delete|Volume \S*orderer\S* +delete/);
    },
  );

  test("a destroy deletes the machines", async () => {
    await stack.pulumi("destroy", "--yes", "--skip-preview");
    const changes = await cloudChanges();
    expect(changes.filter((one) => one.startsWith("delete"))).toHaveLength(4);
    expect(changes.at(-1)).toBe("remove subnet");
  });
});

describe("with data: keep", full, () => {
  const isProtected = async (name: string) =>
    (await stack.exportState()).deployment?.resources?.find(({ urn }) => urn.endsWith(`::${name}-vm`))
      ?.protect;

  beforeAll(async () => {
    await createProgram("keep");
    await stack.up();
  });

  test("the machines are protected", async () => {
    await setMachines({ images: { s3: 2 } });
    await expect(stack.up()).rejects.toThrow("marked for protection");
    await withAccepted("sim", ["outage"], () =>
      stack.pulumi("destroy", "--yes", "--skip-preview", "--exclude-protected"),
    );
    expect(await cloudChanges()).toEqual([]);
    await setMachines();
    await stack.up();
  });

  test("after recover server, the old machine is deleted first, and the new one is protected", async () => {
    await stack.importState(forgetServer(await stack.exportState(), "s3").state);
    await setMachines();
    await stack.up();
    expect(await cloudChanges()).toEqual(["delete s3", "create s3"]);
    expect(await isProtected("s3")).toBe(true);
    await stack.pulumi("preview", "--expect-no-changes");
  });
});

test("an unfinished operation does not keep a lost machine from being replaced", full, async () => {
  await createProgram("delete");
  await stack.up();
  const lost = forgetServer(await stack.exportState(), "s2").state;
  await stack.importState(withJournal(lost, journalWith("recover node", "rebuild"), new Date()));
  await setMachines();
  await expect(stack.up()).rejects.toThrow("recover node is not finished");
  expect(await cloudChanges()).toEqual([]);
  const { stdout } = await stack.run([
    "env",
    "CONSORTIUM_MACHINES_ONLY=sim",
    "pulumi",
    "up",
    "-yf",
    "--stack",
    "sim",
  ]);
  expect(stdout).toContain("this update ends after the machines");
  expect(await cloudChanges()).toEqual(["delete s2", "create s2"]);
  expect(statusIn(await stack.exportState()).workloads.size).toBe(statusIn(lost).workloads.size);
});

describe("a network from a stack file", full, () => {
  beforeAll(async () => {
    stack = await SimulatedStack.create("machines");
    await stack.configure({ ...listed, data: "keep" });
    await stack.up();
  });

  test("is inspected without its stack file, and changed only with --config-file", async () => {
    await rename(inProject("Pulumi.sim.yaml"), inProject("Pulumi.pr.yaml"));
    expect(await stack.consortium("firewall")).toContain("198.51.100.1");
    await expect(stack.consortium("service", "stop", "peer0", "--dry-run")).rejects.toThrow(
      "Pass it with --config-file",
    );
    expect((await stack.plan("--config-file", "Pulumi.pr.yaml")).stdout).toContain("no change was found");
    expect((await stack.plan()).code).toBe(2);
    await copyFile(inProject("Pulumi.pr.yaml"), inProject("Pulumi.sim.yaml"));
    await rm(inProject("Pulumi.pr.yaml"));
  });

  test("moves into a program without a replacement, even if the first attempt fails", async () => {
    await stack.useProgram(
      'import { Consortium } from "consortium";\nawait Consortium.fromStackFile("ledger");\n',
    );
    await stack.configure({ ...listed, data: "keep", overrides: { orderer: { memory: "600MiB" } } });
    await upWithFailing("gate:Preflight");
    await stack.configure({ ...listed, data: "keep" });
    const { text } = await stack.up();
    expect(text).not.toMatch(/\d+ (created|replaced|deleted)/);
    expect(statusIn(await stack.exportState()).isOutsideComponent).toBe(false);
  });
});

test(
  "the workflow's script deploys a pull request from a shared stack file, and destroys it",
  full,
  async () => {
    await createProgram("delete");
    await stack.pulumi(
      "config",
      "set",
      "--secret",
      "--path",
      "consortium:overrides.peer.env.TOKEN",
      "sesame",
    );
    await rename(inProject("Pulumi.sim.yaml"), inProject("Pulumi.pr.yaml"));
    const workflow = parse(
      await readFile(checkoutPath("assets/templates/github/workflows/pull-request.yml"), "utf8"),
    );
    const { run } = workflow.jobs.network.steps.find(
      ({ name }: { name?: string }) => name === "update or destroy",
    );
    const cli = checkoutPath("consortium");
    const runJob = (isOpen: boolean) =>
      stack.run([
        "env",
        "STACK=pr-12",
        "CONFIG=Pulumi.pr.yaml",
        `IS_OPEN=${isOpen}`,
        "bash",
        "-ec",
        run.replace("npx consortium", cli),
      ]);

    expect(await runJob(true)).toMatchObject({ code: 0 });
    expect((await stack.run([cli, "firewall", "--stack", "pr-12"])).stdout).toContain("10.0.1.1");
    const planned = await stack.run([cli, "plan", "--stack", "pr-12", "--config-file", "Pulumi.pr.yaml"]);
    expect(planned.stdout).toContain("no change was found");
    expect(await runJob(false)).toMatchObject({ code: 0 });
    expect((await cloudChanges()).filter((one) => one.startsWith("delete"))).toHaveLength(4);
    expect((await stack.run(["pulumi", "stack", "ls"])).stdout).not.toContain("pr-12");
  },
);

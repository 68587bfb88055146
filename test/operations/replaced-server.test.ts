import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test, vi } from "vitest";
import { parse, stringify } from "yaml";
import * as networks from "../../src/actions/networks.js";
import { fabricCommandHooks } from "../../src/operations/fabric/command-hooks.js";
import { collectStatus } from "../../src/operations/inspect/collect-status.js";
import * as machines from "../../src/operations/recovery/new-machines.js";
import { withForgotten } from "../../src/state/forgotten.js";
import { resourcesOf } from "../../src/state/resources.js";
import { FakeStack, stackWithBackup } from "./support/stack.js";
import { stacks } from "./support/stacks.js";
import { addContainer, deploy, realStatus } from "./support/status.js";

const onServer = ["orderer2.example.com", "peer1.org1.example.com"];

/** The server o3 had an orderer and a peer, and its new machine has no volume of these members. */
function withReplacedServer(lost = onServer): FakeStack {
  const input = structuredClone(stacks.raft);
  input.fabric.organizations.Org1.peers.peer1 = "o3";
  delete input.servers?.p2;
  const stack = new FakeStack(input);
  const names = [...onServer, "orderer0.example.com", "orderer1.example.com", "peer0.org1.example.com"];
  const volumes = Object.fromEntries(
    names.map((name) => [`dev-${name}-ledger`, lost.includes(name) ? "absent" : "data"] as const),
  );
  const members = Object.fromEntries(names.map((name) => [name, { server: "", volumes: [] }]));
  stack.quorumState = { volumes, stamp: { network: "3f9a", since: "", members } };
  for (const name of lost) stack.nodes.get(name).status = "absent";
  vi.spyOn(fabricCommandHooks.members ?? expect.unreachable(), "remove").mockResolvedValue();
  stack.effects.before("up --refresh", () => {
    expect(stack.mode?.rebuilt).toEqual(lost);
    for (const name of lost) stack.nodes.get(name).status = "running";
  });
  return stack;
}

test("the members of different quorums on one server are rebuilt by one update", async () => {
  const stack = withReplacedServer();
  const output = await stack.expectSuccess("recover node server:o3");
  for (const name of onServer) expect(output).toContain(`${name} is rebuilt`);
  expect(stack.effects.matching(/^up/)).toEqual(["up --refresh", "up"]);
  expect(stack.journal).toEqual([]);
});

test("a failed rebuild of a server is continued with the same selector", async () => {
  const stack = withReplacedServer();
  stack.effects.fail("up --refresh");
  await stack.expectFailure("recover node server:o3", "npx consortium recover node server:o3 --stack dev");
});

test("a stopped member is started before the rebuild that needs it continues", async () => {
  const stack = withReplacedServer();
  deploy(stack);
  stack.effects.fail("up --refresh");
  await stack.expectFailure("recover node server:o3", "cannot up --refresh");
  stack.nodes.get("orderer0.example.com").status = "exited";
  expect((await realStatus(stack)).next?.slice(0, 2)).toEqual([
    "npx consortium service start orderer0.example.com --stack dev",
    "npx consortium recover node server:o3 --stack dev",
  ]);
});

test("--with-data deletes the data of no more than one member", async () => {
  const stack = withReplacedServer();
  expect((await stack.run("recover node server:o3 --with-data")).output).toContain("exactly one is required");
  expect(stack.effects.all).toEqual([]);
});

test("a member that still has its data is left alone, and each is named if all do", async () => {
  const stack = withReplacedServer(["peer1.org1.example.com"]);
  expect(await stack.expectSuccess("recover node server:o3")).not.toContain("orderer2");
  await withReplacedServer([]).expectRefusal(
    "recover node server:o3",
    "for peer1.org1.example.com alone with --with-data",
  );
});

test("the command in that refusal deletes the data of one member, and rebuilds it", async () => {
  const stack = withReplacedServer([]);
  const { output } = await stack.run("recover node server:o3");
  const [, member, option] = /for (peer\S+) alone with (\S+),/.exec(output) ?? [];
  stack.effects.before("up --refresh", () => expect(stack.mode?.rebuilt).toEqual([member]));
  await stack.expectSuccess(`recover node ${member} ${option}`);
  expect(stack.effects.matching(/^(delete|up)/)).toEqual(["delete volumes on o3", "up --refresh"]);
});

test.each(["server:?3", onServer.join(" ")])(
  "%s selects both members, and the report has each",
  async (selector) => {
    const { report } = await withReplacedServer().run(`recover node ${selector} --json`);
    expect(report).toMatchObject({
      done: true,
      members: onServer.map((service) => ({ service, strategy: "begin" })),
    });
    expect(report).not.toHaveProperty("service");
  },
);

function withLostMachine(stack: FakeStack): FakeStack {
  vi.spyOn(machines, "serversToReplace").mockResolvedValue(["o3"]);
  vi.spyOn(machines, "createMachines").mockImplementation(async () =>
    stack.effects.record("up to the machines"),
  );
  return stack;
}

test("a machine that the program has to create is created first, by the same command", async () => {
  const stack = withLostMachine(withReplacedServer());
  forget(stack);
  expect(await stack.expectSuccess("recover node server:o3 --dry-run")).toContain("deletes the old machines");
  expect(stack.effects.all).toEqual([]);
  await stack.expectSuccess("recover node server:o3");
  expect(stack.effects.matching(/^up/)).toEqual(["up to the machines", "up --refresh", "up"]);
});

test("status rebuilds the lost members of one server together", async () => {
  const stack = withReplacedServer();
  deploy(stack);
  expect((await realStatus(stack)).next?.[0]).toBe("npx consortium recover node server:o3 --stack dev");
});

test("after the loss of all machines, it only creates them, and succeeds", async () => {
  const stack = withLostMachine(withReplacedServer());
  forget(stack, [...stack.plan.services]);
  expect(await stack.expectSuccess("recover node server:*")).toContain("the machines are ready");
  expect(stack.effects.all).toEqual(["up to the machines"]);
});

/** Leaves the state as `recover server o3` does. */
function forget(stack: FakeStack, lost = stack.plan.services.filter(({ server }) => server === "o3")): void {
  deploy(stack);
  const resources = stack.resources.filter(({ urn }) =>
    ["o3", ...lost.map(({ container }) => container)].every((name) => !urn.endsWith(`::${name}`)),
  );
  const volumes = lost.flatMap((one) => one.volumes.map(({ name }) => name));
  stack.resources = [...resourcesOf(withForgotten({ deployment: { resources } }, "o3", [], volumes))];
}

test("after recover server, status names the rebuild although the new machine cannot be inspected yet", async () => {
  const stack = withReplacedServer();
  forget(stack);
  stack.quorumState = {};
  expect((await realStatus(stack)).next?.[0]).toBe("npx consortium recover node server:o3 --stack dev");
});

describe("a server that had an orderer and the only peer of an organisation", () => {
  const orderer = "orderer2.example.com";
  const peer = "peer0.org1.example.com";
  const rebuild = "recover node server:o3";
  const emptyStart = "--accept empty-start:peers-Org1";

  async function withOnlyPeerLost(): Promise<FakeStack> {
    const { fabric, servers } = structuredClone(stacks.raft);
    const { p1: _, p2: __, ...ordererServers } = servers ?? {};
    const organizations = { Org1: { domain: "org1.example.com", peers: { peer0: "o3" } } };
    const stack = await stackWithBackup({
      ...stacks.raft,
      servers: ordererServers,
      fabric: { ...fabric, organizations },
    });
    const orderers = ["orderer0.example.com", "orderer1.example.com", orderer];
    const volumes: Record<string, "data" | "absent"> = Object.fromEntries(
      orderers.map((name) => [`dev-${name}-ledger`, name === orderer ? "absent" : "data"]),
    );
    const members = Object.fromEntries(orderers.map((name) => [name, { server: "", volumes: [] }]));
    stack.quorumState = { volumes, stamp: { network: "3f9a", since: "", members } };
    forget(stack);
    stack.storage.contents.delete("peer0");
    for (const name of [orderer, peer]) stack.nodes.get(name).status = "absent";
    vi.spyOn(fabricCommandHooks.members ?? expect.unreachable(), "remove").mockResolvedValue();
    stack.effects.before("up --refresh", () => {
      // The orderers' gate refuses any other change while a voter is empty.
      expect(stack.mode).toMatchObject({ rebuilt: [orderer], held: orderers.slice(0, 2) });
      for (const name of [orderer, peer]) {
        volumes[`dev-${name}-ledger`] = "data";
        stack.nodes.get(name).status = "running";
        addContainer(stack, `dev-${name}`);
      }
    });
    return stack;
  }

  test("returns with its backup, by the commands that status names, of which none fails", async () => {
    const stack = await withOnlyPeerLost();
    for (const command of [rebuild, `backup restore latest ${peer}`, `recover node ${orderer}`]) {
      expect((await realStatus(stack)).next?.[0]).toBe(`npx consortium ${command} --stack dev`);
      await stack.expectSuccess(command);
    }
    expect(stack.journal).toEqual([]);
  });

  test("gets a restore that succeeds although the rebuild still waits, and that names its command", async () => {
    const stack = await withOnlyPeerLost();
    await stack.expectSuccess(rebuild);
    const { findings, unfinished } = await realStatus(stack);
    const ofRebuild = findings.filter(({ subject }) => subject === "recover node");
    expect(ofRebuild).toMatchObject([{ level: "bad" }]);
    vi.mocked(collectStatus).mockResolvedValue({ findings: ofRebuild, unfinished } as never);
    const { status, report } = await stack.run(`backup restore latest ${peer} --json`);
    expect(status).toBe(0);
    expect(report.next).toEqual([`npx consortium recover node ${orderer} --stack dev`]);
  });

  test("is not updated before that restore, unless the peer may start empty", async () => {
    const stack = await withOnlyPeerLost();
    const { report, output } = await stack.run(`${rebuild} --json`);
    expect(report.next[0]).toBe(`npx consortium backup restore latest ${peer} --stack dev`);
    expect(stack.effects.matching(/^up/)).toEqual([]);
    const [, command] = /instead, run: npx consortium (.*)/.exec(output) ?? [];
    await stack.expectSuccess(String(command).replace(" --stack dev", ""));
    expect(stack.effects.matching(/^up/)).toEqual(["up --refresh", "up"]);
  });

  test("is refused before any change if the stack has no backup, and status names the acceptance", async () => {
    const stack = await withOnlyPeerLost();
    const { config } = parse(readFileSync(stack.file, "utf8"));
    writeFileSync(stack.file, stringify({ config: { ...config, "consortium:backup": undefined } }));
    await stack.expectRefusal(rebuild, emptyStart);
    const { next, findings } = await realStatus(stack);
    expect(findings.map(({ message }) => message).join()).toContain("peers-Org1 ran only on a lost server");
    expect(next?.[0]).toBe(`npx consortium ${rebuild} ${emptyStart} --stack dev`);
    await stack.expectSuccess(`${rebuild} ${emptyStart}`);
  });

  test("is not prepared while a signer is unavailable", async () => {
    const stack = await withOnlyPeerLost();
    const findings = [{ path: "signer", message: "Vault is sealed", remedy: "unseal it" }];
    vi.spyOn(networks, "checkSigners").mockResolvedValue({ findings } as never);
    await stack.expectRefusal(rebuild, "Vault is sealed");
  });

  test("does not rebuild that peer from nothing", async () => {
    await (await withOnlyPeerLost()).expectRefusal(`recover node ${peer}`, `Next: npx consortium ${rebuild}`);
  });
});

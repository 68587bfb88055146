import { expect, test } from "vitest";
import { bigServer, settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { loadStack } from "../../../config/load.js";
import { sshTarget } from "../plan.js";

const bastion = { host: "bastion.example.com", hostKey: bigServer("198.51.100.1").hostKey };
const shared = { user: "deploy", port: 2222, keyFile: "~/.ssh/prod" };
const jump = { ...bastion, user: "root", port: 22 };

test.each([
  { own: {}, login: { ...shared, jump } },
  { own: { user: "root", port: 22 }, login: { ...shared, user: "root", port: 22, jump } },
  { own: { proxyCommand: "nc %h %p" }, login: { ...shared, proxyCommand: "nc %h %p" } },
])("a server's ssh overrides the stack's: $own", ({ own, login }) => {
  const settings = settingsWith({
    ssh: { ...shared, jump: "bastion" },
    jumpHosts: { bastion },
    "servers.k1.ssh": own,
  });
  expect(sshTarget(settings, "k1")).toEqual({
    ...login,
    host: expect.any(String),
    hostKey: expect.any(String),
  });
});

test("the command that prints a missing host key uses the stack's ssh, except for a jump host", () => {
  const raw = {
    ssh: { port: 2222, jump: "b" },
    jumpHosts: { b: { host: "b.example" } },
    servers: { s1: { address: "10.0.1.11" } },
  };
  const { findings } = loadStack(raw, { stack: "test", directory: "." });
  expect(findings.map(({ remedy }) => remedy.split("ed25519 ")[1])).toEqual([
    "b.example",
    "-p 2222 10.0.1.11 (on b)",
  ]);
});

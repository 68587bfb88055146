import { expect, test, vi } from "vitest";
import * as ssh from "../../src/runtime/ssh/index.js";
import { storedCommand } from "../support/state/stored.js";
import { FakeStack } from "./support/stack.js";

test("forget keeps the keys that another operator adds after it has read the state", async () => {
  const stack = new FakeStack();
  const servers = [{ name: "lost", ssh: { host: "192.0.2.1", hostKey: "ssh-ed25519 AAAA" } }];
  stack.resources.push(storedCommand("teardown", { servers }));
  stack.store("lost", "consortium:server:Server", {});
  const otherMachine = Object.assign(Object.create(ssh.SshError.prototype), { failure: "host-key" });
  vi.spyOn(ssh, "dial").mockImplementation(async () => {
    stack.store("Org2-ca-key", "tls:index/privateKey:PrivateKey", {});
    throw otherMachine;
  });

  await stack.expectSuccess("recover server lost");
  const names = stack.resources.map(({ urn }) => urn.split("::").at(-1));
  expect(names).toContain("Org2-ca-key");
  expect(names).not.toContain("lost");
});

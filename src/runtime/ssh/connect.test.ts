import { describe, expect, test } from "vitest";
import { explain } from "./connect.js";
import { isRetryable } from "./errors.js";

describe("explain", () => {
  const target = { host: "k1", port: 2222, user: "ops", hostKey: "ssh-ed25519 AAAA" };

  /** Errors as reported by ssh2, Node and the OpenSSH server. */
  test.each([
    {
      error: { message: "Too many authentication failures", code: 2 },
      failure: "authentication",
      message:
        /^ops@k1:2222: the server disconnected before all keys were tried .*available: KEYS\).* agent that holds only this login's key/,
    },
    {
      error: { message: "All configured authentication methods failed", level: "client-authentication" },
      failure: "authentication",
      message: /rejected all credentials \(tried KEYS\)\. Add the public key to ~ops\/\.ssh\/authorized_keys/,
    },
    {
      error: { message: "getaddrinfo ENOTFOUND k1", code: "ENOTFOUND" },
      failure: "unreachable",
      message:
        /cannot resolve the name k1 .*~\/\.ssh\/config is not read: .* copy its HostName, Port and User/,
    },
    {
      error: { message: "connect ECONNREFUSED", code: "ECONNREFUSED" },
      failure: "unreachable",
      message: /cannot be reached \(ECONNREFUSED\).* port 2222/,
    },
    {
      error: { message: "Timed out while waiting for handshake", level: "client-timeout" },
      failure: "unreachable",
      message: /no SSH session was established within 15 s/,
    },
    {
      error: { message: "Connection lost before handshake" },
      failure: "handshake",
      message: /the SSH handshake failed .*MaxStartups/,
    },
  ])("$error.message is classified as $failure, with a remedy", ({ error, failure, message }) => {
    const explained = explain(target, Object.assign(new Error(error.message), error), {
      timeoutSeconds: 15,
      tried: "KEYS",
    });
    expect(explained).toMatchObject({ failure, message: expect.stringMatching(message) });
    // A rejected login is never transient, and sshd penalises a source address that keeps retrying.
    expect(isRetryable(explained)).toBe(failure !== "authentication");
  });

  test("a login that times out after the server accepted the connection is classified as slow", () => {
    const late = Object.assign(new Error("Timed out while waiting for handshake"), {
      level: "client-timeout",
    });
    expect(explain(target, late, { timeoutSeconds: 15, tried: "", reached: true }).failure).toBe("slow");
  });
});

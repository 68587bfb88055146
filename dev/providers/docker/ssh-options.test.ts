import { describe, expect, test } from "vitest";
import { dockerHost, dockerSshOptions } from "../../../src/program/service/connection.js";
import { parseSshHost, shellWords } from "./ssh-options.js";

const key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";
const other = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK2SZ8mxrlvabAg0A+6QBvIZl797DvOrJKWQduCtJ9Jj";
const pin = ["-o", `KnownHostsCommand=/bin/echo %H ${key}`];

describe("host and options of a docker.Provider", () => {
  test("the user, host, port and pinned key are parsed", () => {
    expect(parseSshHost("ssh://deploy@10.0.0.1:2222", pin).target).toEqual({
      host: "10.0.0.1",
      port: 2222,
      user: "deploy",
      hostKey: key,
    });
  });

  test.each([
    { form: "-o in one word", words: [`-oKnownHostsCommand=/bin/echo %H ${key}`] },
    { form: "a space instead of =", words: ["-o", `KnownHostsCommand /bin/echo %H ${key}`] },
    { form: "quotes around the value", words: ["-o", `KnownHostsCommand="/bin/echo %H ${key}"`] },
    { form: "a comment after the key", words: ["-o", `KnownHostsCommand=/bin/echo %H ${key} root@s1`] },
    { form: "a lower-case option name", words: ["-o", `knownhostscommand=/bin/echo %H ${key}`] },
  ])("the pinned host key is accepted with $form", ({ words }) => {
    expect(parseSshHost("ssh://root@h", words).target).toEqual({
      host: "h",
      port: 22,
      user: "root",
      hostKey: key,
    });
  });

  test("ssh tuning options do not change the parsed result", () => {
    const words = [
      "-o",
      "StrictHostKeyChecking=yes",
      "-o",
      "ControlMaster=auto",
      "-o",
      "ControlPath=/tmp/%C",
      "-C",
      ...pin,
    ];
    expect(parseSshHost("ssh://root@h", words)).toEqual({
      target: { host: "h", port: 22, user: "root", hostKey: key },
      options: {},
    });
  });

  test("the user, port and timeout can be set as options", () => {
    expect(parseSshHost("ssh://h", ["-l", "ops", "-p", "23", "-o", "ConnectTimeout=7", ...pin])).toEqual({
      target: { host: "h", port: 23, user: "ops", hostKey: key },
      options: { perDialSeconds: 7 },
    });
  });

  test("a jump host is parsed with its own pinned host key", () => {
    const proxy = `ssh -W %h:%p -p 24 -o 'KnownHostsCommand=/bin/echo %%H ${other}' hop@203.0.113.7`;
    expect(parseSshHost("ssh://root@h", [...pin, "-o", `ProxyCommand=${proxy}`]).target).toEqual({
      host: "h",
      port: 22,
      user: "root",
      hostKey: key,
      jump: { host: "203.0.113.7", port: 24, user: "hop", hostKey: other },
    });
  });

  test.each([
    { host: "h", port: 22, user: "root", hostKey: key },
    {
      host: "h",
      port: 22,
      user: "root",
      hostKey: key,
      jump: { host: "203.0.113.7", port: 24, user: "hop", hostKey: other },
    },
    {
      host: "h",
      port: 22,
      user: "root",
      hostKey: key,
      keyFile: "~/my key",
      proxyCommand: 'nc -x "$PROXY" %h %p',
    },
    {
      host: "h",
      port: 22,
      user: "root",
      hostKey: key,
      jump: {
        host: "j",
        port: 22,
        user: "hop",
        hostKey: other,
        keyFile: "${KEY}",
        proxyCommand: "to '%h \\' 1%%",
      },
    },
    { host: "2001:db8::11", port: 22, user: "CORP\\ann", hostKey: key },
    {
      host: "2001:db8::11",
      port: 22,
      user: "svc$",
      hostKey: key,
      jump: { host: "2001:db8::1", port: 24, user: "ann@corp.example", hostKey: other },
    },
  ])(
    "the options generated for $user at $host parse back to the same target (jump host: $jump)",
    (target) => {
      expect(parseSshHost(dockerHost(target), dockerSshOptions(target)).target).toEqual(target);
    },
  );

  test.each([
    { without: "a pin", words: [], message: "docker host ssh://root@h: no host key is pinned" },
    {
      without: "a pin on the jump host",
      words: [...pin, "-o", "ProxyCommand=ssh -W %h:%p hop@j"],
      message: "jump host hop@j: no host key is pinned",
    },
    {
      without: "a complete key",
      words: ["-o", "KnownHostsCommand=/bin/echo %H ssh-ed25519 AAAA"],
      message: "the key in KnownHostsCommand",
    },
    {
      without: "a way to pin the jump host (-J)",
      words: [...pin, "-J", "hop@j"],
      message: "-J and ProxyJump cannot pin the jump host",
    },
    {
      without: "ssh as proxy command",
      words: [...pin, "-o", "ProxyCommand=nc %h %p"],
      message: "is not of the form ssh -W",
    },
  ])("options without $without are rejected", ({ words, message }) => {
    expect(() => parseSshHost("ssh://root@h", words)).toThrow(message);
  });
});

test.each([
  { line: "a  b", words: ["a", "b"] },
  { line: "a 'b c' d", words: ["a", "b c", "d"] },
  { line: `-o "K=V W"x`, words: ["-o", "K=V Wx"] },
  { line: "a\\ b ''", words: ["a b", ""] },
])("the command line $line is split into shell words", ({ line, words }) => {
  expect(shellWords(line)).toEqual(words);
});

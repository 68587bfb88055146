import { expect, test } from "vitest";
import { bytes, dockerInstallation, localSshSettings, milliseconds, server } from "./server-schema.js";

const dataRoot = server.shape.dataRoot;

test.each([
  "/data/docker",
  "/data/docker/",
  "/data",
  "/mnt",
  "/var/lib/docker",
  "/home/docker",
  "/data/.docker",
])("%s is a valid data root", (path) => {
  expect(dataRoot.parse(path)).toBe(path);
});

test.each([
  ...["/", "/..", "/data/../etc", "/data/./x", "//data", "data", ""],
  ...["/proc", "/proc/1", "/sys/fs", "/dev/shm", "/run/docker", "/var/run/docker", "/tmp/docker"],
  ...["/etc", "/etc/", "/usr", "/var", "/var/lib", "/home", "/root"],
])("%j is rejected as a data root", (path) => {
  expect(dataRoot.safeParse(path).success).toBe(false);
});

test("sizes are limited to safe integers and durations to ten years", () => {
  expect(bytes.parse("8191TiB")).toBe(8191 * 1024 ** 4);
  expect(bytes.safeParse("8192TiB").success).toBe(false);
  expect(bytes.safeParse(`${"9".repeat(400)}GiB`).success).toBe(false);
  expect(milliseconds.parse("87600h")).toBe(315_360_000_000);
  expect(milliseconds.safeParse("87601h").success).toBe(false);
});

test.each([
  {
    schema: localSshSettings.keyFile,
    good: ["~/.ssh/a b", "keys/prod", "${KEY}"],
    bad: ["~ann/key", "$KEY", "a%h", "-----BEGIN PRIVATE KEY-----"],
  },
  {
    schema: localSshSettings.proxyCommand,
    good: ['nc -x "$PROXY" %h %p', "a 5%%"],
    bad: ["nc %r", "a\nb", ""],
  },
  {
    schema: dockerInstallation.shape.httpProxy,
    good: ["http://p:3128/", "http://[fd00::1]"],
    bad: ["http://ann:pw@p", "p:3128"],
  },
])("$good are accepted, and $bad are not", ({ schema, good, bad }) => {
  expect([...good, ...bad].filter((value) => schema.safeParse(value).success)).toEqual(good);
});

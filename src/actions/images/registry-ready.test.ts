import { Duplex } from "node:stream";
import { expect, test } from "vitest";
import { awaitRegistry } from "./registry-ready.js";

const ssh = { host: "10.0.0.1", port: 22, user: "root", hostKey: "" };
const spec = {
  registry: { server: { name: "r1", address: "10.0.0.1", ssh }, port: 5000, username: "consortium" },
  container: "demo-registry",
};
const output = (stdout: string, stderr = "") => ({ code: 0, stdout, stderr });
const dockerResponding = (response: string) => async () =>
  new Duplex({
    read() {},
    write(_chunk, _encoding, done) {
      this.push(`HTTP/1.0 ${response}`);
      this.push(null);
      done();
    },
  });

test("a registry that responds after a while is ready", async () => {
  let requested = 0;
  const check = async () => {
    if (++requested < 3) throw new Error("connection refused");
  };
  const exec = () => Promise.reject(new Error("no command is needed"));
  expect(
    await awaitRegistry({ check }, { exec, connectUnix: exec }, { ...spec, deadlineSeconds: 10 }),
  ).toEqual({ ready: true });
  expect(requested).toBe(3);
});

test("the error for an unresponsive registry includes the last failure and the last log lines", async () => {
  const check = () => Promise.reject(new Error("connection refused"));
  const exec = async () => output("first line\nopen tls.key: permission denied\n");
  const inspected = { State: { Status: "exited", Running: false, ExitCode: 1 }, Config: { Labels: null } };
  const connectUnix = dockerResponding(`200 OK\r\n\r\n${JSON.stringify(inspected)}`);
  await expect(
    awaitRegistry({ check }, { exec, connectUnix }, { ...spec, deadlineSeconds: 0.5 }),
  ).rejects.toThrow(
    "server r1: the registry is not ready after 0.5 s. Last error: connection refused\n" +
      "Container demo-registry is exited, exit code 1. Its last log lines:\n  first line\n  open tls.key: permission denied",
  );
});

test("a missing container is reported", async () => {
  const check = () => Promise.reject(new Error("connection refused"));
  const exec = () => Promise.reject(new Error("no command is needed"));
  const connectUnix = dockerResponding("404 Not Found\r\n\r\n{}");
  await expect(
    awaitRegistry({ check }, { exec, connectUnix }, { ...spec, deadlineSeconds: 0 }),
  ).rejects.toThrow("Container demo-registry does not exist");
});

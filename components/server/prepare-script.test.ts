import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { removeScript } from "../../src/actions/teardown/remove-script.js";
import { markerHashOf } from "../../src/topology/health/drift/marker.js";
import { stubServer } from "../../test/support/components/stub-server.js";
import { prepareScript } from "./prepare-script.js";

const args = { stack: "prod", networkId: "3f9a", user: "root" };

const { stub, run, calls, withEngine } = stubServer(() => root);

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "prepare-"));
});
afterEach(() => {
  rmSync(root, { recursive: true });
});

describe("the server preparation script", () => {
  test("writes the ownership record in a directory that only root can read", () => {
    withEngine();
    expect(run(prepareScript(args, root))).toEqual({ code: 0, out: "ready: Docker 20.10.24\n", error: "" });
    expect(readFileSync(join(root, "var/lib/consortium/prod/owner"), "utf8")).toBe("3f9a\n");
    expect(statSync(join(root, "var/lib/consortium/prod")).mode & 0o777).toBe(0o700);
    expect(statSync(join(root, "var/lib/consortium/prod/bootstrapped")).mode & 0o777).toBe(0o700);
  });

  test("changes nothing when it runs a second time", () => {
    withEngine();
    const script = prepareScript({ ...args, registry: "10.0.1.11:5000", registryCaPem: "PEM\n" }, root);
    run(script);
    const ca = join(root, "etc/docker/certs.d/10.0.1.11:5000/ca.crt");
    const before = [statSync(ca).ino, statSync(join(root, "var/lib/consortium/prod/owner")).ino];
    expect(run(script).code).toBe(0);
    expect([statSync(ca).ino, statSync(join(root, "var/lib/consortium/prod/owner")).ino]).toEqual(before);
  });

  test("records checksums of the script and its files, but not of an existing Docker installation", () => {
    withEngine();
    const registry = "10.0.1.11:5000";
    const script = prepareScript({ ...args, registry, registryCaPem: "PEM\n" }, root);
    run(script);
    const stamps = join(root, "var/lib/consortium/prod/markers");
    const [first, second, ...rest] = readFileSync(join(stamps, "prepare"), "utf8").split("\n");
    expect(first).toBe(`script ${markerHashOf(script, "prepare")}`);
    expect(first).toMatch(/^script [0-9a-f]{64}$/);
    // printf 'PEM\n' | sha256sum
    expect(second).toBe(
      `file a0278171ab77da84cdf84cc11c10e4d8923a3aadc855775d8aae2b6a9333415e ${root}/etc/docker/certs.d/${registry}/ca.crt`,
    );
    expect(rest).toEqual([""]);
    expect(existsSync(join(stamps, "engine"))).toBe(false);
    expect(statSync(stamps).mode & 0o777).toBe(0o700);
  });

  test("records a different checksum when the registry certificate changes", () => {
    const withCa = (registryCaPem: string) =>
      markerHashOf(prepareScript({ ...args, registry: "10.0.1.11:5000", registryCaPem }, root), "prepare");
    expect(withCa("a")).not.toBe(withCa("b"));
  });

  test("rejects a server that belongs to another Pulumi state, and leaves the ownership record unchanged", () => {
    withEngine();
    run(prepareScript({ ...args, networkId: "first" }, root));
    const second = run(prepareScript(args, root));
    expect(second.code).toBe(1);
    expect(second.error).toContain("claimed for stack prod by another state (network first, ours is 3f9a)");
    expect(readFileSync(join(root, "var/lib/consortium/prod/owner"), "utf8")).toBe("first\n");
  });

  test("replaces a registry certificate that changed", () => {
    withEngine();
    const registry = "10.0.1.11:5000";
    run(prepareScript({ ...args, registry, registryCaPem: "old\n" }, root));
    run(prepareScript({ ...args, registry, registryCaPem: "new's\n" }, root));
    expect(readFileSync(join(root, `etc/docker/certs.d/${registry}/ca.crt`), "utf8")).toBe("new's\n");
  });

  test("removes only the old certificate when the registry's address changes", () => {
    withEngine();
    const certificateOf = (registry: string) => join(root, "etc/docker/certs.d", registry, "ca.crt");
    mkdirSync(join(root, "etc/docker/certs.d/theirs:5000"), { recursive: true });
    writeFileSync(certificateOf("theirs:5000"), "theirs\n");
    run(prepareScript({ ...args, registry: "10.0.1.11:5000", registryCaPem: "PEM\n" }, root));
    run(prepareScript({ ...args, registry: "10.0.1.99:5000", registryCaPem: "PEM\n" }, root));
    expect(readdirSync(join(root, "etc/docker/certs.d")).sort()).toEqual(["10.0.1.99:5000", "theirs:5000"]);
    run(prepareScript({ ...args, registry: "10.0.1.99:5000", registryCaPem: "PEM\n" }, root));
    expect(existsSync(certificateOf("10.0.1.99:5000"))).toBe(true);
  });

  test("accepts its ownership record with an additional line", () => {
    withEngine();
    run(prepareScript(args, root));
    appendFileSync(join(root, "var/lib/consortium/prod/owner"), "checked by ops\n");
    expect(run(prepareScript(args, root)).code).toBe(0);
  });
});

describe("the server cleanup script", () => {
  test("deletes the created files and reports that Docker stays installed", () => {
    withEngine();
    const registry = "10.0.1.11:5000";
    run(prepareScript({ ...args, registry, registryCaPem: "PEM\n" }, root));
    stub("docker", "");
    const removed = run(removeScript({ stack: "prod", registry }, root));
    expect(removed).toEqual({
      code: 0,
      out: "Docker's engine stays on this server, with its packages as they are.\n",
      error: "",
    });
    expect(existsSync(join(root, "var/lib/consortium"))).toBe(false);
    expect(existsSync(join(root, "etc/docker/certs.d"))).toBe(false);
  });

  test("removes the mirror's CA that the stack installed, and keeps the one that the operator installed", () => {
    withEngine();
    const mirror = "mirror.internal:8443";
    const directory = join(root, "etc/docker/certs.d", mirror);
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, "ca.crt"), "theirs\n");
    run(prepareScript({ ...args, mirror, mirrorCaPem: "PEM\n" }, root));
    expect(readFileSync(join(directory, "consortium-prod.crt"), "utf8")).toBe("PEM\n");
    stub("docker", "");
    run(removeScript({ stack: "prod", mirror }, root));
    expect(readdirSync(directory)).toEqual(["ca.crt"]);
  });

  test("does not delete another stack's directory or other registries' certificates", () => {
    withEngine();
    run(prepareScript(args, root));
    run(prepareScript({ ...args, stack: "dev", registry: "other:5000", registryCaPem: "PEM\n" }, root));
    stub("docker", "");
    run(removeScript({ stack: "prod", registry: "10.0.1.11:5000" }, root));
    expect(existsSync(join(root, "var/lib/consortium/dev/owner"))).toBe(true);
    expect(existsSync(join(root, "etc/docker/certs.d/other:5000/ca.crt"))).toBe(true);
  });

  // `pulumi up --replace` creates the new resource before it deletes the old one, with the same script.
  test.each([
    { left: "a container", docker: '[ "$1" != ps ] || echo 4f1c' },
    { left: "a stopped container", docker: '[ "$1 $2" != "ps --all" ] || echo 4f1c' },
    { left: "a volume without a container", docker: '[ "$1" != volume ] || echo prod-kafka1-data' },
  ])(
    "deletes nothing if it runs during a resource replacement and the stack still has $left",
    ({ docker }) => {
      withEngine();
      const registry = "10.0.1.11:5000";
      const script = prepareScript({ ...args, registry, registryCaPem: "PEM\n" }, root);
      run(script);
      const directory = join(root, "var/lib/consortium/prod");
      writeFileSync(join(directory, "bootstrapped/kafka.json"), "{}");
      run(script);
      stub("docker", docker);
      expect(run(removeScript({ stack: "prod", registry }, root))).toEqual({
        code: 0,
        out: "",
        error: "",
      });
      for (const kept of ["owner", "markers/prepare", "bootstrapped/kafka.json"])
        expect([kept, existsSync(join(directory, kept))]).toEqual([kept, true]);
      expect(existsSync(join(root, `etc/docker/certs.d/${registry}/ca.crt`))).toBe(true);
    },
  );

  test("queries Docker only for its own stack's containers and volumes", () => {
    withEngine();
    run(prepareScript(args, root));
    stub("docker", "");
    rmSync(join(root, "calls"));
    run(removeScript({ stack: "prod" }, root));
    expect(calls()).toEqual([
      "docker ps --all --quiet --filter label=consortium.stack=prod",
      "docker volume ls --quiet --filter label=consortium.stack=prod",
    ]);
    expect(existsSync(join(root, "var/lib/consortium"))).toBe(false);
  });

  test("fails and removes nothing when Docker does not respond", () => {
    withEngine();
    run(prepareScript(args, root));
    stub("docker", "echo 'Cannot connect to the Docker daemon' >&2; exit 1");
    const removed = run(removeScript({ stack: "prod" }, root));
    expect([removed.code, removed.error]).toEqual([1, "Cannot connect to the Docker daemon\n"]);
    expect(existsSync(join(root, "var/lib/consortium/prod/owner"))).toBe(true);
  });

  test("succeeds when Docker was uninstalled", () => {
    withEngine();
    run(prepareScript(args, root));
    rmSync(join(root, "docker"));
    expect(run(removeScript({ stack: "prod" }, root)).code).toBe(0);
    expect(existsSync(join(root, "var/lib/consortium"))).toBe(false);
  });
});

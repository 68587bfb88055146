import { expect, test } from "vitest";
import { osRelease } from "../../lab/host-image.js";
import { type Machine, missingPrerequisites, type Purpose } from "./prerequisites.js";

const all = "curl tar go ssh ip docker dockerd debootstrap fakeroot busybox".split(" ");
const without = (...names: string[]) => new Set(all.filter((name) => !names.includes(name)));
const system = (id: string, version: string) => osRelease(`ID=${id}\nVERSION_ID="${version}"`);
const demo: Purpose[] = ["download", "go", "engine", "images", "hosts"];
const ready: Machine = {
  release: system("debian", "12"),
  user: "other",
  commands: without(),
  engine: "usable",
  packageLists: true,
  cacheWritable: true,
};

test("a user with Docker access needs neither root nor Java for a demo without Kafka", () => {
  expect(missingPrerequisites(demo, ready)).toEqual({ packages: [], problems: [] });
});

test.each([
  { release: system("debian", "12"), missing: ["docker", "dockerd"], packages: ["docker.io"] },
  {
    release: system("ubuntu", "24.04"),
    missing: ["go", "docker", "dockerd"],
    packages: ["golang-go", "docker.io"],
  },
  {
    release: system("debian", "13"),
    missing: ["go", "docker", "dockerd"],
    packages: ["golang-go", "docker-cli", "docker.io"],
  },
])("root installs $packages for $missing", ({ release, missing, packages }) => {
  const machine: Machine = {
    ...ready,
    release,
    user: "root",
    engine: "absent",
    commands: without(...missing),
  };
  expect(missingPrerequisites(demo, machine)).toEqual({ packages, problems: [] });
});

test.each<{ change: Partial<Machine>; purposes?: Purpose[]; remedy: string }>([
  {
    change: { commands: without("fakeroot") },
    remedy: "apt-get install -y --no-install-recommends fakeroot",
  },
  { change: { commands: without("go"), user: "root" }, remedy: "/usr/local/go" },
  { change: { engine: "denied" }, remedy: "usermod -aG docker" },
  { change: { engine: "absent" }, remedy: "service docker start" },
  { change: { engine: "isolated" }, remedy: "dev container" },
  { change: { release: system("fedora", "42"), commands: new Set() }, remedy: "dev container" },
  { change: { packageLists: false }, remedy: "sudo apt-get update" },
  { change: { cacheWritable: false }, remedy: "chown" },
  { change: {}, purposes: ["conda"], remedy: "micromamba" },
  { change: { commands: new Set(["iptables", "openssl"]) }, purposes: ["cluster"], remedy: "as root" },
])("$change is one problem, whose remedy mentions $remedy", ({ change, purposes = demo, remedy }) => {
  expect(missingPrerequisites(purposes, { ...ready, ...change }).problems).toEqual([
    expect.stringContaining(remedy),
  ]);
});

test("all problems are reported together", () => {
  const machine: Machine = { ...ready, engine: "denied", commands: without("go", "curl") };
  expect(missingPrerequisites(demo, machine).problems).toHaveLength(3);
});

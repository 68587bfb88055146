import { expect, test } from "vitest";
import { parseOsRelease } from "../../tools/os-release.js";
import { type Machine, missingPrerequisites, type Purpose } from "./prerequisites.js";

const all =
  "tar go ssh docker dockerd debootstrap fakeroot /usr/share/keyrings/debian-archive-keyring.gpg".split(" ");
const without = (...names: string[]) => new Set(all.filter((name) => !names.includes(name)));
const system = (id: string, version: string) => parseOsRelease(`ID=${id}\nVERSION_ID="${version}"`);
const demo: Purpose[] = ["archives", "go", "engine", "debootstrap"];
const ready: Machine = {
  platform: "linux",
  release: system("debian", "12"),
  user: "other",
  commands: without(),
  engine: "usable",
  cacheWritable: true,
};

test("a user with Docker access needs neither root nor Java for a demo without Kafka", () => {
  expect(missingPrerequisites(demo, ready)).toEqual({ packages: [], problems: [] });
});

test("with downloads, Docker and OpenSSH are enough on any distribution", () => {
  const machine = { ...ready, release: system("fedora", "42"), commands: new Set(["tar", "ssh", "docker"]) };
  expect(missingPrerequisites(["archives", "engine"], machine)).toEqual({ packages: [], problems: [] });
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
  { change: { platform: "darwin", commands: new Set() }, remedy: "dev container" },
  { change: { release: system("fedora", "42"), commands: without("ssh") }, remedy: "openssh-client" },
  { change: { cacheWritable: false }, remedy: "chown" },
  { change: {}, purposes: ["conda"], remedy: "micromamba" },
  { change: { commands: new Set(["ip", "iptables", "openssl"]) }, purposes: ["cluster"], remedy: "as root" },
])("$change is one problem, whose remedy mentions $remedy", ({ change, purposes = demo, remedy }) => {
  expect(missingPrerequisites(purposes, { ...ready, ...change }).problems).toEqual([
    expect.stringContaining(remedy),
  ]);
});

test("all problems are reported together", () => {
  const machine: Machine = { ...ready, engine: "denied", commands: without("go", "tar") };
  expect(missingPrerequisites(demo, machine).problems).toHaveLength(3);
});

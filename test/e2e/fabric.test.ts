/**
 * Pulumi.prod.yaml, in the production tier and with TLS, on 13 lab hosts: deploy with one `pulumi up`, use, change, inject
 * faults, recover and tear down. The tests depend on each other and run in order.
 */
import { readFile } from "node:fs/promises";
import { beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { healFaults, injectFault } from "../../dev/lab/faults/index.js";
import { up as labUp } from "../../dev/lab/hosts.js";
import { currentLab } from "../../dev/lab/lab.js";
import { referenceHostNames } from "../../dev/lab/names.js";
import { parseCapacityOption } from "../../dev/lab/simulated-capacity.js";
import { readEvents } from "../../src/operations/event-file.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { newCanaryValue } from "../canary/canary.js";
import { withAccepted } from "../support/accepted.js";
import {
  changedContainers,
  containers,
  countLogins,
  findLeftovers,
  newLogins,
  type ObservedContainer,
  onHosts,
} from "./support/hosts.js";
import { ProcessWatch } from "./support/processes.js";
import { searchForSecrets } from "./support/secrets.js";
import { createShipped } from "./support/shipped.js";
import { balances, type LabStack } from "./support/stack.js";

const lab = currentLab();
const cleanHosts = Object.fromEntries(referenceHostNames.map((host) => [host, ""]));
let stack: LabStack;
let height = 0;
const registryLogin = newCanaryValue("registry-login");
/** Command lines observed during the first up, by machine. */
let processes: ReadonlyMap<string, readonly string[]> = new Map();

/** Reads A on every peer. With `write`, first transfers 1 from A to B. */
async function values(write?: "write"): Promise<number[]> {
  const readings = await balances(stack, write);
  const lowest = Math.min(...readings.map((reading) => reading.height));
  expect(lowest).toBeGreaterThanOrEqual(height);
  height = lowest;
  return readings.map(({ A }) => A);
}
const creationTimes = (all: Record<string, ObservedContainer>, ...names: string[]) =>
  names.map((name) => all[name]?.created ?? Number.NaN);

const zookeepers = ["zookeeper1", "zookeeper2", "zookeeper3"];
const brokers = ["kafka1", "kafka2", "kafka3", "kafka4"];
const orderers = ["orderer0.example.com", "orderer1.example.com", "orderer2.example.com"];
const peers = ["peer0.org1.example.com", "foo27.org5.example.com", "bar.org5.example.com"];

/** Set by a refused update, which has stored the network's ID and keys. */
let hasState = false;

beforeAll(async () => {
  const inventory = await labUp(lab, {
    names: [...referenceHostNames],
    disk: undefined,
    promise: parseCapacityOption("cpus=4,memory=8GiB,disk=500GiB"),
    logProgress: (line) => console.log(line),
  });
  const { config } = parse(await readFile(checkoutPath("Pulumi.prod.yaml"), "utf8"));
  // The values that the file marks for the user.
  for (const [name, { address, hostKey }] of Object.entries(inventory))
    Object.assign(config["consortium:servers"][name], { address, hostKey });
  config["consortium:backup"] = "none";
  stack = await createShipped("e2e", config, { archives: ".cache/images", registry: { server: "o1" } });
  await stack.plantRegistryLogin(registryLogin);
});

describe("a wrong host key and a host that is down", { tags: "full" }, () => {
  test("are both reported in the same error, before any server is changed", async () => {
    const before = await countLogins();
    await injectFault(lab, "stop", ["k4"], {});
    await injectFault(lab, "host-key", ["p3"], {});
    const { code, stdout, stderr } = await stack.pulumi(
      "up",
      "--yes",
      "--skip-preview",
      "--stack",
      stack.name,
    );
    hasState = true;
    await healFaults(lab, ["k4", "p3"]);
    const text = stdout + stderr;
    expect(code).not.toBe(0);
    expect(text).toMatch(/host key/);
    expect(text).toMatch(/p3/);
    expect(text).toMatch(/k4/);
    expect(text).toMatch(/Nothing was changed on any server/);
    expect(
      await onHosts(
        "docker ps -aq; docker volume ls -q; docker network ls -q --filter type=custom; ls /var/lib/consortium 2>/dev/null || true",
      ),
    ).toEqual(cleanHosts);
    expect(newLogins(before, await countLogins()).p3).toBeUndefined();
  });
});

describe("the first up", () => {
  test("creates the quorums in order, each with its members in parallel", async () => {
    const watch = await ProcessWatch.start(referenceHostNames);
    const before = await countLogins();
    // `--diff` prints every resource input, for the secret search.
    const { summary } = await stack.up("--diff");
    processes = watch.stop();
    expect(summary.errored).toBeUndefined();

    const all = await containers(stack.name);
    expect(Object.values(all).map((container) => container.status)).toEqual(Array(17).fill("running"));
    const last = (names: string[]) => Math.max(...creationTimes(all, ...names));
    const first = (names: string[]) => Math.min(...creationTimes(all, ...names));
    expect(last(zookeepers)).toBeLessThan(first(brokers));
    expect(last(brokers)).toBeLessThan(first(orderers));
    // The peers of a new network do not wait for the orderers.
    if (hasState) expect(last(orderers)).toBeLessThan(first(peers));
    else expect(first(peers)).toBeLessThan(first(orderers));
    // One each for the provider, the hooks and Docker, and one more if the hooks were idle for long. With a state, the update first reads the leases.
    const logins = Math.max(...Object.values(newLogins(before, await countLogins())));
    expect(logins).toBeLessThanOrEqual(hasState ? 5 : 4);
  });

  test("leaves A=10 and B=20 on every peer", async () => {
    expect(await values()).toEqual([10, 10, 10]);
  });

  test("a transfer through one organisation's peer is visible on the other organisation's peers", async () => {
    expect(await values("write")).toEqual([9, 9, 9]);
  });
});

describe("without changes", () => {
  test("a preview shows no change and opens no SSH connection", async () => {
    const before = await countLogins();
    const { code } = await stack.pulumi("preview", "--expect-no-changes", "--stack", stack.name);
    expect(code).toBe(0);
    expect(newLogins(before, await countLogins())).toEqual({});
  });
});

describe("changing the stack file:", { tags: "full" }, () => {
  test("new genesis settings fail the preview, which lists the changed settings", async () => {
    await stack.configure((config) => {
      const { ordering } = config["consortium:fabric"];
      ordering.kafka = { ...ordering.kafka, kafka4: { server: "k4", id: 5 } };
      ordering.tls = false;
    });
    const { code, stdout, stderr } = await stack.pulumi("preview", "--stack", stack.name);
    expect(code).not.toBe(0);
    expect(stdout + stderr).toMatch(/broker kafka4 is immutable in a running network/);
    expect(stdout + stderr).toMatch(/fabric\.ordering\.tls/);
  });

  test("a new Kafka property replaces the brokers one at a time, each in sync before the next one stops, and a new peer replaces nothing", async () => {
    const before = await containers(stack.name);
    await stack.configure((config) => {
      config["consortium:fabric"].ordering.kafkaProperties = { "num.io.threads": 4 };
      const org = config["consortium:fabric"].organizations.Org1;
      if (org)
        org.peers = { peer0: "p1", peer1: { server: "zk1", cpus: 0.25, memory: "512MiB", disk: "1GiB" } };
    });
    const { text } = await stack.up();
    const after = await containers(stack.name);
    expect(changedContainers(before, after)).toEqual([
      ...brokers,
      expect.stringMatching(/^mycc-\d+-mychannel-peer1\.org1\.example\.com$/),
      "peer1.org1.example.com",
    ]);
    expect(creationTimes(after, ...brokers)).toEqual(
      [...creationTimes(after, ...brokers)].sort((a, b) => a - b),
    );
    const line = (pattern: RegExp) => text.split("\n").findIndex((l) => pattern.test(l));
    for (const [nth, broker] of brokers.entries()) {
      const next = brokers[nth + 1];
      if (next === undefined) break;
      const inSync = line(new RegExp(`InSync ${broker}-in-sync updated`));
      expect(inSync).toBeGreaterThan(-1);
      expect(line(new RegExp(`Container e2e-${next} (deleting|replacing|creating)`))).toBeGreaterThan(inSync);
    }
    expect(await values("write")).toEqual([8, 8, 8, 8]);
  });
});

describe("faults", { tags: "full" }, () => {
  test("after all hosts lose power, the network recovers automatically and commits a transfer", async () => {
    await injectFault(lab, "power-cut", [...referenceHostNames], {});
    expect(await values("write")).toEqual([7, 7, 7, 7]);
  });

  test("up recreates removed containers with their data, without rejoining channels or reinstalling chaincode", async () => {
    await onHosts(`docker rm -fv $(docker ps -aq --filter label=consortium.stack=${stack.name}) >/dev/null`, [
      "zk2",
      "o1",
      "p2",
    ]);
    const { text } = await stack.up("--refresh");
    expect(text).not.toMatch(/mychannel-(join|channel|mycc-install)\S* (creating|updating)/);
    expect(await values("write")).toEqual([6, 6, 6, 6]);
    const before = await countLogins();
    await stack.up("--expect-no-changes");
    expect(newLogins(before, await countLogins())).toEqual({});
  });
});

describe("secrets", () => {
  test("do not appear in any output, plan, log, process list, state or audit file, and each key is stored only on its service's server", async () => {
    const { table, complaints } = await searchForSecrets({ stack, registryLogin, processes });
    console.log(table);
    expect(complaints).toEqual([]);
  });

  test("the audit file records the service and program of exec, but not the arguments", async () => {
    const { events } = await readEvents(stack);
    expect(
      events.filter(({ command }) => command === "service exec").map((event) => event.arguments),
    ).toContainEqual({
      service: "kafka1",
      program: "sh",
    });
  });
});

describe("the teardown", () => {
  const destroy = (...args: string[]) =>
    stack.pulumi("destroy", "--yes", "--skip-preview", "--stack", stack.name, ...args);
  const volumes = () => onHosts(`docker volume ls -q --filter label=consortium.stack=${stack.name}`);
  async function tearDown() {
    const { code, stdout, stderr } = await withAccepted(stack.name, ["outage"], () =>
      destroy("--exclude-protected"),
    );
    expect(code, stdout + stderr).toBe(0);
  }

  test("a plain destroy fails, and stops nothing", async () => {
    const before = await containers(stack.name);
    expect((await destroy()).code).not.toBe(0);
    expect(await containers(stack.name)).toEqual(before);
  });

  test("removes the containers and keeps the data", async () => {
    const ledgers = (listed: Record<string, string>) =>
      Object.values(listed).flatMap((text) =>
        text.split("\n").filter((name) => /^e2e-(?!registry)/.test(name)),
      );
    const before = ledgers(await volumes());
    expect(before.length).toBeGreaterThanOrEqual(13);
    await tearDown();
    expect(await containers(stack.name)).toEqual({});
    expect(ledgers(await volumes())).toEqual(before);
  });

  test("an update resumes the network with that data", { tags: "full" }, async () => {
    await stack.up();
    expect(await values("write")).toEqual([5, 5, 5, 5]);
    await tearDown();
  });

  test("a purge leaves no stack resources on any server", async () => {
    await stack.consortium("network", "purge", "--yes");
    expect(await findLeftovers()).toEqual(cleanHosts);
  });
});

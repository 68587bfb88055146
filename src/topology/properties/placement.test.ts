import * as fc from "fast-check";
import { expect, test } from "vitest";
import { shuffled, stacks } from "../../../test/support/topology/arbitrary-stacks.js";
import { type ReferenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import type { StackInput } from "../../config/schema.js";
import type { Plan } from "../plan/model/plan.js";
import type { PlannedService } from "../plan/model/service.js";
import { planNetwork } from "../plan/plan.js";
import { checkPlan } from "../rules/index.js";

const planOf = (stack: StackInput): Plan => planNetwork(settingsOf(stack), { stack: "prod" });

/** Runs a property over valid stacks; the seed is printed when it fails. */
async function forAnyStack(property: (stack: ReferenceStack, plan: Plan) => void): Promise<void> {
  await fc.assert(
    fc.property(stacks, (stack) => property(stack, planOf(stack))),
    { numRuns: 30 },
  );
}

test("no address and port of a server is bound twice", async () => {
  await forAnyStack((_, { services }) => {
    const bound = services.flatMap(({ server, ports }) =>
      ports.map(({ address, port }) => `${server} ${address}:${port}`),
    );
    expect(bound.filter((one, index) => bound.indexOf(one) !== index)).toEqual([]);
  });
});

test("a broker gets its explicit port", async () => {
  await forAnyStack((stack, { services }) => {
    for (const [name, { port }] of Object.entries(stack.fabric.ordering.kafka ?? {}))
      if (port !== undefined)
        expect(services.find((service) => service.name === name)?.ports.map((one) => one.port)).toEqual([
          port,
        ]);
  });
});

/** Returns all services that the stack defines, as `server service`. */
function placements({ fabric, images }: ReferenceStack): string[] {
  const server = (entry: unknown) =>
    typeof entry === "string" ? entry : (entry as { server: string }).server;
  const of = (
    map: Readonly<Record<string, unknown>> | undefined,
    names: (name: string) => readonly string[],
  ) =>
    Object.entries(map ?? {}).flatMap(([name, entry]) => names(name).map((one) => `${server(entry)} ${one}`));
  return [
    ...(images?.registry ? [`${images.registry.server} registry`] : []),
    ...of(fabric.ordering.zookeeper, (name) => [name]),
    ...of(fabric.ordering.kafka, (name) => [name]),
    ...of(fabric.ordering.orderers, (name) => [`${name}.example.com`]),
    ...Object.values(fabric.organizations).flatMap(({ domain, peers, stateDatabase }) =>
      of(peers, (name) => [
        `${name}.${domain}`,
        `mycc-mychannel-${name}.${domain}`,
        ...(stateDatabase === "couchdb" ? [`couchdb-${name}.${domain}`] : []),
      ]),
    ),
  ];
}

test("exactly the defined services are planned, each on its configured server", async () => {
  await forAnyStack((stack, { services, servers }) => {
    // A chaincode's name contains its port, which is derived from its definition.
    const planned = services.map(({ server, name }) => `${server} ${name.replace(/^mycc-\d+-/, "mycc-")}`);
    expect(planned.sort()).toEqual(placements(stack).sort());
    expect(servers.map(({ name }) => name).sort()).toEqual(
      [...new Set(services.map((one) => one.server))].sort(),
    );
  });
});

test("the key order of the stack does not matter", async () => {
  await fc.assert(
    fc.property(stacks, fc.integer({ min: 1, max: 1000 }), (stack, seed) => {
      expect(planOf(shuffled(stack, seed))).toEqual(planOf(stack));
    }),
    { numRuns: 30 },
  );
});

test("generated plans pass the planner's consistency rules", async () => {
  await forAnyStack((stack, plan) => {
    const found = checkPlan(plan, { ...settingsOf(stack), servers: {} });
    expect(found.map(({ rule, found: what }) => `${rule}: ${what}`)).toEqual([]);
  });
});

test("a firewall allows only ports bound to the server's address, and never lists the server itself", async () => {
  await forAnyStack((_, { flows, services, servers }) => {
    for (const { to, from, port } of flows) {
      const address = servers.find(({ name }) => name === to)?.address;
      const ports = services.filter(({ server }) => server === to).flatMap((service) => service.ports);
      expect(
        ports.some((one) => one.port === port && one.address === address && one.exposure === "private"),
      ).toBe(true);
      expect(from).not.toContain(to);
    }
  });
});

/** Returns the services that differ between two plans, including added and removed ones. */
function touched(before: Plan, after: Plan): string[] {
  const find = ({ services }: Plan, name: string): PlannedService | undefined =>
    services.find((service) => service.name === name);
  const names = new Set([...before.services, ...after.services].map(({ name }) => name));
  return [...names].filter(
    (name) => JSON.stringify(find(before, name)) !== JSON.stringify(find(after, name)),
  );
}

/** Returns the stack with one peer's entry replaced. */
function withPeer(stack: ReferenceStack, organization: string, peer: string, entry: object): ReferenceStack {
  const changed = structuredClone(stack);
  const peers = changed.fabric.organizations[organization]?.peers;
  if (!peers) throw new Error(`no organisation ${organization}`);
  Object.assign(peers, { [peer]: entry });
  return changed;
}

test("changing a peer's log level affects only that peer", async () => {
  await forAnyStack((stack, plan) => {
    const server = stack.fabric.organizations.Org2?.peers?.peer0;
    const changed = withPeer(stack, "Org2", "peer0", { server, logLevel: "debug" });
    expect(touched(plan, planOf(changed))).toEqual(["peer0.org2.example.com"]);
  });
});

test("a new peer on a new server changes no existing service", async () => {
  await forAnyStack((stack, plan) => {
    const name = "s8";
    const roomier = structuredClone(stack);
    Object.assign(roomier.servers ?? {}, {
      [name]: { ...Object.values(stack.servers ?? {})[0], address: "10.0.1.99" },
    });
    const changed = planOf(withPeer(roomier, "Org1", "added", { server: name }));
    expect(
      touched(plan, changed).filter((one) => plan.services.some((service) => service.name === one)),
    ).toEqual([]);
    expect(changed.services.filter(({ server }) => server === name).map(({ name: one }) => one)).toContain(
      "added.org1.example.com",
    );
  });
});

/** Returns the stack with a unique explicit port for every peer. */
function withPorts(stack: ReferenceStack): ReferenceStack {
  const written = structuredClone(stack);
  let port = 21_000;
  for (const organization of Object.values(written.fabric.organizations))
    organization.peers = Object.fromEntries(
      Object.entries(organization.peers ?? {}).map(([name, server]) => [name, { server, port: port++ }]),
    );
  return written;
}

test("with explicit peer ports, a new peer changes only services on its own server", async () => {
  await forAnyStack((stack) => {
    const written = withPorts(stack);
    const before = planOf(written);
    // Its name sorts first.
    const after = planOf(withPeer(written, "Org1", "added", { server: "s0", port: 21_999 }));
    const elsewhere = before.services.filter(({ server }) => server !== "s0").map(({ name }) => name);
    expect(touched(before, after).filter((name) => elsewhere.includes(name))).toEqual([]);
  });
});

test("a spare server in the inventory changes nothing", async () => {
  await forAnyStack((stack, plan) => {
    const roomier = structuredClone(stack);
    Object.assign(roomier.servers ?? {}, {
      spare: { ...Object.values(stack.servers ?? {})[0], address: "10.0.1.99" },
    });
    const after = planOf(roomier);
    expect(touched(plan, after)).toEqual([]);
    expect(after.servers).toEqual(plan.servers);
  });
});

test("changing a broker property affects only the brokers", async () => {
  await forAnyStack((stack, plan) => {
    const changed = structuredClone(stack);
    changed.fabric.ordering.kafkaProperties = { "num.io.threads": 4 };
    const brokers = plan.services.filter(({ role }) => role === "kafka").map(({ name }) => name);
    expect(touched(plan, planOf(changed)).sort()).toEqual(brokers.sort());
  });
});

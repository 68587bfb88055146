import { describe, expect, test } from "vitest";
import { serversOf } from "../../../../test/support/topology/fisco/chain.js";
import {
  fixturePackage,
  planOf,
  settingsOf,
  type WefeInput,
  wefeStack,
} from "../../../../test/support/topology/wefe/stack.js";
import { firewallsOf } from "../../plan/firewall/openings.js";
import type { Plan } from "../../plan/model/plan.js";
import { planStack } from "../../plan/plan.js";
import type { VendorService } from "./package/types.js";
import type { VendorPackage } from "./types.js";

const changed = { defaultPasswords: "changed" } as const;

/** Lists WeFe's ports that are published on an address of the server's interfaces. */
const openPorts = ({ services }: Plan) =>
  services
    .filter(({ role }) => role.startsWith("wefe-"))
    .flatMap(({ server, ports }) =>
      ports.flatMap(({ address, port }) => (/^(172\.30|127)\./.test(address) ? [] : `${server}:${port}`)),
    )
    .sort();

const serviceOf = ({ services }: Plan, name: string) => services.find((one) => one.name === name);

const editing = (name: string, edit: Partial<VendorService>) => (read: VendorPackage) => ({
  ...read,
  services: read.services.map((one) => (one.name === name ? { ...one, ...edit } : one)),
});

test.each<{ title: string; wefe: Partial<WefeInput>; open: string[] }>([
  {
    title: "by default",
    wefe: { members: { alpha: { server: "m1", optional: ["serving", "fusion"] } } },
    open: ["m1:50052", "u1:8086"],
  },
  {
    title: "if one of two members has changed its passwords",
    wefe: { members: { alpha: { server: "m1", optional: ["serving"], ...changed }, beta: { server: "m2" } } },
    open: ["m1:50052", "m1:80", "m1:8083", "m2:50052", "u1:8086"],
  },
  {
    title: "if the union has",
    wefe: { union: { server: "u1", ...changed } },
    open: ["m1:50052", "u1:8085", "u1:8086", "u1:85"],
  },
  {
    title: "if a member on the union's server has, but not the union",
    wefe: { members: { alpha: { server: "u1", ...changed } } },
    open: ["u1:50052", "u1:8086"],
  },
])("$title, other hosts reach $open, and the firewall admits them nowhere else", async ({ wefe, open }) => {
  const { plan, findings } = await planOf(wefeStack(wefe, { accept: ["wefe-default-credentials"] }));
  expect([findings, openPorts(plan)]).toEqual([[], open]);
  const admitted = firewallsOf(plan, { operator: [], clients: [] }).flatMap(({ server, services }) =>
    services
      .filter(({ published, from }) => published && from.some(({ name }) => name !== "prod-wefe"))
      .map(({ port }) => `${server}:${port}`),
  );
  expect(admitted.sort()).toEqual(open);
});

test("a listen address widens no port", async () => {
  const servers = Object.entries(serversOf({ u1: undefined, m1: undefined }) ?? {}).map(
    ([name, server]) => [name, { ...server, listenAddress: "0.0.0.0" }] as const,
  );
  const { plan } = await planOf(wefeStack({}, { servers: Object.fromEntries(servers) }));
  expect(serviceOf(plan, "alpha-redis")?.ports).toEqual([
    { name: "tcp-6379", port: 6379, exposure: "bridge", address: "172.30.0.1" },
  ]);
});

describe("the package's own binding", () => {
  test.each([
    { name: "mysql", port: 3306, written: "127.0.0.1", address: "127.0.0.1", rules: [] },
    { name: "mysql", port: 3306, written: "::1", address: "127.0.0.1", rules: [] },
    { name: "mysql", port: 3306, written: "172.17.0.1", address: "172.30.0.1", rules: [] },
    { name: "iam-portal-web", port: 80, written: "127.0.0.1", address: "127.0.0.1", rules: [] },
    { name: "nacos", port: 8848, written: "127.0.0.1", address: "127.0.0.1", rules: ["wefe-port-address"] },
    {
      name: "iam-portal-web",
      port: 80,
      written: "10.0.0.2",
      address: "172.30.0.1",
      rules: ["wefe-port-address"],
    },
  ])("of $name to $written becomes $address, with the errors $rules", async ({ name, port, ...row }) => {
    const { plan, findings } = await planOf(
      wefeStack({ members: { alpha: { server: "m1", ...changed } } }),
      editing(name, { ports: [{ address: row.written, published: port, target: port }] }),
    );
    expect(serviceOf(plan, `alpha-${name}`)?.ports).toMatchObject([{ address: row.address }]);
    expect(findings.map(({ rule }) => rule)).toEqual(row.rules);
  });

  test("to loopback makes a database's host name an alias of its container", async () => {
    const ports = [{ address: "127.0.0.1", published: 3306, target: 3306 }];
    const { plan } = await planOf(wefeStack(), editing("mysql", { ports }));
    expect(serviceOf(plan, "alpha-mysql")?.bridge?.aliases).toEqual(["mysql", "mysql.service"]);
    expect(serviceOf(plan, "alpha-wefe-board-service")?.hosts).not.toHaveProperty(["mysql.service"]);
  });

  test("to another port of the server opens the portal there", async () => {
    const { plan } = await planOf(
      wefeStack({ members: { alpha: { server: "m1", ...changed } } }),
      editing("iam-portal-web", { ports: [{ published: 8000, target: 80 }] }),
    );
    expect(openPorts(plan)).toEqual(["m1:50052", "m1:8000", "u1:8086"]);
  });

  test("to the host network is refused, even with the privilege", async () => {
    const granted = { path: "wefe.tar", sha256: "0".repeat(64), rights: { network_mode: ["redis"] } };
    const { findings } = await planOf(
      wefeStack({ package: granted }),
      editing("redis", { attachment: { kind: "host" } }),
    );
    expect(findings.map(({ rule, severity }) => [rule, severity])).toEqual([["wefe-network", "error"]]);
  });
});

test("a side that was deployed with open ports keeps them until the stack file has a value", async () => {
  const packages = { wefe: await fixturePackage(), openWefeSides: ["union", "alpha"] };
  const settings = settingsOf(wefeStack({ union: { server: "u1", defaultPasswords: "unchanged" } }));
  const { plan } = planStack(settings, { stack: "prod", packages });
  expect(openPorts(plan).filter((one) => one.startsWith("u1"))).toEqual(["u1:8086"]);
  expect(openPorts(plan).filter((one) => one.startsWith("m1"))).toHaveLength(15);
  expect(serviceOf(plan, "alpha-wefe-board-service")?.hosts["mysql.service"]).toBe("10.0.0.2");
});

test("the manual steps start with a tunnel to each closed login", async () => {
  const commands = async (wefe: Partial<WefeInput>) =>
    (await planOf(wefeStack(wefe))).wefe.byHand.flatMap(({ value = "" }) =>
      value.startsWith("ssh ") ? value.replace(/ -o .* -p/, " -p") : [],
    );
  expect(await commands({})).toEqual([
    "ssh -N -L 127.0.0.1:8080:172.30.0.1:85 -p 22 root@10.0.0.1",
    "ssh -N -L 127.0.0.1:8080:172.30.0.1:80 -p 22 root@10.0.0.2",
  ]);
  expect(await commands({ union: { server: "u1", ...changed } })).toHaveLength(1);
});

import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { beforeAll, expect, test, vi } from "vitest";
import { parse } from "yaml";
import manifest from "../../package.json" with { type: "json" };
import { type Registration, underMocks } from "./program.js";
import { referencedStack } from "./stack.js";

/* Previews of the example, in which the cloud's outputs are unknown. Hetzner's catalogue is a stub. */

const { catalogue, hooks } = vi.hoisted(() => ({
  catalogue: {
    cax11: { architecture: "arm", cores: 2, memory: 4, disk: 40 },
    ccx13: { architecture: "x86", cores: 2, memory: 8, disk: 80 },
    ccx23: { architecture: "x86", cores: 4, memory: 16, disk: 160 },
    ccx33: { architecture: "x86", cores: 8, memory: 32, disk: 240 },
    ccx53: { architecture: "x86", cores: 32, memory: 128, disk: 600 },
  },
  hooks: new Map<string, pulumi.ResourceHook[]>(),
}));

vi.mock("@pulumi/hcloud", async (original) => {
  const { Server, Firewall, PrimaryIp } = await original<typeof import("@pulumi/hcloud")>();
  const locations = ["fsn1", "nbg1", "hel1"].map((name) => ({ name, available: name !== "hel1" }));
  return {
    Firewall,
    PrimaryIp,
    getServerType: async ({ name }: { name: keyof typeof catalogue }) => ({
      name,
      locations,
      ...catalogue[name],
    }),
    // Mocks do not run hooks, so the tests call them.
    Server: class extends Server {
      constructor(...args: ConstructorParameters<typeof Server>) {
        super(...args);
        hooks.set(args[0], args[2]?.hooks?.beforeUpdate as pulumi.ResourceHook[]);
      }
    },
  };
});

const folder = join(import.meta.dirname, "../../docs/examples/hetzner");
const configOf = (stack: string) => parse(readFileSync(join(folder, `Pulumi.${stack}.yaml`), "utf8")).config;

function preview(config: object): Promise<Registration[]> {
  vi.resetModules();
  const values = Object.entries(config).map(([key, value]) => [
    key,
    typeof value === "string" ? value : JSON.stringify(value),
  ]);
  const program = async () => {
    pulumi.runtime.setAllConfig(Object.fromEntries(values));
    await import("../../docs/examples/hetzner/index.js");
  };
  return underMocks("dev", program, {}, [], "preview");
}

const machinesIn = (registered: Registration[]) =>
  registered
    .filter(({ type }) => type === "hcloud:index/server:Server")
    .map(({ name, inputs }) => `${name} ${inputs.location} ${inputs.serverType}`);

let all: Registration[];
let resize: typeof hooks;
const named = (type: string, name: string) =>
  all.find((one) => one.type.endsWith(`:${type}`) && one.name === name);

beforeAll(async () => {
  const types = { s1: "ccx23", s2: "ccx13", s3: "ccx13" };
  all = await preview({ ...configOf("dev"), "ledger:serverTypes": types });
  resize = new Map(hooks);
}, 120_000);

test("the example pins the versions that are tested", () => {
  const { dependencies } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const tested: Record<string, string> = { ...manifest.dependencies, ...manifest.devDependencies };
  for (const name of ["@pulumi/hcloud", "@pulumi/pulumi", "tsx"])
    expect(dependencies[name]).toBe(tested[name]);
});

test("each server gets its zone and its configured type, although a smaller one would do", () => {
  expect(machinesIn(all)).toEqual(["s1 fsn1 ccx23", "s2 nbg1 ccx13", "s3 hel1 ccx13"]);
});

test.each([
  { server: "s1", from: "ccx23", refusal: undefined },
  { server: "s1", from: "ccx13", refusal: undefined },
  { server: "s1", from: "ccx33", refusal: "ccx23 has 160 GB of disk, and the server's 240 GB cannot shrink" },
  { server: "s3", from: "ccx13", refusal: undefined },
  { server: "s3", from: "cax11", refusal: "ccx13 is not available in hel1" },
] as const)(
  "the preview of a resize of $server from $from is refused: $refusal",
  ({ server, from, refusal }) => {
    const [hook] = resize.get(server) ?? [];
    const location = configOf("dev")["consortium:servers"][server].zone;
    const oldOutputs = { serverType: from, primaryDiskSize: catalogue[from].disk, location };
    const run = () => hook?.callback({ oldOutputs } as never);
    expect(hook?.opts).toEqual({ onDryRun: true });
    if (refusal) expect(run).toThrow(`ledger:serverTypes.${server}: ${refusal}. Keep ${from}`);
    else expect(run).not.toThrow();
  },
);

test("a firewall opens SSH and the ports of its server's services", () => {
  const rules = named("Firewall", "s3")?.inputs.rules as { description: string; port: string }[];
  expect(rules.map(({ description, port }) => `${port} ${description}`)).toEqual([
    "22 ssh",
    "7050 orderer2.example.com grpc",
  ]);
});

test("the preview has the network's containers although no address is known", () => {
  expect(all.filter(({ type }) => type.endsWith(":Container")).map(({ name }) => name)).toHaveLength(5);
});

const prepared = { "consortium:backup": "none", "consortium:images": referencedStack().images };

test.each([
  { stack: "dev", changes: {}, types: Array(3).fill("ccx13") },
  { stack: "prod", changes: prepared, types: Array(5).fill("ccx33") },
])("the types in the file of $stack are large enough", async ({ stack, changes, types }) => {
  const machines = machinesIn(await preview({ ...configOf(stack), ...changes }));
  expect(machines.map((one) => one.split(" ")[2])).toEqual(types);
});

test.each([
  [{ s1: "ccx13" }, "s2 is missing"],
  [{ s1: "cax11" }, "s1 is cax11. Set a type for x86"],
])("the types %j are refused", async (types, message) => {
  await expect(preview({ ...configOf("dev"), "ledger:serverTypes": types })).rejects.toThrow(message);
});

test("another tier changes no type, but names the size that is needed", async () => {
  const config = { ...configOf("dev"), ...prepared, "consortium:tier": "production" };
  await expect(preview(config)).rejects.toThrow(
    "ledger:serverTypes.s1 is ccx13. Set a type for x86 with at least 4 cores, 10 GB of memory and 455 GB of disk",
  );
  const types = { s1: "ccx53", s2: "ccx53", s3: "ccx33" };
  expect(machinesIn(await preview({ ...config, "ledger:serverTypes": types }))).toHaveLength(3);
});

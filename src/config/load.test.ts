import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ConfigurationError, loadStack, throwOnErrors } from "./load.js";

const hostKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEexampleEXAMPLEexampleEXAMPLEexampleK";
const server = { address: "10.0.1.11", hostKey, cpus: 4, memory: "16GiB", disk: "300GiB" };

let directory = "";
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium-load-"));
  writeFileSync(join(directory, "hosts.yaml"), JSON.stringify({ s1: server }));
  writeFileSync(
    join(directory, "bad.yaml"),
    JSON.stringify({ s1: { ...server, hostKey: undefined }, s2: { ...server, cpu: 2 } }),
  );
  writeFileSync(join(directory, "broken.yaml"), "s1: { address: 10.0.1.11\n");
  writeFileSync(join(directory, "twice.yaml"), "s1: {}\ns1: {}\n");
});
afterAll(() => rmSync(directory, { recursive: true }));

const load = (raw: Record<string, unknown>) => loadStack(raw, { stack: "test", directory });
const found = (raw: Record<string, unknown>) => load(raw).findings.map(({ path, rule }) => [path, rule]);

test("defaults are applied and units are parsed", () => {
  const { settings, findings } = load({ servers: { s1: server } });
  expect(findings).toEqual([]);
  expect(settings).toEqual({
    imageLock: { file: "Pulumi.test.images.lock", images: new Map() },
    tier: "production",
    thresholds: { diskWarning: 85, diskCritical: 95, memoryWarning: 80, memoryCritical: 90, cpuWarning: 90 },
    data: "keep",
    jumpHosts: {},
    overrides: {},
    accept: [],
    images: { references: {} },
    servers: {
      s1: {
        address: "10.0.1.11",
        hostKey,
        arch: "amd64",
        cpus: 4,
        memory: 17_179_869_184,
        disk: 322_122_547_200,
        ssh: {},
      },
    },
  });
});

const rsaKey = `ssh-rsa ${Buffer.from("\0\0\0\u0007ssh-rsa\0\0\0\u0001\u0003\0\0\0\u0001\u0005").toString("base64")}`;

test.each([
  { pasted: "the file on the server", text: `${hostKey} root@s1 $(reboot)\n` },
  { pasted: "a line of ssh-keyscan", text: `10.0.1.11 ${hostKey}` },
  { pasted: "a line of known_hosts with a port", text: `[s1.example.com]:2222,[10.0.1.11]:2222 ${hostKey}` },
  { pasted: "a hashed line of known_hosts", text: `|1|abcd=|efgh= ${hostKey}` },
  { pasted: "a line of a server named like a key", text: `ssh-gateway ${hostKey}\r\n` },
  {
    pasted: "the full output of ssh-keyscan",
    text: `# s1:22 SSH-2.0-OpenSSH_9.2\ns1 ${rsaKey}\n# s1:22 SSH-2.0-OpenSSH_9.2\ns1 ssh-dss AAAA\ns1 ${hostKey}\n`,
  },
  { pasted: "known_hosts with a revoked key", text: `@revoked s1 ${rsaKey}\ns1 ${hostKey}` },
])("the host key is extracted from $pasted", ({ text }) => {
  const { settings, findings } = load({ servers: { s1: { ...server, hostKey: text } } });
  expect(findings).toEqual([]);
  expect(settings?.servers.s1?.hostKey).toBe(hostKey);
});

const anotherKey = hostKey.replace("EXAMPLE", "ANOTHER");

test.each([
  { text: "SHA256:frFGDHxLN0npgQ+m0h6dFiKuHR0m8ysIllY/Q5SCfo0", allowed: /^the whole key; a fingerprint / },
  { text: "256 MD5:16:27:ac:a5:76:28:2d:36:63:1b:56:4d:eb:df:a6:48 s1 (RSA)", allowed: /; a fingerprint / },
  { text: "-----BEGIN OPENSSH PRIVATE KEY-----\nb3Bl\n", allowed: /^the public key; this is a private key/ },
  {
    text: `s1 ${hostKey}\ns2 ${anotherKey}`,
    allowed: /^the key of one server; found 2 keys of type ssh-ed25519$/,
  },
  { text: hostKey.slice(0, -4), allowed: /^a whole key: the base64 part is cut off or damaged$/ },
  { text: "ssh-dss AAAAB3NzaC1kc3M=", allowed: /as ssh-keyscan prints it, e\.g\. ssh-ed25519 AAAA…$/ },
  { text: `@cert-authority *.example.com ${hostKey}`, allowed: /as ssh-keyscan prints it/ },
])("the invalid host key $text produces one finding that explains the problem", ({ text, allowed }) => {
  const { findings } = load({ servers: { s1: { ...server, hostKey: text } } });
  expect(findings).toMatchObject([
    { path: "servers.s1.hostKey", rule: "malformed", allowed: expect.stringMatching(allowed) },
  ]);
});

test.each([
  { machine: { address: "10.0.1.11" }, command: "10.0.1.11" },
  { machine: { address: "10.0.1.11", ssh: { port: 2222 } }, command: "-p 2222 10.0.1.11" },
  { machine: { address: "10.0.1.11", ssh: { host: "2001:db8::11" } }, command: "2001:db8::11" },
  { machine: { address: "10.0.1.11", ssh: { jump: "bastion" } }, command: "10.0.1.11 (on bastion)" },
  { machine: {}, command: "ADDRESS" },
])("the remedy for a missing host key suggests $command", ({ machine, command }) => {
  const { findings } = load({
    servers: { s1: { ...server, address: undefined, hostKey: undefined, ...machine } },
  });
  expect(findings.find(({ path }) => path === "servers.s1.hostKey")?.remedy).toBe(
    `set the public host key, e.g. from: ssh-keyscan -t ed25519 ${command}`,
  );
});

test("the remedy for a jump host key uses the jump host's port", () => {
  const jumpHosts = { bastion: { host: "bastion.example.com", port: 2222 } };
  expect(load({ servers: { s1: server }, jumpHosts }).findings).toMatchObject([
    { remedy: "set the public host key, e.g. from: ssh-keyscan -t ed25519 -p 2222 bastion.example.com" },
  ]);
});

test.each([
  "first.last",
  "Administrator",
  "ops@corp.example",
  "CORP\\ann",
  "CORP+ann",
  "svc$",
  "_ops",
  "1user",
])("the user name %s is accepted", (user) =>
  expect(found({ servers: { s1: { ...server, ssh: { user } } } })).toEqual([]),
);

test.each(["", "-oProxyCommand=x", "ann smith", "a;b", "$(id)", "a'b", "a:b", "a%h", "CORP\\"])(
  "the user name %j is rejected",
  (user) =>
    expect(found({ servers: { s1: { ...server, ssh: { user } } } })).toEqual([
      ["servers.s1.ssh.user", "malformed"],
    ]),
);

test("servers are read from the inventory, relative to the project directory", () => {
  const { settings, findings } = load({ inventory: "hosts.yaml" });
  expect(findings).toEqual([]);
  expect(Object.keys(settings?.servers ?? {})).toEqual(["s1"]);
});

test.each([
  { raw: {}, expected: [["servers", "servers-missing"]] },
  { raw: { servers: { s1: server }, inventory: "hosts.yaml" }, expected: [["inventory", "servers-twice"]] },
  { raw: { inventory: "nowhere.yaml" }, expected: [["nowhere.yaml", "file"]] },
  { raw: { inventory: 5 }, expected: [["inventory", "wrong-type"]] },
  {
    raw: { inventory: "bad.yaml" },
    expected: [
      ["bad.yaml: s1.hostKey", "missing"],
      ["bad.yaml: s2.cpu", "unknown-key"],
    ],
  },
  { raw: { inventory: "broken.yaml" }, expected: [["broken.yaml:2", "yaml"]] },
  { raw: { inventory: "twice.yaml" }, expected: [["twice.yaml:2", "yaml"]] },
])("servers must come from exactly one readable source: %j", ({ raw, expected }) => {
  expect(found(raw)).toEqual(expected);
});

const withServer = (change: Record<string, unknown>) => ({ servers: { s1: { ...server, ...change } } });

test.each([
  {
    raw: withServer({ hostKey: undefined }),
    path: "servers.s1.hostKey",
    rule: "missing",
    remedy: "set the public host key, e.g. from: ssh-keyscan -t ed25519 10.0.1.11",
  },
  {
    raw: withServer({ hostKey: "ssh-ed25519 AAAA" }),
    path: "servers.s1.hostKey",
    rule: "malformed",
    found: '"ssh-ed25519 AAAA"',
    allowed: "a whole key: the base64 part is cut off or damaged",
    remedy: "set the public host key, e.g. from: ssh-keyscan -t ed25519 10.0.1.11",
  },
  {
    raw: withServer({ memroy: "8GiB" }),
    path: "servers.s1.memroy",
    rule: "unknown-key",
    message: "unknown key",
  },
  {
    raw: withServer({ memory: undefined, memroy: "8GiB" }),
    path: "servers.s1.memroy",
    rule: "unknown-key",
    message: 'unknown key: did you mean "memory"?',
    remedy: 'rename it to "memory"',
  },
  {
    raw: withServer({ memory: "16GB" }),
    path: "servers.s1.memory",
    rule: "malformed",
    found: '"16GB"',
    allowed: "an integer with B, KiB, MiB, GiB or TiB, e.g. 16GiB",
    remedy: 'write "16GiB"',
  },
  {
    raw: withServer({ memory: 16 }),
    path: "servers.s1.memory",
    rule: "wrong-type",
    found: "16",
    allowed: "a string",
    remedy: 'use a value such as "16GiB"',
  },
  {
    raw: withServer({ cpus: 0 }),
    path: "servers.s1.cpus",
    rule: "out-of-range",
    found: "0",
    allowed: "1 or more",
  },
  { raw: withServer({ cpus: 1.5 }), path: "servers.s1.cpus", rule: "wrong-type", allowed: "an integer" },
  {
    raw: withServer({ address: "10.0.1.256" }),
    path: "servers.s1.address",
    rule: "malformed",
    allowed: "an IP address or a lower-case DNS name, e.g. 10.0.1.11",
  },
  {
    raw: withServer({ ssh: { user: "root; reboot" } }),
    path: "servers.s1.ssh.user",
    rule: "malformed",
    found: '"root; reboot"',
  },
  { raw: withServer({ ssh: { host: "-oProxyCommand=x" } }), path: "servers.s1.ssh.host", rule: "malformed" },
  {
    raw: withServer({ ssh: { port: 70000 } }),
    path: "servers.s1.ssh.port",
    rule: "out-of-range",
    allowed: "1 to 65535",
  },
  {
    raw: { servers: { "k1;reboot": server } },
    path: 'servers["k1;reboot"]',
    rule: "bad-name",
    found: '"k1;reboot"',
    allowed: "letters, digits and hyphens, at most 63 characters, e.g. node0",
  },
  {
    raw: { servers: {}, tier: "prodution" },
    path: "tier",
    rule: "not-allowed",
    message: 'not allowed: did you mean "production"?',
    allowed: '"trial", "economy", "production", "professional", "enterprise"',
  },
  { raw: { servers: [] }, path: "servers", rule: "wrong-type", found: "[]", allowed: "a map by name" },
  { raw: { servers: {}, corda: {} }, path: "corda", rule: "unknown-key" },
])("a finding has the path, value, allowed values and remedy: %j", ({ raw, ...expected }) => {
  const { findings } = load(raw);
  expect(findings).toContainEqual(expect.objectContaining({ severity: "error", ...expected }));
});

test("the remedy for a number in a string field is to quote it", () => {
  const { findings } = load({ servers: {}, fabric: { version: 2.5 } });
  expect(findings).toContainEqual(
    expect.objectContaining({
      path: "fabric.version",
      found: "2.5",
      remedy: expect.stringMatching(/^put the value in quotes/),
    }),
  );
});

test("a password is never shown, even if it has the wrong type", () => {
  const credentials = { address: "registry.example.com", username: "reader", password: 271828 };
  const { findings } = load({ servers: {}, images: { credentials } });
  expect(findings.map(({ path }) => path)).toEqual(["images.credentials.password"]);
  expect(JSON.stringify(findings)).not.toContain("271828");
});

test.each([
  { images: { credentials: "reader:271828" }, path: "images.credentials" },
  { images: { credentials: ["271828"] }, path: "images.credentials" },
  { images: ["271828"], path: "images" },
])("a password written in place of the map $path is not shown", ({ images, path }) => {
  const { findings } = load({ servers: {}, images });
  expect(findings.map((one) => [one.path, one.found])).toEqual([
    [path, expect.stringMatching(/^a (list|string)/)],
  ]);
  expect(JSON.stringify(findings)).not.toContain("271828");
});

test("invalid values are replaced by placeholders and their paths are reported", () => {
  const { settings, assumed } = load({ servers: { s1: { ...server, cpus: "many" } }, tier: "huge" });
  expect(assumed).toEqual([["tier"], ["servers", "s1", "cpus"]]);
  expect(settings?.servers.s1?.memory).toBe(17_179_869_184);
});

test.each([
  { raw: { servers: "x", fabric: "y", images: 3, tier: {} } },
  { raw: { servers: null, fabric: null } },
])("arbitrary input produces findings instead of an exception: %j", ({ raw }) => {
  expect(load(raw).findings.length).toBeGreaterThan(0);
});

test("the thrown error lists every finding with its remedy", () => {
  const { findings } = load(withServer({ hostKey: undefined, cpus: 0 }));
  expect(() => throwOnErrors("prod", findings)).toThrow(ConfigurationError);
  expect(() => throwOnErrors("prod", findings)).toThrow(
    /the configuration of prod has 2 errors, 0 warnings\n\nerror servers\.s1\.cpus: .*\n[\s\S]*error servers\.s1\.hostKey: missing/,
  );
});

test("no error is thrown if all findings are warnings", () => {
  const warning = { path: "a", rule: "b", severity: "warning", message: "c", remedy: "d" } as const;
  expect(() => throwOnErrors("prod", [warning])).not.toThrow();
});

test.each([
  { type: undefined, message: ["fabric.ordering.type missing"], allowed: ['"kafka", "etcdraft", "BFT"'] },
  { type: "raft", message: ["fabric.ordering.type not-allowed"], allowed: ['"kafka", "etcdraft", "BFT"'] },
  { type: "Kafka", message: ["fabric.ordering.type not-allowed"], allowed: ['"kafka", "etcdraft", "BFT"'] },
  {
    type: "etcdraft",
    message: ["fabric.ordering.kafka unknown-key"],
    allowed: ["type, organization, orderers, endpoints, batch, options"],
  },
])(
  "an ordering service with Kafka brokers and type $type produces the finding $message",
  ({ type, message, allowed }) => {
    const ordering = { type, organization: { domain: "example.com" }, kafka: {}, orderers: {} };
    const { findings } = load({
      servers: { s1: server },
      fabric: { version: "2.5", ordering, organizations: {} },
    });
    expect(findings.map(({ path, rule }) => `${path} ${rule}`)).toEqual(message);
    expect(findings.map((finding) => finding.allowed)).toEqual(allowed);
  },
);

test.each<[string, unknown, string]>([
  ["arch", "aarch64", 'write "arm64"'],
  ["memory", "512 MB", 'write "512MiB"'],
  ["memory", "1.5Gi", 'write "1536MiB"'],
  ["memory", 17_179_869_184, 'write "16GiB"'],
  ["cpus", "4", "write 4"],
  ["zone", "rack_1", 'write "rack-1"'],
  [
    "zone",
    1,
    "put the value in quotes; without them, YAML does not read it as a string, and 1.10 becomes 1.1",
  ],
])("%s: %j is shown, with the remedy: %s", (key, value, remedy) => {
  expect(load(withServer({ [key]: value })).findings).toMatchObject([
    { found: JSON.stringify(value), remedy },
  ]);
});

test("a Pulumi secret in a key that must be readable is named as such", () => {
  expect(load(withServer({ hostKey: "[secret]" })).findings).toMatchObject([
    { path: "servers.s1.hostKey", message: "this value cannot be a Pulumi secret" },
  ]);
});

test.each([
  { change: { user: "deploy" }, remedy: "move it to servers.s1.ssh.user" },
  { change: { hostKey: undefined, ssh: { hostKey } }, remedy: "move it to servers.s1.hostKey" },
  { change: { memory: undefined, ram: "8GiB" }, remedy: 'rename it to "memory"' },
  { change: { memory: undefined, mem: "8GiB" }, remedy: 'rename it to "memory"' },
])("a misplaced or misnamed key gives one finding: $remedy", ({ change, remedy }) => {
  expect(load(withServer(change)).findings).toMatchObject([{ rule: "unknown-key", remedy }]);
});

test.each([
  { change: { type: "raft" }, remedy: 'write "etcdraft"' },
  { change: { type: "smartbft" }, remedy: 'write "BFT"' },
  { change: { batch: { preferredMaxBytes: "512 KB" } }, remedy: 'write "512KiB"' },
  { change: { batch: { timeout: "1.5s" } }, remedy: 'write "1500ms"' },
  {
    change: { batch: { absoluteMaxBytes: "99 MB" } },
    remedy: 'use a value such as "10MiB"',
    rule: "out-of-range",
  },
])("ordering as other tools write it, $change, gives the remedy: $remedy", ({ change, ...finding }) => {
  const fabric = { version: "2.5", ordering: { type: "etcdraft", ...change }, organizations: {} };
  expect(load({ servers: {}, fabric }).findings).toMatchObject([finding]);
});

test("the remedy for a missing registry password is the command that encrypts it", () => {
  const credentials = { address: "registry.bank.internal", username: "reader" };
  expect(load({ servers: {}, images: { credentials } }).findings).toMatchObject([
    { remedy: "run pulumi config set --secret --path 'consortium:images.credentials.password'" },
  ]);
});

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { checkoutPath } from "../../runtime/checkout.js";
import { renderFirewalls, selectFirewalls } from "./firewall.js";

const stackRef = {
  stack: "prod",
  label: "prod",
  file: checkoutPath("Pulumi.prod.yaml"),
  folder: checkoutPath(),
};
const options = { server: [], operator: [], clients: [] };
const print = { format: "table", policy: "accept", operator: [] } as const;

test("the table shows the ports and allowed sources of each selected server", async () => {
  const shown = renderFirewalls(
    await selectFirewalls(stackRef, { ...options, server: ["zk1", "o?"] }),
    print,
  );
  expect(shown).toBe(`SERVER  ADDRESS        PORT  SERVICE                    FROM
o1      198.51.100.18  22    ssh                        operator (any), k1, k2, k3, k4, p1, p2, p3
                       7050  orderer0.example.com grpc  clients (any), p1, p2, p3
o2      198.51.100.19  22    ssh                        operator (any), k1, k2, k3, k4, p1, p2, p3
                       7050  orderer1.example.com grpc  clients (any), p1, p2, p3
o3      198.51.100.20  22    ssh                        operator (any), k1, k2, k3, k4, p1, p2, p3
                       7050  orderer2.example.com grpc  clients (any), p1, p2, p3
zk1     198.51.100.11  22    ssh                        operator (any), k1, k2, k3, k4, zk2, zk3
                       2181  zookeeper1 client          k1, k2, k3, k4, zk2, zk3
                       2888  zookeeper1 quorum          zk2, zk3
                       3888  zookeeper1 election        zk2, zk3
`);
});

test("a glob that matches no server is rejected with the list of servers", async () => {
  await expect(selectFirewalls(stackRef, { ...options, server: ["x*"] })).rejects.toThrow(
    "k1, k2, k3, k4, o1, o2, o3",
  );
});

test.each([
  {
    title: "the rules of several servers cannot be printed to stdout",
    server: ["k*"],
    print: { ...print, format: "nftables" },
    message:
      "4 servers are selected and each needs its own file; select one with --server, or pass --out DIRECTORY",
  },
  {
    title: "--policy drop requires --operator",
    server: ["k1"],
    print: { ...print, format: "ufw", policy: "drop" },
    message: "--policy drop without --operator",
  },
  {
    title: "--out is rejected for the table format",
    server: [],
    print: { ...print, out: "somewhere" },
    message: "--out requires --format nftables, nftables-unit, ufw, firewalld, not table",
  },
  {
    title: "policy drop is rejected for firewalld",
    server: ["k1"],
    print: { ...print, format: "firewalld", policy: "drop" },
    message: "--policy drop does not apply to firewalld",
  },
] as const)("$title", async ({ server, print: how, message }) => {
  const firewalls = await selectFirewalls(stackRef, { ...options, server });
  expect(() => renderFirewalls(firewalls, how)).toThrow(message);
});

test.each([
  { format: "nftables", file: "o2.nft" },
  { format: "nftables-unit", file: "o2.nft.sh" },
  { format: "ufw", file: "o2.ufw.sh" },
  { format: "firewalld", file: "o2.firewalld.sh" },
] as const)("--out replaces its earlier $file, but not the user's", async ({ format, file }) => {
  const out = mkdtempSync(join(tmpdir(), "consortium-firewall-"));
  onTestFinished(() => rmSync(out, { recursive: true }));
  const firewalls = await selectFirewalls(stackRef, { ...options, server: ["o*"] });
  const write = () => renderFirewalls(firewalls, { ...print, format, out });
  writeFileSync(join(out, file), "my rules");
  expect(write).toThrow(`${file} exists`);
  expect([readdirSync(out), readFileSync(join(out, file), "utf8")]).toEqual([[file], "my rules"]);
  rmSync(join(out, file));
  expect(write()).toBe(write());
});

test("--out writes one file per server and prints the paths", async () => {
  const out = mkdtempSync(join(tmpdir(), "consortium-firewall-"));
  try {
    const firewalls = await selectFirewalls(stackRef, { ...options, server: ["o*"] });
    const output = renderFirewalls(firewalls, { ...print, format: "nftables", out });
    expect(output).toBe(`${out}/o1.nft\n${out}/o2.nft\n${out}/o3.nft\n`);
    expect(readdirSync(out)).toEqual(["o1.nft", "o2.nft", "o3.nft"]);
    expect(readFileSync(join(out, "o2.nft"), "utf8")).toContain("# Firewall of server o2 (198.51.100.19)");
  } finally {
    rmSync(out, { recursive: true });
  }
});

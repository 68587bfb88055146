import { resolve } from "node:path";
import { z } from "zod";
import { inputLimits } from "../files/limits.js";
import { type Count, entriesIn } from "./counts.js";
import type { Finding } from "./findings.js";
import { type Parsed, parseAll } from "./parse.js";
import { name, server } from "./server-schema.js";
import { readYaml } from "./yaml/yaml-file.js";

// Not strict: remedies read the stack's `ssh`, which the stack schema validates.
const serverMap = z.object({ servers: z.record(name, server) });

type Servers = Record<string, z.output<typeof server>>;

/** Reads the servers from `servers` or from the inventory file. Paths start with `servers` in both cases. */
export function readServers(raw: Readonly<Record<string, unknown>>, directory: string): Parsed<Servers> {
  const { servers, inventory, cluster, ssh } = raw;
  // The stack schema reports a source of the wrong type.
  if (inventory !== undefined && (typeof inventory !== "string" || inventory === "")) return noServers([]);
  if (cluster !== undefined) {
    if (typeof cluster !== "object" || cluster === null || Array.isArray(cluster)) return noServers([]);
    return servers === undefined && inventory === undefined
      ? { value: {}, findings: [], assumed: [] }
      : { value: {}, findings: [besideCluster], assumed: [["servers"], ["cluster"]] };
  }
  if (servers !== undefined) {
    const parsed = parseServers(servers, ssh);
    return inventory === undefined ? parsed : { ...parsed, findings: [bothGiven, ...parsed.findings] };
  }
  if (inventory === undefined) return noServers([noneGiven]);
  const file = readYaml(resolve(directory, inventory), inventory);
  if (!file.ok) return noServers(file.findings);
  const parsed = parseServers(file.value, ssh);
  return {
    ...parsed,
    findings: parsed.findings.map((finding) => ({ ...finding, path: locate(finding.path, inventory) })),
  };
}

/** Counts the servers that {@link readServers} has returned. */
export function serverCount(
  { inventory }: Readonly<Record<string, unknown>>,
  servers: Servers | undefined,
): Count {
  return {
    path: typeof inventory === "string" ? inventory : "servers",
    of: "servers",
    count: entriesIn(servers),
    limit: inputLimits.servers,
    remedy: "remove the servers that the stack does not use",
  };
}

/** Returns the display path of a server finding: `servers.k1`, or `hosts.yaml: k1` for an inventory. */
export function locate(path: string, inventory: string | undefined): string {
  if (inventory === undefined) return path;
  if (path === "servers") return inventory;
  return path.startsWith("servers.") ? `${inventory}: ${path.slice("servers.".length)}` : path;
}

function parseServers(servers: unknown, ssh: unknown): Parsed<Servers> {
  const parsed = parseAll(serverMap, { servers, ssh });
  return { ...parsed, value: parsed.value?.servers };
}

/** Returns a result whose servers are unknown. */
function noServers(findings: readonly Finding[]): Parsed<Servers> {
  return { value: {}, findings, assumed: [["servers"]] };
}

const bothGiven: Finding = {
  path: "inventory",
  rule: "servers-twice",
  severity: "error",
  message: "both `servers` and `inventory` are set",
  allowed: "one of them",
  remedy: "remove one of the two",
};

const besideCluster: Finding = {
  path: "cluster",
  rule: "servers-and-cluster",
  severity: "error",
  message: "the stack defines both servers and a cluster",
  allowed: "one of them",
  remedy: "remove `servers` and `inventory`, or remove `cluster`",
};

const noneGiven: Finding = {
  path: "servers",
  rule: "servers-missing",
  severity: "error",
  message: "neither `servers` nor `inventory` is set",
  allowed: "one of them",
  remedy:
    "list the servers under consortium:servers, or set consortium:inventory to a file with the same map",
};

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { InvalidArgumentError, Option } from "commander";
import { UsageError } from "../../operations/errors.js";
import { requireReplaceable } from "../../operations/output-file.js";
import { selectServices } from "../../operations/selection.js";
import { openStack } from "../../operations/stack/open.js";
import { requireMachines, requireServerTarget } from "../../operations/stack/require-plan.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { table } from "../../operations/text/table.js";
import { addressOrNetwork } from "../../topology/plan/firewall/network.js";
import { firewallsOf, type Opening, type ServerFirewall } from "../../topology/plan/firewall/openings.js";
import type { CliCommand } from "../command.js";
import { firewalldOf } from "../firewall/firewalld.js";
import { nftablesOf, nftablesUnitOf } from "../firewall/nftables.js";
import { type Policy, policies } from "../firewall/policy.js";
import { ufwOf } from "../firewall/ufw.js";

const details = `
Generates each server's inbound rules from the stack file, without contacting any server. The rules identify sources by
IP address, never by host name. Loopback traffic is always allowed.

  --format nftables        generates a file for nft -f that replaces only this stack's nftables table
  --format nftables-unit   generates a shell script that installs that file with a systemd unit, to survive reboots
  --format ufw             generates a shell script for ufw
  --format firewalld       generates a shell script that opens the ports in the server's firewalld zone

  --policy accept     filters only the ports of the stack's services; SSH and other ports are not affected (default)
  --policy drop       drops all inbound traffic that the generated rules do not allow

With --policy drop, you must pass the source address of your SSH connections in --operator, so that you are not locked
out. If you reach a server through a jump host, pass the jump host's internal address.

Client applications can connect from any address unless you pass --clients.

The rules also cover the ports that Docker publishes, and drop all other traffic into the stack's Docker networks.

Examples:
  npx consortium firewall --stack prod
  npx consortium firewall --stack prod --server k1 --format nftables | ssh root@198.51.100.14 nft -c -f -
  npx consortium firewall --stack prod --format nftables --policy drop --operator 203.0.113.0/28 --out firewalls

Exit status:
  0  success
  1  the stack file has errors
  2  invalid usage`;

const formats = ["table", "nftables", "nftables-unit", "ufw", "firewalld", "json"] as const;
type Format = (typeof formats)[number];
/** Formats with one file per server, and their file extensions. */
const scripts = {
  nftables: { ending: "nft", render: nftablesOf },
  "nftables-unit": { ending: "nft.sh", render: nftablesUnitOf },
  ufw: { ending: "ufw.sh", render: ufwOf },
  firewalld: { ending: "firewalld.sh", render: firewalldOf },
} as const;

/** Parsed command-line options. */
export interface FirewallOptions {
  readonly server: readonly string[];
  readonly format: Format;
  readonly json?: true;
  readonly policy: Policy;
  readonly operator: readonly string[];
  readonly clients: readonly string[];
  readonly out?: string;
}

export const firewall: CliCommand<FirewallOptions> = {
  name: "firewall",
  summary: "Generate firewall rules for each server",
  description: "Generate each server's inbound firewall rules as a table, nftables, ufw, firewalld or JSON.",
  details,
  needs: "stack",
  configure: (command) =>
    command
      .option("--server <glob>", "include only matching servers (repeatable)", appendValue, [])
      .addOption(new Option("--format <format>", "output format").choices(formats).default("table"))
      .addOption(
        new Option("--policy <policy>", "default policy for all other traffic")
          .choices(policies)
          .default("accept"),
      )
      .option("--operator <network>", "allow SSH from this address or CIDR (repeatable)", appendNetwork, [])
      .option("--clients <network>", "allow clients from this IP or CIDR (repeatable)", appendNetwork, [])
      .option("--out <directory>", "write one file per server to this directory (not for table and json)"),
  json: "same as --format json",
  async run({ stackRef, options }) {
    const firewalls = await selectFirewalls(stackRef, options);
    return { text: renderFirewalls(firewalls, options) };
  },
};

/** Returns the firewalls of the selected servers. @throws UsageError when a glob matches no server */
export async function selectFirewalls(
  stackRef: StackRef,
  { server, operator, clients }: Pick<FirewallOptions, "server" | "operator" | "clients">,
): Promise<ServerFirewall[]> {
  const plan = requireServerTarget(
    requireMachines((await openStack(stackRef).desired()).plan),
    "On a cluster, pulumi up creates NetworkPolicies instead. To see them, run npx consortium render",
  );
  const patterns = server.map((glob) => `server:${glob}`);
  const names = new Set(selectServices(plan, patterns).map((service) => service.server));
  return firewallsOf(plan, { operator, clients }).filter((one) => names.has(one.server));
}

/**
 * Returns the command's output. With `out` it writes files and returns their paths.
 * @throws UsageError if several servers' rules would go to stdout, or if the policy would lock the operator out
 */
export function renderFirewalls(
  firewalls: readonly ServerFirewall[],
  options: Pick<FirewallOptions, "format" | "json" | "policy" | "operator" | "out">,
): string {
  const { policy, operator, out } = options;
  const format = options.json ? "json" : options.format;
  if (format === "table" || format === "json") {
    if (out !== undefined)
      throw new UsageError(`--out requires --format ${Object.keys(scripts).join(", ")}, not ${format}`);
    return format === "table" ? tableOf(firewalls) : `${JSON.stringify(firewalls, null, 2)}\n`;
  }
  if (policy === "drop" && format === "firewalld")
    throw new UsageError(
      "--policy drop does not apply to firewalld, whose zone already rejects what it does not allow; omit --policy",
    );
  if (policy === "drop" && operator.length === 0)
    throw new UsageError(
      "--policy drop without --operator would either leave SSH open to everyone or lock you out; pass your source address, e.g. --operator 203.0.113.7",
    );
  const named = firewalls.find(({ address }) => !isIP(address));
  if (named)
    throw new UsageError(
      `firewall rules need IP addresses, but the address of server ${named.server} is the DNS name ${named.address}; write the rules from --format table or --format json`,
    );
  const { ending, render } = scripts[format];
  if (out !== undefined) {
    const files = firewalls.map((one) => ({
      path: join(out, `${one.server}.${ending}`),
      text: render(one, policy),
    }));
    for (const { path } of files)
      requireReplaceable(path, () =>
        readFileSync(path, "utf8").includes("generated by npx consortium firewall"),
      );
    mkdirSync(out, { recursive: true });
    for (const { path, text } of files) writeFileSync(path, text);
    return files.map(({ path }) => `${path}\n`).join("");
  }
  const [only, ...others] = firewalls;
  if (!only || others.length > 0)
    throw new UsageError(
      `${firewalls.length} servers are selected and each needs its own file; select one with --server, or pass --out DIRECTORY`,
    );
  return render(only, policy);
}

function tableOf(firewalls: readonly ServerFirewall[]): string {
  const rows = firewalls.flatMap(({ server, address, ssh, services }) =>
    [ssh, ...services].map((opening, index) => [
      ...(index === 0 ? [server, address] : ["", ""]),
      String(opening.port),
      opening.service,
      callersOf(opening),
    ]),
  );
  return `${table([["SERVER", "ADDRESS", "PORT", "SERVICE", "FROM"], ...rows]).join("\n")}\n`;
}

/** Formats the sources: servers by name (the table shows their addresses), external sources with their network. */
function callersOf({ from }: Opening): string {
  const callers = from.map(({ name, network: where }) =>
    name === "operator" || name === "clients" ? `${name} (${where})` : name,
  );
  return callers.length === 0 ? "no other server" : callers.join(", ");
}

function appendValue(value: string, before: readonly string[]): string[] {
  return [...before, value];
}

function appendNetwork(value: string, before: readonly string[]): string[] {
  const parsed = addressOrNetwork(value);
  if (parsed === undefined)
    throw new InvalidArgumentError(
      "Expected an IP address or CIDR, e.g. 203.0.113.7 or 10.0.0.0/8. Host names are not resolved.",
    );
  return appendValue(parsed, before);
}

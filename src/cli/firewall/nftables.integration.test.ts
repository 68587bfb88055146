import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { mixedServer } from "../../../test/support/topology/firewall.js";
import { nftablesOf } from "./nftables.js";

/** Loads the rules twice in a network namespace, and connects from another. A closed port that is allowed refuses. */
const script = `set -e
rules=$(cat); mount -t tmpfs none /run; ip netns add client
ip link add server type veth peer name client netns client
ip address add 10.0.0.1/24 dev server; ip link set server up; ip -n client link set client up
for time in 1 2; do echo "$rules" | nft -f -; done
for source in 10.0.0.2 10.0.0.9; do
  ip -n client address flush dev client; ip -n client address add $source/24 dev client
  for port in 7050 9092 8080; do
    if ip netns exec client timeout 1 bash -c "exec 3<>/dev/tcp/10.0.0.1/$port" 2>&1 | grep -q refused; then echo $source:$port; fi
  done
done`;

test.runIf(existsSync("/usr/sbin/nft") && process.getuid?.() === 0).each([
  {
    policy: "accept",
    allowed: ["10.0.0.2:7050", "10.0.0.2:9092", "10.0.0.2:8080", "10.0.0.9:7050", "10.0.0.9:8080"],
  },
  { policy: "drop", allowed: ["10.0.0.2:7050", "10.0.0.2:9092", "10.0.0.9:7050"] },
] as const)(
  "with policy $policy, nftables allows only $allowed",
  ({ policy, allowed }) => {
    const input = nftablesOf(mixedServer, policy);
    const printed = execFileSync("unshare", ["--mount", "--net", "sh", "-c", script], {
      input,
      encoding: "utf8",
    });
    expect(printed.trim().split("\n")).toEqual(allowed);
  },
  30_000,
);

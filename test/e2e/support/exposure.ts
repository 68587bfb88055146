/** What a host outside the network can reach. Both hosts are in the lab. */

import { onHost } from "./hosts.js";

/** Prints the TCP ports with a listener on any address, and those that Docker forwards without one. */
const candidates = String.raw`{ ss -Hltn | awk '{ sub(/.*:/, "", $4); print $4 }'
iptables-save -t nat | sed -n '/DNAT/s/.*--dport \([0-9]*\).*/\1/p'; } | sort -un`;

/** Returns the TCP ports of the lab host `target` to which the lab host `outsider` can connect, in ascending order. */
export async function reachablePorts(outsider: string, target: string, address: string): Promise<number[]> {
  const ports = (await onHost(target, candidates)).trim().split("\n");
  const open = await onHost(
    outsider,
    `for port in ${ports.join(" ")}; do
  (timeout 5 bash -c ": </dev/tcp/${address}/$port" 2>/dev/null && echo "$port") &
done; wait`,
  );
  return (open.match(/\d+/g) ?? []).map(Number).sort((a, b) => a - b);
}

/** How a port answers a client that has no credentials. With `TLS`, only the protocol inside can authenticate. */
export type Admission = "SSH key" | "client certificate" | "TLS and password" | "TLS" | "plain text";

/** Connects from the lab host `outsider` without credentials. */
export async function admissionAt(outsider: string, address: string, port: number): Promise<Admission> {
  if (port === 22) {
    const options = "-o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null";
    const refusal = await onHost(outsider, `ssh ${options} root@${address} true 2>&1 || true`);
    if (refusal.includes("Permission denied (publickey)")) return "SSH key";
  }
  const request = String.raw`printf 'GET /v2/ HTTP/1.0\r\n\r\n'`;
  // The certificates of FISCO BCOS 2.9 use secp256k1, which OpenSSL does not offer by default.
  const answer = await onHost(
    outsider,
    `${request} | timeout 8 openssl s_client -ign_eof -groups X25519:prime256v1:secp256k1 -connect ${address}:${port} 2>&1 | tr -cd '[:print:]\\n' || true`,
  );
  if (!answer.includes("BEGIN CERTIFICATE")) return "plain text";
  if (/alert (certificate required|bad certificate|handshake failure)/.test(answer))
    return "client certificate";
  return /^HTTP\/1\.[01] 401/m.test(answer) ? "TLS and password" : "TLS";
}

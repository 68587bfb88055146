import { execInHost } from "../lab/docker.js";
import { containerOf, type Lab } from "../lab/lab.js";

/** A host's cumulative SSH usage since it was created. */
export interface SshUse {
  /** Logins that its sshd accepted: one per handshake. */
  readonly logins: number;
  /** Bytes of all IPv4 packets from and to its port 22, headers included. Sent and received together. */
  readonly bytes: number;
}

/** The iptables chain that the counting rules jump to. It is empty, so it does not affect any packet. */
const chain = "BENCH-SSH";

/** Counting rules for the host's filter table. Only the operator connects to port 22 of a lab host. */
const count = `
iptables -w -N ${chain} 2> /dev/null || true
iptables -w -C INPUT -p tcp --dport 22 -j ${chain} 2> /dev/null || iptables -w -I INPUT -p tcp --dport 22 -j ${chain}
iptables -w -C OUTPUT -p tcp --sport 22 -j ${chain} 2> /dev/null || iptables -w -I OUTPUT -p tcp --sport 22 -j ${chain}
`;

/** Starts counting a host's SSH bytes. Idempotent. */
export async function countSsh(lab: Lab, host: string): Promise<void> {
  await execInHost(containerOf(lab, host), count);
}

/** Reads a host's counters, bypassing SSH. @throws Error if the counting rules are missing */
export async function sshUse(lab: Lab, host: string): Promise<SshUse> {
  const text = await execInHost(
    containerOf(lab, host),
    "echo logins $(grep -c '^Accepted publickey' /var/log/sshd-auth.log || true)\niptables-save -c -t filter",
  );
  return parseSshUse(text, host);
}

/** Reads `logins N` and the two rules of `iptables-save -c`. @throws Error when one is missing */
export function parseSshUse(text: string, host: string): SshUse {
  const logins = /^logins (\d+)$/m.exec(text)?.[1];
  const rules = [...text.matchAll(/^\[\d+:(\d+)\] -A (?:INPUT|OUTPUT) .*-j BENCH-SSH$/gm)];
  if (logins === undefined || rules.length !== 2)
    throw new Error(
      `cannot count the SSH bytes of lab host ${host}: found ${rules.length} of 2 iptables rules. Restarting a host removes these rules`,
    );
  return {
    logins: Number(logins),
    bytes: rules.reduce((sum, [, bytes]) => sum + Number(bytes), 0),
  };
}

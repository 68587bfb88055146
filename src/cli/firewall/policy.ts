/**
 * The policy for packets that the plan does not list. `accept` restricts the stack's service ports to their callers and
 * leaves other ports unchanged. `drop` allows only the listed traffic.
 */
export const policies = ["accept", "drop"] as const;
export type Policy = (typeof policies)[number];

/** Description of each policy, for the header of a generated file. */
export const policyText: Readonly<Record<Policy, string>> = {
  accept:
    "Policy accept: the stack's service ports allow traffic only from the listed sources. Other ports, including SSH, are unchanged.",
  drop: "Policy drop: all traffic not listed here is dropped, including traffic to other software on this server.",
};

/** Returns the header lines about published ports, which no policy can close. Empty if there are none. */
export function publishedText(ports: readonly number[]): string[] {
  return ports.length === 0
    ? []
    : [
        `Docker publishes these ports, and its rules bypass this file: ${ports.join(", ")}.`,
        "Restrict them in the DOCKER-USER chain or in an upstream firewall.",
      ];
}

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

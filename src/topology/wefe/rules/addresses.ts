import { isIP } from "node:net";
import type { Path } from "../../../config/findings.js";
import type { Rule } from "../../rules/rule.js";
import type { WefeStack } from "./subject.js";

/** Lists the addresses of existing middleware, with their paths in the stack file. */
function existingOf({ wefe: { union, members } }: WefeStack): { path: Path; address: string }[] {
  const of = (base: Path, existing: Readonly<Record<string, string | undefined>>) =>
    Object.entries(existing).flatMap(([key, address]) =>
      address === undefined ? [] : [{ path: [...base, "existing", key], address }],
    );
  return [
    ...of(["wefe", "union"], union.existing),
    ...Object.entries(members).flatMap(([name, { existing }]) => of(["wefe", "members", name], existing)),
  ];
}

/** Loopback and unspecified addresses. In a container they mean the container itself. */
const loopback = /^(127\.|0\.0\.0\.0$|localhost$|\[?::1?\]?$)/i;

/** Configured addresses must be reachable from containers. */
export const noLoopback: Rule<WefeStack> = {
  id: "wefe-loopback",
  severity: "error",
  holds: "union and middleware addresses must not be loopback addresses",
  source:
    "WeFe deployment manual, 3.3 and 7.2; WeFe FAQ 2.1: in a container, a loopback address refers to the container itself",
  check(stack, at) {
    const { url } = stack.wefe.union;
    const host = url !== undefined && URL.canParse(url) ? new URL(url).hostname : undefined;
    return [
      ...(host === undefined ? [] : [{ path: ["wefe", "union", "url"], address: host }]),
      ...existingOf(stack),
    ]
      .filter(({ address }) => loopback.test(address))
      .map(({ path, address }) =>
        at(path, {
          message: "in a container this address is the container itself",
          found: address,
          allowed: "an address at which the other servers reach that server",
          remedy: "use the address that `ip -brief address` shows on that server",
        }),
      );
  },
};

/** Existing middleware must be specified as an IP address: `extra_hosts` cannot hold a name. */
export const existingAddress: Rule<WefeStack> = {
  id: "wefe-existing-address",
  severity: "error",
  holds: "existing middleware must be specified by IP address",
  source: "Compose specification: extra_hosts accepts only IP addresses",
  check(stack, at) {
    return existingOf(stack)
      .filter(({ address }) => isIP(address) === 0 && !loopback.test(address))
      .map(({ path, address }) =>
        at(path, {
          message: "a host entry cannot point to a host name",
          found: address,
          allowed: "an IP address",
          remedy: `use its IP address: getent hosts ${address}`,
        }),
      );
  },
};

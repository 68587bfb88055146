import type { Path } from "../../../config/findings.js";
import { type Rule, repeated } from "../../rules/rule.js";
import { placementsOf } from "../placements.js";
import type { FiscoStack } from "./subject.js";

interface ExplicitPort {
  readonly node: string;
  readonly server: string;
  readonly key: "p2pPort" | "channelPort" | "rpcPort";
  readonly port: number;
  readonly path: Path;
}

/** Lists the explicitly configured ports. */
function explicitPorts({ fisco }: Pick<FiscoStack, "fisco">): ExplicitPort[] {
  return placementsOf(fisco).flatMap(({ name, settings, path }) =>
    (["p2pPort", "channelPort", "rpcPort"] as const).flatMap((key) => {
      const port = settings[key];
      return port === undefined
        ? []
        : [{ node: name, server: settings.server, key, port, path: [...path, key] }];
    }),
  );
}

/** A node does not start with a port outside of this range. */
export const portRange: Rule<FiscoStack> = {
  id: "fisco-port-range",
  severity: "error",
  holds: "node ports must be between 1025 and 65535",
  source: "FISCO-BCOS libinitializer/Common.h: isValidPort, which also rejects 1024",
  check(stack, at) {
    return explicitPorts(stack)
      .filter(({ port }) => port <= 1024)
      .map(({ port, path }) =>
        at(path, {
          message: "a node does not start with this port",
          found: String(port),
          allowed: "1025 to 65535",
          remedy: "use another port, or omit it to get the next free one",
        }),
      );
  },
};

/** Explicitly configured ports must be unique per server. */
export const uniqueNodePorts: Rule<FiscoStack> = {
  id: "fisco-port-twice",
  severity: "error",
  holds: "the configured ports of a chain's nodes must be unique per server",
  source: "project rule",
  check(stack, at) {
    return repeated(explicitPorts(stack), ({ server, port }) => `${server} ${port}`).flatMap(
      ([first, ...others]) =>
        others.map(({ port, server, path }) =>
          at(path, {
            message: `the port is already in use on ${server}`,
            found: String(port),
            allowed: `a unique port; ${first?.node} uses it as ${first?.key}`,
            remedy: "use another port, or omit it to get the next free one",
          }),
        ),
    );
  },
};

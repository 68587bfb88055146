import type { LoadedSettings } from "../../config/load.js";
import type { Rule } from "./rule.js";

/** Loopback, unspecified, link-local and multicast addresses (RFC 6890), which other servers cannot reach. */
const unusable = /^(0\.|127\.|169\.254\.|22[4-9]\.|23\d\.|255\.255\.255\.255$|::1?$|fe[89ab][0-9a-f]:|ff)/i;

export const addressUsable: Rule<LoadedSettings> = {
  id: "address-usable",
  severity: "error",
  holds: "each server address must be a unicast address that other servers can reach",
  source: "RFC 6890: loopback, unspecified, link-local and multicast addresses",
  check({ servers }, at) {
    return Object.entries(servers)
      .filter(([, { address }]) => unusable.test(address))
      .map(([name, { address }]) =>
        at(["servers", name, "address"], {
          message: "other servers cannot reach this address",
          found: address,
          allowed: "the server's address in the network that it shares with the other servers",
          remedy: "use the address that `ip -brief address` shows on the server; ssh.host may differ from it",
        }),
      );
  },
};

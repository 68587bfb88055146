import type { LoadedSettings } from "../../config/load.js";
import type { Rule } from "./rule.js";

/** Endpoints are formatted as `address:port`, where an IPv6 address would need brackets. */
export const addressFamily: Rule<LoadedSettings> = {
  id: "address-family",
  severity: "error",
  holds: "server addresses must be IPv4; IPv6 is not supported",
  source: "project rule: services use `address:port` and are untested with IPv6",
  check({ servers }, at) {
    return Object.entries(servers)
      .filter(([, { address }]) => address.includes(":"))
      .map(([name, { address }]) =>
        at(["servers", name, "address"], {
          message: "services on IPv6 addresses are not supported yet",
          found: address,
          allowed: "an IPv4 address; ssh.host may be IPv6",
          remedy: "assign the server an IPv4 address in the network that it shares with the other servers",
        }),
      );
  },
};

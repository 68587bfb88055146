import type { LoadedSettings } from "../../config/load.js";
import { type Rule, repeated } from "./rule.js";

export const loginTwice: Rule<LoadedSettings> = {
  id: "login-twice",
  severity: "error",
  holds: "each server must have a unique SSH endpoint",
  source: "project rule: two entries for one machine would make conflicting changes",
  check({ servers }, at) {
    const logins = Object.entries(servers).map(([name, { address, ssh }]) => ({
      name,
      written: ssh.host !== undefined,
      // Behind different jump hosts, the same address may belong to two machines.
      login: `${ssh.host ?? address}:${ssh.port}${ssh.jump === undefined ? "" : ` through ${ssh.jump}`}`,
    }));
    return repeated(logins, ({ login }) => login)
      .filter((group) => group.some(({ written }) => written))
      .flatMap(([first, ...others]) =>
        others.map(({ name, login }) =>
          at(["servers", name, "ssh", "host"], {
            message: "duplicate SSH endpoint",
            found: `${login}, also used by ${first?.name}`,
            allowed: "a unique combination of host, port and jump host",
            remedy: "correct one of the entries, or merge them into one server",
          }),
        ),
      );
  },
};

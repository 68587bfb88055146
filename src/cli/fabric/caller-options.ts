import { Option } from "commander";

const defaults = {
  read: { org: "any of the channel", user: "any" },
  call: { org: "the channel's only one", user: "its only user, or Admin if it has none" },
};

/** Returns the command-line options of {@link CallerOptions}, for reading the ledger or for calling a chaincode. */
export function callerOptions(purpose: keyof typeof defaults): Option[] {
  const { org, user } = defaults[purpose];
  return [
    new Option("--channel <name>", "channel (default: the only one that applies)"),
    new Option("--org <name>", `organisation to act for (default: that of --peer, or ${org})`),
    new Option("--user <name>", `its identity, e.g. Admin (default: ${user})`),
    new Option("--peer <name>", "peer to connect to (default: the organisation's first that responds)"),
  ];
}

import { Option } from "commander";

/** Returns the command-line options of {@link CallerOptions}. */
export function callerOptions(): Option[] {
  return [
    new Option("--channel <name>", "channel (default: the only one that applies)"),
    new Option("--org <name>", "organisation to act for (default: that of --peer, or the channel's first)"),
    new Option("--user <name>", "its identity, e.g. Admin (default: its first user other than Admin)"),
    new Option("--peer <name>", "peer to connect to (default: the organisation's first that responds)"),
  ];
}

import { Option } from "commander";
import { unionName } from "../../topology/wefe/plan/sides.js";
import type { Initializer } from "../command-extension.js";
import { parseNames } from "../starter/answers.js";
import { wefeStarter } from "./starter.js";

const help = `
The first server runs the union, the next ones run one member each, and the rest run nodes of the union's FISCO BCOS
2.9 chain. Outside the trial tier, the chain needs 3 such servers. Without any, it has WeFe's default of 2 nodes on the
union's server. The file is not valid until you provide the vendor's package and its checksums.`;

const defaultMembers = "member1,member2";

/** `init` for a WeFe federation. */
export const wefeInitializer: Initializer<{ readonly members?: string }> = {
  key: "wefe",
  title: "WeFe",
  help,
  examples: ["init --network wefe --stack federation --members alpha,beta --servers 3"],
  options: [new Option("--members <list>", `comma-separated names [${defaultMembers}]`)],
  async prepare(options, ask) {
    const members = await ask("--members", options.members, {
      text: "Members (comma-separated names)",
      assumed: defaultMembers,
      read: (response) => parseNames(response, "members", [unionName]),
    });
    return async (common) => wefeStarter(common, members);
  },
};

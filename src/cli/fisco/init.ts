import { Option } from "commander";
import { defectsOf, recommendedVersion, trialVersion } from "../../protocols/fisco/release.js";
import { acceptedVersions } from "../../topology/fisco/rules/release.js";
import type { Initializer } from "../command-extension.js";
import { AnswerError, oneOf, parseNames } from "../starter/answers.js";
import { canTolerateFault, fiscoStarter } from "./starter.js";

const help = `
The chain has 4 sealers on 4 servers, which are divided among the agencies. Further servers get observers. Outside the
trial tier, the file also suggests 4 zones; for an observer in each of 4 agencies, give 8 servers. Fewer than 4 servers
are allowed only in the trial tier.`;

interface FiscoInitOptions {
  readonly fiscoVersion?: string;
  readonly crypto?: "ecdsa" | "sm";
  readonly agencies?: string;
  readonly acceptNoFaultTolerance?: true;
}

const defaults = { agencies: "agency1,agency2,agency3,agency4" };

/** `init` for a FISCO BCOS chain. */
export const fiscoInitializer: Initializer<FiscoInitOptions> = {
  key: "fisco",
  title: "FISCO BCOS",
  help,
  examples: [
    "init --network fisco --stack chain --tier production --agencies bank,insurer,port,customs --servers 8",
  ],
  options: [
    // `--version` belongs to the program.
    new Option(
      "--fisco-version <version>",
      `${acceptedVersions.text} [${recommendedVersion}; in the trial tier, ${trialVersion}]`,
    ),
    new Option("--crypto <suite>", "sm selects SM2, SM3 and SM TLS [ecdsa]").choices(["ecdsa", "sm"]),
    new Option("--agencies <list>", `comma-separated names [${defaults.agencies}]`),
    new Option("--accept-no-fault-tolerance", "in the trial tier, allow fewer than 4 servers or zones"),
  ],
  async prepare(options, ask) {
    const agencies = await ask("--agencies", options.agencies, {
      text: "Agencies (comma-separated names)",
      assumed: defaults.agencies,
      read: (response) => parseNames(response, "agencies"),
    });
    const accept = () =>
      ask("--accept-no-fault-tolerance", options.acceptNoFaultTolerance && "yes", {
        text: "With fewer than 4 servers or zones, the loss of one can halt the chain. Accept this (yes, no)",
        assumed: "no",
        read: oneOf(["yes", "no"]),
      });
    return async (common) => {
      const version = await ask("--fisco-version", options.fiscoVersion, {
        text: `Version (${acceptedVersions.text})`,
        assumed: common.tier === "trial" ? trialVersion : recommendedVersion,
        read(response) {
          if (!acceptedVersions.includes(response))
            throw new AnswerError(`${response}: choose from ${acceptedVersions.text}`);
          const defect = defectsOf(response).find(({ isFatal }) => isFatal);
          if (!defect || common.tier === "trial") return response;
          throw new AnswerError(
            `in ${response}, ${defect.effect}; use ${recommendedVersion}, or --tier trial`,
          );
        },
      });
      const accepted = common.tier === "trial" && !canTolerateFault(common) && (await accept()) === "yes";
      return fiscoStarter({
        ...common,
        version,
        crypto: options.crypto ?? "ecdsa",
        agencies,
        acceptNoFaultTolerance: accepted,
      });
    };
  },
};

import { Option } from "commander";
import { imageReference } from "../../config/images-schema.js";
import type { Initializer } from "../command-extension.js";
import { checked } from "../starter/answers.js";
import { type Answers, parseDomain, parseOrganizations, starterTopologies } from "./starter/answers.js";
import { fabricStarter } from "./starter/text.js";

const help = `
By default, the network uses Raft with 3 orderers. In the production tier, it has 5 orderers if there are at least 5
servers. --topology kafka uses Kafka ordering (removed in Fabric 3), with 3 ZooKeeper servers and 4 brokers.
An organisation has 1 peer in the trial tier, and 2 in the others.`;

interface FabricInitOptions {
  readonly topology?: Answers["topology"];
  readonly domain?: string;
  readonly organizations?: string;
  readonly chaincodeImage?: string;
}

/** `init` for a Fabric network. */
export const fabricInitializer: Initializer<FabricInitOptions> = {
  key: "fabric",
  title: "Fabric",
  help,
  examples: [
    "init",
    "init --stack demo --servers 10.0.1.11,10.0.1.12,10.0.1.13,10.0.1.14 --scan",
    "init --stack live --tier production --organizations Org1:3,Org5=org5.example.org --servers 8",
  ],
  options: [
    new Option("--topology <kind>", "consensus type of the ordering service [raft]").choices(
      starterTopologies,
    ),
    new Option("--domain <domain>", "domain of the ordering service [example.com]"),
    new Option("--organizations <list>", "comma-separated NAME[=DOMAIN][:PEER_COUNT] [Org1,Org2]"),
    new Option(
      "--chaincode-image <reference>",
      "prebuilt image of a chaincode, as REGISTRY/NAME:TAG [no chaincode]",
    ),
  ],
  async prepare({ topology = "raft", ...options }, ask) {
    const domain = await ask("--domain", options.domain, {
      text: "Domain of the ordering service",
      assumed: "example.com",
      read: parseDomain,
    });
    const organizations = await ask("--organizations", options.organizations, {
      text: "Organisations (comma-separated NAME or NAME=DOMAIN:PEERS)",
      assumed: "Org1,Org2",
      read: (response) => parseOrganizations(response, domain),
    });
    const chaincodeImage =
      options.chaincodeImage === undefined
        ? undefined
        : await ask("--chaincode-image", options.chaincodeImage, {
            text: "Image of the chaincode",
            read: (response) =>
              checked(imageReference, response, "REGISTRY/NAME:TAG or REGISTRY/NAME@DIGEST"),
          });
    return async (common) => fabricStarter({ ...common, topology, domain, organizations, chaincodeImage });
  },
};

import { wefeDataRoot } from "../../topology/wefe/plan/needs.js";
import { unionName } from "../../topology/wefe/plan/sides.js";
import { starterChain } from "../fisco/starter.js";
import { AnswerError, type CommonAnswers, numbered, serversBySize } from "../starter/answers.js";
import { imageLines, type Starter, word } from "../starter/text.js";

/** The chain that WeFe 3.8 ships with: its version, and its number of nodes on the union's server. */
const vendorChain = { version: "2.9.1", sealers: 2 };

/**
 * Returns a union with its chain, and members. Each member gets its own server, and the chain gets the others.
 * @throws AnswerError if there are too few servers
 */
export function wefeStarter(answers: CommonAnswers, members: readonly string[]): Starter {
  const { tier, servers } = answers;
  const count = servers.kind === "listed" ? servers.servers.length : Object.keys(servers.memoryMiB).length;
  const needed = members.length + (tier === "trial" ? 1 : 4);
  if (count < needed)
    throw new AnswerError(
      `${count} servers; give ${needed} or more: one for the union${tier === "trial" ? "" : ", 3 more for a fault-tolerant chain (not in the trial tier)"} and one for each member`,
    );
  // Members need the largest servers.
  const bySize =
    servers.kind === "listed"
      ? [...numbered("m", members.length), "u1", ...numbered("f", count - members.length - 1)]
      : serversBySize(servers);
  const ofMembers = bySize.slice(0, members.length);
  const [union = "", ...others] = bySize.slice(members.length);
  const chain = starterChain(
    { ...answers, version: vendorChain.version, agencies: [unionName], acceptNoFaultTolerance: true },
    [union, ...others],
    vendorChain.sealers,
  );
  return {
    title: `A WeFe federation of ${members.join(", ")}, with a union and its FISCO BCOS chain of ${chain.summary}.`,
    servers: [union, ...ofMembers, ...others],
    ...(chain.zones ? { zones: chain.zones } : {}),
    dataRoots: Object.fromEntries([union, ...ofMembers].map((server) => [server, wefeDataRoot])),
    lines: [
      ...imageLines(answers, [
        ...(answers.mirror ? [] : ["mirror: docker.io"]),
        "# Contains fisco-console.tar. The console has no published image, so you must build it.",
        "archives: archives",
        "# Serves the package's images. It cannot run on a member's server.",
        `registry: { server: ${word(union)} }`,
      ]),
      "",
      ...chain.lines,
      "    # Used to deploy WeFe's contracts.",
      `    console: { server: ${word(union)}, agency: ${unionName} }`,
      "",
      "  consortium:wefe:",
      "    # The vendor's package and image archives, which you provide: see docs/networks/wefe.md. To pin them, run:",
      "    #   cd vendor && sha256sum wefe-deploy-v3.8.6.tar x86_64/allImages.tar > SHA256SUMS",
      "    package:",
      "      path: vendor/wefe-deploy-v3.8.6.tar",
      "      checksums: vendor/SHA256SUMS",
      "      images:",
      "        amd64:",
      "          - path: vendor/x86_64/allImages.tar",
      "    # The manager and the portals have public passwords, so they start closed to other hosts. To open them, follow",
      "    # pulumi stack output byHand.",
      `    union: { server: ${word(union)} }`,
      "    # To add optional services to a member, e.g.: optional: [serving]. Each of its containers adds 1/16 to the size.",
      "    members:",
      ...members.map((name, at) => `      ${word(name)}: { server: ${word(ofMembers[at] ?? "")} }`),
    ],
    todo: [
      "Put the vendor's package, its image archives and their checksums in vendor/, or change wefe.package",
      "Build the console's image and save it as archives/fisco-console.tar: see docs/guides/images.md",
    ],
  };
}

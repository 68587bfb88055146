import { formatSize } from "../../config/units.js";
import { sha256 } from "../formats/sha256.js";
import type { PlannedService } from "../model/service.js";
import type { NetworkText } from "../network-type.js";
import { code, markdownTable } from "../plan-text/markdown.js";
import { groupedBy } from "../services-on.js";
import { contractsStep } from "./contracts.js";
import { deployedSides } from "./needs.js";
import { isPackageSecret } from "./secrets.js";
import type { GeneratedConfig, WefeChange, WefePlan, WefeSidePlan } from "./types.js";

const mebibyte = 1024 ** 2;

/** Describes a WeFe federation: its union, members, overridden values, uploaded files and manual steps. */
export function wefeText(wefe: WefePlan, services: readonly PlannedService[]): NetworkText {
  const onChain = services.filter(({ after }) => after?.includes(contractsStep)).map(({ name }) => name);
  const { path, sha256: pinned } = wefe.package;
  return {
    title: `WeFe from ${path}`,
    sections: [
      ["Sides", sides(wefe)],
      ["Vendor's package", `${code(path)}, sha256 ${code(pinned)}. Overridden values:\n\n${changes(wefe)}`],
      ["Uploaded files", placements(wefe)],
      ["Manual steps", manualStepsText(wefe)],
    ],
    afterPhases: [
      ...(onChain.length > 0
        ? [
            `The step \`${contractsStep}\` deploys the contracts through the console once the chain has consensus. These services start afterwards: ${onChain.join(", ")}.\n`,
          ]
        : []),
      ...wefe.rootOrganizations.map(
        ({ member, name, after }) =>
          `The step \`${member}-root-organization\` sets the name of the IAM root organisation to ${name} in the MySQL database of member ${member}. It waits for ${after.join(", ")}.\n`,
      ),
    ],
  };
}

function sides(wefe: WefePlan): string {
  const table = markdownTable(
    ["side", "server", "tier", "at least", "bandwidth", "services"],
    deployedSides(wefe).map((side) => [
      side.name,
      side.server,
      side.tier,
      rowText(side),
      side.row.bandwidthMbit === undefined ? "" : `${side.row.bandwidthMbit} Mbit/s`,
      String(side.services.length),
    ]),
  );
  const union =
    wefe.union.kind === "placed"
      ? `Members connect to the union at ${wefe.union.url}`
      : `The union already exists: ${wefe.union.url}`;
  const both = wefe.members.some(
    ({ server }) => wefe.union.kind === "placed" && wefe.union.server === server,
  );
  const paragraphs = [table, `${union}\n`];
  if (wefe.union.kind === "placed")
    paragraphs.push(
      "The union's sizing includes the console, the registry and the chain nodes on its server. The nodes share the remaining memory.\n",
    );
  if (both)
    paragraphs.push(
      "A server that runs both the union and a member needs the larger of their sizings, and at least 32 GiB of memory (WeFe deployment manual, 7.1).\n",
    );
  return paragraphs.join("\n");
}

function rowText({ row }: WefeSidePlan): string {
  const { cpus, memoryMiB, diskMiB } = row;
  return `${cpus} CPUs, ${formatSize(memoryMiB * mebibyte)}, disk ${formatSize(diskMiB * mebibyte)}`;
}

/** Renders the overridden values. Identical changes share a row, because ten services use the same member address. */
function changes(wefe: WefePlan): string {
  const groups = groupedBy(wefe.changes, (one) => JSON.stringify([one.server, keyOf(one), one.from, one.to]));
  return markdownTable(
    ["server", "files", "key", "original", "deployed"],
    [...groups.values()].map((group) => {
      const [first] = group;
      if (!first) return [];
      const files = group.map(({ file }) => file);
      return [first.server, files.map(code).join(", "), code(keyOf(first)), code(first.from), code(first.to)];
    }),
  );
}

/** Strips the service from a compose key, because the file already identifies it. */
function keyOf({ key }: WefeChange): string {
  return key.replace(/^services\.[^.]+\./, "");
}

function placements({ placements: all }: WefePlan): string {
  return all
    .map(({ server, root, sources, texts, digest }) => {
      const table =
        texts.length === 0
          ? ""
          : `\n${markdownTable(["generated file", "mode", "content"], texts.map(textRow))}`;
      return `Server ${server}, under ${code(root)}, digest ${code(digest)}: ${sources.map(code).join(", ")}\n${table}`;
    })
    .join("\n");
}

function textRow({ path, mode, source }: GeneratedConfig): string[] {
  const content =
    source.kind === "text"
      ? `sha256:${sha256(source.text)}`
      : `${mode === "0600" || isPackageSecret(source.name) ? "secret" : "certificate"}:${source.name}`;
  return [code(path), mode, content];
}

function manualStepsText({ byHand: steps }: WefePlan): string {
  if (steps.length === 0) return "None.\n";
  return [
    "Perform these steps in order once the services are running. WeFe stores the settings in its databases:\n\n",
    markdownTable(
      ["side", "location", "action", "value"],
      steps.map(({ of, where, what, value }) => [of, where, what, value ? code(value) : ""]),
    ),
  ].join("");
}

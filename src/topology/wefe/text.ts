import { formatSize } from "../../config/units.js";
import type { PlannedService } from "../model/service.js";
import type { NetworkText } from "../network-type.js";
import { code, markdownTable } from "../plan-text/markdown.js";
import { sha256 } from "../sha256.js";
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
  const placed = deployedSides(wefe);
  const table = markdownTable(
    ["side", "server", "tier", "at least", "bandwidth", "services"],
    placed.map((side) => [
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
  const both = placed.some(
    ({ side, server }) =>
      side === "union" && placed.some((other) => other.side === "member" && other.server === server),
  );
  return [
    table,
    `\n${union}\n`,
    ...(wefe.union.kind === "placed"
      ? [
          "\nThe union's sizing includes the console, the registry and the chain nodes on its server. The nodes share the remaining memory.\n",
        ]
      : []),
    ...(both
      ? [
          "\nA server that runs both the union and a member needs the larger of their sizings, and at least 32 GiB of memory (WeFe deployment manual, 7.1).\n",
        ]
      : []),
  ].join("");
}

function rowText({ row }: WefeSidePlan): string {
  const { cpus, memoryMiB, diskMiB } = row;
  return `${cpus} CPUs, ${formatSize(memoryMiB * mebibyte)}, disk ${formatSize(diskMiB * mebibyte)}`;
}

/** Renders the overridden values. Identical changes share a row, because ten services use the same member address. */
function changes(wefe: WefePlan): string {
  const groups = new Map<string, WefeChange[]>();
  for (const change of wefe.changes) {
    const key = JSON.stringify([change.server, keyOf(change), change.from, change.to]);
    groups.set(key, [...(groups.get(key) ?? []), change]);
  }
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

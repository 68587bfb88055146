/** An edit to a registry: a string that occurs exactly once, and its replacement. */
export type Edit = readonly [find: string, put: string];

/** The only changes that the toy network type needs outside its own modules: a few lines in five registries. */
export const edits: Readonly<Record<string, readonly Edit[]>> = {
  "src/config/networks.ts": [
    [
      'import { type WefeSettings, wefe } from "./wefe/schema.js";\n',
      'import { type WefeSettings, wefe } from "./wefe/schema.js";\nimport { toy } from "./toy/schema.js";\nimport { toyTiers } from "./toy/tiers.js";\n',
    ],
    ["  fabric: fabric.optional()", "  toy: toy.optional(),\n  fabric: fabric.optional()"],
    ["[fabricTiers, fiscoTiers]", "[fabricTiers, fiscoTiers, toyTiers]"],
  ],
  "src/topology/networks.ts": [
    [
      'import { wefeNetworkType } from "./wefe/network-type.js";\n',
      'import { wefeNetworkType } from "./wefe/network-type.js";\nimport { toyKind } from "./toy/network-type.js";\n',
    ],
    ["fiscoNetworkType, wefeNetworkType]", "fiscoNetworkType, wefeNetworkType, toyKind]"],
  ],
  "src/actions/networks.ts": [
    [
      'import { wefeActions } from "./wefe/index.js";\n',
      'import { wefeActions } from "./wefe/index.js";\nimport { toyActions } from "./toy/index.js";\n',
    ],
    ["fiscoActions, wefeActions]", "fiscoActions, wefeActions, toyActions]"],
    ["...wefeActions.actions }", "...wefeActions.actions, ...toyActions.actions }"],
  ],
  "src/actions/probes.ts": [
    [
      "  ...fabricProbes,\n",
      '  ...fabricProbes,\n  toy: async () => (await import("./toy/index.js")).toyProbe,\n',
    ],
  ],
  "components/networks.ts": [
    [
      'import { wefeComponents } from "./wefe/network-type.js";\n',
      'import { wefeComponents } from "./wefe/network-type.js";\nimport { toyComponents } from "./toy/network-type.js";\n',
    ],
    ["fiscoComponents, wefeComponents]", "fiscoComponents, wefeComponents, toyComponents]"],
  ],
};

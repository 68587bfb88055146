import { expect } from "vitest";
import {
  type ComposePackage,
  type ComposeReadOptions,
  readComposePackage,
} from "../../../src/artifacts/wefe/compose/package.js";
import type { Finding } from "../../../src/config/findings.js";
import type { VendorService } from "../../../src/topology/wefe/plan/package/types.js";
import { packageOf } from "../topology/wefe/package.js";

/** Files that the test samples reference. */
const supportingFiles = {
  "board/config/application.properties": "a=1\n",
  "board/app.jar": "jar",
  "board/board.env": "FROM_FILE=1\n",
  "board/logs/.gitkeep": "",
  "common/lib.jar": "lib",
  "common/docker-compose.yml": "services: { base: { image: a, environment: { BASE: '1' } } }",
};

/** Reads a compose file in the directory `board`, with supporting files. */
export function readText(
  text: string,
  files: Readonly<Record<string, string>> = supportingFiles,
  reading: Partial<ComposeReadOptions> = {},
): ComposePackage {
  return readComposePackage(packageOf({ ...files, "board/docker-compose.yml": text }), {
    vendorRoot: "/opt/wefe",
    ...reading,
  });
}

/** Reads the service `board` from its unindented keys, and asserts that there are no findings. */
export function readKeys(keys: string): VendorService {
  const { services, findings } = readText(serviceText(keys));
  expect(findings).toEqual([]);
  const service = services.find(({ name }) => name === "board");
  if (service === undefined) throw new Error("no service was read");
  return service;
}

/** Returns the findings for the service `board` with the given keys. */
export function findingsOf(keys: string): readonly Finding[] {
  return readText(serviceText(keys)).findings;
}

/** Returns a compose file with one service and its image. The keys start on line 4. */
export function serviceText(keys: string): string {
  const lines = keys.trimEnd().split("\n");
  return `services:\n  board:\n    image: wefe/board:3.8.3\n${lines.map((line) => `    ${line}`).join("\n")}\n`;
}

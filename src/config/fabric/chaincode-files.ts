import { resolve } from "node:path";
import { z } from "zod";
import { FileError, tryFile } from "../../files/file-error.js";
import { parseJson } from "../../files/json.js";
import { readText } from "../../files/read.js";
import { explainIssues } from "../errors/issues.js";
import { type Finding, fileFinding, formatPath, type Path } from "../findings.js";
import type { SettingFile } from "../project-files.js";
import { type ChaincodeSettings, collection, definitionsIn, type FabricSettings } from "./schema.js";
import { inspectSource } from "./source/inspect.js";

/** Completes newly parsed settings in place, with each chaincode's collections file and what its source declares. */
export function readChaincodeFiles(fabric: FabricSettings, directory: string): SettingFile[] {
  return definitionsIn(fabric).flatMap(({ settings, path }) => {
    detectSource(settings, directory);
    const findings = readCollections(settings, ["fabric", ...path], directory);
    const { collectionsFile: file } = settings;
    return file === undefined ? [] : { file, setting: ["fabric", ...path, "collections"], findings };
  });
}

/** The package reader reports a source's problems, because commands on a deployed network must work despite them. */
function detectSource(chaincode: ChaincodeSettings, directory: string): void {
  const { path, build } = chaincode;
  if (path === undefined || build?.dockerfile !== undefined) return;
  const { type, detected } = inspectSource(directory, path, build?.type);
  chaincode.build = { args: {}, ...build, type };
  if (detected) chaincode.detected = detected;
}

const collections = z.array(collection);

function readCollections(chaincode: ChaincodeSettings, path: Path, directory: string): readonly Finding[] {
  const { collectionsFile: file } = chaincode;
  if (file === undefined) return [];
  const setting = formatPath([...path, "collectionsFile"]);
  const refuse = (message: string, remedy: string): Finding[] => [
    {
      path: setting,
      rule: "file",
      severity: "error",
      message,
      found: file,
      allowed: "a JSON file with a list of collections, instead of `collections`",
      remedy,
    },
  ];
  if (chaincode.collections.length > 0)
    return refuse("`collections` is also set", "remove one of the two keys");
  const content = tryFile(() => parseJson(readText(resolve(directory, file))));
  if (content instanceof FileError) return [{ ...fileFinding(setting, content), found: file }];
  if (!Array.isArray(content)) return refuse("the file does not hold a list", "put the collections in [ ]");
  const { data = [], error } = collections.safeParse(content);
  chaincode.collections = data;
  const { findings } = explainIssues(collections, content, error?.issues ?? [], []);
  return findings.map((one) => ({ ...one, path: `${file}:${one.path}` }));
}

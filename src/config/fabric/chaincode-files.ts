import { z } from "zod";
import { explainIssues } from "../errors/issues.js";
import { type Finding, formatPath, type Path } from "../findings.js";
import type { ProjectFiles, SettingFile } from "../project-files.js";
import { type ChaincodeSettings, collection, definitionsIn, type FabricSettings } from "./schema.js";
import { inspectSource } from "./source/inspect.js";

/** Completes newly parsed settings in place, with each chaincode's collections file and what its source declares. */
export function readChaincodeFiles(fabric: FabricSettings, files: ProjectFiles): SettingFile[] {
  return definitionsIn(fabric).flatMap(({ settings, path }) => {
    detectSource(settings, files);
    const findings = readCollections(settings, ["fabric", ...path], files);
    const { collectionsFile: file } = settings;
    return file === undefined ? [] : { file, setting: ["fabric", ...path, "collections"], findings };
  });
}

/** The package reader reports a source's problems, because commands on a deployed network must work despite them. */
function detectSource(chaincode: ChaincodeSettings, { directory }: ProjectFiles): void {
  const { path, build } = chaincode;
  if (path === undefined || build?.dockerfile !== undefined) return;
  const { type, detected } = inspectSource(directory, path, build?.type);
  chaincode.build = { args: {}, ...build, type };
  if (detected) chaincode.detected = detected;
}

const collections = z.array(collection);

function readCollections(chaincode: ChaincodeSettings, path: Path, files: ProjectFiles): readonly Finding[] {
  const { collectionsFile: file } = chaincode;
  if (file === undefined) return [];
  const refuse = (message: string, remedy: string): Finding[] => [
    {
      path: formatPath([...path, "collectionsFile"]),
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
  const text = files.text(file);
  if (text === undefined)
    return refuse("the file cannot be read", "correct the path, which is relative to Pulumi.yaml");
  let content: unknown;
  try {
    content = JSON.parse(text.replace(/^\uFEFF/, ""));
  } catch {
    return refuse("the file is not valid JSON", "correct the file");
  }
  if (!Array.isArray(content)) return refuse("the file does not hold a list", "put the collections in [ ]");
  const { data = [], error } = collections.safeParse(content);
  chaincode.collections = data;
  const { findings } = explainIssues(collections, content, error?.issues ?? [], []);
  return findings.map((one) => ({ ...one, path: `${file}:${one.path}` }));
}

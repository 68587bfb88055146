import { z } from "zod";
import { explainIssues } from "../errors/issues.js";
import { type Finding, formatPath, type Path } from "../findings.js";
import type { FileProblems, ProjectFiles } from "../project-files.js";
import {
  type BuildType,
  type ChaincodeSettings,
  collection,
  definitionsIn,
  type FabricSettings,
} from "./schema.js";

/** The files that identify a type of source, in order of precedence. */
export const manifests: Readonly<Record<BuildType, readonly string[]>> = {
  go: ["go.mod"],
  maven: ["pom.xml"],
  gradle: ["build.gradle", "build.gradle.kts"],
  node: ["package.json"],
};

/** Completes newly parsed settings in place, with each chaincode's collections file and the type of its source. */
export function readChaincodeFiles(fabric: FabricSettings, files: ProjectFiles): FileProblems[] {
  return definitionsIn(fabric).map(({ settings, path }) => {
    detectBuildType(settings, files);
    const findings = readCollections(settings, ["fabric", ...path], files);
    return { findings, assumed: findings.length > 0 ? [["fabric", ...path, "collections"]] : [] };
  });
}

function detectBuildType(chaincode: ChaincodeSettings, files: ProjectFiles): void {
  const { path, build } = chaincode;
  if (path === undefined || build?.type !== undefined || build?.dockerfile !== undefined) return;
  const types = Object.keys(manifests) as BuildType[];
  const type = types.find((one) => manifests[one].some((file) => files.exists(`${path}/${file}`)));
  chaincode.build = { args: {}, ...build, type };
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

import { resolve } from "node:path";
import { valueAt } from "../src/config/errors/issues.js";
import { readYaml } from "../src/config/yaml/yaml-file.js";

/** Returns the default path of a stack's file. Pulumi does not tell a program which file it has read. */
export function stackFilePath(projectDirectory: string, stack: string): string {
  const project = readYaml(resolve(projectDirectory, "Pulumi.yaml"), "Pulumi.yaml");
  const folder = project.ok ? valueAt(project.value, ["stackConfigDir"]) : undefined;
  return resolve(projectDirectory, typeof folder === "string" ? folder : ".", `Pulumi.${stack}.yaml`);
}

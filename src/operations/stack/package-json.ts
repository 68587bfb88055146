import { parseJson } from "../../files/json.js";
import { readText } from "../../files/read.js";
import { fromFile } from "../errors.js";

type Versions = Readonly<Record<string, string>>;

/** The fields of a package.json that commands use. */
export interface PackageJson {
  readonly type?: string;
  dependencies?: Versions;
  devDependencies?: Versions;
  resolutions?: Versions;
}

/** Reads a package.json as npm does. @throws UsageError */
export function readPackageJson(path: string): PackageJson {
  return Object(fromFile(path, () => parseJson(readText(path), { duplicateKeys: "last" })));
}

import { posix } from "node:path";
import { definitionsIn } from "../../../config/fabric/schema.js";
import type { UpdateRule } from "../../rules/rule.js";
import { chaincodeImage } from "../plan/chaincode/chaincode-build.js";

/** The files are refused and not omitted, because that would rebuild a deployed chaincode, which may need them. */
export const sourcePrivateFile: UpdateRule = {
  id: "source-private-file",
  severity: "error",
  holds:
    "a chaincode's source must have no private keys or credentials, unless `build.publicFiles` lists them",
  source: "project rule: the files stay on the builder, and the image reaches every organisation",
  check: ({ settings: { fabric }, packages }, at) =>
    (fabric ? definitionsIn(fabric) : []).flatMap(({ settings, ...chaincode }) => {
      const listed = settings.build?.publicFiles ?? [];
      const files = (packages?.privateFiles?.[chaincodeImage(chaincode, settings)] ?? []).filter(({ name }) =>
        listed.every((one) => posix.normalize(one) !== name),
      );
      if (files.length === 0) return [];
      const line = `publicFiles: [${[...listed, ...files.map(({ name }) => name)].map((one) => JSON.stringify(one)).join(", ")}]`;
      return at(["fabric", ...chaincode.path, "path"], {
        message: "the build would receive private files, and its image reaches every organisation",
        found: files.map(({ name, kind }) => `${name} (${kind})`).join(", "),
        allowed: "a source without private keys and credentials",
        remedy: `move the files out of ${settings.path}, or list them in a .gitignore there, and replace any secret that a deployed build has. If they are no secrets, set this line in the chaincode's build: ${line}`,
      });
    }),
};

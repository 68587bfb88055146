import { dirname, join, resolve } from "node:path";
import { exists } from "../../project-files.js";
import { goSourceFile, inspectGoProgram } from "./go-program.js";
import {
  byVersion,
  captures,
  enclosing,
  type Inspected,
  readCode,
  SourceError,
  type SourceTree,
  withDependencies,
} from "./tree.js";
import { defaultToolchain } from "./types.js";

/** Returns the root of the module that contains a directory. */
export const goModuleOf = (directory: string) =>
  enclosing(directory).find((one) => exists(join(one, "go.mod")));

/** Returns the directories in the `replace` and `use` directives of a go.mod or go.work. */
function localPaths(file: string): string[] {
  const code = readCode(file);
  const used = captures(code, /^\s*use\b\s*(\([^)]*|.*)/gm).flatMap(
    (list) => list.match(/"[^"]*"|[^\s(]+/g) ?? [],
  );
  return [...used, ...captures(code, /=>\s*("[./][^"]*|[./]\S*)/g)].map((path) => path.replaceAll('"', ""));
}

/** Reads a Go chaincode. @param main the directory of its main package @throws SourceError */
export function inspectGo(tree: SourceTree, main: string): Inspected {
  const module = tree.shared(join(goModuleOf(main) ?? main, "go.mod"), ".", "go.mod");
  const [work] = enclosing(module)
    .filter((one) => localPaths(join(one, "go.work")).some((path) => resolve(one, path) === module))
    .flatMap((one) => tree.present(one, "go.work"));
  const directory = work ? dirname(work) : module;
  const vendor = tree.present(directory, "vendor/modules.txt").map(dirname);
  const sharedBy = (file: string) => localPaths(file).map((path) => tree.shared(file, path, "go.mod"));
  const used = work ? sharedBy(work) : [module];
  // Go applies only the replacements of the main modules, and vendors them too.
  const replaced = vendor.length > 0 ? [] : used.flatMap((one) => sharedBy(join(one, "go.mod")));
  const all = [...new Set([...replaced, ...used])];
  // Go needs only go.mod of a workspace's other programs, whose edits must not redeploy the chaincode.
  const modules = withDependencies(module, (importing) => {
    const code = [...tree.files(importing, goSourceFile), join(importing, "go.mod")].map(readCode).join("\n");
    const nameOf = (one: string) => captures(tree.text(one, "go.mod"), /^module\s+"?([^\s"]+)/gm).join();
    return all.filter((one) => replaced.includes(one) || code.includes(nameOf(one)));
  });
  const program = inspectGoProgram(tree, { main, module, modules });
  const declared = captures(
    readCode(work ?? join(module, "go.mod")),
    /^\s*(?:go\s+|toolchain\s+go)(\d+\.\d+)/gm,
  );
  const manifests = [
    ...all.flatMap((one) => tree.present(one, "go.mod", "go.sum")),
    ...tree.present(directory, "go.work", "go.work.sum"),
    ...vendor,
  ];
  if (
    !manifests.some((file) => /(\.sum|vendor)$/.test(file)) &&
    /hyperledger\/fabric-/.test(tree.text(module, "go.mod"))
  )
    throw new SourceError({
      message: "go.sum is missing or ignored, so Go cannot verify the dependencies",
      found: tree.show(module),
      allowed: "a module with go.sum or a vendor directory",
      remedy: "run go mod tidy there, and remove go.sum from .gitignore",
    });
  return {
    type: "go",
    ...program,
    go: declared.reduce((a, b) => (byVersion(a, b) < 0 ? b : a), defaultToolchain.go),
    units: [{ directory, manifests, modules: modules.map((one) => ({ directory: one })) }],
  };
}

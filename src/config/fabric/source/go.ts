import { dirname, join, resolve } from "node:path";
import { exists } from "../../project-files.js";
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

const sourceFile = /^(?!vendor\/).*(?<!_test)\.go$/;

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

/** How chaincodes from the template of hyperledger-labs/cc-tools choose between a server and a client. */
const modeSwitch =
  /if os\.Getenv\("(\w+)"\) == "(\w+)" \{[^{}]*(?:CCaaS|Server)[^{}]*\} else \{[^{}]*shim\.Start\(/;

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
    const code = [...tree.files(importing, sourceFile), join(importing, "go.mod")].map(readCode).join("\n");
    const nameOf = (one: string) => captures(tree.text(one, "go.mod"), /^module\s+"?([^\s"]+)/gm).join();
    return all.filter((one) => replaced.includes(one) || code.includes(nameOf(one)));
  });
  requireServer(tree, main, module, modules);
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
    serverMode: modeSwitch
      .exec(
        tree
          .files(main, /^[^/]+\.go$/)
          .map(readCode)
          .join("\n"),
      )
      ?.slice(1)
      .join("="),
    go: declared.reduce((a, b) => (byVersion(a, b) < 0 ? b : a), defaultToolchain.go),
    units: [{ directory, manifests, modules: modules.map((one) => ({ directory: one })) }],
  };
}

function requireServer(tree: SourceTree, main: string, module: string, modules: readonly string[]): void {
  const files = modules
    .flatMap((one) => tree.files(one, sourceFile))
    .map((path) => ({ path, code: readCode(path), isMain: /^package main\b/m.test(readCode(path)) }));
  const commands = [...new Set(files.filter(({ isMain }) => isMain).map(({ path }) => dirname(path)))];
  if (!commands.includes(main))
    throw new SourceError({
      message: "the directory has no main package",
      found: tree.show(main),
      allowed: "the directory of the chaincode's main package",
      remedy:
        commands.length > 0
          ? `set path to ${commands.map((one) => tree.show(one)).join(" or ")}`
          : "add a main package that starts the chaincode",
    });
  const linked = files.filter(({ path, isMain }) => !isMain || dirname(path) === main);
  const fileWith = (pattern: RegExp) => linked.find(({ code }) => pattern.test(code))?.path;
  const legacy = fileWith(/"github\.com\/hyperledger\/fabric\/core\/chaincode\/shim"/);
  if (fileWith(/\.ChaincodeServer\b/) && !legacy) return;
  const client = legacy ?? fileWith(/\bshim\.Start\(/);
  if (client)
    throw new SourceError({
      message: `the chaincode ${legacy ? "uses the shim of Fabric 1" : "calls shim.Start"}, which cannot run as a service`,
      found: tree.show(client),
      allowed: "shim.ChaincodeServer, or Start of the contract API 1.2.0 or later",
      remedy:
        (legacy
          ? "import shim from github.com/hyperledger/fabric-chaincode-go and peer from github.com/hyperledger/fabric-protos-go, run go mod tidy, "
          : "") +
        'import "os", and replace shim.Start(cc) with (&shim.ChaincodeServer{CCID: os.Getenv("CHAINCODE_ID"), Address: os.Getenv("CHAINCODE_SERVER_ADDRESS"), CC: cc, TLSProps: shim.TLSProperties{Disabled: true}}).Start()',
    });
  // contractapi/contract_chaincode.go reads CHAINCODE_SERVER_ADDRESS since 1.2.0. A replacement may be any version.
  const manifest = readCode(join(module, "go.mod"));
  const [api] = captures(manifest, /hyperledger\/fabric-contract-api-go\s+(v(?:0|1\.[01])\.\S+)/g);
  // Version 1.2.2 needs Go 1.19. Before 1.17, vendor/modules.txt does not record that, so the build would fail.
  // Without a go directive, Go assumes 1.16.
  const [minor = "16"] = captures(manifest, /^\s*go\s+1\.(\d+)/gm);
  const tidy = Number(minor) < 19 ? "go mod tidy -go=1.19" : "go mod tidy";
  if (api && !/fabric-contract-api-go.*=>/.test(manifest) && fileWith(/fabric-contract-api-go\/contractapi"/))
    throw new SourceError({
      message: "this version of the contract API cannot run as a service",
      found: `fabric-contract-api-go ${api}`,
      allowed: "v1.2.0 or later",
      remedy: `in ${tree.show(module)}, run: go get github.com/hyperledger/fabric-contract-api-go@v1.2.2 && ${tidy}${exists(join(module, "vendor")) ? " && go mod vendor" : ""}`,
    });
}

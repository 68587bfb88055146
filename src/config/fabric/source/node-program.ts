/** Checks that a Node.js package can run as a service, and finds its start command. */

import { basename, extname, join, relative } from "node:path";
import intersects from "semver/ranges/intersects.js";
import validRange from "semver/ranges/valid.js";
import { exists } from "../../project-files.js";
import { bracketed, serverModeOf, unreadSettings } from "./server.js";
import { type CodeFile, captures, codeFile, SourceError, type SourceTree } from "./tree.js";
import type { SourceFinding } from "./types.js";

/** A chaincode's package. */
interface NodeProgram {
  readonly directory: string;
  /** The chaincode's directory, and those of the local packages that it depends on. */
  readonly modules: readonly string[];
  readonly main: string;
  readonly scripts: Readonly<Record<string, string>>;
  readonly dependencies: Readonly<Record<string, string>>;
  /** The directory of its workspace, or else its own. */
  readonly workspace: string;
  readonly lock:
    | { readonly file: string; readonly text: string; readonly packageManager: string }
    | undefined;
}

/** How a chaincode that does not use the contract API starts. */
interface OwnServer {
  readonly start?: string;
  readonly serverMode?: string | undefined;
  readonly findings: SourceFinding[];
}

/** @throws SourceError */
export function inspectNodeProgram(tree: SourceTree, program: NodeProgram): OwnServer {
  const shim = shimFindings(tree, program);
  requireCompiled(tree, program);
  const own = ownServer(tree, program);
  if (!own) requireContracts(tree, program);
  return { ...own, findings: [...shim, ...(own?.findings ?? []), ...dependencyFindings(tree, program)] };
}

const toolOf = ({ lock }: NodeProgram) => lock?.packageManager.replace(/@.*/, "") ?? "npm";

/** Returns the versions of a package in a lock file of npm, pnpm or Yarn. */
const lockedVersions = ({ lock }: NodeProgram, name: string) =>
  captures(
    lock?.text ?? "",
    new RegExp(String.raw`${name}(?:": \{\s+"version": "|@.*:\s+version:? "?|[@/])(\d+\.\d+\.\d+)`, "g"),
  );

/** gRPC accepts 4 MiB by default, and each argument travels twice. A chaincode that its peer starts has no such limit. */
const sizeLimit = "so a call fails if its arguments exceed 2 MiB, or if it reads more than 4 MiB at once";
const unlimited = '"grpc.max_receive_message_length": -1';

/** Returns the command that upgrades the shim. Without a pin, npm would also install the broken class-transformer 0.4.1. */
function shimUpgrade(program: NodeProgram): string {
  const tool = toolOf(program);
  const shim = `${tool} add fabric-shim@2.5.8`;
  if (!program.dependencies["fabric-contract-api"]) return shim;
  const both = `${shim} fabric-contract-api@2.5.8`;
  const canPin = tool === "npm" && !program.dependencies["class-transformer"];
  return canPin ? `${both} class-transformer@0.4.0 --save-exact` : both;
}

/** fabric-shim has lib/server.js since 2.2.0, and passes options to its gRPC server since 2.5.4. @throws SourceError */
function shimFindings(tree: SourceTree, program: NodeProgram): SourceFinding[] {
  const range = program.dependencies["fabric-shim"];
  const locked = lockedVersions(program, "fabric-shim");
  const before = (version: string) => {
    const isOld = (one: string) => validRange(one) !== null && !intersects(one, `>=${version}`);
    if (locked.length > 0 && locked.every(isOld)) return `fabric-shim ${locked[0]}`;
    return range !== undefined && isOld(range) ? `fabric-shim ${range}` : undefined;
  };
  const remedy = `in ${tree.show(program.directory)}, run: ${shimUpgrade(program)}`;
  const unusable = range === undefined ? "no fabric-shim in dependencies" : before("2.2.0");
  if (unusable)
    throw new SourceError({
      message: "the chaincode does not depend on a fabric-shim that can run as a service",
      found: unusable,
      allowed: "fabric-shim 2.2.0 or later",
      remedy,
    });
  const found = before("2.5.4");
  if (!found) return [];
  const message = `as a service, this version of the shim keeps gRPC's limit, ${sizeLimit}`;
  return [{ rule: "chaincode-message-size", message, found, allowed: "fabric-shim 2.5.4 or later", remedy }];
}

/** The contract API up to 2.5.8 allows class-transformer 0.4.1, which lacks the function that serialises its results. */
function dependencyFindings(tree: SourceTree, program: NodeProgram): SourceFinding[] {
  const { lock, workspace } = program;
  const rule = "chaincode-dependencies";
  if (!lock)
    return [
      {
        rule,
        message: "the package has no lock file, so a build may install other versions than those you tested",
        found: tree.show(workspace),
        allowed: "package-lock.json, not listed in .gitignore or .dockerignore",
        remedy: `in ${tree.show(workspace)}, run: npm install --package-lock-only`,
      },
    ];
  if (
    !program.dependencies["fabric-contract-api"] ||
    !lockedVersions(program, "class-transformer").includes("0.4.1")
  )
    return [];
  const tool = toolOf(program);
  return [
    {
      rule,
      message:
        'with this dependency, every function that returns an object fails with "classToPlain is not a function"',
      found: `class-transformer 0.4.1 in ${tree.show(lock.file)}`,
      allowed: "0.4.0",
      remedy:
        tool === "npm"
          ? `in ${tree.show(program.directory)}, run: npm add --save-exact class-transformer@0.4.0`
          : `add "resolutions": { "class-transformer": "0.4.0" } to ${tree.show(join(workspace, "package.json"))}, and run ${tool} install`,
    },
  ];
}

/** A .dockerignore may be written for a Dockerfile that copies only what was compiled outside. @throws SourceError */
function requireCompiled(tree: SourceTree, { directory, scripts }: NodeProgram): void {
  if (!/\btsc\b/.test(scripts.build ?? "")) return;
  const ignored = ["tsconfig.json", "src"].filter(
    (name) => exists(join(directory, name)) && tree.present(directory, name).length === 0,
  );
  if (ignored.length > 0)
    throw new SourceError({
      message: "the `build` script needs files that are ignored",
      found: ignored.map((name) => tree.show(join(directory, name))).join(", "),
      allowed: "a package whose source reaches the build",
      remedy: `remove the patterns that match them from ${tree.show(join(directory, ".dockerignore"))} and .gitignore`,
    });
}

const sourceFile = /^(?!dist\/|\.yarn\/|tests?\/).*\.[cm]?[jt]s$/;
const serverCall = /\bshim\.server\(/i;

/** Returns undefined for a package of contracts. @throws SourceError */
function ownServer(tree: SourceTree, program: NodeProgram): OwnServer | undefined {
  const { directory, modules, scripts } = program;
  if (/fabric-chaincode-node/.test(scripts.start ?? "")) return undefined;
  const files = tree.files(directory, sourceFile).map(codeFile);
  const server = files.find(({ code }) => serverCall.test(code));
  const clients = files.filter(({ code }) => /\bshim\.start\(/i.test(code));
  if (!server) return clients[0] && refuseClient(tree, clients[0]);
  const start = scripts.start ?? "node .";
  requireServerStarts(tree, program, server, clients);
  refuseTls(tree, server);
  const shared = modules.filter((one) => one !== directory).flatMap((one) => tree.files(one, sourceFile));
  const codes = [start, ...[...files, ...shared.map(codeFile)].map(({ code }) => code)];
  const findings = unreadSettings(tree, server, codes, {
    id: "set the server's ccid to process.env.CHAINCODE_ID",
    address: "set the server's address to process.env.CHAINCODE_SERVER_ADDRESS",
  });
  if (!codes.some((code) => code.includes("max_receive_message_length")))
    findings.push({
      rule: "chaincode-message-size",
      message: `the chaincode's server keeps gRPC's limit, ${sizeLimit}`,
      found: tree.show(server.path),
      allowed: "a server that sets grpc.max_receive_message_length",
      remedy: `in that file, add ${unlimited} to the options of shim.server`,
    });
  return { start, serverMode: clients.map(serverModeOf).find(Boolean), findings };
}

function refuseClient(tree: SourceTree, { path }: CodeFile): never {
  // The shim's types require tlsProps.
  const cast = path.endsWith("ts") ? " as any" : "";
  throw new SourceError({
    message: "the chaincode calls shim.start, which cannot run as a service",
    found: tree.show(path),
    allowed: "shim.server, or the contract API",
    remedy: `replace shim.start(cc) with shim.server(cc, { ccid: process.env.CHAINCODE_ID, address: process.env.CHAINCODE_SERVER_ADDRESS, ${unlimited} }${cast}).start()`,
  });
}

/** A package may have one entry point for each mode. @throws SourceError */
function requireServerStarts(
  tree: SourceTree,
  { directory, main, scripts }: NodeProgram,
  server: CodeFile,
  clients: readonly CodeFile[],
): void {
  const entry = scripts.start === undefined ? main || "index.js" : /^node (\S+)$/.exec(scripts.start)?.[1];
  const started = entry && clients.find(({ path }) => path === join(directory, entry));
  const loadsServer = new RegExp(`/${RegExp.escape(basename(server.path, extname(server.path)))}\\b`);
  if (started && !serverCall.test(started.code) && !loadsServer.test(started.code))
    throw new SourceError({
      message: "the package starts a file that calls shim.start, which cannot run as a service",
      found: tree.show(started.path),
      allowed: "a `start` script that runs the server",
      remedy: `in \`scripts\` of package.json, set "start": "node ${relative(directory, server.path)}"`,
    });
}

/** The shim uses TLS with any object, also with `{ disabled: true }`. @throws SourceError */
function refuseTls(tree: SourceTree, { path, code }: CodeFile): void {
  const options = bracketed(code, code.indexOf("(", code.search(serverCall)));
  if (/^(?:(?!\.\.\.|\s\?\s)[\s\S])*\btlsProps\s*:\s*\{/.test(options))
    throw new SourceError({
      message: "the chaincode's server requires TLS, but its peer connects without it",
      found: tree.show(path),
      allowed: "a server without TLS",
      remedy: "in that file, remove tlsProps from the options of shim.server",
    });
}

/** @throws SourceError */
function requireContracts(tree: SourceTree, { directory, main, scripts }: NodeProgram): void {
  const has = (...names: string[]) => tree.present(directory, ...names).length > 0;
  if (!main)
    throw new SourceError({
      message: "package.json has no `main`, from which Fabric loads the contracts",
      found: tree.show(join(directory, "package.json")),
      allowed: "a package whose main module exports `contracts`",
      remedy: 'add the module to package.json, as in "main": "index.js"',
    });
  if (has("tsconfig.json") && !scripts.build && !scripts.postinstall && !has(main, `${main}.js`))
    throw new SourceError({
      message: "the main module is not among the source files, and no `build` script compiles it",
      found: tree.show(join(directory, main)),
      allowed: "a TypeScript package with a `build` or `postinstall` script",
      remedy: 'add the compile command to `scripts` in package.json, as in "build": "tsc"',
    });
}

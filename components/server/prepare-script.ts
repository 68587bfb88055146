import { mirrorCaPath, type RemoveArgs } from "../../src/actions/teardown/remove-script.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { quote } from "../../src/runtime/ssh/quote.js";
import { storedPaths } from "../../src/runtime/stored-names.js";
import { markerDirectory, writeMarkerCommands } from "../../src/topology/health/drift/marker.js";
import { engineFiles, type InstallArgs, installCommands } from "./install-script.js";

export interface PrepareArgs extends InstallArgs, RemoveArgs {
  /** Random id of the network, written to the server's ownership record. */
  readonly networkId: string;
  /** CA certificate of the stack's own registry, PEM. Set together with `registry`. */
  readonly registryCaPem?: string | undefined;
  /** CA certificates of the mirror, PEM. Set together with `mirror`. */
  readonly mirrorCaPem?: string | undefined;
}

/**
 * Returns an idempotent POSIX script, for `sh -s` as root, that prepares a server for containers. It installs Docker
 * Engine if it is missing, and starts it. It then creates the stack's directory, writes the ownership record, and
 * installs the CA certificate of the stack's registry (no restart needed). Finally, it records checksums for drift
 * detection.
 * @param root prefix of every path: "" on a server, a temporary directory in tests.
 */
export function prepareScript(args: PrepareArgs, root = ""): string {
  const { directory } = storedPaths(args.stack, root);
  const folder = markerDirectory(args.stack, root);
  const { registry, registryCaPem, mirror, mirrorCaPem } = args;
  const trusted = {
    ...(registry && registryCaPem
      ? { [`${root}/etc/docker/certs.d/${registry}/ca.crt`]: registryCaPem }
      : {}),
    ...(mirror && mirrorCaPem ? { [mirrorCaPath(args.stack, mirror, root)]: mirrorCaPem } : {}),
  };
  const body = [
    "set -eu",
    "umask 022",
    `fail() { echo "$1" >&2; exit 1; }`,
    installCommands(args, root),
    claim(directory, args),
    ...Object.entries(trusted).map(([certificate, pem]) => trustRegistry(certificate, pem)),
    removeStaleRegistries(`${folder}/prepare`, Object.keys(trusted)),
  ].join("\n");
  const script = sha256(body);
  return [
    body,
    ...["docker.io", "docker-ce"].flatMap((name) => [
      `if [ "\${held:-}" = ${name} ]; then`,
      writeMarkerCommands(folder, "engine", { script, holds: [name] }),
      "fi",
    ]),
    `if [ -n "\${configured:-}" ]; then`,
    writeMarkerCommands(folder, "engine-configuration", { script, files: engineFiles(args, root) }),
    "fi",
    writeMarkerCommands(folder, "prepare", { script, files: trusted }),
    `echo "ready: Docker $(docker version --format '{{.Server.Version}}')"`,
    "",
  ].join("\n");
}

/** Writes the ownership record to a temporary file and links it into place, so no other run reads a partial record. */
function claim(directory: string, { stack, networkId }: PrepareArgs): string {
  const owner = quote(`${directory}/owner`);
  return [
    `mkdir -p ${quote(`${directory}/bootstrapped`)} ${quote(`${directory}/markers`)}`,
    `chmod 0700 ${quote(directory)} ${quote(`${directory}/bootstrapped`)} ${quote(`${directory}/markers`)}`,
    `claim=${quote(`${directory}/.owner`)}.$$`,
    `printf '%s\\n' ${quote(networkId)} >"$claim"`,
    `ln "$claim" ${owner} 2>/dev/null || true`,
    'rm -f "$claim"',
    `seen=$(head -n 1 ${owner})`,
    `[ "$seen" = ${quote(networkId)} ] || fail "this server is claimed for stack "${quote(stack)}" by another state (network $seen, ours is "${quote(networkId)}"). Use the state it was made with, take that network down first, or name this stack differently"`,
  ].join("\n");
}

function trustRegistry(path: string, caPem: string): string {
  const certificate = quote(path);
  return [
    `mkdir -p ${quote(path.replace(/\/[^/]*$/, ""))}`,
    `printf %s ${quote(caPem)} >${certificate}.$$`,
    `if cmp -s ${certificate}.$$ ${certificate}; then rm ${certificate}.$$; else mv ${certificate}.$$ ${certificate}; fi`,
  ].join("\n");
}

/** Removes obsolete certificates that the previous script wrote, e.g. after the registry's address changed. */
function removeStaleRegistries(stamp: string, trusted: readonly string[]): string {
  return [
    `if [ -f ${quote(stamp)} ]; then`,
    "  while read -r kind _ written; do",
    '    if [ "$kind" != file ]; then continue; fi',
    ...trusted.map((path) => `    if [ "$written" = ${quote(path)} ]; then continue; fi`),
    '    rm -f "$written"',
    '    rmdir "${written%/*}" 2>/dev/null || true',
    `  done <${quote(stamp)}`,
    "fi",
  ].join("\n");
}

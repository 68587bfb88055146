import { quote } from "../../runtime/ssh/quote.js";
import { labelKey, stateDirectory } from "../../runtime/stored-names.js";
import { removeUploadsCommands } from "../networks.js";

export interface RemoveArgs {
  readonly stack: string;
  /** The stack's registry as written in image references, `host:port`. */
  readonly registry?: string | undefined;
  /** The mirror whose CA the stack installs, `host[:port]`. */
  readonly mirror?: string | undefined;
}

/** Returns the path of the mirror's CA on a server. It is named after the stack, because others may use the mirror too. */
export function mirrorCaPath(stack: string, mirror: string, root: string): string {
  return `${root}/etc/docker/certs.d/${mirror}/consortium-${stack}.crt`;
}

/**
 * Returns a script, for `sh -s` as root, that removes the stack's uploads and what `prepareScript` created, and prints what remains.
 * The script removes nothing while the server has containers or volumes of the stack. This makes it safe when the
 * resource is replaced, because Pulumi deletes the old resource after the new one has prepared the server. When a stack
 * or a server is removed, the containers are deleted first.
 * @param root prefix of every path: "" on a server, a temporary directory in tests.
 */
export function removeScript(args: RemoveArgs, root = ""): string {
  const consortium = `${root}${stateDirectory}`;
  const certificates = `${root}/etc/docker/certs.d`;
  const label = quote(`label=${labelKey.stack}=${args.stack}`);
  return [
    "set -eu",
    // Separate assignments, so that an unresponsive engine aborts the script before anything is removed.
    "left=",
    "if command -v docker >/dev/null 2>&1; then",
    `  containers=$(docker ps --all --quiet --filter ${label})`,
    `  volumes=$(docker volume ls --quiet --filter ${label})`,
    '  left="$containers$volumes"',
    "fi",
    'if [ -n "$left" ]; then',
    // No message: in a destroy, the teardown deletes the volumes later and runs this script again.
    "  exit 0",
    "fi",
    ...removeUploadsCommands(args.stack, root),
    `rm -rf ${quote(`${consortium}/${args.stack}`)}`,
    `rmdir ${quote(consortium)} 2>/dev/null || true`,
    ...(args.mirror === undefined
      ? []
      : [
          `rm -f ${quote(mirrorCaPath(args.stack, args.mirror, root))}`,
          `rmdir ${quote(`${certificates}/${args.mirror}`)} ${quote(certificates)} 2>/dev/null || true`,
        ]),
    ...(args.registry === undefined
      ? []
      : [
          `rm -f ${quote(`${certificates}/${args.registry}/ca.crt`)}`,
          `rmdir ${quote(`${certificates}/${args.registry}`)} 2>/dev/null || true`,
          `rmdir ${quote(certificates)} 2>/dev/null || true`,
        ]),
    `echo "Docker's engine stays on this server, with its packages as they are."`,
  ].join("\n");
}

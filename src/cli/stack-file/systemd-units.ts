/** The systemd service and timer that run `maintain` daily. They hold this machine's paths, and no secret. */

import { existsSync } from "node:fs";
import { userInfo } from "node:os";
import { basename, delimiter, dirname, isAbsolute, join, relative } from "node:path";
import { showValue } from "../../config/findings.js";
import { UsageError } from "../../operations/errors.js";
import { type NewFiles, packageFolder, validName } from "./scaffold.js";

/** `%` starts a specifier in every setting (systemd.unit(5)). */
const literal = (text: string) => text.replaceAll("%", "%%");
const quoted = (text: string) => `"${literal(text).replace(/["\\]/g, "\\$&")}"`;
/** `$` starts a variable only in a command line (systemd.service(5)). */
const argument = (text: string) => quoted(text).replaceAll("$", () => "$$");

/** Runs its arguments with the key in SSH_KEY_FILE. A stack with `ssh.keyFile` or a cluster needs none. */
const withKey = '[ -z "$SSH_KEY_FILE" ] || ssh-add -q "$SSH_KEY_FILE"; exec "$@"';

/** Returns this process's PATH, without the directories that npx has added. A version manager's link to Node.js may not last. */
function searchPath(): string {
  const lasting = (process.env.PATH ?? "")
    .split(delimiter)
    .filter((directory) => isAbsolute(directory) && !directory.includes("/node_modules/"));
  return [...new Set([dirname(process.execPath), ...lasting])].join(delimiter);
}

/**
 * Returns a stack's units, in `systemd/` of the project's directory.
 * @param project its directory is absolute. A new project has no name yet.
 * @throws UsageError if a path has a control character, which a unit cannot state
 */
export function systemdFiles(
  project: { readonly folder: string; readonly name?: string | undefined },
  stack: string,
): NewFiles {
  const { folder } = project;
  const name = `${validName(project.name ?? basename(folder))}-${stack}`;
  const cli = join(packageFolder(folder), "bin", "consortium.mjs");
  const path = searchPath();
  const invalid = [folder, cli, path].find((one) => /\p{Cc}/u.test(one));
  if (invalid)
    throw new UsageError(
      `${showValue(invalid)}: a systemd unit cannot name a path with a control character. Rename that directory`,
    );
  const service = `# Written by npx consortium init --systemd --stack ${stack}. To install it, see docs/guides/schedule.md.
[Unit]
Description=consortium maintain for ${name}
Wants=network-online.target
After=network-online.target

[Service]
Type=oneshot
User=${literal(userInfo().username)}
WorkingDirectory=${literal(folder)}/
Environment=${quoted(`PATH=${path}`)}
# Holds the secrets. Only root needs to read it.
EnvironmentFile=/etc/consortium/${name}.env
ExecStart=/usr/bin/env ssh-agent sh -ec ${argument(withKey)} sh node ${argument(cli)} maintain --stack ${stack} --yes
# The work grows with the ledger, but the timer starts no run while one is active.
TimeoutStartSec=120h
# A run that is stopped still needs its agent and connections to start the nodes that it has stopped.
KillMode=mixed
`;
  const timer = `[Unit]
Description=Daily consortium maintain for ${name}

[Timer]
OnCalendar=*-*-* 02:07:00 UTC
# Catches up a run that was due while this machine was off.
Persistent=true

[Install]
WantedBy=timers.target
`;
  const at = (file: string) => relative(".", join(folder, "systemd", file));
  const ignored = "# These units hold the paths of one machine.\n/consortium-*\n/.gitignore\n";
  return {
    [at(`consortium-${name}.service`)]: service,
    [at(`consortium-${name}.timer`)]: timer,
    ...(existsSync(at(".gitignore")) ? {} : { [at(".gitignore")]: ignored }),
  };
}

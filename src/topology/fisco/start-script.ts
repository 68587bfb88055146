/** Options of the script that replaces the node image's entrypoint. */
export interface StartScript {
  /** The node's directory, which contains config.ini. */
  readonly folder: string;
  /** Program and arguments; no shell characters. */
  readonly program: readonly string[];
  /** Age in minutes at which a log file is deleted. */
  readonly keepMinutes: number;
}

/**
 * Renders a script that runs the node and deletes old log files hourly. The node never deletes them, and can write
 * 10 to 20 GB a day (FISCO-BCOS issue 443). `exec` makes the node PID 1, so that it receives SIGTERM; the background
 * loop exits with it. `-exec rm` is used because busybox's find has no `-delete`.
 */
export function startScript({ folder, program, keepMinutes }: StartScript): string {
  return `#!/bin/sh
cd ${folder} || exit 1
while :; do
  find log -maxdepth 1 -type f -name 'log_*' -mmin +${keepMinutes} -exec rm -f {} +
  sleep 3600
done &
exec ${program.join(" ")}
`;
}

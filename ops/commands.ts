import { check } from "./check.js";
import type { CliCommand } from "./cli-command.js";
import { drift } from "./drift.js";
import { env } from "./env.js";
import { events } from "./events.js";
import { exec } from "./exec.js";
import { firewall } from "./firewall.js";
import { forget } from "./forget.js";
import { hibernate } from "./hibernate.js";
import { images } from "./images.js";
import { logs } from "./logs.js";
import { authoringCommands, clientCommands, networkChangeCommands } from "./networks.js";
import { plan } from "./plan.js";
import { ps } from "./ps.js";
import { purge } from "./purge.js";
import { repair } from "./repair.js";
import { replace } from "./replace.js";
import { restart } from "./restart.js";
import { start } from "./start.js";
import { stats } from "./stats.js";
import { status } from "./status.js";
import { stop } from "./stop.js";
import { validate } from "./validate.js";
import { wake } from "./wake.js";
import { withCommandContext } from "./with-command-context.js";

/** All commands, in the order of `--help`. */
export const cliCommands: readonly CliCommand[] = [
  ...authoringCommands,
  validate,
  check,
  plan,
  ...clientCommands,
  status,
  ps,
  logs,
  exec,
  stats,
  images,
  drift,
  restart,
  stop,
  start,
  hibernate,
  wake,
  ...networkChangeCommands.map(
    ({ register }): CliCommand => ({
      register: (program, finish) => register(program, finish, withCommandContext),
    }),
  ),
  repair,
  replace,
  purge,
  forget,
  events,
  firewall,
  env,
];

import type { AnyCommand } from "./command.js";
import { backup } from "./commands/backup.js";
import { certs } from "./commands/certs.js";
import { check } from "./commands/check.js";
import { dashboard } from "./commands/dashboard.js";
import { drift } from "./commands/drift.js";
import { events } from "./commands/events.js";
import { exec } from "./commands/exec.js";
import { firewall } from "./commands/firewall.js";
import { forget } from "./commands/forget.js";
import { github } from "./commands/github.js";
import { hibernate } from "./commands/hibernate.js";
import { images } from "./commands/images.js";
import { init } from "./commands/init.js";
import { block, tx } from "./commands/ledger.js";
import { logs } from "./commands/logs.js";
import { monitoring } from "./commands/monitoring.js";
import { org } from "./commands/org.js";
import { plan } from "./commands/plan.js";
import { ps } from "./commands/ps.js";
import { purge } from "./commands/purge.js";
import { render } from "./commands/render.js";
import { repair } from "./commands/repair.js";
import { replace } from "./commands/replace.js";
import { restart } from "./commands/restart.js";
import { restore } from "./commands/restore.js";
import { sdk } from "./commands/sdk.js";
import { start } from "./commands/start.js";
import { stats } from "./commands/stats.js";
import { status } from "./commands/status.js";
import { stop } from "./commands/stop.js";
import { validate } from "./commands/validate.js";
import { verify } from "./commands/verify.js";
import { volumes } from "./commands/volumes.js";
import { wake } from "./commands/wake.js";
import { authoringCommands, clientCommands, networkChangeCommands, partnerCommands } from "./networks.js";

/** All commands by their heading, in the order of `--help`. */
export const commandGroups: Readonly<Record<string, readonly AnyCommand[]>> = {
  Configure: [init, ...authoringCommands, certs, validate, check, plan, render, firewall],
  Inspect: [status, dashboard, ps, logs, stats, images, drift, events, monitoring],
  Connect: [verify, block, tx, ...clientCommands, sdk, exec],
  "Work with other owners": [org, ...partnerCommands],
  Operate: [restart, stop, start, hibernate, wake, backup],
  "Migrate and recover": [...networkChangeCommands, repair, replace, restore],
  Remove: [volumes, forget, purge],
  Automate: [github],
};

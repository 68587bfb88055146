import type { AnyCommand, ParentCommand } from "./command.js";
import { audit } from "./commands/audit.js";
import { backup } from "./commands/backup.js";
import { certs } from "./commands/certs.js";
import { check } from "./commands/check.js";
import { dashboard } from "./commands/dashboard.js";
import { drift } from "./commands/drift.js";
import { exec } from "./commands/exec.js";
import { firewall } from "./commands/firewall.js";
import { github } from "./commands/github.js";
import { hibernate } from "./commands/hibernate.js";
import { images } from "./commands/images.js";
import { init } from "./commands/init.js";
import { block, tx } from "./commands/ledger.js";
import { list } from "./commands/list.js";
import { logs } from "./commands/logs.js";
import { maintain } from "./commands/maintain.js";
import { monitoring } from "./commands/monitoring.js";
import { org } from "./commands/org.js";
import { patch } from "./commands/patch.js";
import { plan } from "./commands/plan.js";
import { purge } from "./commands/purge.js";
import { recoverNode } from "./commands/recover-node.js";
import { recoverServer } from "./commands/recover-server.js";
import { recoverUpdate } from "./commands/recover-update.js";
import { render } from "./commands/render.js";
import { restart } from "./commands/restart.js";
import { sdk } from "./commands/sdk.js";
import { start } from "./commands/start.js";
import { stats } from "./commands/stats.js";
import { status } from "./commands/status.js";
import { stop } from "./commands/stop.js";
import { validate } from "./commands/validate.js";
import { verify } from "./commands/verify.js";
import { volumes } from "./commands/volumes.js";
import { wake } from "./commands/wake.js";
import { clientCommands, networkChangeCommands, partnerCommands, recoveryCommands } from "./networks.js";

const ledger: ParentCommand = {
  name: "ledger",
  summary: "Show blocks and transactions, and verify that nodes agree",
  subcommands: [block, tx, verify],
};

const service: ParentCommand = {
  name: "service",
  summary: "List, restart, stop and start services, or exec into one",
  subcommands: [list, stats, restart, stop, start, exec],
};

const network: ParentCommand = {
  name: "network",
  summary: "Patch, hibernate, wake, migrate or purge the whole network",
  subcommands: [patch, hibernate, wake, ...networkChangeCommands, purge],
};

const recover: ParentCommand = {
  name: "recover",
  summary: "Recover from a killed update or a lost node, quorum or server",
  details: "\nTo find the command that applies, run npx consortium status.",
  subcommands: [recoverUpdate, recoverNode, ...recoveryCommands, recoverServer],
};

/** All commands by their heading, in the order of `--help`. */
export const commandGroups: Readonly<Record<string, readonly AnyCommand[]>> = {
  Configure: [init, validate, check, plan, render, firewall, images],
  Inspect: [status, logs, drift, audit, dashboard, monitoring],
  Connect: [ledger, ...clientCommands, sdk],
  Operate: [maintain, service, network, certs, backup, recover, volumes],
  "Work with other owners": [org, ...partnerCommands],
  Other: [github],
};

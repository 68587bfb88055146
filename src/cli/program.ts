import { readFileSync } from "node:fs";
import { Command } from "commander";
import { checkoutPath } from "./checkout.js";
import { commandGroups } from "./commands.js";
import { auditedCommands, register } from "./runner.js";

const about = `Validate stack files, and inspect and operate deployed networks.
Use \`pulumi up\` to create or update a network.`;

const exits = `
With --json a command prints one JSON document, even if it refuses or has nothing to do; logs and events print one
object per line. Stack file errors are printed as by validate --json; verify and events do not validate the stack file.
There may be no document with exit status 2 or after a declined prompt.

Exit status: 0 success, 1 negative result (findings, not ready, refused), 2 the command could not run or write its
output.`;

/** Creates the CLI with all commands. @param finish receives the exit status of a command that did not throw */
export function createProgram(finish: (status: number) => void): Command {
  const { version } = JSON.parse(readFileSync(checkoutPath("package.json"), "utf8")) as { version: string };
  const program = new Command("consortium")
    .description(about)
    .version(version, "--version", "print the version")
    .helpCommand(false)
    .showHelpAfterError("(consortium --help lists the commands)")
    .showSuggestionAfterError()
    .addHelpText("after", exits)
    .exitOverride();
  const audited = auditedCommands(Object.values(commandGroups).flat());
  for (const [heading, commands] of Object.entries(commandGroups)) {
    program.commandsGroup(`${heading}:`);
    for (const command of commands) register(program, command, { audited, finish });
  }
  return program;
}

import { Command } from "commander";
import type { SetExitStatus } from "./cli-command.js";
import { cliCommands } from "./commands.js";

const about = `Validate stack files, and inspect and operate deployed networks.
Use \`pulumi up\` to create or update a network.`;

const exits = `
With --json a command prints one JSON document, even if it refuses or has nothing to do; logs and events print one
object per line. Stack file errors are printed as by validate --json; verify and events do not validate the stack file.
There may be no document with exit status 2 or after a declined prompt.

Exit status: 0 success, 1 negative result (findings, not ready, refused), 2 the command could not run or write its
output.`;

/** Creates the CLI with all commands. */
export function createProgram(finish: SetExitStatus): Command {
  const program = new Command("consortium")
    .description(about)
    .helpCommand(false)
    .showHelpAfterError("(consortium --help lists the commands)")
    .showSuggestionAfterError()
    .addHelpText("after", exits)
    .exitOverride();
  for (const command of cliCommands) command.register(program, finish);
  return program;
}

import { readFileSync } from "node:fs";
import { Command } from "commander";
import { checkoutPath } from "./checkout.js";
import { commandGroups } from "./commands.js";
import { auditedCommands, register } from "./runner.js";

const about = `Validate stack files, and inspect and operate deployed networks.
Use \`pulumi up\` to create or update a network.`;

const exits = `
With --json, a command prints one JSON document, even if a precondition fails or there are no changes. The logs and
events commands print one JSON object per line instead. If a command exits with status 2 or you decline a prompt, it
might not print JSON.

With --json, errors in the stack file use the format of validate --json. This does not apply to events, and not
always to verify and sdk, which validate the stack file only if they need it.

Exit status:
  0  success
  1  the command found a problem, a service is not ready, or a precondition failed
  2  the command could not run or could not write its output

The pages that messages refer to are in node_modules/consortium/docs.`;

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

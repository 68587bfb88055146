import addCompletion from "@bomb.sh/tab/commander";
import { Command } from "commander";
import type { EarlyExport } from "../operations/stack/state.js";
import { packageVersion } from "../runtime/checkout.js";
import { commandGroups } from "./commands.js";
import { auditedCommands, register } from "./runner.js";

const about = "Inspect and operate networks. To deploy, use pulumi preview, up and destroy.";

const exits = `
Exit status: 0 success, 1 problem found or refused, 2 could not run.
Documentation: node_modules/consortium/docs`;

const completionHelp = `
Completion applies to consortium on the PATH, not to npx consortium.

Examples:
  export PATH="$PWD/node_modules/.bin:$PATH"
  source <(consortium completion bash)    # requires the bash-completion package`;

/** Creates the CLI with all commands. @param finish receives the exit status of a command that did not throw */
export function createProgram(finish: (status: number) => void, early?: EarlyExport): Command {
  const program = new Command("consortium")
    .description(about)
    .version(packageVersion(), "--version", "print the version")
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .helpCommand(false)
    .showHelpAfterError(
      "(consortium --help lists the commands. To deploy, use pulumi preview, up and destroy)",
    )
    .showSuggestionAfterError()
    .addHelpText("after", exits)
    .exitOverride();
  const audited = auditedCommands(Object.values(commandGroups).flat());
  for (const [heading, commands] of Object.entries(commandGroups)) {
    program.commandsGroup(`${heading}:`);
    for (const command of commands) register(program, command, { audited, finish, early });
  }
  addCompletion(program, { completionCommandName: "completion" });
  program.commands.find((one) => one.name() === "completion")?.addHelpText("after", completionHelp);
  return program;
}

/** Entry point of the Commands, exported as `consortium/action`. The last argument is the action's name. */
import { load } from "./bundle.mjs";

// Read before anything is loaded: if the Command's shell is killed, this process is reparented.
const parent = process.ppid;

const { runCommand } = await load("actions/main");
runCommand(process.argv.at(-1), parent);

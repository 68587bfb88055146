/** Entry point of the steps, exported as `consortium/step`. The last argument is the step's name. */
import { load } from "../../bundle.mjs";

// Read before anything is loaded: if the step's shell is killed, this process is reparented.
const parent = process.ppid;

const { runStep } = await load("steps/main");
runStep(process.argv.at(-1), parent);

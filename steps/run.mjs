/** Entry point of the steps: `node steps/run.mjs NAME`. */

// Read before anything is loaded: if the step's shell is killed, this process is reparented.
const parent = process.ppid;

const { load } = await import("../bundle.mjs");
const { runStep } = await load("steps/main");
runStep(process.argv[2], parent);

/** The equivalent of run.mjs for the published package, in which all steps are one bundle. */

// Read before anything is loaded: if the step's shell is killed, this process is reparented.
const parent = process.ppid;

const { runStep } = await import("./main.js");
runStep(process.argv.at(-1), parent);

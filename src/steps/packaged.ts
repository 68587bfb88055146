/** The equivalent of run.mjs for the published package, in which all steps are one bundle. */

// Read the parent's PID before loading any module, because this process is reparented if the step's shell is killed.
const parent = process.ppid;

const { runStep } = await import("./main.js");
runStep(process.argv.at(-1), parent);

/**
 * Entry point of the steps, exported as `consortium/step`. The last argument is the step's name.
 * States from before that export run this file as `steps/run.mjs`, through the symbolic link in the repository root.
 */
import { existsSync } from "node:fs";

// Read before anything is loaded: if the step's shell is killed, this process is reparented.
const parent = process.ppid;

// The published package has a build instead of the sources.
const loader = new URL("../../bundle.mjs", import.meta.url);
if (existsSync(loader)) {
  const { runStep } = await (await import(loader.href)).load("steps/main");
  runStep(process.argv.at(-1), parent);
} else await import(new URL("../../dist/steps/run.mjs", import.meta.url).href);

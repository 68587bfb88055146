#!/usr/bin/env node
/** Entry point of the CLI. */
import { load } from "./bundle.mjs";

try {
  // Dependencies read the working directory while they load.
  process.cwd();
} catch {
  console.error("consortium: the working directory no longer exists. Change to an existing directory");
  process.exit(2);
}
void load("cli/main");

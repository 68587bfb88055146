/**
 * Starts each test file without the shell's settings, such as those of `./consortium env`, and without the changes of
 * earlier files in its process. Vitest itself removes only their spies and module mocks.
 */
import { delimiter } from "node:path";
import { afterAll, vi } from "vitest";
import { resolveSshPathsFrom, useLocalLogins } from "../../src/runtime/ssh/local.js";

const settings =
  /^(PULUMI_|DOCKER_|KUBECONFIG$|SSH_A|(NO|FORCE)_COLOR$|CONSORTIUM_(?!WRITE_PINS$|FABRIC_RELEASE$|FABRIC_CA_PROGRAMS$|FISCO_SOURCE$))/;
for (const name of Object.keys(process.env)) if (settings.test(name)) delete process.env[name];

process.env.PATH = (process.env.PATH ?? "")
  .split(delimiter)
  .filter((directory) => !/\/(components\/server|\.cache\/tools)\/bin\/?$/.test(directory))
  .join(delimiter);

// Every command that loads a stack file sets these.
resolveSshPathsFrom(".");
useLocalLogins([]);

const environment = { ...process.env };

afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
  Object.assign(process.env, environment);
});

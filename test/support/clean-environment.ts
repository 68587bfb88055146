/** Before each test file, unsets variables inherited from the shell, such as those that `./consortium env` sets. */
import { delimiter } from "node:path";

const settings =
  /^(PULUMI_|DOCKER_|KUBECONFIG$|SSH_A|(NO|FORCE)_COLOR$|CONSORTIUM_(?!WRITE_PINS$|FABRIC_RELEASE$))/;
for (const name of Object.keys(process.env)) if (settings.test(name)) delete process.env[name];

process.env.PATH = (process.env.PATH ?? "")
  .split(delimiter)
  .filter((directory) => !/\/(components\/server|\.cache\/tools)\/bin\/?$/.test(directory))
  .join(delimiter);

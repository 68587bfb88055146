/** Entry point of `pulumi-language-nodejs`. The engine passes its address as the last argument and reads the port. */
import { exitWithParent } from "../../../src/actions/parent.js";
import { serveLanguageHost } from "./host.js";

/** Replaced by the bundler with the version of @pulumi/pulumi. */
declare const SDK_VERSION: string;

const parent = process.ppid;
const engine = process.argv
  .slice(2)
  .filter((word) => !word.startsWith("-"))
  .at(-1);
const host = await serveLanguageHost(engine ?? "", SDK_VERSION);
const stop = () => {
  host.close();
  process.exit(0);
};
process.on("SIGINT", stop);
process.on("SIGTERM", stop);
// A killed engine sends no signal. The host exits when its parent process changes or when the write below fails.
exitWithParent(parent);
process.stdout.write(`${host.port}\n`);

import { dirname, resolve } from "node:path";
import { readNode, startNode } from "./node.js";
import { simulatedVersion } from "./node-config.js";

/**
 * `fisco-bcos` stub. `-c config.ini` runs the node in that file's directory; `-v` prints the version.
 * With `STUB_DIALLING=together`, all nodes dial at multiples of 10 s, so two nodes dial each other simultaneously.
 */
async function main(args: readonly string[]): Promise<void> {
  if (args[0] === "-v" || args[0] === "--version") {
    console.log(
      `FISCO-BCOS Version : ${simulatedVersion}-stand-in\nBuild Type         : lab stub, not FISCO BCOS`,
    );
    return;
  }
  const [option, file, ...more] = args;
  if (option !== "-c" || file === undefined || more.length > 0)
    throw new Error("usage: fisco-bcos -c config.ini | -v");
  const folder = dirname(resolve(file));
  const node = await startNode(
    folder,
    readNode(folder, resolve(file), new Date()),
    process.env.STUB_DIALLING === "together" ? "together" : "at once",
  );
  console.log(`FISCO BCOS ${simulatedVersion} stub is running, node ${node.chain.nodeId}`);
  for (const signal of ["SIGTERM", "SIGINT"] as const)
    process.once(signal, () => {
      node.stop();
      process.exit(0);
    });
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(`fisco-bcos (stub): ${error instanceof Error ? error.message : error}`);
  process.exit(1);
});

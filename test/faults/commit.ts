import { run, tryRun } from "../../src/runtime/process.js";

/** Returns a checkout's commit, with `-dirty` if anything but the recorded results differs from it. */
export async function currentCommit(cwd: string): Promise<string> {
  const head = await tryRun(["git", "rev-parse", "--short=12", "HEAD"], { cwd });
  if (head.code !== 0) return "unknown";
  // A scenario in another lab may have imported a partner's files.
  const paths = [
    ".",
    ":!test/faults/results.json",
    ":!test/faults/RESULTS.md",
    ":!docs/reference/tested.md",
    ":!dev/bench/RESULTS.md",
    ":!dev/bench/results[.-]*",
    ":!partners/faults-*",
  ];
  const changes = await run(["git", "status", "--porcelain", "--", ...paths], { cwd });
  return `${head.stdout.trim()}${changes.trim() === "" ? "" : "-dirty"}`;
}

import { startEarlyExport } from "./early-export.js";

const end = new AbortController();
const early = startEarlyExport(process.argv.slice(2), end.signal);
const { runProgram } = await import("./run-program.js");
await runProgram(early);
end.abort();

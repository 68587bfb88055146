/** The entry point of the exporter, which runs on the servers. Its argument is the configuration file. */
import { readFileSync } from "node:fs";
import { startExporter } from "./exporter.js";

// A container's first process ignores a signal that it does not handle.
process.on("SIGTERM", () => process.exit(0));
await startExporter(JSON.parse(readFileSync(process.argv[2] ?? "", "utf8")));

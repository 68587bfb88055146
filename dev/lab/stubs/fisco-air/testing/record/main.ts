import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { collectAnswers } from "../situations.js";

/** Records the answers of a real `fisco-bcos` binary, whose path is the only argument, one per line. */
const [binary] = process.argv.slice(2);
if (binary === undefined) throw new Error("usage: main.ts PATH_OF_FISCO_BCOS");
const answers = Object.entries(await collectAnswers([resolve(binary)]));
writeFileSync(
  join(import.meta.dirname, "answers.jsonl"),
  answers.map((entry) => `${JSON.stringify(entry)}\n`).join(""),
);

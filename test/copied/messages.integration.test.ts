/** A program that has reworded a message no longer contains it. This does not show when the program prints it. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { phrasesIn } from "./phrases.js";
import { filesOf } from "./programs.js";
import { composed, readers } from "./sources.js";

test.each(Object.keys(readers) as (keyof typeof readers)[])(
  "%s contains each message that the product looks for",
  { tags: "full", timeout: 900_000 },
  async (program) => {
    const phrases = readers[program].flatMap((file) => phrasesIn(file));
    expect(phrases).not.toEqual([]);
    let missing = phrases.filter((phrase) => !(phrase in composed));
    for (const file of await filesOf[program]()) {
      const text = readFileSync(file, "latin1").toLowerCase();
      missing = missing.filter((phrase) => !text.includes(phrase.toLowerCase()));
    }
    expect(missing).toEqual([]);
  },
);

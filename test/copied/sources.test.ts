import { expect, test } from "vitest";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { importsOf } from "../architecture/imports.js";
import { phrasesIn } from "./phrases.js";
import { composed, fiscoReaders, others, readers } from "./sources.js";

test.each([
  ["/exceeded quota|no such (block number|key)/i", ["exceeded quota", "no such", "block number"]],
  ["/sequence \\(\\d+\\) for namespace \\S+ is not defined?/", ["for namespace", "is not define"]],
  ["/flag 'peer\\.address' must be set/", ["flag 'peer.address' must be set"]],
  ['text.includes("no stack named") || text.includes("word")', ["no stack named"]],
  ['new Error("our own message")', []],
])("the phrases of %s are %j", (source, phrases) => {
  expect(phrasesIn("source.ts", source)).toEqual(phrases);
});

test("sources.ts lists each file that looks for a phrase, and nothing that is gone", { tags: "full" }, () => {
  const found = [...importsOf(checkoutPath()).keys()]
    .filter((file) => /^(src|components)\//.test(file))
    .map((file) => ({ file, phrases: phrasesIn(file) }))
    .filter(({ phrases }) => phrases.length > 0);
  const listed = [...Object.values(readers).flat(), ...fiscoReaders, ...Object.keys(others)];
  expect(listed.sort(), "add the file to test/copied/sources.ts, or remove it there").toEqual(
    found.map(({ file }) => file).sort(),
  );
  expect(found.flatMap(({ phrases }) => phrases)).toEqual(expect.arrayContaining(Object.keys(composed)));
});

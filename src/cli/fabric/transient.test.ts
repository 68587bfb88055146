import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readTransient } from "./transient.js";

const file = join(mkdtempSync(join(tmpdir(), "transient-")), "secret.json");

function read(json: string) {
  writeFileSync(file, json);
  return readTransient(file);
}

test.each([
  ['"a \\"b\\" \\u00fc"', 'a "b" ü'],
  ['{"size": 5}', '{"size":5}'],
  ["1234567890123.456789", "1234567890123.456789"],
  [
    '{\r\n  "id": 9007199254740993,\r\n  "price": 1.10, "e": 1E3\r\n}',
    '{"id":9007199254740993,"price":1.10,"e":1E3}',
  ],
  ['{"b": " x  y\\\\", "2": [ -0 ], "1": "\\u00fc"}', '{"b":" x  y\\\\","2":[-0],"1":"\\u00fc"}'],
])("the value %j is passed as %j", async (written, passed) => {
  const { first, last } = await read(`{ "first" : ${written} , "last":${written}\n}\n`);
  expect([String(first), String(last)]).toEqual([passed, passed]);
});

test.each([
  ['{"secret": 1', "truncated"],
  ['["secret"]', "not a JSON object"],
  ['{"secret": 1, "secret": 2}', "line 1, column 15 has a duplicate key"],
  ['{"secret": "\\ud800"}', "half of a surrogate pair"],
  ['{"__proto__": "secret"}', "the key __proto__ cannot be sent"],
])("the transient data %s is refused without being quoted", async (json, cause) => {
  await expect(read(json)).rejects.toThrow(new RegExp(`^--transient: (?!.*secret).*${cause}`));
});

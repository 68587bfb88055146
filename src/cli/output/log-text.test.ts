import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { byTime, logRenderer, matches, type SourcedLine } from "./log-text.js";

const line: SourcedLine = {
  time: "2025-06-01T10:00:00.000000001Z",
  stream: "stdout",
  text: "\u001b[31mERRO\u001b[0m no leader",
  server: "k1",
  service: "kafka1",
};
const file = new PassThrough() as unknown as NodeJS.WriteStream;
const prefixes = ["k1/kafka1", "zk1/zookeeper1"];

test("a line written to a file has a padded prefix and no control characters", () => {
  expect(logRenderer({ prefixes, times: "hidden", stream: file })(line)).toBe(
    "k1/kafka1      | ERRO no leader\n",
  );
});

test("on a terminal, colours are preserved and reset, and other control sequences are escaped", () => {
  const terminal = Object.assign(new PassThrough(), {
    isTTY: true,
    getColorDepth: () => 8,
  }) as unknown as NodeJS.WriteStream;
  const render = logRenderer({ prefixes: ["k1/kafka1"], times: "hidden", stream: terminal });
  const text = "\u001b[31mERRO\u001b[2J\u001b]52;c;cm0=\u0007\rk2 fine";
  const shown = "\u001b[31mERRO\\u001b[2J\\u001b]52;c;cm0=\\u0007\\rk2 fine\u001b[0m";
  expect(render({ ...line, text }).endsWith(` ${shown}\n`)).toBe(true);
  expect(render({ ...line, text: "plain" }).endsWith(" plain\n")).toBe(true);
});

test("the timestamp precedes the text when requested", () => {
  expect(logRenderer({ prefixes, times: "shown", stream: file })(line)).toBe(
    "k1/kafka1      | 2025-06-01T10:00:00.000000001Z ERRO no leader\n",
  );
});

test("an empty line ends without spaces", () => {
  expect(logRenderer({ prefixes, times: "hidden", stream: file })({ ...line, text: "" })).toBe(
    "k1/kafka1      |\n",
  );
});

test.each([
  { pattern: /^ERRO no/, desired: true },
  { pattern: /^INFO/, desired: false },
  { pattern: undefined, desired: true },
])("matching $pattern ignores colour codes and returns $desired", ({ pattern, desired }) => {
  expect(matches(pattern, line)).toBe(desired);
});

test("lines are sorted by nanosecond timestamp, and the sort is stable", () => {
  const at = (nanoseconds: string, text: string) => ({
    ...line,
    time: `2025-06-01T10:00:00.${nanoseconds}Z`,
    text,
  });
  expect(
    byTime([at("000000009", "c"), at("000000001", "a"), at("000000009", "d"), at("000000002", "b")]).map(
      ({ text }) => text,
    ),
  ).toEqual(["a", "b", "c", "d"]);
});

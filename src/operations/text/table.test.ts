import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { paintFor, table } from "./table.js";

test("columns are as wide as their widest cell, and no line ends in spaces", () => {
  expect(
    table([
      ["server", "state", "note"],
      ["k1", "running", ""],
      ["zookeeper1", "up", "leader "],
    ]),
  ).toEqual(["server      state    note", "k1          running", "zookeeper1  up       leader"]);
});

test("a Chinese character is two columns wide, a combining accent zero", () => {
  expect(
    table([
      ["organization", "state"],
      ["中国银行（北京）", "up"],
      ["Banque d'E\u0301tat", "up"],
    ]),
  ).toEqual(["organization      state", "中国银行（北京）  up", "Banque d'E\u0301tat     up"]);
});

test("control characters in a cell are escaped", () => {
  expect(
    table([
      ["k1", "a\nk2  running"],
      ["k3", "\u001b[2Jb"],
    ]),
  ).toEqual(["k1  a\\nk2  running", "k3  \\u001b[2Jb"]);
});

test("a line starts with the indent, unless it is empty", () => {
  expect(table([["a"], [""]], { indent: "  " })).toEqual(["  a", ""]);
});

test("colour codes surround the padded cell and do not count towards its width", () => {
  const paint = (style: string, text: string) => `<${style}>${text}</${style}>`;
  expect(
    table(
      [
        [{ text: "up", style: "good" }, "x"],
        ["exited", "y"],
      ],
      { paint },
    ),
  ).toEqual(["<good>up    </good>  x", "exited  y"]);
});

test("output is coloured only on a terminal", () => {
  expect(paintFor(new PassThrough() as unknown as NodeJS.WriteStream)("bad", "down")).toBe("down");
});

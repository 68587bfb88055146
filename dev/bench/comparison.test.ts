import { expect, test } from "vitest";
import { compare } from "./comparison.js";

test("contenders alternate, and a figure that one lacks has no ratio", async () => {
  let clock = 0;
  const contenders = [
    { title: "ours", run: async () => ({ up: ++clock, status: 1 }) },
    { title: "floor", run: async () => ({ up: ++clock }) },
  ];
  expect((await compare(contenders, 3)).split("\n")).toEqual([
    "| median of 3 | ours | floor | ratio |",
    "| --- | --- | --- | --- |",
    "| up | 3.0 | 4.0 | **0.75** |",
    "| status | 1.0 |  |  |",
  ]);
});

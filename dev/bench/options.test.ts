import { expect, test } from "vitest";
import { parseContenders, parseRuns, parseSizes } from "./options.js";

test("sizes and contenders are returned in table order, without duplicates", () => {
  expect(parseSizes("13,4, 13")).toEqual([4, 13]);
  expect(parseContenders("pyinfra,shell")).toEqual(["shell", "pyinfra"]);
});

test("an unknown value is rejected with the list of valid ones", () => {
  expect(() => parseSizes("7")).toThrow(
    '"7" is not one of 1, 4, 6, 13, 4-fisco; separate multiple values with commas',
  );
  expect(() => parseContenders("")).toThrow('"" is not one of consortium, floor, shell, ansible, pyinfra');
});

test.each(["0", "100", "2.5", "many"])("--runs %s is rejected", (text) => {
  expect(() => parseRuns(text)).toThrow("a whole number from 1 to 99");
});

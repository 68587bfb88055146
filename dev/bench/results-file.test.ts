import { expect, test } from "vitest";
import type { Measurement } from "./measure.js";
import { csvLine, header, parseResults } from "./results-file.js";

const one: Measurement = {
  contender: "ansible",
  servers: 13,
  operation: "second run",
  run: 2,
  seconds: 12.345,
  cpuSeconds: 2.5,
  peakMiB: 300,
  processes: 4,
  logins: 13,
  mostLogins: 1,
  bytes: 130_000,
  mostBytes: 12_000,
};
const line = "ansible,13,second run,2,12.35,2.50,300,4,13,1,130000,12000\n";

test("a measurement is written as one line, with fractional values rounded to two decimal places", () => {
  expect(csvLine(one)).toBe(line);
  expect(header).toBe(
    "contender,servers,operation,run,seconds,cpuSeconds,peakMiB,processes,logins,mostLogins,bytes,mostBytes\n",
  );
});

test("a written line can be parsed again", () => {
  expect(parseResults(header + line)).toEqual([{ ...one, seconds: 12.35 }]);
  expect(parseResults("")).toEqual([]);
});

test("a truncated last line is ignored", () => {
  expect(parseResults(header + line + line.slice(0, -9))).toHaveLength(1);
});

test("a file with the columns of another benchmark version is rejected with a remedy", () => {
  expect(() => parseResults("contender,operation,run\nshell,first up,1\n")).toThrow(
    /another version.*\n.*contender,operation,run\n.*\n.*run without --resume/,
  );
});

test.each([
  { broken: "ansible,7,second run,2,1,1,1,1,1,1,1,1\n", message: /line 2: servers:/ },
  { broken: "ansible,13,second run,2,fast,1,1,1,1,1,1,1\n", message: /line 2: seconds:/ },
  { broken: "ansible,13,second run,2,1,1,1,1,1,1,1,1,9\n", message: /line 2: found 13 columns, expected 12/ },
])("the invalid line $broken is rejected with its line number", ({ broken, message }) => {
  expect(() => parseResults(header + broken)).toThrow(message);
});

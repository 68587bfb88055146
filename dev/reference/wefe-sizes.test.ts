import { expect, test } from "vitest";
import { wefeTierTable } from "./wefe-sizes.js";

test("the table has a row for each service, with the service's limit in every tier and a rationale", () => {
  const lines = wefeTierTable().split("\n");
  expect(lines[0]).toBe("| side | service | trial | economy | production | weight | rationale |");
  expect(lines).toContain(
    "| union | mongo | 4GiB | 4GiB | 8GiB | 256 | MongoDB uses half of its memory limit for cache |",
  );
  expect(lines).toContain("| member | redis | 1GiB | 2GiB | 4GiB | 16 | sessions |");
  expect(lines.filter((line) => line.startsWith("| member | each optional service"))).toHaveLength(1);
});

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { locate, readChecks, root } from "../../dev/safety-checks/checks.js";

test.each([...Map.groupBy(readChecks(), ({ file }) => file)])(
  "%s has its listed safety checks, and each has its test file",
  (file, checks) => {
    expect(() => locate(readFileSync(join(root, file), "utf8"), checks)).not.toThrow();
    expect(checks.filter((one) => !existsSync(join(root, one.test)))).toEqual([]);
  },
);

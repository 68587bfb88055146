import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { UsageError } from "../operations/errors.js";
import { SshError } from "../runtime/ssh/errors.js";
import { explainSystemError } from "./system-error.js";

const file = import.meta.filename;
const folder = import.meta.dirname;

function explained(fail: () => unknown): unknown {
  try {
    return fail();
  } catch (error) {
    return explainSystemError(error);
  }
}

test.each([
  {
    fail: () => mkdirSync(file, { recursive: true }),
    message: `${file}: a file with this name exists. Move`,
  },
  { fail: () => mkdirSync(join(file, "a")), message: `${file}/a: a part of the path is a file` },
  { fail: () => writeFileSync(folder, ""), message: `${folder}: this is a directory` },
  {
    fail: () => readFileSync(join(folder, "none")),
    message: `${folder}/none: no such file or directory. Check`,
  },
  {
    fail: () => explainSystemError({ code: "ERR_SYSTEM_ERROR", syscall: "uv_os_homedir" }),
    message: "Set HOME",
  },
  { fail: () => readFileSync("a".repeat(300)), message: "name too long" },
  {
    fail: () => explainSystemError(new SshError("lost", "k1: connection lost")),
    message: "k1: connection lost",
  },
])("a system error is reported without a stack trace: $message", ({ fail, message }) => {
  const error = explained(fail);
  expect(error).toBeInstanceOf(UsageError);
  expect(String(error)).toContain(message);
});

test("a defect is returned unchanged, so that it keeps its stack trace", () => {
  const defect = Object.assign(new TypeError("invalid argument"), { code: "ERR_INVALID_ARG_TYPE" });
  expect(explainSystemError(defect)).toBe(defect);
});

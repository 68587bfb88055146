import { expect, test } from "vitest";
import { checkPython } from "./tools.js";

test.each(["3.15.0", "3.15.1"])("Python %s is accepted", (version) => {
  expect(() => checkPython(version)).not.toThrow();
});

test.each(["3.14.2", "3.16.0", "2.7.18", ""])(
  "the Python version %j is rejected with a remedy",
  (version) => {
    expect(() => checkPython(version)).toThrow("skip Ansible and pyinfra with --contenders consortium,shell");
  },
);

import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import { afterEach, expect, test, vi } from "vitest";
import { caller } from "./caller.js";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  syncBuiltinESMExports();
});

test.each([
  { variable: "runner", user: "runner" },
  { variable: undefined, user: `uid-${process.getuid?.()}` },
])("without a passwd entry and with USER=$variable, the user is $user", ({ variable, user }) => {
  vi.spyOn(os, "userInfo").mockImplementation(() => {
    throw new Error("uv_os_get_passwd returned ENOENT");
  });
  syncBuiltinESMExports();
  vi.stubEnv("SUDO_USER", undefined);
  vi.stubEnv("USER", variable);
  expect(caller().user).toBe(user);
});

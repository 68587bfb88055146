import { expect, onTestFinished, test, vi } from "vitest";
import { socketDirectory } from "./socket-directory.js";

test.each([
  { title: "the default of macOS", path: "/var/folders/zz/zyxvpxvq6csfxvn_n0000000000000/T", isUsed: true },
  { title: "70 bytes", path: `/${"a".repeat(69)}`, isUsed: true },
  { title: "71 bytes", path: `/${"a".repeat(70)}`, isUsed: false },
  { title: "36 characters of 71 bytes", path: `/${"ü".repeat(35)}`, isUsed: false },
])("a TMPDIR with $title holds the sockets: $isUsed", ({ path, isUsed }) => {
  vi.stubEnv("TMPDIR", path);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(socketDirectory()).toBe(isUsed ? path : "/tmp");
});

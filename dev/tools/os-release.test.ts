import { expect, test } from "vitest";
import { parseOsRelease } from "./os-release.js";

test("quoted and bare values of os-release are read", () => {
  const fields = parseOsRelease(
    'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nID=debian\nVERSION_CODENAME=bookworm\n',
  );
  expect([fields.get("PRETTY_NAME"), fields.get("ID"), fields.get("VERSION_CODENAME")]).toEqual([
    "Debian GNU/Linux 12 (bookworm)",
    "debian",
    "bookworm",
  ]);
});

import { describe, expect, test } from "vitest";
import { storedCommand } from "../../../test/support/state/stored.js";
import { preparationScripts } from "./recover-update.js";

describe("rerun preparation", () => {
  const stamping = `set -eu\nprintf '%s\\n' 'script ${"a".repeat(64)}' >/var/lib/consortium/prod/markers/prepare.$$\n`;
  const prepare = (name: string, script: string) =>
    storedCommand("release-server", { server: { name }, script });

  test("the last applied preparation scripts are returned, except those that write no marker file", () => {
    const resources = [
      prepare("k1", stamping),
      prepare("k2", "set -eu\necho ready\n"),
      storedCommand("teardown", { server: { name: "k3" }, script: stamping }),
      prepare("k4", stamping),
    ];
    expect([...preparationScripts({ deployment: { resources } })]).toEqual([
      ["k1", stamping],
      ["k4", stamping],
    ]);
  });
});

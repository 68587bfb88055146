import { describe, expect, test } from "vitest";
import { preparationScripts } from "./repair.js";

describe("rerun preparation", () => {
  const stamping = `set -eu\nprintf '%s\\n' 'script ${"a".repeat(64)}' >/var/lib/consortium/prod/stamps/prepare.$$\n`;
  const prepare = (server: string, stdin: unknown) => ({
    urn: `urn:pulumi:prod::consortium::command:remote:Command::${server}-prepare`,
    type: "command:remote:Command",
    inputs: { stdin },
  });

  test("the last applied preparation scripts are returned, except those that write no marker file", () => {
    const resources = [
      prepare("k1", stamping),
      prepare("k2", "set -eu\necho ready\n"),
      { ...prepare("k3", stamping), type: "command:local:Command" },
      {
        urn: "urn:pulumi:prod::consortium::command:local:Command::k4-prepare",
        type: "command:local:Command",
        inputs: {
          create: `node -e "import('consortium/step')" prepare-server`,
          environment: { CONSORTIUM_STEP: JSON.stringify({ script: stamping }) },
        },
      },
    ];
    expect([...preparationScripts({ deployment: { resources } })]).toEqual([
      ["k1", stamping],
      ["k4", stamping],
    ]);
  });
});

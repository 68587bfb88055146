import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { exportLines } from "./environment.js";

test("a shell that evaluates the export lines gets every value unchanged", () => {
  const lines = exportLines({ A_FOLDER: "/with space/it's", A_LIST: "$HOME:`id`" });
  const observed = execFileSync("sh", ["-c", `${lines}printf '%s|%s' "$A_FOLDER" "$A_LIST"`], {
    encoding: "utf8",
  });
  expect(observed).toBe("/with space/it's|$HOME:`id`");
});

import { expect, test } from "vitest";
import { findNameMismatch, mysqlClient, renameSql } from "./root-organization.js";

test.each([
  { name: "天冕科技", text: "'天冕科技'" },
  { name: "O'Hara & Sons", text: "'O''Hara & Sons'" },
  { name: "back\\slash", text: "'back\\\\slash'" },
  { name: "x'; DROP TABLE org_info; --", text: "'x''; DROP TABLE org_info; --'" },
])("$name is escaped as a single SQL string", ({ name, text }) => {
  expect(renameSql(name)).toBe(
    `SET NAMES utf8mb4;\nUPDATE org_info SET org_name = ${text} WHERE id = '1550292621900984333';\nSELECT org_name FROM org_info WHERE id = '1550292621900984333';\n`,
  );
});

test.each([
  { output: "天冕科技\n", name: "天冕科技", message: undefined },
  // --raw prints it unescaped.
  { output: "back\\slash\n", name: "back\\slash", message: undefined },
  {
    output: "gamma\n",
    name: "Gamma",
    message: /stored the root organisation's name as "gamma" instead of "Gamma"/,
  },
  { output: "????\n", name: "天冕科技", message: /as "\?\?\?\?" instead of/ },
  { output: "", name: "Gamma", message: /has no row 1550292621900984333/ },
])("reading back $output for the name $name yields the error $message", ({ output, name, message }) => {
  if (message === undefined) expect(findNameMismatch(output, name)).toBeUndefined();
  else expect(findNameMismatch(output, name)).toMatch(message);
});

test("the MySQL client uses --raw, so that backslashes are not escaped", () => {
  expect(mysqlClient).toContain(" --batch --raw ");
});

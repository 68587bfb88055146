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
  { output: "天冕科技\n", name: "天冕科技", says: undefined },
  // --raw prints it unescaped.
  { output: "back\\slash\n", name: "back\\slash", says: undefined },
  {
    output: "gamma\n",
    name: "Gamma",
    says: /stored the root organisation's name as "gamma" instead of "Gamma"/,
  },
  { output: "????\n", name: "天冕科技", says: /as "\?\?\?\?" instead of/ },
  { output: "", name: "Gamma", says: /has no row 1550292621900984333/ },
])("reading back $output for the name $name yields the error $says", ({ output, name, says }) => {
  if (says === undefined) expect(findNameMismatch(output, name)).toBeUndefined();
  else expect(findNameMismatch(output, name)).toMatch(says);
});

test("the MySQL client uses --raw, so that backslashes are not escaped", () => {
  expect(mysqlClient).toContain(" --batch --raw ");
});

import { describe, expect, test } from "vitest";
import { packageOf } from "../../../../test/support/topology/wefe/package.js";
import { findContracts, importsOf } from "./contract-files.js";

const console = "fisco/console/contracts/solidity";
const sync = "wefe-blockchain-data-sync/solidity/source";

test.each([
  {
    rule: "a contract is found by name in any directory",
    files: { [`${console}/A.sol`]: "contract A {}" },
    contracts: ["A.sol"],
    findings: [],
  },
  {
    rule: "identical files count as one",
    files: { [`${console}/A.sol`]: "contract A {}", [`${sync}/A.sol`]: "contract A {}" },
    contracts: ["A.sol"],
    findings: [],
  },
  {
    rule: "imports are included transitively",
    files: {
      [`${sync}/A.sol`]: 'import "./Table.sol";',
      [`${sync}/Table.sol`]: 'import "./lib/Entry.sol";',
      [`${sync}/lib/Entry.sol`]: 'import "../Table.sol";',
    },
    contracts: ["A.sol", "lib/Entry.sol", "Table.sol"],
    findings: [],
  },
  { rule: "a missing contract is rejected", files: {}, contracts: [], findings: ["error no file A.sol"] },
  {
    rule: "two different files of the same name are rejected",
    files: { [`${console}/A.sol`]: "contract A {}", [`${sync}/A.sol`]: "contract A { uint b; }" },
    contracts: [],
    findings: [`error ${console}/A.sol, ${sync}/A.sol`],
  },
  {
    rule: "a missing import is a warning, because the console may provide it",
    files: { [`${console}/A.sol`]: 'import "./Table.sol";' },
    contracts: ["A.sol"],
    findings: [`warning import "./Table.sol"; no file ${console}/Table.sol`],
  },
  {
    rule: "an import from a parent directory is rejected",
    files: { [`${console}/A.sol`]: 'import "../Table.sol";', "fisco/console/contracts/Table.sol": "" },
    contracts: ["A.sol"],
    findings: ['error import "../Table.sol"'],
  },
  {
    rule: "an import that is not a relative path is rejected",
    files: { [`${console}/A.sol`]: 'import "http://example.com/Table.sol";' },
    contracts: ["A.sol"],
    findings: ['error import "http://example.com/Table.sol"'],
  },
  {
    rule: "a link is resolved to its target",
    files: {
      [`${sync}/A.sol`]: "contract A {}",
      [`${console}/A.sol`]: { link: `../../../../${sync}/A.sol` },
    },
    contracts: ["A.sol"],
    findings: [],
  },
])("$rule", ({ files, contracts, findings }) => {
  const result = findContracts(packageOf({ "mysql/docker-compose.yml": "", ...files }), ["A"]);
  expect(result.contracts.map(({ path }) => path)).toEqual(contracts);
  expect(result.findings.map(({ severity, found }) => `${severity} ${found}`)).toEqual(findings);
});

test("contracts that import different files of the same name are rejected", () => {
  const { findings } = findContracts(
    packageOf({
      "mysql/docker-compose.yml": "",
      "one/A.sol": 'import "./Table.sol";',
      "one/Table.sol": "contract Table {}",
      "two/B.sol": 'import "./Table.sol";',
      "two/Table.sol": "contract Table { uint a; }",
    }),
    ["A", "B"],
  );
  expect(findings.map(({ message }) => message)).toEqual([
    "the package has several files named Table.sol with different content",
  ]);
});

describe("solidity imports", () => {
  test.each([
    { source: 'pragma solidity ^0.4.25;\nimport "./Table.sol";\n', found: ["./Table.sol"] },
    { source: "import './Table.sol';", found: ["./Table.sol"] },
    { source: 'import "./Table.sol" as t;', found: ["./Table.sol"] },
    { source: 'import * as t from "./lib/Table.sol";', found: ["./lib/Table.sol"] },
    { source: 'import {\n  A, // "./No.sol"\n  B as C\n} from "./Table.sol";', found: ["./Table.sol"] },
    { source: 'import "./A.sol";import "./B.sol";\nimport "./A.sol";', found: ["./A.sol", "./B.sol"] },
    { source: '// import "./A.sol";\n/* import "./B.sol"; */\ncontract C {}', found: [] },
    { source: "contract C { string s = 'import \"./A.sol\"'; }", found: [] },
    { source: 'contract C { string s = "// "; }\nimport "./B.sol";', found: ["./B.sol"] },
    { source: "contract important { }", found: [] },
  ])("$source imports $found", ({ source, found }) => {
    expect(importsOf(source)).toEqual(found);
  });
});

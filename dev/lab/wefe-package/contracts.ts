import type { Entry } from "../images/layer.js";
import { allContracts } from "../stubs/wefe/contracts.js";

/** The contract version that the package deploys (from the `queryCNS` screenshot in WeFe's deployment manual). */
const contractVersion = "v3.8.0";

/** Returns an empty contract that both the console stub and a compiler accept. */
function source(name: string): string {
  return `// Fixture of the lab, not WeFe's contract.\npragma solidity >=0.4.24 <0.6.11;\n\ncontract ${name} {\n}\n`;
}

/** Returns the package's contract files: the sources, their deployment commands and the copies for data sync. */
export function contractEntries(): Entry[] {
  return [
    {
      kind: "file",
      path: "/fisco/console/deployByCNS.init",
      content: allContracts.map((name) => `deployByCNS ${name} ${contractVersion}\n`).join(""),
    },
    ...allContracts.flatMap((name): Entry[] => [
      { kind: "file", path: `/fisco/console/contracts/solidity/${name}.sol`, content: source(name) },
      { kind: "file", path: `/wefe-blockchain-data-sync/solidity/source/${name}.sol`, content: source(name) },
      { kind: "file", path: `/wefe-blockchain-data-sync/solidity/abi/${name}.abi`, content: "[]\n" },
      { kind: "file", path: `/wefe-blockchain-data-sync/solidity/bin/${name}.bin`, content: "00\n" },
    ]),
  ];
}

import { expect, test } from "vitest";
import {
  damagedFile,
  extended,
  newChain,
  storedNetwork,
} from "../../../test/support/actions/fabric/stored-network.js";
import { readAllNodes } from "../../actions/fabric/ledger/stored-configs.js";
import { damagedLedgers } from "./examine-ledgers.js";

const chain = extended(newChain("etcdraft"), 5);

test.each([
  { damaged: [], advice: [] },
  { damaged: ["o1"], advice: ["npx consortium recover node o1 --with-data"] },
  { damaged: ["o0", "o1"], advice: [undefined, undefined] },
])("a rebuild of $damaged is advised only if an orderer has the block", async ({ damaged, advice }) => {
  const { spec, open, write } = storedNetwork([chain, chain], [chain]);
  for (const name of damaged) write(`${name}/chains/mychannel/blockfile_000000`, damagedFile(chain, 2));
  const findings = await damagedLedgers(await readAllNodes(spec, open));
  expect(findings.map(({ subject }) => subject)).toEqual(damaged);
  expect(findings.map(({ next }) => next)).toEqual(advice);
});

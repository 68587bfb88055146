/** Backups and restores of ledgers that are damaged, or whose copies are of different moments. */

import { text } from "node:stream/consumers";
import type { ListedBackup, Manifest } from "../../../src/operations/backup/catalog.js";
import { volumeDirectory } from "../../../src/runtime/volume-directory.js";
import { onHost } from "../../e2e/support/hosts.js";
import { FabricTarget } from "../../support/load/fabric.js";
import { retryUntil } from "../../support/load/load.js";
import type { LoadRecord, Transaction } from "../../support/load/record.js";
import { withMycc } from "../edits.js";
import { interruptProcess } from "../interrupt.js";
import { findOrdererLeader, quorumOf } from "../orderers.js";
import { heal } from "../random/overlap.js";
import { commandsOf } from "../random/overlap-scenarios.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { expectRestored, withBackups } from "./backup-steps.js";
import { fill } from "./long-ledger.js";

async function createBackup({ testEnv }: ScenarioContext) {
  const { code, stdout, stderr } = await testEnv.stack.tryConsortium("backup", "create", "--yes");
  if (code !== 0) throw new Error(`backup create: exit status ${code}\n${stderr}`);
  return { ...(JSON.parse(stdout) as { backup: Manifest }).backup, stderr };
}

/** Suspends the command between the last peer and the orderer, so that blocks are certain to arrive there. */
async function createSlowBackup({ testEnv: { stack } }: ScenarioContext): Promise<Manifest> {
  const child = stack.spawnConsortium("backup", "create", "--yes", "--json");
  const printed = text(child.stdout);
  const when = (line: string) => {
    if (/^peer0\.org1.*: ready after/.test(line) && child.kill("SIGSTOP"))
      setTimeout(() => child.kill("SIGCONT"), 8000);
    return false;
  };
  const { code, text: output } = await interruptProcess(child, { when, delayMs: 0, how: "kill" }, stack.log);
  if (code !== 0) throw new Error(`backup create: exit status ${code}\n${output}`);
  return (JSON.parse(await printed) as { backup: Manifest }).backup;
}

const slowClock = `const Real = Date;
globalThis.Date = class extends Real {
  static now = () => Real.now() - 3_600_000;
  constructor(...given) { super(...(given.length > 0 ? given : [Date.now()])); }
};`;

/** Runs commands on a machine whose clock is wrong. */
async function anHourBehind<T>(work: () => Promise<T>): Promise<T> {
  const before = process.env.NODE_OPTIONS ?? "";
  process.env.NODE_OPTIONS = `${before} --import=data:text/javascript,${encodeURIComponent(slowClock)}`;
  return work().finally(() => {
    process.env.NODE_OPTIONS = before;
  });
}

const restoreInPlace = ["backup", "restore", "latest", "--discard-data", "--yes"];

export const blockDamaged: Scenario = {
  name: "block-damaged",
  title: "both followers have a damaged block in their first block file; the network is saved and restored",
  holds:
    "the backup has the leader's ledger; no command is blocked; the recommended command rebuilds a damaged orderer",
  starts: "network",
  testEnv: "small",
  run: (stage) =>
    withBackups(stage, async () => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      // Four block files.
      await fill(testEnv, 420, 500_000);
      const leader = await findOrdererLeader(testEnv);
      const followers = quorumOf(await testEnv.plan(), "orderers").members.filter(
        ({ name }) => name !== leader,
      );
      const damage = async (members: typeof followers) => {
        for (const { server, volumes } of members) {
          const file = `"$(${volumeDirectory(volumes[0]?.name ?? "")})"/chains/mychannel/blockfile_000000`;
          await onHost(server, `printf XXXXXXXX | dd of=${file} bs=1 seek=30000000 conv=notrunc 2>&1`);
        }
      };
      await damage(followers);
      const { stderr, snapshots } = await createBackup(stage);
      for (const { name } of followers) findings.expectOutput(stderr, `the ledger of ${name} is damaged`);
      findings.expect(
        snapshots.some(({ isVerified }) => isVerified),
        "no saved ledger is verified",
      );
      await stack.consortium("backup", "verify", "--chain");

      const orderers = ["role:orderer", "--yes"];
      await stack.consortium("service", "stop", ...orderers, "--accept=outage");
      await stack.consortium("service", "start", ...orderers);
      await stack.consortium(...restoreInPlace);

      await createBackup(stage);
      const files = (await createBackup(stage)).stderr.match(/block file \d+ of \d+ is verified/g) ?? [];
      findings.note(`a later backup has read ${files.length} block files`);
      findings.expect(files.length <= 2, `unchanged block files were read again: ${files.join("; ")}`);

      await damage(followers.slice(0, 1));
      await underLoad("block-damaged", stage, async () => {
        findings.expectOutput(
          (await stack.tryConsortium("status")).stdout,
          "of channel mychannel is damaged",
        );
        findings.note((await heal(commandsOf(testEnv))).join("; "));
      });
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    }),
};

const collection = { name: "accounts", policy: "OR('Org1MSP.member','Org5MSP.member')" };
const workload = {
  destination: { channel: "mychannel", chaincode: "mycc", collection: collection.name },
  clients: ["Org1", "Org5"],
};

/** Reads the values of the listed transactions, and of the five before and after them. */
async function expectOnlyListedMissing(
  { testEnv: { stack }, findings }: ScenarioContext,
  { transactions }: LoadRecord,
  lostWrites: readonly string[],
): Promise<void> {
  const inOrder = transactions.toSorted((a, b) => a.ended - b.ended);
  const isListed = ({ id }: Transaction) => id !== undefined && lostWrites.some((line) => line.includes(id));
  const near = inOrder.slice(
    Math.max(0, inOrder.findIndex(isListed) - 5),
    inOrder.findLastIndex(isListed) + 6,
  );
  findings.expect(near.filter(isListed).length === lostWrites.length, "an unknown transaction is listed");
  // A peer that was saved earlier fetches a value from the others, which it tries once a minute.
  const deadline = Date.now() + 180_000;
  for (const one of near)
    await retryUntil(deadline, async () => {
      const query = ["chaincode", "query", "mycc", "private", collection.name, one.account];
      const { stderr } = await stack.tryConsortium(...query, "--org", "Org5", "--user", "User1");
      const isMissing = stderr.includes("private data matching public hash version is not available");
      if (isMissing !== isListed(one))
        throw new Error(`${one.account} is missing: ${isMissing}, listed: ${isListed(one)}`);
    });
}

export const privateDataDamaged: Scenario = {
  name: "private-data-damaged",
  title: "8 bytes of a peer's private data store are overwritten, first in its journal and then in a table",
  holds:
    "the next backup does not stop that peer, is partial and names it; after the recommended command, that peer has the value, and a backup is complete",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    await testEnv.configurePermanently(withMycc({ collections: [collection] }));
    await testEnv.up();
    const peer = "bar.org5.example.com";
    const { server, volumes } = await testEnv.service(peer);
    const store = `"$(${volumeDirectory(volumes[0]?.name ?? "")})"/ledgersData/pvtdataStore`;
    const workloadTarget = new FabricTarget(() => testEnv.operations(), workload);
    await withBackups(stage, async () => {
      const loaded = { findings, testEnv: { loadTarget: () => workloadTarget } };
      const { transactions } = await underLoad("private-data-damaged", loaded, async () => {});
      const account = transactions.find(({ outcome }) => outcome === "committed")?.account ?? "";
      for (const kind of ["log", "ldb"]) {
        const file = `$(ls -S ${store}/*.${kind} | head -1)`;
        await onHost(server, `printf XXXXXXXX | dd of=${file} bs=1 seek=200 conv=notrunc 2>&1`);
        const { code, stdout, stderr } = await stack.tryConsortium("backup", "create", "--yes");
        findings.expect(code === 3, `with a damaged .${kind} file, the exit status is ${code}\n${stderr}`);
        findings.expect(!stderr.includes(`${peer} on ${server}: restarting`), `${peer} was stopped`);
        findings.expectOutput(stdout, `.${kind}: wrong checksum`);
        findings.expectOutput(stdout, `recover node ${peer} --with-data`);
        // No other peer has the implicit collection of its organisation.
        await stack.consortium("recover", "node", peer, "--with-data", "--accept=data-loss", "--yes");
        const query = ["chaincode", "query", "mycc", "private", collection.name, account];
        await retryUntil(Date.now() + 180_000, () =>
          stack.consortium(...query, "--org=Org5", "--user=User1"),
        );
        // Its restart turns the journal into a table.
        await createBackup(stage);
      }
    });
  },
};

export const privateDataRestored: Scenario = {
  name: "private-data-restored",
  title:
    "a backup is created while applications write private data, from a machine whose clock is an hour behind, and is restored in place",
  holds:
    "the later backup is the latest; exactly the listed transactions lack their values, and all follow the printed block; the previous data stays until that is accepted",
  starts: "nothing",
  testEnv: "raftKept",
  async run(given) {
    const { testEnv, findings } = given;
    const { stack } = testEnv;
    await testEnv.configurePermanently(withMycc({ collections: [collection] }));
    await testEnv.up();
    const loadTarget = () => new FabricTarget(() => testEnv.operations(), workload);
    const stage = { ...given, testEnv: Object.assign(testEnv, { loadTarget }) };
    await withBackups(stage, async () => {
      const first = await createBackup(stage);
      let begun = 0;
      let backup: Manifest = first;
      const record = await underLoad("private-data-restored", stage, async () => {
        begun = Date.now();
        backup = await anHourBehind(() => createSlowBackup(stage));
      });
      const listed = await stack.consortium<ListedBackup[]>("backup", "list");
      findings.expect(
        listed.at(-1)?.id === backup.id && backup.id > first.id,
        "the later backup is not the latest",
      );
      const { kept } = await stack.consortium<{ kept: ListedBackup[] }>("backup", "prune", "--dry-run");
      findings.expect(
        kept.some(({ id }) => id === backup.id),
        "prune would delete the latest backup",
      );

      const { code, stdout, stderr } = await stack.tryConsortium(...restoreInPlace);
      const { lostWrites = [], next = [] } = JSON.parse(stdout) as Record<string, string[] | undefined>;
      if (code !== 1 || lostWrites.length === 0) throw new Error(`no private data is missing:\n${stderr}`);
      const printed = backup.blocks[0]?.number ?? 0;
      const blocks = lostWrites.map((line) => Number(/block (\d+)/.exec(line)?.[1]));
      findings.note(
        `the backup prints block ${printed}; ${blocks.length} writes in blocks ${blocks[0]} to ${blocks.at(-1)} are lost`,
      );
      findings.expect(Math.min(...blocks) > printed, "a transaction up to the printed block lacks its value");
      findings.expectOutput(await onHost("s2", "docker volume ls"), "-before-restore");
      await expectOnlyListedMissing(stage, record, lostWrites);

      await stack.consortium(
        ...(next[0] ?? "").replace(/^npx consortium | --stack \S+/g, "").split(" "),
        "--yes",
      );
      findings.expect(
        !(await onHost("s2", "docker volume ls")).includes("-before-restore"),
        "the previous data remains",
      );
      await expectRestored("private-data-restored", stage, record, begun);
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    });
  },
};

import { setTimeout as sleep } from "node:timers/promises";
import { wefeMongo, wefeSql } from "../../e2e/support/wefe.js";
import type { Scenario } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { backUp, loseAndRestore, loseAndRestoreService, withBackups } from "./backup-steps.js";

/** A table or collection of numbers. */
interface Database {
  insert(n: number): Promise<unknown>;
  read(): Promise<number[]>;
}

function mariadb({ stack }: TestEnvironment): Database {
  const sql = (statement: string) => wefeSql(stack.name, `USE wefe_board; ${statement}`);
  return {
    insert: (n) => sql(`CREATE TABLE IF NOT EXISTS saved (n INT); INSERT INTO saved VALUES (${n})`),
    read: async () => (await sql("SELECT n FROM saved")).trim().split("\n").map(Number),
  };
}

function mongodb({ stack }: TestEnvironment): Database {
  return {
    insert: (n) => wefeMongo(stack.name, `db.saved.insertOne({ n: ${n} })`),
    read: () => wefeMongo(stack.name, "db.saved.distinct('n')"),
  };
}

/** Inserts rows until `work` ends. @returns its result, and the time at which each row was acknowledged */
async function whileWriting<T>(databases: readonly Database[], work: () => Promise<T>) {
  let isDone = false;
  const writers = databases.map(async (database) => {
    const acknowledged = new Map<number, number>();
    for (let n = 1; !isDone; n++, await sleep(500))
      await database.insert(n).then(
        () => acknowledged.set(n, Date.now()),
        () => {},
      );
    return acknowledged;
  });
  const result = await work().finally(() => {
    isDone = true;
  });
  return { result, rows: await Promise.all(writers) };
}

/** Requires micromamba. */
export const wefeBackup: Scenario = {
  name: "wefe-backup",
  title:
    "a backup is created while rows are inserted; the member is restored; all hosts and the state are lost; the backup is restored at other addresses",
  holds:
    "killed commands converge; the block hashes match; MariaDB and MongoDB have every row from before the backup, and accept new ones",
  starts: "network",
  testEnv: "wefe",
  run: (stage) =>
    withBackups(stage, async (backend) => {
      const { testEnv, findings } = stage;
      const databases = [mariadb(testEnv), mongodb(testEnv)];
      const { result, rows } = await whileWriting(databases, () =>
        backUp(stage, backend, /^alpha-mysql .* stopped after/),
      );
      findings.expect(result.manifest.blocks.length > 0, "the manifest has no block hash");
      const compare = async (written: number) => {
        for (const [index, database] of databases.entries()) {
          const expected = [...(rows[index] ?? [])].flatMap(([n, time]) => (time < result.begun ? n : []));
          await database.insert(written);
          const found = await database.read();
          const missing = [...expected, written].filter((n) => !found.includes(n));
          findings.note(
            `${["MariaDB", "MongoDB"][index]}: ${expected.length} earlier rows, ${missing.length} missing`,
          );
          findings.expect(expected.length > 0 && missing.length === 0, "a restored database lacks rows");
        }
      };
      await loseAndRestoreService(stage, "alpha-mysql");
      await compare(-1);
      await loseAndRestore(stage);
      await compare(-2);
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
      await testEnv.stack.consortium("drift");
    }),
};

/** Runs the repository operations with a real restic and a real S3 server. The fault scenarios cover the servers. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { hasMicromamba } from "../../dev/tools/conda.js";
import { backup } from "../../src/config/backup-schema.js";
import {
  damageOf,
  listBackups,
  type Manifest,
  planPrune,
  prune,
  readBackup,
  snapshotOptions,
  verifyBackup,
} from "../../src/operations/backup/catalog.js";
import { type BackupStore, storeOf } from "../../src/operations/backup/restic.js";
import { savedFiles } from "../../src/operations/backup/saved-files.js";
import { soundCopy } from "../../src/operations/backup/sound-copy.js";
import { damagedFile, extended, newChain } from "../support/actions/fabric/stored-network.js";
import { type BackupServer, startBackupServer } from "../support/backup-server.js";

describe.skipIf(!hasMicromamba())("a backup repository", { timeout: 120_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), "consortium-backup-test-"));
  const owner = "owner-Org1";
  let backend: BackupServer;
  let store: BackupStore;
  const storeWith = (changes: object) =>
    storeOf(
      backup.parse({
        repository: backend.repository,
        env: backend.env,
        password: "0123456789abcdef",
        retention: { last: 1, daily: 0, weekly: 0 },
        ...changes,
      }),
    );

  /** Saves a file with restic. @returns the snapshot's ID */
  async function save(name: string, id: string, network: string, file: string, content: string | Buffer) {
    writeFileSync(join(folder, file), content);
    const args = [
      "backup",
      "--json",
      "--quiet",
      ...snapshotOptions({ stack: "prod", network, id }),
      "--tag",
      id.endsWith("p") ? "partial" : "complete",
      file,
    ];
    return String(JSON.parse(await store.repository(name).run(args, { cwd: folder })).snapshot_id);
  }
  const saveData = (id: string, network = "n1") => save(owner, id, network, "ledger", randomBytes(100_000));
  async function create(id: string, network = "n1") {
    const services = [{ name: "peer0", server: "s1" }];
    const snapshots = [{ repository: owner, id: await saveData(id, network), bytes: 1, services }];
    const manifest: Manifest = {
      format: 1,
      id,
      stack: "prod",
      network,
      project: "",
      snapshots,
      blocks: [],
      missingFiles: [],
      gaps: id.endsWith("p") ? [{ name: "peer1", server: "s2", reason: "it is stopped" }] : [],
    };
    await save("stack", id, network, "manifest.json", JSON.stringify(manifest));
  }
  const ids = async () => (await listBackups(store, "prod")).map(({ id }) => id);

  beforeAll(async () => {
    backend = await startBackupServer("s3", "127.0.0.1");
    store = storeWith({});
  }, 600_000);
  afterAll(async () => {
    await backend.close();
    rmSync(folder, { recursive: true });
  });

  test("lists only complete backups of the stack", async () => {
    expect(await ids()).toEqual([]);
    for (const name of ["stack", owner]) await store.repository(name).prepare();
    await create("1", "n0");
    await create("2");
    await saveData("3");
    await create("4");
    await saveData("5");
    expect(await ids()).toEqual(["1", "2", "4"]);
    await expect(readBackup(store, "staging", "latest")).rejects.toThrow("has no backup of stack staging");
    await expect(readBackup(store, "prod", "3")).rejects.toThrow("stack prod has no backup 3");
  });

  test("names a wrong password", async () => {
    await expect(listBackups(storeWith({ password: "another password" }), "prod")).rejects.toThrow(
      /exit status 12\n.*wrong password.*\nNext: set backup.password/s,
    );
  });

  test("opens an SFTP backend only with its pinned host key", async () => {
    const server = await startBackupServer("sftp", "127.0.0.1");
    const other = await startBackupServer("sftp", "127.0.0.1");
    onTestFinished(async () => void (await Promise.all([server.close(), other.close()])));
    const open = (changes: object) =>
      storeWith({ repository: server.repository, env: {}, ...server.ssh, ...changes }).repository("stack");
    await open({}).prepare();
    expect(readdirSync(join(server.directory, "stack"))).toContain("config");
    for (const [changes, reason] of [
      [{ hostKey: other.ssh?.hostKey }, "Host key verification failed"],
      [{ key: other.ssh?.key }, "Permission denied"],
    ] as const) {
      // restic can exit before it has relayed the message of ssh. Every attempt must fail, and one must give the reason.
      let message = "";
      for (let attempt = 0; attempt < 10 && !message.includes(reason); attempt++) {
        message = await open(changes).exists().then(String, String);
        expect(message).toContain("unable to start the sftp session");
      }
      expect(message).toContain(reason);
    }
  });

  test("cannot be opened with the password that another owner's servers have", async () => {
    const password = store.repository("owner-Org2").env.RESTIC_PASSWORD ?? "";
    for (const name of ["stack", owner]) {
      const repository = storeWith({}).repository(name);
      Object.assign(repository.env, { RESTIC_PASSWORD: password });
      await expect(repository.exists()).rejects.toThrow("wrong password");
    }
  });

  test("keeps the latest backup of each network, and the data of a backup in progress", async () => {
    await prune(store, "prod", await planPrune(store, "prod"));
    expect(await ids()).toEqual(["1", "4"]);
    const left = JSON.parse(await store.repository(owner).run(["snapshots", "--json"])) as {
      tags: string[];
    }[];
    expect(left.map(({ tags }) => tags.find((tag) => tag.startsWith("backup:")))).toEqual([
      "backup:1",
      "backup:4",
      "backup:5",
    ]);
  });

  test("never prefers a partial backup to a complete one, and deletes it after the next complete one", async () => {
    await create("3p");
    await create("4p");
    expect((await readBackup(store, "prod", "latest")).manifest.id).toBe("4");
    expect((await planPrune(store, "prod")).removed.map(({ id }) => id)).toEqual(["3p"]);
  });

  test("finds damage in a block file that has changed since the last verified snapshot", async () => {
    const repository = store.repository("shared");
    await repository.prepare();
    const chain = extended(newChain("etcdraft"), 11);
    const directory = join(folder, "0/chains/ch");
    mkdirSync(directory, { recursive: true });
    const isVerified = async (damaged: number[], earlier?: string) => {
      for (const file of [0, 1, 2, 3])
        writeFileSync(
          join(directory, `blockfile_00000${file}`),
          damagedFile(chain.slice(3 * file, 3 * file + 3), ...damaged),
        );
      const printed = await repository.run(["backup", "--json", "--quiet", "0"], { cwd: folder });
      const snapshot = { repository: "shared", id: JSON.parse(printed).snapshot_id, bytes: 1, services: [] };
      const previous = earlier && { snapshots: [{ ...snapshot, id: earlier, isVerified: true }] };
      const stage = { method: "one member", services: [], stopping: [], fallbacks: [] } as const;
      const evidence = { store, blocks: [], previous: (previous || undefined) as Manifest | undefined };
      const [copy] = await soundCopy(evidence, stage, [snapshot], () => expect.unreachable());
      return typeof copy === "object" && copy.isVerified ? copy.id : undefined;
    };
    const sound = await isVerified([]);
    expect(sound).toBeDefined();
    expect(await isVerified([4], sound)).toBeUndefined();
    // The earlier snapshot may have been pruned.
    expect(await isVerified([4], "0".repeat(64))).toBeUndefined();
  });

  test.each([
    { given: "small", otherBytes: 1 },
    { given: "large", otherBytes: 40 * 1024 ** 2 },
  ])("reads some files of a $given directory", async ({ given, otherBytes }) => {
    const repository = store.repository("shared");
    await repository.prepare();
    mkdirSync(join(folder, given, "store"), { recursive: true });
    for (const [name, content] of Object.entries({ a: "one", b: Buffer.alloc(otherBytes), c: "two" }))
      writeFileSync(join(folder, given, "store", name), content);
    const printed = await repository.run(["backup", "--json", "--quiet", given], { cwd: folder });
    const files = await savedFiles(repository, JSON.parse(printed).snapshot_id);
    const [directory, a, c] = ["", "/a", "/c"].map((name) => `/${given}/store${name}`) as [
      string,
      string,
      string,
    ];
    const read = await Array.fromAsync(files.readEach(directory, [a, c]));
    expect(read.map(String)).toEqual([`${a},one`, `${c},two`]);
    await expect(Array.fromAsync(files.readEach("/missing", [a]))).rejects.toThrow("restic dump failed");
  });

  test("removes the lock of a killed command", async () => {
    const repository = store.repository(owner);
    const holder = spawn("restic", ["backup", "--stdin"], { env: { ...process.env, ...repository.env } });
    const locks = async () => (await repository.run(["list", "locks", "--no-lock"])).trim();
    await vi.waitFor(async () => expect(await locks()).not.toBe(""), { timeout: 60_000 });
    await repository.prepare();
    expect(await locks()).not.toBe("");
    holder.kill("SIGKILL");
    await once(holder, "exit");
    await repository.prepare();
    expect(await locks()).toBe("");
  });

  test("reports damaged data and a missing snapshot", async () => {
    const { manifest } = await readBackup(store, "prod", "latest");
    expect(await verifyBackup(store, manifest, "data")).toEqual([]);
    const data = join(backend.directory, owner, "data");
    const packs = readdirSync(data, { recursive: true }).map((name) => join(data, String(name)));
    for (const pack of packs.filter((path) => statSync(path).size > 50_000)) truncateSync(pack, 50_000);
    backend.signal("SIGHUP");
    expect(await verifyBackup(store, manifest, "structure")).toEqual([
      expect.stringContaining("restic check failed"),
    ]);
    const [damaged = expect.unreachable()] = manifest.snapshots;
    expect(await damageOf(store, manifest, damaged)).toContain("restic check failed");
    expect(await damageOf(store, manifest, { ...damaged, id: await saveData("9") })).toBeUndefined();
    rmSync(join(backend.directory, owner, "snapshots", manifest.snapshots[0]?.id ?? ""));
    backend.signal("SIGHUP");
    expect(await verifyBackup(store, manifest, "structure")).toEqual([
      expect.stringContaining("lacks the data of peer0"),
    ]);
    await expect(prune(store, "prod", await planPrune(store, "prod"))).rejects.toThrow("nothing was deleted");
  });
});

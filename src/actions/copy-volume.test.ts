import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assert, expect, onTestFinished, test, vi } from "vitest";
import type { CopiedVolume } from "./copy-volume.js";
import { copyVolume } from "./copy-volume.js";

/** Returns two directories as volumes. `before` runs before each script in the target. */
function volumes(server: string, before: (script: string) => void = () => {}) {
  const root = mkdtempSync(join(tmpdir(), "copy "));
  const progress = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => {
    progress.mockRestore();
    rmSync(root, { recursive: true });
  });
  const sh = (script: string, input?: Buffer) => execFileSync("sh", ["-euc", script], { cwd: root, input });
  sh(
    "mkdir -p a/chains a/empty b/chains b/wal; echo 1 | tee a/chains/0 >b/chains/0; echo 2 >a/chains/1; echo x >b/chains/1; touch a/.clean b/wal/0",
  );
  const sent: string[] = [];
  const source: CopiedVolume = { name: "a", server: "s1", shell: async (script) => sh(`cd a; ${script}`) };
  const target: CopiedVolume = {
    name: "b",
    server,
    async shell(script, options) {
      before(script);
      sent.push(...(script.match(/(?<=gunzip.*\/\.\/)[\w./]+/) ?? []));
      return sh(`cd b; ${script}`, options?.stdin as Buffer);
    },
  };
  return { source, target, sh, sent };
}

test.each(["s1", "s2"])(
  "a copy to %s that is killed before any of its scripts converges, and sends no file twice",
  async (server) => {
    for (let scripts = 0, isDone = false; !isDone; scripts++) {
      let left = scripts;
      const { source, target, sh, sent } = volumes(server, () => assert(left-- !== 0, "killed"));
      isDone = await copyVolume(source, target, "delete").then(
        () => true,
        () => false,
      );
      if (!isDone) {
        sh("test -e b/wal/0; grep -q x b/chains/1");
        await copyVolume(source, target, "delete");
      }
      sh("diff -r a b");
      expect(sent.sort()).toEqual(server === "s1" ? [] : [".clean", "chains/1"]);
    }
  },
  60_000,
);

test("the previous data is kept on request, once", async () => {
  const { source, target, sh } = volumes("s2");
  for (const _ of [1, 2]) await copyVolume(source, target, "keep");
  expect(String(sh("cat b/.replaced-*/chains/1 b/chains/1"))).toBe("x\n2\n");
});

test("a copy that differs from the original replaces nothing", async () => {
  const { source, target, sh } = volumes(
    "s2",
    (script) => script.includes("df -Pk") && sh("echo 3 >a/chains/1"),
  );
  await expect(copyVolume(source, target, "delete")).rejects.toThrow("checksum of the copy differs");
  expect(String(sh("cat b/chains/1"))).toBe("x\n");
});

test.each([
  "-r 644 1 0:0 ./../etc/passwd",
  "-r 644 1 0:0 ./a;reboot",
  "-r 644 1 0:0 /etc/passwd",
  "lr 777 1 0:0 ./link",
])("the entry %s in the source's listing is rejected", async (line) => {
  const { source, target } = volumes("s2", () => expect.unreachable());
  await expect(
    copyVolume({ ...source, shell: async () => Buffer.from(line) }, target, "keep"),
  ).rejects.toThrow("unexpected name");
});

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { checkedOutCommit } from "./git.js";
import { run } from "./process.js";

const committed = `git init -q; echo ignored >.gitignore; touch file; git add .
  git -c user.name=a -c user.email=a@example.com commit -qm a; git rev-parse HEAD`;

test.each([
  { tree: "no repository", script: ":", dirty: undefined },
  { tree: "no commit", script: "git init -q", dirty: undefined },
  { tree: "an ignored file", script: `${committed}; touch ignored`, dirty: false },
  { tree: "an edit", script: `${committed}; echo a >file`, dirty: true },
  {
    tree: "a new file",
    script: `${committed}; git config status.showUntrackedFiles no; touch new`,
    dirty: true,
  },
])("a directory with $tree is dirty: $dirty", async ({ script, dirty }) => {
  const cwd = mkdtempSync(join(tmpdir(), "consortium-git-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  vi.stubEnv("GIT_CEILING_DIRECTORIES", tmpdir());
  const commit = (await run(["sh", "-ec", script], { cwd })).trim();
  expect(await checkedOutCommit(cwd)).toEqual(dirty === undefined ? undefined : { commit, dirty });
});

import { tryRun } from "./process.js";

/**
 * Returns the commit that a directory's repository has checked out, and whether it has changes or files that Git does not
 * ignore. Undefined without Git, a repository or a commit.
 */
export async function checkedOutCommit(
  cwd: string,
): Promise<{ readonly commit: string; readonly dirty: boolean } | undefined> {
  const { code, stdout } = await tryRun(
    ["git", "--no-optional-locks", "status", "--porcelain=v2", "--branch", "--untracked-files=normal"],
    { cwd, timeoutSeconds: 30 },
  );
  const commit = /^# branch\.oid ([0-9a-f]+)$/m.exec(stdout)?.[1];
  return code === 0 && commit ? { commit, dirty: /^[^#\n]/m.test(stdout) } : undefined;
}

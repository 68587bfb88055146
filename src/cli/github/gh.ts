/** Writes the workflows' comments and issues with the GitHub CLI. Each function throws a UsageError if it fails. */
import { UsageError } from "../../operations/errors.js";
import { lastLines, tryRun } from "../../runtime/process.js";

/** A GitHub repository and its access token. */
export interface Repository {
  /** Its URL in the REST API, e.g. `https://api.github.com/repos/OWNER/NAME`. */
  readonly url: string;
  readonly token: string;
}

/** Writes a comment, or edits the comment from an earlier run that starts with the same marker. */
export async function writeComment(repository: Repository, issue: number, marker: string, body: string) {
  const id = await findMarked(repository, `issues/${issue}/comments`, marker, "id");
  if (id) await write(repository, "PATCH", `issues/comments/${id}`, { body });
  else await write(repository, "POST", `issues/${issue}/comments`, { body });
  return id ? "edited" : "created";
}

/** Opens an issue, or edits the open one with the same marker. */
export async function writeIssue(
  repository: Repository,
  marker: string,
  issue: { readonly title: string; readonly body: string },
) {
  const number = await findMarked(repository, "issues?state=open", marker, "number");
  if (number) await write(repository, "PATCH", `issues/${number}`, issue);
  else await write(repository, "POST", "issues", issue);
  return number ? "edited" : "created";
}

/** Closes the open issue with this marker, giving the reason. */
export async function closeIssue(repository: Repository, marker: string, reason: string) {
  const number = await findMarked(repository, "issues?state=open", marker, "number");
  if (!number) return "none open";
  await write(repository, "POST", `issues/${number}/comments`, { body: reason });
  await write(repository, "PATCH", `issues/${number}`, { state: "closed" });
  return "closed";
}

/** Finds only entries written by a workflow, because a user may quote the marker. */
async function findMarked(repository: Repository, path: string, marker: string, key: "id" | "number") {
  const filter = `.[] | select(.user.type == "Bot" and (.body // "" | startswith(${JSON.stringify(marker)}))).${key}`;
  return /^\d+/.exec(await gh(repository, path, ["--paginate", "--jq", filter]))?.[0];
}

function write(repository: Repository, method: "POST" | "PATCH", path: string, fields: object) {
  return gh(repository, path, ["--method", method, "--input", "-"], JSON.stringify(fields));
}

async function gh({ url, token }: Repository, path: string, options: readonly string[], stdin = "") {
  const { code, stdout, stderr } = await tryRun(["gh", "api", `${url}/${path}`, ...options], {
    // The second variable is for hosts other than github.com.
    env: { GH_TOKEN: token, GH_ENTERPRISE_TOKEN: token },
    stdin,
    timeoutSeconds: 120,
  });
  if (code === 0) return stdout;
  throw new UsageError(
    `gh api ${path} failed: ${lastLines(stderr, 1).trim()}. Check that the runner has the GitHub CLI, and that the job ` +
      "has the required permission: pull-requests: write for comments, or issues: write for issues",
  );
}

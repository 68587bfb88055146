import { acceptedIn } from "../../actions/risks.js";
import { stackSchema } from "../../config/schema.js";
import { readStackFile } from "../../config/stack-file.js";

/**
 * Returns the reason why a workflow must not tear down a stack, or undefined if it may. Only stacks with `data: delete`
 * qualify, and outside the trial tier only with the acceptance that their destroy needs.
 */
export function teardownRefusal(stack: string, file: string, folder?: string): string | undefined {
  const { raw, findings } = readStackFile(file, folder);
  const [mistake] = findings;
  if (mistake) return `${mistake.path}: ${mistake.message}; ${mistake.remedy}`;
  const data = stackSchema.shape.data.safeParse(raw.data);
  if (data.success && data.data === "delete")
    return raw.tier === "trial" || acceptedIn(stack).includes("data-loss")
      ? undefined
      : `${file}: outside the trial tier, a destroy deletes ledgers only with an acceptance. In teardown.yml, enter data-loss as the input accept. For pull requests, set the repository variable PULL_REQUEST_ACCEPT to data-loss`;
  const found = raw.data === undefined ? "not set, which means keep" : JSON.stringify(raw.data);
  return `${file}: consortium:data is ${found}. This workflow tears down only stacks with data: delete. To tear down this stack manually, see docs/guides/teardown.md`;
}

/** The checks of `pulumi destroy`. It does not run the program, so they have the settings of the last update. */

import { dirname } from "node:path";
import { readProject } from "../../config/pulumi/project.js";
import { readStackFile, type StackFile } from "../../config/stack-file.js";
import type { TeardownSpec } from "../../state/deployment.js";
import type { AcceptedFor, Action } from "../action.js";
import { acceptance } from "../risks.js";

export interface DataCheckSpec extends Pick<TeardownSpec, "stack" | "data"> {
  /** The network's name, which acceptances use, if it is not that of the Pulumi stack. */
  readonly label?: string | undefined;
  /** The stack file, relative to the program's directory. */
  readonly file: string;
  /** `consortium:data` in that file at the last update. Absent if the setting came from elsewhere, such as a program. */
  readonly written?: unknown;
  /** The applied tier. Release 0.3.0 did not store it. */
  readonly tier?: string;
  /** Like `written`, for `consortium:tier`. */
  readonly writtenTier?: unknown;
}

/** Checks that the network is in the trial tier, both as it is deployed and as its file says now. */
function isTrial({ tier, writtenTier }: DataCheckSpec, raw: StackFile["raw"]): boolean {
  if (raw.tier === "trial") return (tier ?? "trial") === "trial";
  return tier === "trial" && raw.tier === writtenTier;
}

/** Returns why a destroy must not apply `data: delete`. */
function deletionRefusal(spec: DataCheckSpec, acceptedFor: AcceptedFor): string[] {
  const { stack, label = stack, file, written } = spec;
  // `stackConfigDir` may be outside the project.
  const { raw } = readStackFile(file, readProject(dirname(file))?.folder ?? ".");
  const isChanged = raw.data !== "delete" && raw.data !== written;
  if (isChanged && Object.keys(raw).length > 0)
    return [
      `${file} keeps the data, but the last update had data: delete. No volume or key was deleted.`,
      `To keep the data, apply the setting first: pulumi up --stack ${stack}`,
      "To delete it permanently, set consortium:data to delete, and run the destroy again.",
    ];
  if (acceptedFor(label).includes("data-loss")) return [];
  const remedy = `To delete the data permanently, run the destroy again with ${acceptance(label, "data-loss")}`;
  if (isChanged)
    return [
      `${file} is missing or has no settings, so it is unknown whether the data may still be deleted. No volume or key was deleted.`,
      `Restore the file. After pulumi stack rename, first rename the stack back to ${stack}.`,
      remedy,
    ];
  if (isTrial(spec, raw)) return [];
  return [
    `stack ${stack} has data: delete, and outside the trial tier a destroy deletes ledgers only with an acceptance. No volume or key was deleted.`,
    `To keep the data, set consortium:data to keep, and run pulumi up --stack ${stack}`,
    remedy,
  ];
}

/** Runs before a destroy deletes a key or a volume, also if no update has reached the {@link destroyCheck}. */
export const dataCheck: Action<DataCheckSpec> = {
  async run(spec, _secrets, _previous, acceptedFor) {
    const refusal = spec.data === "keep" ? [] : deletionRefusal(spec, acceptedFor);
    if (refusal.length > 0) throw new Error(refusal.join("\n"));
  },
};

/**
 * Runs before a destroy deletes anything else. Without a preview, Pulumi reports a protected resource only after it has
 * deleted the containers. A deletion cannot tell whether the destroy has `--exclude-protected`, so both need the acceptance.
 */
export const destroyCheck: Action<DataCheckSpec> = {
  async run(spec, secrets, previous, acceptedFor) {
    const { stack, label = stack, data } = spec;
    if (data === "delete") return dataCheck.run(spec, secrets, previous, acceptedFor);
    if (acceptedFor(label).includes("outage")) return;
    throw new Error(
      [
        `stack ${stack} has data: keep, so a destroy stops its network only with an acceptance. No service was stopped.`,
        `To remove the services, and keep the ledgers and keys: ${acceptance(label, "outage")} pulumi destroy --exclude-protected --stack ${stack}`,
        "To remove only some resources, or to delete the data too, see docs/guides/teardown.md",
      ].join("\n"),
    );
  },
};

import { readStackFile } from "../../config/stack-file.js";
import type { TeardownSpec } from "../../state/deployment.js";
import type { Action } from "../action.js";
import { acceptance, acceptedIn } from "../risks.js";

export interface DataCheckSpec extends Pick<TeardownSpec, "stack" | "data"> {
  /** The stack file, relative to the program's directory. */
  readonly file: string;
  /** `consortium:data` in that file at the last update. Absent if the setting came from elsewhere, such as a program. */
  readonly written?: unknown;
}

/**
 * Runs in `pulumi destroy`, before it deletes a key or a volume. A destroy does not run the program, so it would apply
 * the `data: delete` of the last update although the stack file no longer has it.
 */
export const dataCheck: Action<DataCheckSpec> = {
  async run({ stack, file, data, written }) {
    const { raw } = readStackFile(file);
    if (data === "keep" || raw.data === "delete" || raw.data === written) return;
    if (Object.keys(raw).length === 0) {
      if (acceptedIn(stack).includes("data-loss")) return;
      throw new Error(
        [
          `${file} is missing or has no settings, so it is unknown whether the data may still be deleted. No volume or key was deleted.`,
          `Restore the file. After pulumi stack rename, first rename the stack back to ${stack}.`,
          `To delete the data permanently, run the destroy again with ${acceptance(stack, "data-loss")}`,
        ].join("\n"),
      );
    }
    throw new Error(
      [
        `${file} keeps the data, but the last update had data: delete. No volume or key was deleted.`,
        `To keep the data, apply the setting first: pulumi up --stack ${stack}`,
        "To delete it permanently, set consortium:data to delete, and run the destroy again.",
      ].join("\n"),
    );
  },
};

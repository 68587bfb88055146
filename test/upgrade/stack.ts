import { checkoutPath } from "../../src/runtime/checkout.js";
import { SimulatedStack } from "../support/simulated/stack.js";

/**
 * Has `VERSION/NAME.yaml`, a stack file, and `VERSION/NAME.json.br`, the decrypted state that this release created from it.
 * Its keys have never been on a server. `VERSION/NAME/` has the other files of the project, if it needs any.
 */
export const fixtures = checkoutPath("test/upgrade/fixtures");

/** Creates an empty stack with the fixtures' passphrase. @param date of its clock */
export function fixtureStack(date: string): Promise<SimulatedStack> {
  return SimulatedStack.create("upgrade", {
    PULUMI_CONFIG_PASSPHRASE: "fixture",
    PULUMI_CONFIG_PASSPHRASE_FILE: "",
    PULUMI_SKIP_CHECKPOINTS: "true",
    CONSORTIUM_TEST_DATE: date,
    NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --require "${checkoutPath("test/upgrade/clock.cjs")}"`,
  });
}

import { ownResources } from "../../state/component.js";
import { networkIdUrn } from "../stored-names.js";
import { specIn } from "./step-input.js";
import type { StoredResource } from "./stored-resource.js";

/** Returns the spec and last successful output of every instance of a step (such as `formed`) in the Pulumi state. */
export function storedSteps<Spec>(
  state: readonly Partial<Pick<StoredResource, "outputs">>[],
  step: string,
): { readonly spec: Spec; readonly stdout: string }[] {
  return state.flatMap(({ outputs }) => {
    const spec = String(outputs?.create).endsWith(` ${step}`) ? specIn(outputs) : undefined;
    return spec === undefined
      ? []
      : [{ spec: JSON.parse(spec) as Spec, stdout: String(outputs?.stdout ?? "") }];
  });
}

/** Returns the random network ID in a state, or undefined if none was created. */
export function networkIdIn(state: readonly Partial<StoredResource>[]): string | undefined {
  const id = ownResources(state).find(
    ({ type, urn = "" }) => type === "random:index/randomId:RandomId" && networkIdUrn.test(urn),
  );
  const hex = id?.outputs?.hex;
  return typeof hex === "string" ? hex : undefined;
}

/** The result of a step that can wait for other owners. Such a step succeeds, and runs again in the next update. */
export interface Waiting {
  /** One line for each thing that it waits for. Absent if the step is complete. */
  readonly waiting?: readonly string[];
}

/** Returns what a step waits for, given its output. */
export function waitingIn(stdout: unknown): Waiting["waiting"] {
  const isWaiting = typeof stdout === "string" && stdout.startsWith("{") && stdout.includes('"waiting":[');
  return isWaiting ? (JSON.parse(stdout) as Waiting).waiting : undefined;
}

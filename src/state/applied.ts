/** Reads what the provider's resources and the Commands have applied. `recover server` and `restore` delete such resources. */

import { ownResources } from "./component.js";
import type { State } from "./records.js";
import { networkIdUrn } from "./stored-names.js";

/** A resource's last successful create or update. */
export interface AppliedResource<Spec, Result> {
  readonly name: string;
  readonly spec: Spec;
  readonly result: Result;
}

/** The result of a resource that can wait for other owners. It succeeds, and is updated again by the next `up`. */
export interface Waiting {
  /** One line for each thing that it waits for. Absent if it is complete. */
  readonly waiting?: readonly string[];
}

const commandType = "command:local:Command";

/** Checks whether a resource runs an action, in the provider or as a Command. */
export function runsAction({ type = "", outputs }: State[number]): boolean {
  return type === commandType || (type.startsWith("consortium:") && outputs?.applied !== undefined);
}

/** Returns the resources of a type such as `gate:Ready`, with their specs and results. */
export function appliedResources<Spec, Result = Waiting>(
  state: State,
  type: string,
): AppliedResource<Spec, Result>[] {
  return state
    .filter((one) => one.type === `consortium:${type}` && !one.delete)
    .map(({ urn = "", outputs }) => ({
      name: urn.split("::").at(-1) ?? "",
      spec: JSON.parse(String(outputs?.applied)),
      result: outputs?.result as Result,
    }));
}

/** Returns only the specs of {@link appliedResources}. */
export function appliedSpecs<Spec>(state: State, type: string): Spec[] {
  return appliedResources<Spec>(state, type).map(({ spec }) => spec);
}

/** Returns the one of {@link appliedResources} that has this name. */
export function appliedResource<Spec, Result = Waiting>(
  state: State,
  type: string,
  name: string,
): AppliedResource<Spec, Result> | undefined {
  return appliedResources<Spec, Result>(
    state.filter(({ urn }) => urn?.endsWith(`::${name}`)),
    type,
  )[0];
}

/** Returns what a resource waits for. */
export function waitingIn({ outputs }: State[number]): Waiting["waiting"] {
  return (outputs?.result as Waiting | undefined)?.waiting;
}

/** Returns the command line of an action. The state stores it, so it names an export of this package, not a path. */
export const actionCommand = (action: string) => `node -e "import('consortium/action')" ${action}`;

/** Checks whether a resource is a Command whose deletion runs this action. */
export function deletesWith(action: string, { outputs }: State[number]): boolean {
  return outputs?.delete === actionCommand(action);
}

/** Returns the specs of the Commands whose deletion runs this action. They must have no secrets. */
export function commandSpecs<Spec>(state: State, action: string): Spec[] {
  return state
    .filter((one) => deletesWith(action, one))
    .map(({ outputs }) => JSON.parse(String(outputs?.stdin)).spec);
}

/** Returns the random network ID in a state, or undefined if none was created. */
export function networkIdIn(state: State): string | undefined {
  const id = ownResources(state).find(
    ({ type, urn = "" }) => type === "random:index/randomId:RandomId" && networkIdUrn.test(urn),
  );
  const hex = id?.outputs?.hex;
  return typeof hex === "string" ? hex : undefined;
}

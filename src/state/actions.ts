/** What the state stores of an action: a resource of this package's provider, or a Command. */

/** The result of an action that can wait for other owners. It succeeds, and is updated again by the next `up`. */
export interface Waiting {
  /** One line for each thing that it waits for. Absent if it is complete. */
  readonly waiting?: readonly string[];
}

/** An action's last successful run. */
export interface StoredAction<Spec, Result = Waiting> {
  readonly name: string;
  readonly spec: Spec;
  readonly result: Result;
  /** Set if `recover server` has removed its resource, so that the next update runs it again. */
  readonly isForgotten?: true;
}

/** Returns what an action with these outputs waits for. */
export function waitingIn(outputs: Readonly<Record<string, unknown>> | undefined): Waiting["waiting"] {
  return (outputs?.result as Waiting | undefined)?.waiting;
}

/** Returns the command line of an action. The state stores it, so it names an export of this package, not a path. */
export const actionCommand = (action: string) => `node -e "import('consortium/action')" ${action}`;

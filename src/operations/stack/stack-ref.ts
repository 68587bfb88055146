import { acceptedIn } from "../../actions/risks.js";
import type { StateExport } from "../../state/export.js";
import type { SettingsSources } from "./project.js";
import type { StateCache } from "./state-cache.js";

/** A stack, its settings and the project directory in which Pulumi runs. */
export interface StackRef extends SettingsSources {
  /** Name for the Pulumi CLI; may include organisation and project. */
  readonly stack: string;
  /** The unqualified stack name, used as a label on containers and volumes. */
  readonly label: string;
  readonly folder: string;
  /** `file`, if the operator has named it. Every update then needs it too. */
  readonly configFile?: string;
  /** Set if the network is a component of the user's own program, whose other resources commands leave alone. */
  readonly component?: true;
  /** The URNs that updates skip, because they need an unreachable server. */
  readonly excluded?: readonly string[];
  /** The value of `CONSORTIUM_ACCEPT` for Pulumi. Default: the operator's. */
  readonly acceptance?: string;
  /** The state that all reads share; see `withSharedState`. */
  readonly state?: Promise<StateExport>;
  /** The export that `withSharedState` has started. It fails if the secrets cannot be decrypted. */
  readonly decrypted?: Promise<StateExport>;
  /** Without it, each read starts Pulumi. */
  readonly cache?: StateCache;
  /** Set if the stack file alone was used to find the settings, because the state could not be read. */
  readonly isResolvedWithoutState?: true;
}

/** Returns a stack whose updates also accept these risks. @param network the name in the plan */
export function accepting(stackRef: StackRef, network: string, ids: readonly string[]): StackRef {
  const all = new Set([...acceptedIn(network, stackRef.acceptance), ...ids]);
  return { ...stackRef, acceptance: `${network}:${[...all].join(",")}` };
}

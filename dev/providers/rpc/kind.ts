import type { Change } from "./diff.js";
import type { Fields } from "./fields.js";
import type { Props } from "./values.js";

/** The context of an operation on one resource. */
export interface Operation {
  readonly urn: string;
  /** Logical name of the resource, for messages. */
  readonly name: string;
  /** Aborted when the user cancels the run or the resource's custom timeout expires. */
  readonly signal: AbortSignal;
  /** Logs a line for the resource. Never pass a secret. */
  readonly log: (severity: "info" | "warning" | "error", text: string) => void;
}

/** The result of a create operation. */
export interface Created {
  readonly id: string;
  /** Computed outputs only. Inputs are added to the outputs automatically. */
  readonly outputs: Props;
}

/** An input validation failure. */
export interface InputFailure {
  readonly property: string;
  readonly reason: string;
}

/** A resource's recorded state, with secrets unwrapped. */
export interface Recorded {
  readonly id: string;
  readonly inputs: Props;
  readonly outputs: Props;
}

/** A resource type: its schema, diff rules and operations. Inputs and outputs have secrets unwrapped. */
export interface Kind {
  /** Required inputs. */
  readonly required: readonly string[];
  /** Supported optional inputs. */
  readonly optional: readonly string[];
  /** Unsupported inputs of the official schema, with the reason. */
  readonly refused?: Readonly<Record<string, string>>;
  /** Outputs that are always secret. */
  readonly secretOutputs?: readonly string[];
  /** Outputs that are known only after creation. */
  readonly computed: readonly string[];
  /** Computed outputs that an update may change. Default: none. */
  readonly computedByUpdate?: readonly string[];
  /** Whether an unset `name` is generated from the logical name. */
  readonly autonamed?: true;
  /** Whether a replacement must delete the old resource first. */
  readonly deleteBeforeReplace?: true;
  /** Whether a change to this input forces a replacement. */
  readonly replaces: (key: string) => boolean;
  /** Inputs that are unordered lists; see `DiffRules`. */
  readonly sets?: readonly string[];
  /** Normalises recorded inputs to the form in which the official provider reads them back; see `DiffRules`. */
  readonly asRead?: (recorded: Props) => Props;
  /** Inputs that are compared with the output of the same name, which may include server defaults. Ignored if unset. */
  readonly readBack?: readonly string[];
  /** Inputs that never cause a diff. */
  readonly ignored?: readonly string[];
  /** Output values for unset inputs. */
  readonly defaults?: Props;
  /** Performs validation beyond missing and unsupported inputs. Values may be unknown. */
  check?(inputs: Fields): InputFailure[];
  /** Returns changes that the inputs do not show, e.g. a certificate that is due for renewal. */
  drift?(recorded: Recorded, news: Props, now: Date): Change[];
  /** Throws the error that a create or update would throw. Called during a preview, only if all inputs are known. */
  preview?(inputs: Fields): Promise<void>;
  create(operation: Operation, inputs: Fields): Promise<Created>;
  /** Reads the live resource, or returns undefined if it was deleted. If omitted, the recorded state is returned. */
  read?(operation: Operation, recorded: Recorded): Promise<{ inputs: Props; outputs: Props } | undefined>;
  /** Updates the resource in place and returns computed outputs. If omitted, only the Pulumi state changes. */
  update?(operation: Operation, recorded: Recorded, news: Fields): Promise<Props>;
  /** Deletes the resource, and succeeds if it is already missing. If omitted, only the Pulumi state changes. */
  delete?(operation: Operation, recorded: Recorded): Promise<void>;
}

/** An instance of a provider, either a stack's default provider or an explicit provider resource. */
export interface ProviderInstance {
  /** Resource types by token, e.g. `docker:index/container:Container`. */
  readonly kinds: Readonly<Record<string, Kind>>;
  /** Validates the configuration before any operation. */
  checkConfig?(config: Fields): InputFailure[];
  /** Whether a change to this key selects a different target, which replaces all resources. */
  replacesConfig?: (key: string) => boolean;
  /** Returns the part of the configuration that can cause a diff. Default: all of it. */
  effective?(config: Props): Props;
  configure?(config: Fields): void;
  /** Releases the instance's resources. Called once. */
  close?(): void;
}

/** A provider plugin: one Pulumi Registry package and its resources. */
export interface ProviderPackage {
  readonly name: string;
  /** The version of the SDK whose schema is served. */
  readonly version: string;
  instance(): ProviderInstance;
}

/** A resource was created but failed to initialise. The engine records it, and the next run updates it. */
export class InitError extends Error {
  readonly created: Created;
  constructor(created: Created, reason: string) {
    super(reason);
    this.name = "InitError";
    this.created = created;
  }
}

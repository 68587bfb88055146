/** The three ways to run an action: as a resource of this package's provider, in a hook, and as a Command. */

import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { asCommand } from "../actions/records/audit.js";
import type { ActionName, ResourceType, ResultOf, SecretsOf, SpecOf } from "../actions/registry.js";
import { loadAction } from "../actions/registry.js";
import { acceptedIn } from "../actions/risks.js";
import { sanitizeLines } from "../runtime/sanitize.js";
import { inScope, type Scope } from "../runtime/scope.js";
import { messageOf } from "../runtime/ssh/errors.js";
import type { Waiting } from "../state/actions.js";
import { actionCommand } from "../state/actions.js";
import { appliedJson } from "../state/applied.js";
import { keepLoginsUntil, withHookLogins } from "./hook-logins.js";
import { resolvedValue, withoutDependency } from "./outputs.js";

/** A value whose parts may be outputs, at any depth. */
export type Inputs<T> =
  | pulumi.OutputInstance<Inputs<T>>
  | Promise<Inputs<T>>
  | (T extends object
      ? { readonly [Key in keyof T]: Inputs<T[Key]> | (undefined extends T[Key] ? undefined : never) }
      : T);

/** An action with its input. */
export interface ActionArgs<Name extends ActionName> {
  readonly action: Name;
  readonly spec: Inputs<SpecOf<Name>>;
  /** Keys and passwords. */
  readonly secrets?: Inputs<SecretsOf<Name>> | undefined;
}

/** Any of these actions with its input. */
export type ActionCall<Names extends ActionName = ActionName> = { [Name in Names]: ActionArgs<Name> }[Names];

/** The check for a stale state and a wrong clock. One is enough for all resources, because a program deploys only one consortium. */
let stateCheck: { readonly run: () => Promise<void>; readonly hook: pulumi.ResourceHook } | undefined;

/** Sets or replaces that check. It runs at most once, before the next change. */
export function setStateCheck(check: () => Promise<void>): void {
  let checked: Promise<void> | undefined;
  const run = () => (checked ??= check());
  stateCheck = {
    run,
    hook: stateCheck?.hook ?? new pulumi.ResourceHook("current-state", beforeChange),
  };
}

/** @throws Error if the state is stale */
export async function requireCurrentState(): Promise<void> {
  await stateCheck?.run();
}

let hasChanged = false;
let changeListener: (() => Promise<void>) | undefined;

async function beforeChange(): Promise<void> {
  await requireCurrentState();
  hasChanged = true;
  await changeListener?.();
}

/** Runs `listener` before each further change of a resource with that check, and now if one has changed already. */
export async function whenChanging(listener: () => Promise<void>): Promise<void> {
  changeListener = listener;
  if (hasChanged) await listener();
}

/** Adds the check for a stale state to a resource's hooks. */
export function withStateCheck(hooks: pulumi.ResourceHookBinding = {}): pulumi.ResourceHookBinding {
  const first = stateCheck ? [stateCheck.hook] : [];
  return {
    ...hooks,
    beforeCreate: [...first, ...(hooks.beforeCreate ?? [])],
    beforeUpdate: [...first, ...(hooks.beforeUpdate ?? [])],
  };
}

/** Their specs grow with the square of the number of servers. As JSON, they take a fraction of the state and the time. */
const opaqueTypes: readonly ResourceType[] = ["gate:Preflight", "gate:ClusterPreflight"];

/**
 * A resource of this package's provider. Its action runs when it is created, when its input differs from that of the last
 * successful run, and while it waits for other owners. Deleting it changes nothing on the network.
 */
export class ActionResource<Type extends ResourceType = ResourceType> extends pulumi.CustomResource {
  /** Unknown until the action has succeeded. Undefined if `--target` skips its creation. */
  declare readonly result: pulumi.OutputInstance<ResultOf<Type> | undefined>;
  declare private readonly applied: pulumi.Output<string | undefined>;

  constructor(name: string, { action, spec, secrets }: ActionArgs<Type>, opts: pulumi.CustomResourceOptions) {
    const isOpaque = opaqueTypes.includes(action);
    const properties = {
      spec: isOpaque ? pulumi.jsonStringify(spec) : spec,
      secrets: secrets && pulumi.secret(pulumi.jsonStringify(secrets)),
      result: undefined,
      applied: undefined,
    };
    super(`consortium:${action}`, name, properties, {
      ...opts,
      hideDiffs: [...(opts.hideDiffs ?? []), "applied", ...(isOpaque ? ["spec"] : [])],
      hooks: withStateCheck(opts.hooks),
    });
    keepLoginsUntil(withoutDependency(this.urn));
  }

  /** The spec of the last successful run, as JSON. */
  get appliedJson(): pulumi.Output<string | undefined> {
    return this.applied.apply((output) => output && appliedJson(output));
  }
}

/** The options of a resource that is never updated, whatever its input. */
export const runsOnce = { ignoreChanges: ["spec", "secrets"] };

/** Logs a warning for each thing that a resource waits for. */
export function reportWaiting(subject: string, result: pulumi.OutputInstance<Waiting | undefined>): void {
  result.apply((known) => {
    for (const line of known?.waiting ?? []) void pulumi.log.warn(sanitizeLines(`${subject}: ${line}`));
  });
}

const log: Scope["log"] = (level, text) =>
  void (level === "warning" ? pulumi.log.warn(text) : pulumi.log.info(text, undefined, undefined, true));

/** Runs an action now, in this process. Nothing is stored in the state. @throws Error with the action's message */
export async function runAction<Name extends ActionName>({
  action,
  spec,
  secrets,
}: ActionArgs<Name>): Promise<ResultOf<Name>> {
  const input = JSON.parse(await resolvedValue(pulumi.jsonStringify({ spec, secrets: secrets ?? {} })));
  const { run } = await loadAction(action);
  return (await runInHook(() => run(input.spec, input.secrets, undefined, acceptedIn))) as ResultOf<Name>;
}

/** Runs work on the network as {@link runAction} does. @throws Error with its message, sanitised */
export async function runInHook<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await withHookLogins((ssh, signal) =>
      inScope({ signal, ssh, log }, () => asCommand("pulumi up", work)),
    );
  } catch (error) {
    throw new Error(sanitizeLines(messageOf(error)));
  }
}

/** {@link runAction} for an action whose result is not needed. */
export async function runCheck(call: ActionCall): Promise<void> {
  await runAction(call as ActionArgs<ActionName>);
}

/**
 * Registers a Command, which is needed where a deletion runs an action.
 * @param args.action runs at the deletion, with the input of the last update
 */
export function commandOnDelete<Name extends ActionName>(
  name: string,
  {
    action,
    spec,
    secrets,
    ...args
  }: Pick<ActionArgs<Name>, "action" | "spec"> & {
    readonly secrets?: object | undefined;
  } & command.local.CommandArgs,
  opts: pulumi.CustomResourceOptions,
): command.local.Command {
  const stdin = pulumi.jsonStringify({ spec, secrets: secrets && pulumi.secret(secrets) });
  return new command.local.Command(
    name,
    { delete: actionCommand(action), stdin, addPreviousOutputInEnv: false, logging: "stderr", ...args },
    { ...opts, hideDiffs: ["stdin"] },
  );
}

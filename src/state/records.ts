/**
 * The status: what is deployed and what has ever been, as one `pulumi.Stash` for each subject. A record holds no secret
 * and depends on no server, so it survives `recover server` and `restore`, which delete the resources of lost servers.
 */
import type { z } from "zod";
import { ownResources } from "./component.js";

/** The resources of a Pulumi state, as the program or `pulumi stack export` reports them. */
export type State = readonly {
  readonly urn?: string;
  readonly type?: string;
  /** Set if its replacement exists and its deletion is pending. */
  readonly delete?: boolean;
  readonly outputs?: Readonly<Record<string, unknown>>;
}[];

/** A state whose status cannot be read. The message has the remedy. */
export class StatusError extends Error {}

/** The record of the state's format. Release 0.2.0 has format 6. To raise it, follow the upgrade policy in CONTRIBUTING.md. */
export const formatRecord = { name: "status-format", input: { format: 6 } } as const;

/** The last commit that handles each earlier format. Format 0 has no {@link formatRecord}. */
const lastCommits = ["3b87ab20", "cbb5acf8", "ee88d609", "7c58baf0", "6194277d", "2fd696b0"];

/** The records of one kind of subject. */
export interface RecordKind<Value> {
  /** Part of the records' resource names. */
  readonly name: string;
  readonly schema: z.ZodType<Value>;
}

/** Returns a record's resource name, e.g. `mychannel-channel-status`. */
export const recordName = (kind: RecordKind<unknown>, subject: string) => `${subject}-${kind.name}-status`;

/** Returns the error for a record that cannot be used. */
export const damaged = (name: string, problem: string) =>
  new StatusError(
    `the record ${name} in the state is ${problem}, so changes cannot be validated. Undo the edit of the state: pulumi stack import --file EARLIER_EXPORT`,
  );

/** Checks whether a resource is the preflight of servers or of a cluster. */
export const isPreflight = ({ type = "" }: State[number]) => /^consortium:gate:\w*Preflight$/.test(type);

function stashesIn(state: State): Map<string, unknown> {
  const stashes = ownResources(state).filter(({ type }) => type === "pulumi:index:Stash");
  return new Map(stashes.map(({ urn = "", outputs }) => [urn.split("::").at(-1) ?? "", outputs?.input]));
}

/**
 * Checks that this version of the package can read a state. A state that has not changed a server yet always passes.
 * @param subject the state's name in the error, e.g. `backup 20260101T000000Z`
 * @throws StatusError
 */
export function requireFormat(state: State, subject: string): void {
  const { format } = Object(stashesIn(state).get(formatRecord.name));
  const supported = formatRecord.input.format;
  if (format === supported) return;
  // An update runs these actions only after it has stored the format.
  if (
    format === undefined &&
    state.some((one) => isPreflight(one) || one.type === "consortium:index:Revision")
  )
    throw damaged(formatRecord.name, "missing");
  const deployed = /(consortium\/step'\)"|steps\/run\.mjs) (revision|preflight|cluster-preflight)$/;
  if (
    format === undefined &&
    !ownResources(state).some(({ outputs }) => deployed.test(String(outputs?.create)))
  )
    return;
  const commit = lastCommits[format ?? 0];
  throw new StatusError(
    commit
      ? `${subject} is older than format ${supported} and cannot be upgraded. Nothing was changed. Use commit ${commit} of consortium, the last one that handles it`
      : `${subject} has format ${Number(format)}, but this version of consortium reads only format ${supported}. Nothing was changed. Install the version that wrote it`,
  );
}

/**
 * Returns the records of one kind, by subject.
 * @param required the subjects that must have a record
 * @throws StatusError if a record is invalid or missing
 */
export function readRecords<Value>(
  state: State,
  kind: RecordKind<Value>,
  required: readonly string[] = [],
): ReadonlyMap<string, Value> {
  const suffix = recordName(kind, "");
  const records = new Map<string, Value>();
  for (const [name, input] of stashesIn(state)) {
    if (!name.endsWith(suffix)) continue;
    const parsed = kind.schema.safeParse(input);
    if (!parsed.success) throw damaged(name, `invalid at "${parsed.error.issues[0]?.path.join(".")}"`);
    records.set(name.slice(0, -suffix.length), parsed.data);
  }
  const missing = required.find((subject) => !records.has(subject));
  if (missing !== undefined) throw damaged(recordName(kind, missing), "missing");
  return records;
}

/**
 * The status: what is deployed and what has ever been, as one `pulumi.Stash` for each subject. A record holds no secret
 * and depends on no server, so it survives `recover server` and `restore`, which delete the resources of lost servers.
 */
import type { z } from "zod";

/** A state whose status cannot be read. The message has the remedy. */
export class StatusError extends Error {}

/** The record of the state's format. Raise it, and extend `upgrade.ts`, whenever a record or an action changes. */
export const formatRecord = { name: "status-format", input: { format: 7 } } as const;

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

/** Name of a random value that is not a key. */
export const secretEnvSalt = "secret-env-salt";

import type { Plan } from "../topology/model/plan.js";
import { certs } from "./fabric/certs.js";
import { init } from "./fabric/init.js";
import { fabricVerbs } from "./fabric/kind.js";
import { migrate } from "./fabric/migrate.js";
import { recoverQuorum } from "./fabric/recover-quorum.js";
import { sdk } from "./fabric/sdk.js";
import { verify } from "./fabric/verify.js";
import { fiscoVerbs } from "./fisco/kind.js";
import type { KindVerbs, QuorumClients } from "./kind.js";
import type { StackPlace } from "./place.js";
import type { SiteVerb } from "./site.js";
import type { Verb } from "./verb.js";
import { wefePackage } from "./wefe/wefe-package.js";

/** Each network type's hooks for the generic commands. Its own commands are listed below. */
export const kindVerbs: readonly KindVerbs[] = [fabricVerbs, fiscoVerbs];

/** Network-specific commands that create or complete a stack file. */
export const writingVerbs: readonly Verb[] = [init, wefePackage, certs];

/** Network-specific commands that act as a client application. */
export const provingVerbs: readonly Verb[] = [verify, sdk];

/** Network-specific commands that change the whole network. */
export const changingVerbs: readonly SiteVerb[] = [migrate, recoverQuorum];

/**
 * Reads the client certificates that quorum members require from the stack outputs.
 * @throws UsageError when they are required and cannot be read
 */
export async function clientsOf(plan: Plan, place: StackPlace): Promise<QuorumClients> {
  const found = await Promise.all(kindVerbs.map((kind) => kind.clients?.(plan, place)));
  return Object.assign({}, ...found);
}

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

/** What each kind of network adds to the verbs; its own verbs are listed below. */
export const kindVerbs: readonly KindVerbs[] = [fabricVerbs, fiscoVerbs];

/** Verbs of kinds of networks that write or complete a stack file. */
export const writingVerbs: readonly Verb[] = [init, wefePackage, certs];

/** Verbs of kinds of networks that use a network as applications do. */
export const provingVerbs: readonly Verb[] = [verify, sdk];

/** Verbs of kinds of networks that change a network as a whole. */
export const changingVerbs: readonly SiteVerb[] = [migrate, recoverQuorum];

/**
 * Client certificates for members of quorums that require one, from the stack's outputs.
 * @throws UsageError when they are needed and cannot be read
 */
export async function clientsOf(plan: Plan, place: StackPlace): Promise<QuorumClients> {
  const found = await Promise.all(kindVerbs.map((kind) => kind.clients?.(plan, place)));
  return Object.assign({}, ...found);
}

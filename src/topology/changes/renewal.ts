/** Decides whether certificates are due, and whether repeating the last update would change anything else. */

import { summarize } from "../../protocols/formats/certificate-summary.js";
import type { Digests } from "../../state/settings.js";
import type { Status } from "../../state/status.js";
import type { MirrorCa } from "../plan/context.js";
import type { ResolvedImage } from "../plan/images/catalogue.js";
import type { Plan } from "../plan/model/plan.js";
import { compareUpdate, type Update } from "./summary/compare.js";
import { predictSummary } from "./summary/predict.js";
import type { UpdateConditions } from "./update-conditions.js";

/** What an update has read from the project, apart from its settings and its secrets. */
export interface UpdateInputs {
  /** The version of this package. */
  readonly version: string;
  readonly images: readonly ResolvedImage[];
  readonly mirrorCa?: MirrorCa | undefined;
  /** The checksums of the sources that the stack builds, by image name. */
  readonly sources: Digests;
  /** Whether images are pulled with credentials. */
  readonly hasLogin: boolean;
}

/** Returns the inputs of the last update that passed the preflight. */
export const appliedInputs = ({ settings }: Status) => settings?.inputs as UpdateInputs | undefined;

/** The deployed plan, and the circumstances in which its update is repeated. */
export interface Repetition extends Pick<Update, "exporter" | "previous" | "conditions"> {
  readonly plan: Plan;
}

function updateOf(repetition: Repetition): Update {
  const { previous } = repetition;
  return {
    images: [],
    sources: previous.settings?.fingerprints?.sources ?? {},
    hasLogin: false,
    ...appliedInputs(previous),
    ...repetition,
    settings: previous.settings?.settings,
    machineNames: [...previous.machines.keys()],
  };
}

/** Returns the names of the leaf certificates that are due, and whose CAs can sign. */
export function dueCertificates(repetition: Repetition): readonly string[] {
  const { previous, conditions } = repetition;
  return compareUpdate(updateOf(repetition)).renewed.filter((name) => {
    const pem = previous.keyResources.get(`${name}-cert`)?.certificate;
    return !pem || !conditions.unavailable.includes(summarize(pem).issuer);
  });
}

/** Returns a line for each change that the last update has left undone, such as `restart peer0.org1.example.com`. */
export function undoneChanges(repetition: Repetition): string[] {
  const beforeAnyExpiry: UpdateConditions = { ...repetition.conditions, now: new Date(0) };
  const { summary } = predictSummary(updateOf({ ...repetition, conditions: beforeAnyExpiry }), []);
  // A transaction that waits for other owners may never get its signatures.
  const ledger = repetition.previous.waiting.length > 0 ? [] : (["ledger"] as const);
  return (["source", "machine", "create", "restart", "remove", ...ledger] as const).flatMap(
    (label) => summary[label]?.map((line) => `${label} ${line}`) ?? [],
  );
}

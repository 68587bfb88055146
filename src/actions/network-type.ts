import type { Finding } from "../config/findings.js";
import type { Status } from "../state/status.js";
import type { HeightsByService } from "../topology/health/heights.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { PlannedService, ReadyCheck } from "../topology/plan/model/service.js";
import type { Actions } from "./action.js";
import type { Facts } from "./preflight/facts.js";
import type { PreflightRow } from "./preflight/report.js";
import type { PreflightSpec } from "./specs.js";

/** The result of checking a stack's external signers. */
export interface SignerCheck {
  /** One error for each signer that failed, with the name of its organisation. */
  readonly findings: readonly (Finding & { readonly organization: string })[];
  /** The common names of the CAs and admins whose keys cannot sign now. */
  readonly unavailable: readonly string[];
}

/** A command that starts services. */
export interface Start {
  readonly plan: Plan;
  /** The IDs of the risks that the operator has accepted. */
  readonly accepted: readonly string[];
}

/** The actions and checks of a network type. */
export interface NetworkActions {
  readonly actions: Actions;
  /** Runs this type's preflight checks, in addition to the common ones. */
  preflight?(spec: PreflightSpec, facts: Facts): readonly PreflightRow[];
  /**
   * Runs before a command starts services.
   * @param recorded the block heights that were recorded at hibernation
   * @throws Error when starting the services with their current data would harm the network
   */
  checkStart?(start: Start, services: readonly PlannedService[], recorded: HeightsByService): Promise<void>;
  /** Like {@link checkStart}, but it may change servers, so it does not run in a dry run. */
  prepareStart?(start: Start, services: readonly PlannedService[], recorded: HeightsByService): Promise<void>;
  /** Checks that the external signers can sign what an update of this state needs. Undefined if there are none. */
  checkSigners?(plan: Plan, status: Status): Promise<SignerCheck | undefined>;
  /**
   * Returns shell code that removes the files which a stack has uploaded to a server, if there are any.
   * @param root prefix of every path: "" on a server, a temporary directory in tests
   */
  removeUploads?(stack: string, root: string): string;
  /** Default readiness checks by role, for services outside a quorum that have no checks in the plan. */
  readonly checks?: Readonly<Record<string, (service: PlannedService) => readonly ReadyCheck[]>>;
}

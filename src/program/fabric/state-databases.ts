import * as pulumi from "@pulumi/pulumi";
import type { Heights, StateDatabaseCheckSpec } from "../../actions/fabric/ledger/state-database-check.js";
import { serverOf } from "../../actions/gates/member.js";
import type { Status } from "../../state/status.js";
import {
  databaseChanges,
  databaseJoins,
  deployedDatabase,
  type LedgerCheck,
  plannedDatabase,
} from "../../topology/fabric/changes/state-database.js";
import { material } from "../../topology/fabric/plan/material.js";
import type { PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { runAction } from "../action.js";
import type { UpdateInputs } from "../network-type.js";
import { defined } from "../outputs.js";
import { failRun } from "../run-error.js";
import { adminLocation, fabricNode } from "./locations.js";
import type { OwnOrganization } from "./organization.js";

/** A peer that does not answer for this long is down. */
const deadlineSeconds = 30;

/**
 * Keeps a peer from getting a state database that would not have a committed write. Applications write during the update,
 * so each ledger is read in three stages, each from where the previous one ended.
 */
export class StateDatabases {
  readonly #plan: PlanWithFabric;
  readonly #previous: Status;
  readonly #organizations: readonly OwnOrganization[];
  readonly #isRecovery: boolean;
  readonly #checks: readonly LedgerCheck[];
  readonly #checked = new Map<LedgerCheck, Heights>();

  constructor(
    plan: PlanWithFabric,
    { previous, mode }: UpdateInputs,
    organizations: readonly OwnOrganization[],
  ) {
    this.#plan = plan;
    this.#previous = previous;
    this.#organizations = organizations;
    this.#isRecovery = mode.operation !== undefined || previous.forgottenServers.length > 0;
    const changes = mode.operation ? [] : databaseChanges(plan, previous);
    // The update that completes `recover server` may also have a new edit, which is no part of the recovery.
    this.#checks = this.#isRecovery
      ? changes.filter(({ isResumed }) => !isResumed)
      : [...changes, ...databaseJoins(plan, previous)];
  }

  /** Reads the whole ledgers, before anything changes. @throws pulumi.RunError */
  async beforeUpdate(): Promise<void> {
    await this.#run(this.#checks, "update");
  }

  /** Reads a peer's blocks since the previous stage. @throws pulumi.RunError */
  async checkPeer(peer: string, stage: "stop" | "sync"): Promise<void> {
    const own = this.#checks.filter((one) => one.peer === peer && one.replay === "rebuild");
    await this.#run(own, stage);
  }

  /** Returns what a channel's record stores for its peers. A recovery leaves a change to the next update's check. */
  recorded(peers: readonly string[]) {
    const databaseOf = (peer: string) =>
      this.#isRecovery
        ? deployedDatabase(this.#plan, this.#previous, peer)
        : plannedDatabase(this.#plan, peer);
    return Object.fromEntries(
      peers.map((peer) => [peer, defined(databaseOf(peer), `the database of ${peer}`)]),
    );
  }

  async #run(checks: readonly LedgerCheck[], stage: StateDatabaseCheckSpec["stage"]): Promise<void> {
    if (pulumi.runtime.isDryRun()) return;
    await Promise.all(checks.map((check) => this.#read(check, stage))).catch(failRun);
  }

  async #read(check: LedgerCheck, stage: StateDatabaseCheckSpec["stage"]): Promise<void> {
    const plan = this.#plan;
    const ownerOf = (peer: string) =>
      defined(
        this.#organizations.find(({ planned }) => planned.peers.includes(peer)),
        `the organisation of ${peer}`,
      );
    const { planned, pki } = ownerOf(check.peer);
    const service = defined(
      plan.services.find(({ name }) => name === check.peer),
      check.peer,
    );
    const file = (name: string) => defined(pki.material.get(name), name);
    const heights = await runAction({
      action: "state-database-check",
      spec: {
        ...check,
        adminContext: {
          ...adminLocation(plan, planned, pki, ""),
          server: serverOf(plan, service),
          deadlineSeconds,
        },
        node: fabricNode(service),
        setting: `fabric.organizations.${ownerOf(check.subject).planned.name}.stateDatabase`,
        checked: this.#checked.get(check) ?? {},
        stage,
      },
      secrets: {
        adminCert: file(material.certificate(check.peer)),
        adminKey: file(material.key(check.peer)),
      },
    });
    this.#checked.set(check, heights);
  }
}

import { desiredDefinition, withSequence } from "../../../protocols/fabric/definition.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { scaled } from "../../../runtime/limits.js";
import { Deadline, poll, pollUntil } from "../../../runtime/poll.js";
import { logProgress } from "../../../runtime/scope.js";
import { messageOf } from "../../../runtime/ssh/errors.js";
import type { ChaincodeDefinition } from "../../../topology/fabric/state/specs.js";
import type { Action } from "../../action.js";
import { retryableFailures } from "../failures.js";
import { OrganizationClient } from "../organization-client.js";
import { callOf } from "../peers.js";
import type { ReleaseSpec, ReleasingOrganization, Secrets } from "../specs.js";
import { type Target, targetsIn } from "../targets.js";
import { releaseAction } from "./actions.js";
import { approve, queryApproved, queryCommitted, usesPackage } from "./lifecycle.js";
import { registrationProblem } from "./registration.js";

/** The admin of each organisation, by MSP ID. */
type Admins = Readonly<Record<string, Secrets>>;

/** The package of a completed release, and the sequence of the definition under which it serves once that is committed. */
export interface Released {
  readonly packageId: string;
  readonly sequence: number | undefined;
}

/** A server that listens registers at once. A JVM may still be loading its contracts. */
const registrationSeconds = scaled(20);

/** How long a check may fail to reach the chaincode. The organisation cannot endorse during this time. */
const checkSeconds = scaled(10);

/**
 * Precedes the approvals of a chaincode. Its servers must register. If only the build changes, the organisations then
 * switch to it one at a time, and all return to the previous build if one fails the `check`.
 */
export const releaseChaincode: Action<ReleaseSpec, Admins, Released> = {
  async run(spec, admins, previous) {
    const { channel, chaincode, packageId } = spec;
    const present = spec.organizations.filter(({ isAbsent }) => !isAbsent);
    const members = present.map((organization) => new Member(spec, organization, admins));
    const observed = await Promise.all(
      members.map(async (member) => {
        const { definition, ...state } = await member.observe();
        const served = previous?.sequence === definition.sequence ? previous.packageId : undefined;
        return { member, definition, ...releaseAction({ ...state, packageId, served }) };
      }),
    );
    const pending = observed.filter(({ action }) => action !== "nothing");
    await Promise.all(pending.map(({ member }) => member.requireRegistration()));
    const switched: (() => Promise<void>)[] = [];
    try {
      for (const decision of pending) {
        if (decision.action !== "switch") continue;
        const { member, definition, from } = decision;
        switched.push(() => member.switchTo(definition, from));
        await member.switchTo(definition, packageId);
        await member.requireCheck();
      }
    } catch (error) {
      const failures = (await Promise.allSettled(switched.map((back) => back()))).flatMap((one) =>
        one.status === "rejected" ? messageOf(one.reason) : [],
      );
      const outcome =
        failures.length === 0
          ? [`The previous build of ${chaincode.name} is approved again in ${channel}.`]
          : [
              `The previous build of ${chaincode.name} could not be approved again in ${channel}:`,
              ...failures,
            ];
      throw new Error([messageOf(error), ...outcome, revertHint].join("\n"));
    }
    return { packageId, sequence: observed[0]?.definition.sequence };
  },
};

const revertHint = "Next: correct or revert the chaincode, and run pulumi up";

/** One organisation's part in a release. Each request gets its own connections and timeout. */
class Member {
  readonly #spec: ReleaseSpec;
  readonly #organization: ReleasingOrganization;
  readonly #admins: Admins;
  readonly #peers: readonly Target[];
  readonly #first: Target;

  constructor(spec: ReleaseSpec, organization: ReleasingOrganization, admins: Admins) {
    this.#spec = spec;
    this.#organization = organization;
    this.#admins = admins;
    this.#peers = targetsIn({ ...organization.adminContext.organization, peers: organization.peers });
    const [first] = this.#peers;
    if (!first) throw new Error(`${this.#name} has no peer in channel ${spec.channel}`);
    this.#first = first;
  }

  get #name() {
    return this.#organization.adminContext.organization.name;
  }

  /** Reads the committed definition, and the package that the organisation has approved for the desired one. */
  observe() {
    const { channel, chaincode } = this.#spec;
    return this.#as(this.#organization, async (client) => {
      const committed = await queryCommitted(client, this.#first, channel, chaincode.name);
      const definition = withSequence(chaincode, committed);
      const desired = desiredDefinition(definition);
      const approval = await queryApproved(client, this.#first, channel, definition);
      return {
        definition,
        isUnchanged: committed?.sequence === desired.sequence && committed.content === desired.content,
        approved: typeof approval === "object" ? approval.packageId : undefined,
      };
    });
  }

  /** @throws Error unless each of its chaincode servers registers */
  requireRegistration(): Promise<unknown> {
    const { packageId } = this.#spec;
    return withRuntime((runtime) =>
      Promise.all(
        this.#organization.servers.map(async (server) => {
          const problem = await poll(
            { pauseMs: 1000 },
            () => registrationProblem(server, packageId, runtime),
            (found, elapsedMs) => found === undefined || elapsedMs > registrationSeconds * 1000,
          );
          if (problem === undefined) return;
          const log = await (await runtime.to(server)).lastLines().catch(() => "");
          const title = `no peer can use ${server.name}, so this build was not approved: ${problem}`;
          throw new Error([title, log.trimEnd(), revertHint].filter(Boolean).join("\n"));
        }),
      ),
    );
  }

  /** Approves a package for the committed definition, and waits until all of its peers use it. */
  switchTo(definition: ChaincodeDefinition, packageId: string): Promise<void> {
    const { channel } = this.#spec;
    const { name } = definition;
    logProgress(`${this.#name} switches to ${packageId}`);
    return this.#as(this.#organization, async (client) => {
      await pollUntil(client.deadline, `the approval of ${name}`, async () => {
        const approval = await queryApproved(client, this.#first, channel, definition);
        if (typeof approval === "object" && approval.packageId === packageId) return { done: true };
        const refused = await approve(client, this.#first, channel, definition, packageId);
        if (refused && !retryableFailures.includes(refused.failure))
          throw client.error(`approving ${name}`, refused.reason);
        return { observed: refused?.reason ?? "the approval is not visible yet" };
      });
      for (const target of this.#peers)
        await pollUntil(client.deadline, `${target.node.name} to use ${packageId}`, async () =>
          (await usesPackage(client, target, channel, { name, packageId }))
            ? { done: true }
            : { observed: "it uses another package" },
        );
    });
  }

  /** Calls `check` on its peers. The response is not compared, because the other peers may run another build. */
  async requireCheck(): Promise<void> {
    const { channel, chaincode, check, organizations, caller } = this.#spec;
    if (!check) return;
    const checker = organizations.find(({ adminContext }) => adminContext.organization.name === caller);
    const call = callOf(channel, chaincode.name, check);
    await this.#as(checker ?? this.#organization, async (client) => {
      for (const target of this.#peers) {
        const deadline = new Deadline(checkSeconds);
        const response = await poll(
          { pauseMs: 500 },
          () => client.query(target, call),
          (one) => "payload" in one || !one.failure.endsWith("unreachable") || deadline.left === 0,
        );
        // The commit action calls `init` afterwards. This build may be the fix for an `init` that has failed.
        if ("payload" in response || response.failure === "not-initialized") continue;
        throw new Error(
          `the new build of ${chaincode.name} fails its check ${check.function} on ${target.node.name}: ${response.reason}`,
        );
      }
    });
  }

  #as<T>(
    { adminContext }: ReleasingOrganization,
    work: (client: OrganizationClient) => Promise<T>,
  ): Promise<T> {
    const admin = this.#admins[adminContext.organization.mspId];
    if (!admin) throw new Error(`the action lacks the admin of ${adminContext.organization.name}`);
    return OrganizationClient.use(adminContext, admin, work);
  }
}

import { once } from "node:events";
import { chmodSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import * as pulumi from "@pulumi/pulumi";
import { allowed, type DeletionSpec, deletionSocket } from "../../actions/gates/deletion.js";
import { publishUpdate } from "../../actions/running-update.js";
import type { GateMember } from "../../actions/specs.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { commandOnDelete } from "../action.js";
import type { QuorumHost } from "../deployment-target.js";
import type { Mode } from "../mode.js";
import { resolvedValue } from "../outputs.js";
import { failRun } from "../run-error.js";
import type { WithTeardown } from "../teardown.js";
import type { MemberUpdate, Workload } from "./member.js";

/** Throws unless the quorum member can be deleted now. Receives the member's last applied settings. */
type Check = (member: GateMember) => Promise<void>;

/**
 * Runs a check before the engine deletes a quorum member for any reason: a changed input, `--replace`, a provider diff,
 * or removal from the stack.
 *
 * A `beforeDelete` hook would break plain `pulumi destroy`. Instead, each member has a Command resource that depends on
 * the member's id. The engine deletes that resource first, and its delete command calls back into this program.
 */
export class DeletionGuard {
  readonly #quorum: string;
  readonly #mode: Mode;
  /** The network ID. It resolves only after this program has started listening for deletion requests. */
  readonly #network: pulumi.Output<string>;
  readonly #phases = new Map<string, "waiting" | "updating" | "done">();

  constructor(quorum: string, { network, mode }: Pick<QuorumHost, "network" | "mode">, check: Check) {
    this.#mode = mode;
    this.#quorum = quorum;
    this.#network = network.id.apply(async (id) => {
      if (pulumi.runtime.isDryRun() || !pulumi.runtime.hasEngine()) return id;
      // A new network has had no ID when the update began.
      if (!listeners.has(id)) publishUpdate(id, mode.runner);
      await serveDeletions(id, quorum, async (member) => {
        const phase = this.#phases.get(member.name);
        if (phase === "waiting")
          throw new Error(
            `${member.name} was not deleted, because that would bypass the rolling update of ${quorum}. The deletion was caused by the replacement of a resource that ${member.name} depends on`,
          );
        // Skip the check once the member is updated: a later request comes only from the replacement of the guard
        // itself, or from `pulumi destroy --run-program`.
        if (phase !== "done") await check(member);
      });
      return id;
    });
  }

  /**
   * Creates a member with its guard.
   * @param args.after the gates that must pass before the member is updated
   * @param args.firstCheck runs after these gates, whether or not the member is then deleted
   */
  protect(
    member: GateMember,
    args: Pick<MemberUpdate, "after"> &
      Pick<DeletionSpec, "partnerCheck"> & {
        readonly parent: pulumi.Resource;
        readonly withTeardown: WithTeardown;
        readonly firstCheck: (() => Promise<void>) | undefined;
      },
    create: (after: MemberUpdate["after"]) => Workload,
  ): Workload {
    this.#phases.set(member.name, "waiting");
    const running = create(
      args.after.then(async (gates) => {
        if (this.#mode.skipsNodes) return gates;
        await resolvedValue(
          pulumi.all([this.#network, ...gates.map((gate) => pulumi.output(gate).apply(({ urn }) => urn))]),
        );
        await args.firstCheck?.().catch(failRun);
        this.#phases.set(member.name, "updating");
        return gates;
      }),
    );
    running.resource.urn.apply(() => this.#phases.set(member.name, "done"));
    const name = `${member.name}-quorum-check`;
    commandOnDelete(
      name,
      {
        action: "request-deletion",
        spec: { network: this.#network, quorum: this.#quorum, member, partnerCheck: args.partnerCheck },
        triggers: [running.id],
      },
      {
        parent: args.parent,
        dependsOn: [running.resource],
        deleteBeforeReplace: true,
        replaceOnChanges: ["triggers"],
        // In a destroy, the guard has nothing to check but the partners.
        ...(args.partnerCheck ? {} : args.withTeardown),
      },
    );
    return running;
  }
}

/** Deletion checks by network id, then by quorum. This process listens on one socket per network. */
const listeners = new Map<string, Promise<Map<string, Check>>>();

/** Serves deletion requests for a quorum. If a whole quorum was removed from the stack, its deletions are allowed. */
export async function serveDeletions(network: string, quorum: string, check: Check): Promise<void> {
  const listener = listeners.get(network) ?? listen(network);
  listeners.set(network, listener);
  (await listener).set(quorum, check);
}

async function listen(network: string): Promise<Map<string, Check>> {
  const checks = new Map<string, Check>();
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    const chunks: Buffer[] = [];
    socket.on("error", () => {}).on("data", (chunk: Buffer) => chunks.push(chunk));
    socket.on("end", async () => {
      try {
        const { quorum, member } = JSON.parse(Buffer.concat(chunks).toString()) as DeletionSpec;
        await checks.get(quorum)?.(member);
        socket.end(allowed);
      } catch (error) {
        socket.end(messageOf(error));
      }
    });
  });
  const path = deletionSocket(network);
  const remove = () => rmSync(path, { force: true });
  remove();
  process.once("exit", remove);
  await once(server.listen(path).unref(), "listening");
  chmodSync(path, 0o600);
  return checks;
}

import type * as pulumi from "@pulumi/pulumi";
import { deadlineSeconds, gateMember } from "../../actions/gates/member.js";
import type { QuorumCheckSpec } from "../../actions/gates/quorum-check.js";
import type { GateMember } from "../../actions/specs.js";
import type { TlsClient } from "../../actions/tls-over.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import { runAction, runCheck } from "../action.js";
import type { NetworkIdentity } from "../network-identity.js";
import type { Member } from "./member.js";

/** The inputs of a quorum's gates, and the checks that its hooks run. */
export class QuorumChecks {
  /** The quorum with its members' specifications. A gate with this input reruns if any member changes. */
  readonly specified;
  /** The quorum without them, except where a member gets a new key. */
  readonly unspecified;
  readonly secrets: { readonly secrets?: { readonly client: pulumi.Input<TlsClient> } };

  /** @param client the certificate for members that require one. Secret */
  constructor(
    quorum: PlannedQuorum,
    members: readonly Member[],
    network: NetworkIdentity,
    client: pulumi.Input<TlsClient> | undefined,
  ) {
    this.specified = {
      stack: network.stack,
      network: network.id,
      name: quorum.name,
      kind: quorum.kind,
      members: members.map(({ service, server, spec }) => ({ ...gateMember(service, server), spec })),
      deadlineSeconds,
      ...(quorum.minInSync === undefined ? {} : { minInSync: quorum.minInSync }),
      ...(quorum.shared && { shared: true as const }),
    };
    this.unspecified = {
      ...this.specified,
      members: this.specified.members.map(({ spec, ...member }) =>
        member.rekeyed ? { ...member, spec } : member,
      ),
    };
    this.secrets = client === undefined ? {} : { secrets: { client } };
  }

  /** Runs the ready gate's check before a lost container or volume is recreated. @returns the stopped members */
  async beforeCreation(): Promise<readonly string[]> {
    const spec = { quorum: this.specified, scope: "creations" } as const;
    return (await runAction({ action: "gate:Ready", spec, ...this.secrets })).stopped ?? [];
  }

  /** @throws Error if all members would start empty, and the operator has not accepted that */
  requireData(): Promise<void> {
    return runCheck({ action: "empty-start-check", spec: { quorum: this.unspecified } });
  }

  /** @throws Error unless the quorum and these channels can do without this member */
  requireMayStop(
    member: GateMember,
    options: Pick<QuorumCheckSpec, "precaution" | "channels">,
  ): Promise<void> {
    const spec = { member, quorum: this.unspecified, ...options };
    return runCheck({ action: "quorum-check", spec, ...this.secrets });
  }

  /** @throws Error unless the others can accept this member's new key */
  requireMayRekey(member: string): Promise<void> {
    return runCheck({ action: "rekey-check", spec: { member, quorum: this.unspecified }, ...this.secrets });
  }

  /** @throws Error unless all members become healthy */
  requireHealthy(): Promise<void> {
    return runCheck({ action: "health-check", spec: { quorum: this.unspecified }, ...this.secrets });
  }
}

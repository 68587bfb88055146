/** The part of `certs publish` that concerns the deployed Fabric CAs. One that fails does not affect another. */

import { compareRevocations, ForeignCrlError } from "../../actions/fabric/ca/revocations.js";
import {
  type CaServerSecrets,
  type CaServerSpec,
  connectCa,
  openCa,
} from "../../actions/fabric/ca/server.js";
import { serverOf } from "../../actions/gates/member.js";
import { failFast } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import { hasPendingOperations } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import { storedClientCa } from "../../topology/fabric/changes/pki/fabric-ca.js";
import type { FabricCaRevocation, PlanWithFabric } from "../../topology/fabric/plan/types.js";
import { withFabricCaRevocations } from "../../topology/fabric/state/edits.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import { storedCas } from "../../topology/fabric/state/signing-keys.js";
import { StateLockedError } from "../errors.js";
import { cliCommand } from "../operation.js";
import type { StackRef } from "../stack/stack-ref.js";
import { editState, exportDecrypted } from "../stack/state.js";
import { onOneLine } from "../text/lines.js";

/** What a Fabric CA has revoked. */
export interface ObservedCa {
  readonly spec: CaServerSpec;
  readonly secrets: CaServerSecrets;
  /** The revocations that the state lacks. */
  readonly added: readonly FabricCaRevocation[];
  /** Whether it lacks a recorded revocation, or is closed to clients. */
  readonly needsRepair: boolean;
  /** Why it could not be read or repaired, with the remedy. */
  readonly failure?: string;
}

/** Reads the revocations of each deployed Fabric CA. Without one, it does not decrypt the state. */
export async function observeCas(plan: PlanWithFabric, stackRef: StackRef): Promise<ObservedCa[]> {
  const { organizations } = plan.networks.fabric;
  if (organizations.every(({ fabricCa }) => !fabricCa)) return [];
  const status = statusIn(await exportDecrypted(stackRef));
  const observed = organizations.flatMap((organization) => {
    const service = plan.services.find(({ name }) => name === organization.fabricCa?.service);
    const { certificate, key } = storedClientCa(organization.name, status) ?? {};
    if (!service || !certificate || !key) return [];
    const spec = {
      organization: organization.name,
      certificate,
      recorded: issuedIn(status).fabricCaRevocations ?? [],
      service,
      server: serverOf(plan, service),
      tlsCas: storedCas("tlsca", organization, status)
        .flatMap(({ chain }) => chain)
        .join(""),
    };
    return observeCa({ spec, secrets: { key } }, stackRef);
  });
  return Promise.all(observed);
}

function observeCa(
  { spec, secrets }: Pick<ObservedCa, "spec" | "secrets">,
  stackRef: StackRef,
): Promise<ObservedCa> {
  return withRuntime(async (runtime) => {
    const { client, isOpen } = await connectCa(spec, secrets, runtime);
    const { added, hasLost } = await compareRevocations(client, spec);
    return { spec, secrets, added, needsRepair: hasLost || !isOpen };
  }, failFast).catch((error: unknown) => ({
    spec,
    secrets,
    added: [],
    needsRepair: false,
    failure: failureText(`the revocations of ${spec.service.name} cannot be read`, error, stackRef),
  }));
}

/** Gives a CA the revocations that it has lost. That also revokes the certificates which those clients got meanwhile. */
export async function repairCa(ca: ObservedCa, stackRef: StackRef): Promise<ObservedCa> {
  if (!ca.needsRepair) return ca;
  return openCa
    .run(ca.spec, ca.secrets, undefined, () => [])
    .then(
      () => observeCa(ca, stackRef),
      (error: unknown) => ({
        ...ca,
        failure: failureText(`${ca.spec.service.name} lacks revocations`, error, stackRef),
      }),
    );
}

function failureText(what: string, error: unknown, stackRef: StackRef): string {
  const remedy =
    error instanceof ForeignCrlError
      ? `Its files have changed, so run ${cliCommand(stackRef, "drift")}`
      : `Run ${cliCommand(stackRef, "status")}`;
  return `${what}: ${onOneLine(shortReason(error))}. ${remedy}`;
}

/** Adds revocations to the state. @throws UsageError if an update is running or was interrupted */
export function recordRevocations(stackRef: StackRef, entries: readonly FabricCaRevocation[]): Promise<void> {
  return editState(stackRef, (state) => {
    // An import would drop Pulumi's record of these operations.
    if (hasPendingOperations(state)) throw new StateLockedError();
    return withFabricCaRevocations(state, entries);
  });
}

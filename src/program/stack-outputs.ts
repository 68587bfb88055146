import * as pulumi from "@pulumi/pulumi";
import { machinesOnlyVariable } from "../state/component.js";
import { formatRecord } from "../state/records.js";
import { type FlowOutput, flowsOutput } from "../topology/plan/flows.js";
import { referencesByName } from "../topology/plan/images/catalogue.js";
import type { TlsFiles } from "../topology/plan/monitoring/types.js";
import type { DeploymentTarget } from "./deployment-target.js";
import type { DeployedNetworks, NetworkTypeOutputs } from "./network-type.js";
import { runError } from "./run-error.js";
import type { CheckedStack } from "./stack.js";

/** The outputs of a consortium, for the program that created it. */
export interface ConsortiumOutputs extends Partial<NetworkTypeOutputs> {
  /** `name → address` of the services that clients connect to. */
  readonly endpoints: Readonly<Record<string, string>>;
  /** `name → host:port` for clients outside the cluster. If this is set, `endpoints` holds in-cluster addresses. */
  readonly outside?: NonNullable<DeploymentTarget["outside"]>;
  /** The CA, certificate and key with which Prometheus scrapes the exporters. Secret. */
  readonly monitoringClient?: pulumi.Output<TlsFiles>;
  /** Expiry date by certificate, ISO 8601. */
  readonly certificates: pulumi.Output<Readonly<Record<string, string>>>;
  /** The connection details and credentials that CLI commands use on the running network. Secret. */
  readonly operations: pulumi.Output<unknown>;
  /** The version of each network, by network type, and the image references under `images`. */
  readonly versions: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
  /** Inbound traffic that each server's firewall must allow, in addition to SSH from the operator. */
  readonly flows: readonly FlowOutput[];
}

/** The monitoring's component. */
export interface MonitoringOutputs extends pulumi.Resource {
  /** The certificate and key with which Prometheus scrapes the exporters, as PEM. Secret. */
  readonly client: pulumi.Output<TlsFiles>;
  /** Expiry by name of the networks' certificates and of its own. */
  readonly certificates: ConsortiumOutputs["certificates"];
}

/** Returns the expiry dates of all networks' certificates. */
export function certificatesOf(deployed: DeployedNetworks): ConsortiumOutputs["certificates"] {
  return pulumi
    .all([...deployed.values()].map(({ certificates }) => certificates))
    .apply((known): Readonly<Record<string, string>> => Object.assign({}, ...known));
}

interface Deployment extends Pick<ConsortiumOutputs, "certificates"> {
  readonly target: DeploymentTarget;
  readonly deployed: DeployedNetworks;
  readonly monitoring: MonitoringOutputs | undefined;
}

export function outputsOf(
  { plan, images }: CheckedStack,
  { target, deployed, monitoring, certificates }: Deployment,
): ConsortiumOutputs {
  const all = [...deployed.values()];
  const versions = [...deployed].flatMap(([key, { version }]) => (version ? [[key, version]] : []));
  return {
    ...Object.assign({}, ...all.map(({ own }) => own)),
    endpoints: Object.assign({}, ...all.map(({ endpoints }) => endpoints)),
    ...(target.outside && { outside: target.outside }),
    ...(plan.monitoring && monitoring && { monitoringClient: monitoring.client }),
    certificates,
    operations: all.find(({ operations }) => operations)?.operations ?? pulumi.secret({ stack: plan.stack }),
    versions: { ...Object.fromEntries(versions), images: referencesByName(images) },
    flows: flowsOutput(plan.flows),
  };
}

/** Returns the outputs of an update that ends after the machines. @throws pulumi.RunError if the state has a network */
export function outputsOfMachinesOnly({ plan, previous }: CheckedStack): ConsortiumOutputs {
  const text = `${machinesOnlyVariable} is set, so this update ends after the machines. Repeat the command that needs them`;
  // Only an error keeps the engine from deleting the resources that the program does not register.
  if (previous.resources.has(formatRecord.name)) throw runError(text);
  void pulumi.log.info(text);
  const certificates = pulumi.output<Record<string, string>>({});
  const flows = flowsOutput(plan.flows);
  return { endpoints: {}, versions: {}, certificates, operations: pulumi.secret({}), flows };
}

import * as pulumi from "@pulumi/pulumi";
import resourceProto from "@pulumi/pulumi/proto/resource_pb.js";
import structProto from "google-protobuf/google/protobuf/struct_pb.js";
import { requireFormat } from "../state/format.js";
import { type Status, statusIn } from "../state/status.js";
import { runError } from "./run-error.js";

type Response = {
  readonly outputs?: Readonly<
    Record<string, { readonly type: string; readonly outputs: Record<string, unknown> }>
  >;
};

/**
 * Returns the status before this update or preview. Its secrets are in plain text, so never pass them to a resource or a
 * log.
 * @param label the stack's name in errors
 * @throws pulumi.RunError when the engine cannot read the state; StatusError if it has another format
 */
export async function readPreviousStatus(label: string): Promise<Status> {
  const organization = organizationName();
  const stack = pulumi.getStack();
  // Self-managed (DIY) backends always report the name "organization", and legacy ones reject qualified stack names.
  const stackName =
    organization === "organization" ? stack : `${organization}/${pulumi.getProject()}/${stack}`;
  const request = new resourceProto.ResourceInvokeRequest();
  request.setTok("pulumi:pulumi:readStackResourceOutputs");
  request.setArgs(structProto.Struct.fromJavaScript({ stackName }));
  // `pulumi.runtime.invoke` would resolve resource references in the outputs, and fail for those not registered yet.
  const { outputs = {} } = await new Promise<Response>((resolve, reject) => {
    const fail = (reason: string) => reject(runError(`cannot read the state of stack ${stack}: ${reason}`));
    const monitor = pulumi.runtime.getMonitor();
    if (!monitor) return fail("no connection to the Pulumi engine");
    monitor.invoke(request, (error, response) =>
      error ? fail(error.message) : resolve(unwrapSecrets(response.getReturn()?.toJavaScript()) as Response),
    );
  });
  const state = { deployment: { resources: Object.entries(outputs).map(([urn, one]) => ({ ...one, urn })) } };
  requireFormat(state, `the state of stack ${label}`);
  return statusIn(state);
}

function organizationName(): string {
  try {
    return pulumi.getOrganization();
  } catch {
    // Legacy DIY backends and Pulumi's test mocks have no organisation.
    return "organization";
  }
}

function unwrapSecrets(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(unwrapSecrets);
  if (typeof value !== "object" || value === null) return value;
  if (pulumi.runtime.isRpcSecret(value)) return unwrapSecrets(pulumi.runtime.unwrapRpcSecret(value));
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, unwrapSecrets(inner)]));
}

/**
 * Returns hooks that fail the preview if the resource would be replaced. Use them on resources whose deletion loses data.
 * @param name unique in the program, because all hooks share one registry
 */
export function refuseReplacement(name: string, previous: Status): pulumi.ResourceHookBinding {
  const refuse = (created: pulumi.ResourceHookArgs) => {
    if (previous.resources.get(created.name)?.urn === created.urn)
      throw new Error(
        `replacing ${created.name} would tear the network down. Run pulumi up without --replace for this resource`,
      );
  };
  return { beforeCreate: [new pulumi.ResourceHook(`${name}-not-replaced`, refuse, { onDryRun: true })] };
}

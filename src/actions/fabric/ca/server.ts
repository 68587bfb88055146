/** Reaches a deployed Fabric CA through its server, and opens it to clients once it has the recorded revocations. */

import { withRuntime } from "../../../runtime/create-runtime.js";
import type { HostOrPod } from "../../../runtime/pod.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { isOpenCommand, openCommand, stackLogin } from "../../../topology/fabric/plan/fabric-ca.js";
import type { PlannedService, ReadyCheck } from "../../../topology/plan/model/service.js";
import type { Action } from "../../action.js";
import { deadlineSeconds } from "../../gates/member.js";
import { waitForService } from "../../gates/probe-service.js";
import { tlsOver } from "../../tls-over.js";
import { CaClient } from "./client.js";
import { type KnownCa, repeatRevocations } from "./revocations.js";

/** A deployed Fabric CA. */
export interface CaServerSpec extends KnownCa {
  readonly service: Pick<PlannedService, "name" | "container" | "ports" | "ready">;
  readonly server: HostOrPod;
  /** The certificates that verify its TLS certificate, PEM. */
  readonly tlsCas: string;
}

export interface CaServerSecrets {
  /** The CA's private key, PEM. */
  readonly key: string;
}

/** Enrolls the stack's identity. @throws Error if the CA is unreachable, or refuses it */
export async function connectCa(
  { service, server, tlsCas }: CaServerSpec,
  { key }: CaServerSecrets,
  runtime: Runtime,
) {
  const handle = await runtime.to({ container: service.container, server });
  const { status } = await handle.state();
  if (status !== "running") throw new Error(`its container is ${status}`);
  const isOpen = (await handle.run(isOpenCommand)).stdout.trim() === "open";
  const { address = "", port = 0 } = service.ports[0] ?? {};
  const connect = async () =>
    tlsOver(await handle.dial(isOpen ? address : "127.0.0.1", port), service.name, { ca: tlsCas });
  return { handle, isOpen, client: await CaClient.enroll(connect, stackLogin(key)) };
}

/** Gives a running CA the recorded revocations that it lacks. Only then does a new or restored one listen for clients. */
export const openCa: Action<CaServerSpec, CaServerSecrets, void> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime) => {
      const { service, server } = spec;
      const { handle, isOpen, client } = await connectCa(spec, secrets, runtime);
      await repeatRevocations(client, spec);
      if (isOpen) return;
      await handle.run(openCommand);
      const { address: host = "", port = 0 } = service.ports[0] ?? {};
      const checks: ReadyCheck[] = [...(service.ready ?? []), { kind: "tcp", host, port }];
      await waitForService({ ...service, server, checks, deadlineSeconds }, runtime);
    }),
};

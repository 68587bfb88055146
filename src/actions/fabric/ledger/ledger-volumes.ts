import { platformOf } from "../../../runtime/create-runtime.js";
import type { ServiceVolume } from "../../../runtime/volume.js";
import type { PlanWithFabric } from "../../../topology/fabric/plan/types.js";
import type { PlannedService } from "../../../topology/plan/model/service.js";
import { serverOf } from "../../gates/member.js";

/** The volumes that hold a network's blocks. */
export interface LedgerVolumes {
  readonly stack: string;
  readonly orderers: readonly ServiceVolume[];
  readonly peers: readonly ServiceVolume[];
  readonly brokers: readonly ServiceVolume[];
  /** Each orderer's `host:port`, in the form in which channel configurations list consenters. */
  readonly endpoints: Readonly<Record<string, string>>;
}

/** Returns the ledger volumes of a plan. @param templateOf see {@link ServiceVolume.template} */
export function ledgerVolumes(
  plan: PlanWithFabric,
  templateOf: (service: PlannedService) => ServiceVolume["template"] = () => undefined,
): LedgerVolumes {
  const volumesOf = (role: string) =>
    plan.services
      .filter((service) => service.role === role)
      .flatMap((service) =>
        service.volumes.slice(0, 1).map(({ name, path }) => ({
          name: service.name,
          container: service.container,
          server: serverOf(plan, service),
          volume: platformOf(serverOf(plan, service)).volumeName(name),
          path,
          template: templateOf(service),
        })),
      );
  const orderers = plan.services.filter(({ role }) => role === "orderer");
  return {
    stack: plan.stack,
    orderers: volumesOf("orderer"),
    peers: volumesOf("peer"),
    brokers: volumesOf("kafka"),
    endpoints: Object.fromEntries(
      orderers.flatMap(({ name, ports }) =>
        ports.filter((port) => port.name === "grpc").map(({ address, port }) => [name, `${address}:${port}`]),
      ),
    ),
  };
}

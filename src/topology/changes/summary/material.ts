import { localAddress } from "../../../runtime/host.js";
import { operationsClient } from "../../../runtime/kubernetes/operations-port.js";
import type { Status } from "../../../state/status.js";
import { leafLifetime, networkTypes } from "../../networks.js";
import { registryMaterial } from "../../plan/images/registry.js";
import { certificateSource, type MaterialSources, mergeSources } from "../../plan/model/material.js";
import type { Plan } from "../../plan/model/plan.js";
import { hasExporter } from "../../plan/monitoring/roles.js";
import { monitoringMaterial } from "../../plan/monitoring/service-parts.js";
import { byName } from "../../plan/names.js";
import type { UpdateConditions } from "../update-conditions.js";

/**
 * Describes all keys, certificates and material after an update.
 * @param exporter the script of the exporters, if the stack has any
 */
export function materialSources(
  plan: Plan,
  status: Status,
  conditions: UpdateConditions,
  exporter: string | undefined,
): MaterialSources {
  const networks = mergeSources(
    networkTypes.flatMap((network) => network.certificates?.sources(plan, status, conditions) ?? []),
  );
  const lifetime = leafLifetime(plan);
  const ofRegistry = plan.services
    .filter(({ role }) => role === "registry")
    .map(({ ports }) => {
      const leaf = certificateSource("registry-tls", { from: ports[0]?.address, lifetime });
      const material = { [registryMaterial.certificate]: { certificates: [leaf] } };
      return { keys: [], certificates: [certificateSource("registry-ca"), leaf], material };
    });
  const operations = plan.cluster ? [certificateSource(operationsClient.resource)] : [];
  const unmonitored = mergeSources([
    networks,
    ...ofRegistry,
    { keys: [], certificates: operations, material: {} },
  ]);
  if (!hasExporter(plan)) return unmonitored;
  const holders = [{ name: "client", ports: [] }, ...plan.services.filter(({ role }) => role === "exporter")];
  const leaves = mergeSources(
    holders.map(({ name, ports }) => {
      const from = [...new Set(ports.flatMap((port) => [port.address, localAddress(port)]))];
      const certificates = [certificateSource(`monitoring-${name}`, { from, lifetime })];
      return {
        keys: [],
        certificates,
        material: { [monitoringMaterial.tls(name).certificate]: { certificates } },
      };
    }),
  );
  const material = {
    [monitoringMaterial.script]: { from: exporter },
    [monitoringMaterial.trust]: { from: networks.trust },
    [monitoringMaterial.certificates]: {
      from: [networks.expiry, lifetime],
      certificates: [...networks.certificates, ...leaves.certificates].sort((a, b) =>
        byName(a.resource, b.resource),
      ),
    },
  };
  const own = { keys: [], certificates: [certificateSource("monitoring-ca")], material };
  return mergeSources([unmonitored, leaves, own]);
}

import type { StateExport } from "../../operations/state.js";

/** Matches the URNs of components that exist only with Kafka ordering. */
const onlyKafka = /consortium:(fabric:(ZooKeeper|Kafka)|pki:MessagingPki)\$/;

/**
 * Unprotects the ZooKeeper and Kafka resources, so that `pulumi up` can delete them. Returns undefined if none is
 * protected. Their volumes are retained on the servers.
 */
export function unprotectKafka({ deployment, ...state }: StateExport): StateExport | undefined {
  const resources = deployment?.resources ?? [];
  const held = resources.filter(({ urn, protect }) => protect && onlyKafka.test(urn));
  if (held.length === 0) return undefined;
  return {
    ...state,
    deployment: {
      ...deployment,
      resources: resources.map((one) => (held.includes(one) ? { ...one, protect: false } : one)),
    },
  };
}

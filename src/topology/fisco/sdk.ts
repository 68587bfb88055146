import { endpoint } from "../../runtime/endpoint.js";
import { certificateId } from "./certificates/planned.js";
import { fiscoMaterial } from "./material.js";
import type { FiscoNode, FiscoSdk } from "./types.js";

/** Plans an agency's SDK certificates and endpoints. A node accepts only SDKs of its own agency. */
export function planSdk(
  agency: string,
  sdkCertificate: "rsa" | "ec",
  nodes: readonly Pick<FiscoNode, "agency" | "address" | "channelPort">[],
): FiscoSdk {
  const ca = sdkCertificate === "ec" ? certificateId.chain : certificateId.channelAuthority(agency);
  return {
    agency,
    peers: nodes
      .filter((node) => node.agency === agency)
      .map(({ address, channelPort }) => endpoint(address, channelPort)),
    material: {
      ca: fiscoMaterial.certificate(ca),
      certificate: fiscoMaterial.certificate(certificateId.sdk(agency)),
      key: fiscoMaterial.key(certificateId.sdk(agency)),
    },
  };
}

import { verify, X509Certificate } from "node:crypto";
import { common, msp } from "@hyperledger/fabric-protos";
import { configOf, headerBytes } from "./block.js";
import { bytesOf } from "./group.js";
import { readMsp } from "./msp.js";
import { parseCertificate } from "./policy/x509.js";

/**
 * Checks that a block's header was signed by an orderer of the given channel configuration. A peer cannot forge this
 * signature. Certificate expiry is ignored. Source: Fabric, protoutil/blockutils.go.
 */
export function isSignedByOrderer(bytes: Uint8Array, configBlock: Uint8Array): boolean {
  const ordering = configOf(configBlock).root.getGroupsMap().get("Orderer");
  const cas = [...(ordering?.getGroupsMap().values() ?? [])].flatMap((group) => {
    const config = readMsp(bytesOf(group, "MSP"));
    // With client CAs, the NodeOU names the only CA that may issue orderers.
    const only = config.getFabricNodeOus()?.getOrdererOuIdentifier()?.getCertificate_asU8();
    const all = [...config.getRootCertsList_asU8(), ...config.getIntermediateCertsList_asU8()];
    return (only?.length ? [only] : all).flatMap((pem) => parseCertificate(pem) ?? []);
  });
  const block = common.Block.deserializeBinary(bytes);
  const header = block.getHeader();
  const entry = block.getMetadata()?.getMetadataList_asU8()[common.BlockMetadataIndex.SIGNATURES];
  if (!header || !entry) return false;
  try {
    const metadata = common.Metadata.deserializeBinary(entry);
    return metadata.getSignaturesList().some((signature) => {
      const { signerHeader, certificate } = signerOf(signature, ordering);
      if (!certificate) return false;
      const signer = new X509Certificate(certificate);
      const content = Buffer.concat([metadata.getValue_asU8(), signerHeader, headerBytes(header)]);
      return (
        /\bOU=orderer\b/.test(signer.subject) &&
        cas.some(({ publicKey }) => signer.verify(publicKey)) &&
        verify("sha256", content, signer.publicKey, signature.getSignature_asU8())
      );
    });
  } catch {
    return false;
  }
}

/** Resolves the signer. On BFT, a signature identifies its signer by consenter id. */
function signerOf(signature: common.MetadataSignature, ordering: common.ConfigGroup | undefined) {
  const named = signature.getSignatureHeader_asU8();
  if (named.length > 0) {
    const creator = common.SignatureHeader.deserializeBinary(named).getCreator_asU8();
    return {
      signerHeader: named,
      certificate: msp.SerializedIdentity.deserializeBinary(creator).getIdBytes_asU8(),
    };
  }
  const signerHeader = signature.getIdentifierHeader_asU8();
  const id = common.IdentifierHeader.deserializeBinary(signerHeader).getIdentifier();
  const consenters = common.Orderers.deserializeBinary(
    bytesOf(ordering, "Orderers"),
  ).getConsenterMappingList();
  return { signerHeader, certificate: consenters.find((one) => one.getId() === id)?.getIdentity_asU8() };
}

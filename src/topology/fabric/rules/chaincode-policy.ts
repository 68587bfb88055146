import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";
import { signaturePolicyFindings, signersIn } from "./signature-policy.js";

/** Roles that a peer's certificate can have: with NodeOUs a peer is never a client or an administrator. */
const endorsing = ["peer", "member"];

/** Default channel policies that a chaincode may reference by path, in addition to the configured ones. */
const defaultEndorsementPolicies = ["Endorsement", "LifecycleEndorsement"];

/** Roles that a private data collection may name: an organisation's clients may read it too. */
const reading = ["peer", "member", "client", "admin"];

/** An endorsement policy must name organisations of its channel and roles that their peers have. */
export const chaincodePolicy: Rule<FabricSettings> = {
  id: "chaincode-policy",
  severity: "error",
  holds:
    "endorsement and collection policies must name only organisations of the channel, and only roles that can sign",
  source: "Fabric source, msp/mspimpl.go: roles are determined only by NodeOUs",
  check(fabric, at) {
    return Object.entries(fabric.channels).flatMap(([channelName, channel]) => {
      const signers = signersIn(fabric, channel);
      const named = [...defaultEndorsementPolicies, ...Object.keys(channel.policies)].map(
        (name) => `/Channel/Application/${name}`,
      );
      return Object.entries(channel.chaincodes).flatMap(([name, { policy, collections }]) => {
        const path = ["channels", channelName, "chaincodes", name];
        return [
          ...(named.includes(policy)
            ? []
            : signaturePolicyFindings(policy, { ...signers, roles: endorsing }, [...path, "policy"], at)),
          ...collections.flatMap((collection, index) => {
            const base = [...path, "collections", index];
            const writers = collection.endorsementPolicy;
            return [
              ...signaturePolicyFindings(
                collection.policy,
                { ...signers, roles: reading },
                [...base, "policy"],
                at,
              ),
              ...(writers && "signaturePolicy" in writers
                ? signaturePolicyFindings(
                    writers.signaturePolicy,
                    { ...signers, roles: endorsing },
                    [...base, "endorsementPolicy", "signaturePolicy"],
                    at,
                  )
                : []),
            ];
          }),
        ];
      });
    });
  },
};

import { z } from "zod";

/** Maximum of the 32-bit integers in the collections file. */
const int32 = 2_147_483_647;

const policy = z.string().min(1);

/**
 * A private data collection with the keys of Fabric's collections file (internal/peer/chaincode/common.go). The peer
 * CLI ignores misspelt keys. The key order matches that of the Pulumi engine, so that a definition always serialises to
 * the same text.
 */
export const collection = z.strictObject({
  blockToLive: z
    .int()
    .min(0)
    .optional()
    .meta({ description: "Number of blocks after which the data is purged. Default: 0 (never)." }),
  endorsementPolicy: z
    .union(
      [
        z.strictObject({ signaturePolicy: policy }),
        z.strictObject({ channelConfigPolicy: z.string().regex(/^\/?\w+(\/\w+)*$/) }),
      ],
      { error: "either signaturePolicy, e.g. OR('Org1MSP.peer'), or channelConfigPolicy, e.g. Endorsement" },
    )
    .optional()
    .meta({
      description:
        "Endorsement policy for writes: `signaturePolicy` or `channelConfigPolicy`. Default: the chaincode's policy.",
      examples: [{ signaturePolicy: "OR('Org1MSP.peer')" }],
    }),
  maxPeerCount: z.int().min(0).max(int32).optional().meta({
    description: "Maximum number of other peers that receive the data from an endorser. Default: 1.",
  }),
  memberOnlyRead: z
    .boolean()
    .optional()
    .meta({ description: "Allow only clients of member organisations to read." }),
  memberOnlyWrite: z
    .boolean()
    .optional()
    .meta({ description: "Allow only clients of member organisations to write." }),
  name: z
    .string()
    .regex(/^[A-Za-z0-9-][A-Za-z0-9_-]*$/, "letters, digits, - and _, not starting with _")
    .meta({ description: "Name of the collection.", examples: ["prices"] }),
  policy: policy.meta({
    description: "Policy that defines the member organisations, e.g. OR('Org1MSP.member').",
    examples: ["OR('Org1MSP.member')"],
  }),
  requiredPeerCount: z.int().min(0).max(int32).optional().meta({
    description:
      "Minimum number of other peers that must receive the data before an endorser signs. Default: 0.",
  }),
});

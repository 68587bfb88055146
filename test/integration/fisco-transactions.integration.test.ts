import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeTransaction as decodeRlp } from "../../dev/lab/stubs/fisco/rlp-transaction.js";
import { decodeTransaction as decodeTars } from "../../dev/lab/stubs/fisco-air/tars-transaction.js";
import { chainKey, curveOf } from "../../src/protocols/fisco/keys.js";
import {
  accountAddress,
  type ChainIdentity,
  hashCall,
  membershipCall,
  signTransaction,
} from "../../src/protocols/fisco/transactions.js";
import { free, observer } from "../../src/topology/fisco/changes/membership.js";
import { airSdkVersion, FiscoSdk, type SignRequest } from "../e2e/support/fisco-sdk.js";

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");
const sealer = (weight: number) => ({ role: "sealer", weight }) as const;
/** Numbers of every encoded length. */
const upToBits = (most: number) =>
  fc
    .integer({ min: 1, max: most })
    .chain((bits) => fc.bigInt({ min: 2n ** BigInt(bits - 1), max: 2n ** BigInt(bits) - 1n }));
const name = fc.stringMatching(/^[a-z][a-z0-9]{0,20}$/);

const inputs = fc.record({
  id: fc.uint8Array({ minLength: 64, maxLength: 64 }).map(hex),
  weight: upToBits(31).map(Number),
  text: fc.string({ unit: "grapheme", maxLength: 100, size: "max" }),
  nonce: upToBits(256),
  blockLimit: upToBits(40).map(Number),
  random: fc.uint8Array({ minLength: 32, maxLength: 32 }),
});
type Inputs = typeof inputs extends fc.Arbitrary<infer Value> ? Value : never;

/** The SDK's method and arguments for each of the stack's calls. */
type Expected = Readonly<
  Record<keyof ReturnType<typeof callsOf>, readonly [string, ...SignRequest["values"]] | undefined>
>;

function callsOf(chain: ChainIdentity, { id, weight, text }: Inputs) {
  return {
    observe: membershipCall(chain, { id, from: free, to: observer }),
    demote: membershipCall(chain, { id, from: sealer(1), to: observer }),
    promote: membershipCall(chain, { id, from: observer, to: sealer(weight) }),
    reweight: membershipCall(chain, { id, from: sealer(1), to: sealer(weight) }),
    remove: membershipCall(chain, { id, from: sealer(1), to: free }),
    hash: hashCall(chain, text),
  };
}

const direct = ({ id, weight, text }: Inputs): Expected => ({
  observe: ["addObserver", id],
  demote: ["addObserver", id],
  promote: ["addSealer", id, weight],
  reweight: ["setWeight", id, weight],
  remove: ["remove", id],
  hash: ["keccak256Hash", hex(Buffer.from(text))],
});

const air = (permissionControl: boolean) =>
  fc.record({
    version: fc.constant("3.7.3"),
    chainId: name,
    groupId: name,
    permissionControl: fc.constant(permissionControl),
  });

test.each([
  {
    chain: "2.9",
    sdk: "2.10.1",
    chains: fc.record({
      version: fc.constant("2.9.1"),
      chainId: upToBits(31).map(Number),
      groupId: upToBits(15).map(Number),
    }),
    decode: decodeRlp,
    expected: (given: Inputs): Expected => ({
      ...direct(given),
      promote: ["addSealer", given.id],
      reweight: undefined,
    }),
  },
  { chain: "3.x", sdk: airSdkVersion, chains: air(false), decode: decodeTars, expected: direct },
  {
    chain: "3.x with SM",
    sdk: airSdkVersion,
    chains: air(false).map((chain) => ({ ...chain, crypto: "sm" as const })),
    decode: undefined,
    expected: direct,
  },
  {
    chain: "3.x with permission control",
    sdk: airSdkVersion,
    chains: air(true),
    decode: decodeTars,
    expected: (given: Inputs): Expected => ({
      ...direct(given),
      observe: ["createSetConsensusWeightProposal", given.id, 0, true, 604_800],
      demote: ["createSetConsensusWeightProposal", given.id, 0, true, 604_800],
      promote: ["createSetConsensusWeightProposal", given.id, given.weight, true, 604_800],
      reweight: ["createSetConsensusWeightProposal", given.id, given.weight, false, 604_800],
      remove: ["createRmNodeProposal", given.id, 604_800],
    }),
  },
])(
  "transactions for $chain equal those of Java SDK $sdk byte for byte, and a stub decodes those with ECDSA",
  async ({ sdk, chains, decode, expected }) => {
    const samples = await fc.sample(fc.tuple<[ChainIdentity, Inputs]>(chains, inputs), { numRuns: 12 });
    const cases = samples.flatMap(([chain, given]) =>
      Object.entries(callsOf(chain, given)).flatMap(([kind, call]) => {
        const [method, ...values] = expected(given)[kind as keyof Expected] ?? [];
        if (method === undefined) return [];
        const { nonce, blockLimit, random } = given;
        const key = chainKey(random, curveOf(chain));
        const signed = signTransaction(chain, { ...call, nonce, blockLimit }, key);
        const request = {
          ...chain,
          method,
          values,
          blockLimit,
          nonce: String(nonce),
          gas: 30_000_000_000,
          privateKey: hex(key.scalar),
          ...(chain.crypto === "sm" && { signature: signed.data.slice(-256) }),
        };
        const ours = {
          ...signed,
          input: `0x${hex(call.input)}`,
          from: accountAddress(key),
        };
        return [{ request, ours }];
      }),
    );
    const theirs = await (await FiscoSdk.build(sdk)).sign(cases.map(({ request }) => request));
    for (const [index, { request, ours }] of cases.entries()) {
      expect(ours, JSON.stringify(request)).toEqual(theirs[index]);
      if (!decode) continue;
      const { hash, from, input: data } = ours;
      expect(decode(ours.data)).toMatchObject({
        hash,
        from,
        data,
        nonce: request.nonce,
        blockLimit: request.blockLimit,
      });
    }
  },
  600_000,
);

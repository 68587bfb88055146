import { common } from "@hyperledger/fabric-protos";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { bftChannel, organization, origin } from "../../../../test/support/protocols/blocks/network.js";
import { genesisBlock } from "./genesis.js";
import { channelRoot, type Genesis, nextChange, readChannelConfig } from "./index.js";

const { ordering } = bftChannel;
if (ordering.consensus.type !== "BFT") throw new Error("the channel is on BFT");
const { consensus } = ordering;
const [any] = consensus.consenters;
if (!any) throw new Error("the channel has no consenter");

const genesisWithHosts = (...hosts: readonly number[]): Genesis => ({
  ...bftChannel,
  ordering: {
    ...ordering,
    consensus: {
      ...consensus,
      consenters: hosts.map((host, index) => ({ ...any, id: index + 1, host: `10.0.0.${host}` })),
    },
  },
});

/** Returns each intermediate channel configuration on the way from one consenter set to another. */
function consenterTransitions(from: readonly number[], to: readonly number[]) {
  return changesTo(channelRoot(genesisWithHosts(...to)), channelRoot(genesisWithHosts(...from)));
}

function changesTo(desired: common.ConfigGroup, from: common.ConfigGroup) {
  const observed: { readonly what: string; readonly root: common.ConfigGroup }[] = [];
  for (let present = from; observed.length <= 20;) {
    const change = nextChange(present, desired, () => true);
    if (!change) return observed;
    present = change.to;
    observed.push({ what: change.what, root: present });
  }
  throw new Error(`the changes do not converge: ${observed.map(({ what }) => what).join("; ")}`);
}

const consentersIn = (root: common.ConfigGroup) => {
  const value = root.getGroupsMap().get("Orderer")?.getValuesMap().get("Orderers")?.getValue_asU8();
  return common.Orderers.deserializeBinary(value ?? new Uint8Array())
    .getConsenterMappingList()
    .map((one) => `${one.getId()} ${one.getHost()}`);
};

/** Returns the block validation threshold as `N of M`. */
function blocksSignedBy(root: common.ConfigGroup): string {
  const policy = root.getGroupsMap().get("Orderer")?.getPoliciesMap().get("BlockValidation")?.getPolicy();
  const envelope = common.SignaturePolicyEnvelope.deserializeBinary(
    policy?.getValue_asU8() ?? new Uint8Array(),
  );
  return `${envelope.getRule()?.getNOutOf()?.getN()} of ${envelope.getIdentitiesList().length}`;
}

test("BFT consenters change one at a time, together with the block validation policy", () => {
  const changes = consenterTransitions([1, 2, 3, 4], [2, 3, 4, 5]);
  expect(changes.map(({ what }) => what)).toEqual([
    "the orderer at 10.0.0.5:7050 becomes a consenter",
    "the orderer at 10.0.0.1:7050 is no longer a consenter",
  ]);
  expect(changes.map(({ root }) => blocksSignedBy(root))).toEqual(["4 of 5", "3 of 4"]);
});

test("a BFT consenter keeps its id, and a new one gets an unused id", () => {
  const consenters = consenterTransitions([1, 2, 3, 4], [2, 3, 4, 5]).map(({ root }) => consentersIn(root));
  expect(consenters.at(-1)).toEqual(["2 10.0.0.2", "3 10.0.0.3", "4 10.0.0.4", "5 10.0.0.5"]);
});

test("a BFT consenter set never shrinks below the smaller of its initial and final size", async () => {
  const hosts = fc.uniqueArray(fc.integer({ min: 1, max: 9 }), { minLength: 4, maxLength: 7 });
  await fc.assert(
    fc.property(hosts, hosts, (from, to) => {
      const counts = consenterTransitions(from, to).map(({ root }) => {
        const ids = consentersIn(root).map((one) => one.split(" ")[0]);
        expect(new Set(ids).size).toBe(ids.length);
        expect(blocksSignedBy(root).split(" of ")[1]).toBe(String(ids.length));
        return ids.length;
      });
      expect(Math.min(...counts, from.length)).toBeGreaterThanOrEqual(Math.min(from.length, to.length));
    }),
  );
});

test("a BFT channel configuration lists its consenters, so a lost orderer can be detected", () => {
  const { ordering: read } = readChannelConfig(genesisBlock(genesisWithHosts(1, 2, 3, 4), origin));
  expect(read.consenters).toEqual(["10.0.0.1:7050", "10.0.0.2:7050", "10.0.0.3:7050", "10.0.0.4:7050"]);
});

test("a BFT batch change also updates the consensus options", () => {
  const faster = { ...ordering, batch: { ...ordering.batch, timeoutMs: 500 } };
  const first = nextChange(
    channelRoot(bftChannel),
    channelRoot({ ...bftChannel, ordering: faster }),
    () => true,
  );
  expect(first?.what).toBe("BatchTimeout of Orderer changes");
  const second = nextChange(
    first?.to ?? new common.ConfigGroup(),
    channelRoot({ ...bftChannel, ordering: faster }),
    () => true,
  );
  expect(second?.what).toBe("the consensus options change");
});

test("a BFT orderer with new keys is removed and added again with a new id", () => {
  const rekeyed = ({ consenters }: typeof consensus) =>
    consenters.map((one, index) =>
      index === 1 ? { ...one, certificate: organization("Org5MSP").tlsCaCertificate } : one,
    );
  const desired = channelRoot({
    ...bftChannel,
    ordering: { ...ordering, consensus: { ...consensus, consenters: rekeyed(consensus) } },
  });
  const [first, second, ...rest] = changesTo(desired, channelRoot(bftChannel));
  const [{ host, port } = any] = consensus.consenters.slice(1);
  expect([first?.what, second?.what, rest]).toEqual([
    `the orderer at ${host}:${port} has new keys and is not a consenter until it catches up`,
    `the orderer at ${host}:${port} becomes a consenter`,
    [],
  ]);
  expect(consentersIn(second?.root ?? desired).at(-1)).toBe(`5 ${host}`);
});

import { common } from "@hyperledger/fabric-protos";
import fc from "fast-check";
import { expect, test } from "vitest";
import { genesisBlock } from "./genesis.js";
import { channelRoot, type Genesis, nextChange, readChannelConfig } from "./index.js";
import { bftChannel, organization, origin } from "./testing/network.js";

const { ordering } = bftChannel;
if (ordering.consensus.type !== "BFT") throw new Error("the channel is on BFT");
const { consensus } = ordering;
const [any] = consensus.consenters;
if (!any) throw new Error("the channel has no consenter");

const at = (...hosts: readonly number[]): Genesis => ({
  ...bftChannel,
  ordering: {
    ...ordering,
    consensus: {
      ...consensus,
      consenters: hosts.map((host, index) => ({ ...any, id: index + 1, host: `10.0.0.${host}` })),
    },
  },
});

/** The channel after each change on the way from one set of consenters to another. */
function way(from: readonly number[], to: readonly number[]) {
  return changesTo(channelRoot(at(...to)), channelRoot(at(...from)));
}

function changesTo(wanted: common.ConfigGroup, from: common.ConfigGroup) {
  const seen: { readonly what: string; readonly root: common.ConfigGroup }[] = [];
  for (let present = from; seen.length <= 20; ) {
    const change = nextChange(present, wanted, () => true);
    if (!change) return seen;
    present = change.to;
    seen.push({ what: change.what, root: present });
  }
  throw new Error(`no end: ${seen.map(({ what }) => what).join("; ")}`);
}

const consentersIn = (root: common.ConfigGroup) => {
  const value = root.getGroupsMap().get("Orderer")?.getValuesMap().get("Orderers")?.getValue_asU8();
  return common.Orderers.deserializeBinary(value ?? new Uint8Array())
    .getConsenterMappingList()
    .map((one) => `${one.getId()} ${one.getHost()}`);
};

/** How many of how many identities must have signed a block. */
function blocksSignedBy(root: common.ConfigGroup): string {
  const policy = root.getGroupsMap().get("Orderer")?.getPoliciesMap().get("BlockValidation")?.getPolicy();
  const envelope = common.SignaturePolicyEnvelope.deserializeBinary(
    policy?.getValue_asU8() ?? new Uint8Array(),
  );
  return `${envelope.getRule()?.getNOutOf()?.getN()} of ${envelope.getIdentitiesList().length}`;
}

test("consenters on BFT change one at a time, each with the policy for blocks", () => {
  const changes = way([1, 2, 3, 4], [2, 3, 4, 5]);
  expect(changes.map(({ what }) => what)).toEqual([
    "the orderer at 10.0.0.5:7050 becomes a consenter",
    "the orderer at 10.0.0.1:7050 is no longer a consenter",
  ]);
  expect(changes.map(({ root }) => blocksSignedBy(root))).toEqual(["4 of 5", "3 of 4"]);
});

test("a consenter on BFT keeps its number, and a new one gets a number of its own", () => {
  const consenters = way([1, 2, 3, 4], [2, 3, 4, 5]).map(({ root }) => consentersIn(root));
  expect(consenters.at(-1)).toEqual(["2 10.0.0.2", "3 10.0.0.3", "4 10.0.0.4", "5 10.0.0.5"]);
});

test("from any consenters to any others, a channel on BFT never has fewer than the smaller of both", () => {
  const hosts = fc.uniqueArray(fc.integer({ min: 1, max: 9 }), { minLength: 4, maxLength: 7 });
  fc.assert(
    fc.property(hosts, hosts, (from, to) => {
      const counts = way(from, to).map(({ root }) => {
        const ids = consentersIn(root).map((one) => one.split(" ")[0]);
        expect(new Set(ids).size).toBe(ids.length);
        expect(blocksSignedBy(root).split(" of ")[1]).toBe(String(ids.length));
        return ids.length;
      });
      expect(Math.min(...counts, from.length)).toBeGreaterThanOrEqual(Math.min(from.length, to.length));
    }),
  );
});

test("a channel's configuration names its consenters on BFT too, by which a lost orderer is known", () => {
  const { ordering: read } = readChannelConfig(genesisBlock(at(1, 2, 3, 4), origin));
  expect(read.consenters).toEqual(["10.0.0.1:7050", "10.0.0.2:7050", "10.0.0.3:7050", "10.0.0.4:7050"]);
});

test("on BFT another rule for blocks is another timing too", () => {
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
  expect(second?.what).toBe("the timing of the consensus changes");
});

test("an orderer with new keys loses its vote and gets one with another number, on BFT too", () => {
  const rekeyed = ({ consenters }: typeof consensus) =>
    consenters.map((one, index) =>
      index === 1 ? { ...one, certificate: organization("Org5MSP").tlsCaCertificate } : one,
    );
  const wanted = channelRoot({
    ...bftChannel,
    ordering: { ...ordering, consensus: { ...consensus, consenters: rekeyed(consensus) } },
  });
  const [first, second, ...rest] = changesTo(wanted, channelRoot(bftChannel));
  const [{ host, port } = any] = consensus.consenters.slice(1);
  expect([first?.what, second?.what, rest]).toEqual([
    `the orderer at ${host}:${port} has new keys and is no consenter until it has the blocks`,
    `the orderer at ${host}:${port} becomes a consenter`,
    [],
  ]);
  expect(consentersIn(second?.root ?? wanted).at(-1)).toBe(`5 ${host}`);
});

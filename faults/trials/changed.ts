import { fabricImagesWith } from "../../lab/images/build.js";
import { myccJava } from "../../lab/images/mycc-java/image.js";
import { logins, newLogins } from "../../test/e2e/support/hosts.js";
import {
  applied,
  batchChanged,
  chaincodeUpgraded,
  channelAdded,
  consenterAdded,
  consenterRemoved,
  organizationAdded,
  organizationRemoved,
  peerAdded,
} from "../changes.js";
import { otherLogLevel, redefine, useArchives } from "../edits.js";
import { type Episode, inEpisodes } from "../episodes.js";
import { leadingOrderer } from "../orderers.js";
import type { Trial } from "../trial.js";

const batchAtOrderersOnly: Episode = {
  title: batchChanged.title,
  async run(stage) {
    const { bed, findings } = stage;
    const before = await logins(bed.hosts);
    await applied(batchChanged).run(stage);
    const reached = Object.keys(newLogins(before, await logins(bed.hosts))).join(", ");
    findings.expect(!reached.includes("s4"), "the batch size change logged in to s4, which has no orderer");
    findings.note(`the batch size change logged in to ${reached}`);
  },
};

const notWhileOneIsDown: Episode = {
  title: "a fourth consenter is refused while one of three is stopped",
  interrupts: true,
  async run({ bed, findings }) {
    await bed.stack.consortium("stop", "orderer1.example.com", "--yes");
    await bed.configure(consenterAdded(4).edit);
    findings.expectSaid(await bed.refusal("up", "--skip-preview"), "cannot join while a member is down");
    await bed.configure();
    await bed.stack.consortium("start", "orderer1.example.com");
  },
};

const leaderLast: Episode = {
  title: "all orderer containers are replaced, the leader last",
  interrupts: true,
  async run({ bed, findings }) {
    const leader = await leadingOrderer(bed);
    await bed.change(otherLogLevel);
    await bed.up();
    const order = Object.entries(await bed.containers())
      .filter(([name]) => name.startsWith("orderer"))
      .sort(([, one], [, other]) => one.created - other.created)
      .map(([name]) => name);
    findings.note(`leader: ${leader}; replacement order: ${order.join(", ")}`);
    findings.expect(order.at(-1) === leader, "the leader was not replaced last");
  },
};

const toJava: Episode = {
  title: "the chaincode switches to Java, and one organisation's endorsement is enough again",
  async run({ bed, findings }) {
    const archives = await fabricImagesWith("java", [myccJava], findings.say);
    await bed.change((config) => {
      useArchives(config, archives);
      redefine(config, {
        image: myccJava.name,
        memory: "512MiB",
        policy: "OR('Org1MSP.peer','Org5MSP.peer')",
      });
    });
    await bed.up();
  },
};

/** Typical day-2 changes, each applied by one `pulumi up`. */
export const raftChanged: Trial = inEpisodes(
  {
    name: "raft-changed",
    title: "organisations, consenters, peers, channels, batch size and chaincode change under load",
    holds: "nothing is lost, every orderer shows each change, and no call fails unless an orderer stops",
    bed: "raft",
  },
  [
    batchAtOrderersOnly,
    applied(organizationAdded),
    applied(organizationRemoved),
    notWhileOneIsDown,
    applied(consenterAdded(4)),
    applied(consenterRemoved(3)),
    leaderLast,
    applied(peerAdded),
    applied(channelAdded),
    applied(chaincodeUpgraded),
    toJava,
    applied({ ...chaincodeUpgraded, title: "the Java chaincode is upgraded, and both organisations must endorse" }),
  ],
);
